package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// secret is the content of the release's Secret.
type secret struct{ key, password string }

// secrets is what a pod knows of the Secret.
type secrets struct {
	mounted secret // in its files
	logins  logins // of its server
}

// logins is the model of a server's users.
type logins struct {
	users      map[string]acl.User
	masterauth string
}

// mount gives a new pod the latest Secret.
func (p *pod) mount() { p.mounted = p.world.secret }

// readSecrets returns the settings of a PID 1 that starts. Package settings measures the overlap by the real clock, so it
// ends in no schedule.
func (p *pod) readSecrets() settings.Settings {
	if p.mounted != (secret{}) {
		open := func(file *string) *settings.Secret {
			return settings.NewSecret(*file, "file", func(string) (string, error) { return *file, nil }, 24*time.Hour)
		}
		p.settings.Key, p.settings.Password = open(&p.mounted.key), settings.NewPassword(open(&p.mounted.password))
	}
	return p.settings
}

// reloadSecrets is the worker that reads the files once a second.
func (p *pod) reloadSecrets() {
	if p.settings.Key == nil {
		return
	}
	_, _ = p.settings.Password.Reload()
	if changed, _ := p.settings.Key.Reload(); changed {
		p.world.trace(p, "reads the new key")
		p.handle(controller.Renewed{})
	}
	p.watched.ReloadUsers()
}

// sharesKey reports whether two pods can open a session: package peer tries all valid keys.
func (p *pod) sharesKey(q *pod) bool {
	return p.settings.Key == nil || slices.ContainsFunc(p.settings.Key.Values(), func(key string) bool { return slices.Contains(q.settings.Key.Values(), key) })
}

// firstLogins returns what is in the configuration of a server that starts.
func (p *pod) firstLogins(users []acl.User) logins {
	if p.settings.Key == nil {
		return logins{}
	}
	l := logins{users: map[string]acl.User{}, masterauth: p.settings.PasswordOf(acl.Replication)}
	for _, u := range users {
		l.users[u.Name] = u
	}
	return l
}

// apply carries out a command that the server has accepted.
func (l *logins) apply(args []string) {
	switch {
	case l.users == nil, len(args) < 4:
	case args[1] == "SETUSER":
		l.users[args[2]] = acl.User{Rules: args[3:]}
	case args[2] == "masterauth":
		l.masterauth = args[3]
	}
}

// logsIn reports whether the server of another pod accepts this one as a replica.
func (p *pod) logsIn(to *pod) bool {
	return p.settings.Key == nil || to.logins.users[acl.Replication].Accepts(p.logins.masterauth)
}

// rotation replaces the key or the password in the release's Secret. The kubelets update the files of their pods at different
// times. A new password may reach some files only after the schedule: those pods have to learn it from the others.
type rotation struct {
	from, to secret
	at       time.Duration
	arrives  [slots]time.Duration
	witness  map[*pod]uint32 // each PID 1 that ran at the change
}

func newRotation(w *world) *rotation {
	w.secret = secret{"key 1", "password 1"}
	r := &rotation{from: w.secret, to: pick(w, secret{"key 2", "password 1"}, secret{"key 1", "password 2"}, secret{"key 2", "password 2"}), at: w.between(2*second, 6*second)}
	for slot := range r.arrives {
		if r.arrives[slot] = r.at + w.between(0, 8*second); r.to.key == r.from.key && slot > 0 && w.chance(50) {
			r.arrives[slot] = time.Hour
		}
	}
	return r
}

func (r *rotation) step(w *world, _ *operated) {
	if w.now >= r.at && w.secret != r.to {
		w.trace(nil, "the Secret changes: %v", r.to)
		w.secret, r.witness = r.to, map[*pod]uint32{}
		for _, p := range w.present() {
			r.witness[p] = p.gen
		}
	}
	for _, p := range w.present() {
		if w.now >= r.arrives[p.slot] {
			p.mounted = r.to
		}
		if r.witness[p] != p.gen {
			continue
		}
		// Other pods and clients may not have the new Secret yet.
		if !slices.Contains(p.settings.Key.Values(), r.from.key) {
			w.fail(p, "%s refuses the old key", p.name)
		}
		if p.server.runs && !p.logins.users[acl.Default].Accepts(r.from.password) {
			w.fail(p, "the server of %s refuses the old password", p.name)
		}
	}
}

func (r *rotation) pending(w *world) (string, time.Duration) {
	const within = 15 * second // the last file changes 11 s after the earliest end of the faults
	for _, p := range w.present() {
		switch {
		case p.settings.Key.Latest() != r.to.key:
			return p.name + " has not read the new key", within
		case p.witness:
		case !p.logins.users[acl.Default].Accepts(r.to.password):
			return "the server of " + p.name + " refuses the new password", within
		case p.logins.masterauth != p.settings.PasswordOf(acl.Replication):
			return "the server of " + p.name + " logs in with the old key", within
		}
	}
	return "", 0
}

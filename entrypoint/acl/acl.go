// Package acl lists the server's users: those of the release itself, and those of the settings.
package acl

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// User is a user of the server.
type User struct {
	Name    string
	Rules   []string // as ACL SETUSER takes them, with hashes instead of passwords
	Builtin bool     // so the server certainly accepts the rules
	// Certified is set if the write endpoint logs in clients whose certificates name this user.
	Certified bool
}

// Default is the user of clients that log in without a name.
const Default = "default"

// The release's internal users work independently of the default user. Only their names begin with an underscore.
const (
	Entrypoint  = "_entrypoint"  // the pod's entrypoint, through the local socket
	Replication = "_replication" // other pods, for replication and status
	Test        = "_test"        // helm test
	Shard       = "_shard"       // moves slots with their keys to another shard
	Nobody      = "_nobody"      // exists on no server: a server with this login can't replicate
)

// TestKeys is how the keys of helm test begin.
const TestKeys = "entrypoint:verify:"

const (
	entrypointRights = "+ping +info +slowlog|get +replconf +replicaof +bgsave +shutdown +config|get +config|set +script|load " +
		"+client|list +client|kill +client|pause +client|unpause +acl|setuser +acl|deluser"
	helloRights = "&" + command.HelloChannel + " +publish"
	// Without SYNC: a replica falls back on it when its master refuses PSYNC for a moment. It would then know neither
	// the id of its history nor its offset, and confirm no write.
	replicationRights = "+ping +info +replconf +psync +command +eval +client|list"
	// For the marks with which the write endpoint tracks a replica (endpoint/replica.go).
	markRights = "+publish +subscribe &" + command.MarkChannel + "*"
	// In a sharded release, where the servers are a cluster.
	shardRights = "+cluster +flushall"
	moveRights  = "~* &* +@all -psync -sync" // a server runs the commands for moved keys as this user
	testRights  = "~" + TestKeys + "* +set +get +wait"
)

// List returns the users that the server should have, and problems with users in the settings. The pod's entrypoint logs in
// with secret. There is an error if the settings can't be read now.
func List(s settings.Settings, secret string) (users []User, problems []string, err error) {
	self := entrypointRights
	if s.Sharded() {
		self += " " + shardRights
	}
	if s.HasSentinels() {
		self += " " + helloRights
	}
	users = []User{builtin(Entrypoint, self, secret)}
	if s.Key != nil {
		rights := replicationRights
		if s.Proxy.MaxStaleness > 0 {
			rights += " " + markRights
		}
		users = append(users, builtin(Replication, rights, s.PasswordsOf(Replication)...), builtin(Test, testRights, s.PasswordsOf(Test)...))
	}
	if s.Sharded() {
		users = append(users, builtin(Shard, moveRights, s.PasswordsOf(Shard)...))
	}
	if s.Password == nil {
		return users, nil, nil // without a password, there is no access control
	}
	l := list{users: users}
	for _, file := range s.Server.UsersFiles {
		if err := l.read(file); err != nil {
			return nil, nil, err
		}
	}
	for i := range l.users {
		if u := &l.users[i]; !u.Builtin && s.HasEndpoint() {
			u.Rules = append(u.Rules, endpointRights(s)...)
		}
	}
	l.completeDefault(s.Password.Hashes())
	if (s.HasEndpoint() || s.Role == settings.Sentinel) && s.TLS.ClientsUser != "" {
		l.addCertificatePasswords(s)
	}
	return l.users, l.problems, nil
}

// on reports whether the user may log in.
func (u User) on() bool { return slices.Index(u.Rules, "on") > slices.Index(u.Rules, "off") }

// Accepts reports whether a password is the user's, or any will do.
func (u User) Accepts(password string) bool {
	noPassword, matches := false, false
	for _, rule := range u.Rules { // as servers do, one after the other
		switch {
		case rule == "nopass", rule == "resetpass", rule == "reset":
			noPassword, matches = rule == "nopass", false
		case rule[0] == '#':
			noPassword, matches = false, matches || rule[1:] == settings.Hash(password)
		case rule[0] == '!':
			matches = matches && rule[1:] != settings.Hash(password)
		}
	}
	return u.on() && (noPassword || matches)
}

func builtin(name, rights string, passwords ...string) User {
	return User{Name: name, Rules: append(append([]string{"on"}, hashes(passwords)...), strings.Fields("resetchannels "+rights)...), Builtin: true}
}

// endpointRights returns rights for the commands that the write endpoint sends on behalf of its clients: it waits for
// replicas, and redirects commands to the shard that a slot is moving to.
func endpointRights(s settings.Settings) []string {
	rights := []string{"+wait"}
	if s.Sharded() {
		rights = append(rights, "+asking")
	}
	return append(rights, "(+publish", "+subscribe", "+multi", "+exec", "resetchannels", "&"+command.WaitChannel, "&"+command.MoveChannel+"*)")
}

// hashes returns ACL rules for passwords.
func hashes(passwords []string) []string {
	var all []string
	for _, password := range passwords {
		all = append(all, "#"+settings.Hash(password))
	}
	return all
}

type list struct {
	users    []User
	problems []string
}

// Confined is a word for ACL files. It stands for rules that remove the commands that reach beyond a user's own keys and channels.
const Confined = "confined"

// confined are those rules. Clients ask for INFO and ROLE when they connect.
var confined = strings.Fields("-@admin -@dangerous +info +role -scan -randomkey -function -script|flush -script|kill -script|debug " +
	"-pubsub|channels -pubsub|shardchannels -client|unblock -client|tracking -cluster|getkeysinslot")

func (l *list) index(name string) int {
	return slices.IndexFunc(l.users, func(u User) bool { return u.Name == name })
}

// completeDefault gives the default user the release's passwords, unless it has one of its own.
func (l *list) completeDefault(hashes []string) {
	var passwords []string
	for _, hash := range hashes {
		passwords = append(passwords, "#"+hash)
	}
	at := l.index(Default)
	if at < 0 {
		rules := append(append([]string{"on"}, passwords...), "~*", "&*", "+@all")
		l.users = append(l.users, User{Name: Default, Rules: rules, Builtin: true})
		return
	}
	u := &l.users[at]
	if !slices.ContainsFunc(u.Rules, func(rule string) bool { return rule == "nopass" || rule[0] == '#' }) {
		u.Rules = append(u.Rules, passwords...)
	}
}

// addCertificatePasswords adds a password to all users that certificates can name, so that the write endpoint can log in as them.
func (l *list) addCertificatePasswords(s settings.Settings) {
	for i := range l.users {
		u := &l.users[i]
		if u.Name[0] == '_' || !u.on() {
			continue
		}
		u.Certified = true
		if !slices.Contains(u.Rules, "nopass") { // which another password would end
			u.Rules = append(u.Rules, hashes(s.PasswordsOf(u.Name))...)
		}
	}
}

// read adds the users of an ACL file. Beyond what servers read there, "file:NAME" is the
// password in another file, and there is Confined. A file that does not exist has no users.
func (l *list) read(path string) error {
	content, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read users: %w", err)
	}
	number := 0
	for line := range strings.Lines(string(content)) {
		number++
		words := strings.Fields(line)
		switch {
		case len(words) == 0, words[0][0] == '#':
		case words[0] != "user" || len(words) < 2:
			// What the line holds may be part of a password.
			l.problem("line %d of %s is not a user: it has to begin with \"user\" and a name", number, path)
		case words[1][0] == '_':
			l.problem("user %s: names that begin with _ are the release's own", words[1])
		case l.index(words[1]) >= 0:
			l.problem("user %s is defined twice: the first definition counts", words[1])
		default:
			l.users = append(l.users, User{Name: words[1], Rules: l.rules(words[1], words[2:])})
		}
	}
	return nil
}

func (l *list) problem(format string, args ...any) {
	l.problems = append(l.problems, fmt.Sprintf(format, args...))
}

// rules replaces passwords by their hashes.
func (l *list) rules(user string, words []string) []string {
	var rules []string
	for _, word := range words {
		path, file := strings.CutPrefix(word, "file:")
		switch {
		case file:
			password, err := settings.ReadSecret(path)
			if err != nil {
				l.problem("user %s lacks a password: %v", user, err)
				continue
			}
			rules = append(rules, hashes([]string{password})...)
		case word == Confined:
			rules = append(rules, confined...)
		case word == Confined+")": // at the end of a selector
			rules = append(append(rules, confined...), ")")
		case word[0] == '>':
			rules = append(rules, hashes([]string{word[1:]})...)
		case word[0] == '<':
			rules = append(rules, "!"+hashes([]string{word[1:]})[0][1:])
		default:
			rules = append(rules, word)
		}
	}
	return rules
}

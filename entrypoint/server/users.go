//go:build linux

package server

import (
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// users are the users that the server should have. They are immutable: a change replaces them.
type users struct {
	list     []acl.User
	problems []string
	hashes   []string // of the default user's passwords, from before list was made
}

// ReloadUsers reads the settings of the users again. If that fails, the users stay.
func (s *Server) ReloadUsers() {
	hashes := s.settings.Password.Hashes()
	list, problems, err := acl.List(s.settings, s.secret)
	if err != nil {
		s.log.Warn("can't read the users: keeping the old ones", "error", err)
		return
	}
	same := func(a, b acl.User) bool { return a.Name == b.Name && slices.Equal(a.Rules, b.Rules) }
	if before := s.users.Load(); before != nil && slices.EqualFunc(before.list, list, same) && slices.Equal(before.problems, problems) && slices.Equal(before.hashes, hashes) {
		return
	}
	for _, problem := range problems {
		s.log.Warn("can't configure a user", "problem", problem)
	}
	s.users.Store(&users{list, problems, hashes})
	s.Wake()
}

// Identify returns the user that a certificate names; "" if there is none.
func (s *Server) Identify(c *x509.Certificate) string {
	for _, name := range certs.Users(c, s.settings.TLS.ClientsUser) {
		if slices.ContainsFunc(s.users.Load().list, func(u acl.User) bool { return u.Certified && u.Name == name }) {
			return name
		}
	}
	return ""
}

// Guests reports whether clients need no login, because the default user has no password.
func (s *Server) Guests() bool {
	return !slices.ContainsFunc(s.users.Load().list, func(u acl.User) bool {
		return u.Name == acl.Default && !slices.Contains(u.Rules, "nopass")
	})
}

// firstUsers returns the users that the server starts with. It would not start with a rule that it refuses, so new rules
// are applied later.
func (s *Server) firstUsers() []acl.User {
	granted := map[string][]string{}
	var first []acl.User
	for _, u := range s.users.Load().list {
		if !u.Builtin {
			u.Rules = s.granted[u.Name]
		}
		if u.Rules == nil && u.Name == acl.Default {
			u.Rules = []string{"off"} // by default it may do everything
		}
		if u.Rules != nil {
			granted[u.Name] = u.Rules
			u.Rules = (&watcher{Server: s}).rulesOf(u)
			first = append(first, u)
		}
	}
	s.granted = granted
	return first
}

// applyUsers changes the server's users. A user whose rules the server refuses stays as it is.
func (w *watcher) applyUsers() {
	if !slices.Equal(w.users.Load().hashes, w.settings.Password.Hashes()) {
		w.ReloadUsers() // a new pod has just learned the old password, and may be promoted next
	}
	want := w.users.Load()
	if want == w.appliedUsers {
		return
	}
	problems := slices.Clone(want.problems)
	for _, u := range want.list {
		if slices.Equal(w.granted[u.Name], u.Rules) {
			continue
		}
		before := w.granted[u.Name]
		_, err := w.do(append([]string{"ACL", "SETUSER", u.Name, "reset"}, w.rulesOf(u)...)...)
		var refused resp.Error
		switch {
		case err == nil:
			w.granted[u.Name] = u.Rules
		case errors.As(err, &refused) && !resp.IsCode(err, "LOADING"):
			problem := fmt.Sprintf("user %s: the server refuses %s", u.Name, refusedRule(refused))
			w.log.Warn("can't configure a user", "problem", problem)
			problems = append(problems, problem)
			continue
		default:
			return // the next poll tries again
		}
		ended := func(rule string) bool { return rule[0] == '#' && !slices.Contains(u.Rules, rule) }
		if slices.Contains(u.Rules, "off") || u.Name[0] != '_' && w.settings.Password.EndsAtOnce() && slices.ContainsFunc(before, ended) {
			// Nobody can log in like that any more, but those who did could go on.
			w.command("CLIENT", "KILL", "USER", u.Name)
		}
	}
	for name := range w.granted {
		wanted := slices.ContainsFunc(want.list, func(u acl.User) bool { return u.Name == name })
		if !wanted && w.command("ACL", "DELUSER", name) {
			delete(w.granted, name)
		}
	}
	w.appliedUsers = want
	w.lasting.UserProblems = problems
}

// refusedRule returns the rule that the server's error names. A word that is no rule may be part
// of a password.
func refusedRule(refused resp.Error) string {
	_, rest, _ := strings.Cut(string(refused), "modifier '")
	rule, why, found := strings.Cut(rest, "': ")
	switch {
	case !found:
		return "its rules"
	case strings.ContainsRune("+-~%&@(", rune((rule + " ")[0])):
		return fmt.Sprintf("%q: %s", rule, why)
	default:
		return "a word that is not a rule"
	}
}

// Accepts reports whether a user may log in with a password, or without one if it is "".
func (s *Server) Accepts(user, password string) bool {
	users := s.users.Load().list
	i := slices.IndexFunc(users, func(u acl.User) bool { return u.Name == user })
	return i >= 0 && users[i].Accepts(password) || i < 0 && user == acl.Default && s.settings.Password == nil
}

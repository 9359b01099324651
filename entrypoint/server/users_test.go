//go:build linux

package server

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestGuests(t *testing.T) {
	file := filepath.Join(t.TempDir(), "users.acl")
	for name, tt := range map[string]struct {
		password *settings.Password
		users    string
		want     bool
	}{
		"no password":                  {want: true},
		"a password":                   {password: settings.NewPassword(settings.Fixed("secret"))},
		"the default user has its own": {password: settings.NewPassword(settings.Fixed("secret")), users: "user default on >other +@all"},
		"the default user has none":    {password: settings.NewPassword(settings.Fixed("secret")), users: "user default on nopass +get", want: true},
		"the default user is off":      {password: settings.NewPassword(settings.Fixed("secret")), users: "user default off"},
	} {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, os.WriteFile(file, []byte(tt.users), 0o600))
			s := &Server{settings: settings.Settings{Password: tt.password, Server: settings.Server{UsersFiles: []string{file}}}, log: slog.New(slog.DiscardHandler), requests: requests{wake: make(chan struct{}, 1)}}
			s.ReloadUsers()
			require.Equal(t, tt.want, s.Guests())
		})
	}
}

// A new pod hears of the old password with the first heartbeat, and may be master a moment later. It can't wait for the worker
// that reloads the users.
func TestAppliesALearnedPasswordAtTheNextPoll(t *testing.T) {
	w := watchReal(t, enginetest.DefaultEngine(t))
	w.settings.Password = settings.NewPassword(settings.Fixed("new"))
	w.ReloadUsers()
	w.settings.Password.Learn(settings.Validities{settings.Hash("old"): {Until: time.Now().Add(time.Hour)}})
	w.poll()
	rules, err := w.do("ACL", "LIST")
	require.NoError(t, err)
	require.Contains(t, fmt.Sprint(rules.Array), settings.Hash("old"))
}

//go:build linux

package server

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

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

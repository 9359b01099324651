package acl

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	hashOfSecret = "#2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b"
	hashOfOther  = "#d9298a10d1b0735837dc4bd85dac641b0f3cef27a47e5d53a54f2f3f5b2fcffa"
)

// write makes an ACL file, in which DIR is its folder.
func write(t *testing.T, text string) (path string) {
	t.Helper()
	dir := t.TempDir()
	path = filepath.Join(dir, "users.acl")
	require.NoError(t, os.WriteFile(path, []byte(strings.ReplaceAll(text, "DIR", dir)), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "app"), []byte("other\n"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "empty"), nil, 0o600))
	return path
}

// others returns the users that are not the release's own, one a line.
func others(t *testing.T, s settings.Settings) (lines, problems []string) {
	t.Helper()
	users, problems, err := List(s, "x")
	require.NoError(t, err)
	for _, u := range users {
		if u.Name[0] != '_' {
			lines = append(lines, u.Name+" "+strings.Join(u.Rules, " "))
		}
	}
	return lines, problems
}

func TestList(t *testing.T) {
	const everything = "default on " + hashOfSecret + " ~* &* +@all"
	tests := []struct {
		name, file string
		users      []string
		problems   []string
	}{
		{"no users", "", []string{everything}, nil},
		{"passwords become hashes", "user app on >secret <other ~app:* +@read\n", []string{"app on " + hashOfSecret + " !" + hashOfOther[1:] + " ~app:* +@read", everything}, nil},
		{"a password in a file", "user app on file:DIR/app +get", []string{"app on " + hashOfOther + " +get", everything}, nil},
		{"a password that is not there", "user app on file:DIR/none file:DIR/app +get", []string{"app on " + hashOfOther + " +get", everything}, []string{"user app lacks a password: open "}},
		{"an empty password", "user app on file:DIR/empty", []string{"app on", everything}, []string{"is empty"}},
		{"the default user keeps the release's password", "user default on ~a +get", []string{"default on ~a +get " + hashOfSecret}, nil},
		{"… but not beside its own", "user default on >other ~a", []string{"default on " + hashOfOther + " ~a"}, nil},
		{"… or without any", "user default on nopass ~a", []string{"default on nopass ~a"}, nil},
		{"comments and empty lines", "# all\n\n  \r\nuser a off", []string{"a off", everything}, nil},
		{"not a user", "hunter2 on\nuser\n", []string{everything}, []string{"line 1 of", "line 2 of"}},
		{"twice", "user a on\nuser a off", []string{"a on", everything}, []string{"user a is defined twice"}},
		{"a name of the release's own", "user _replication on nopass +@all", []string{everything}, []string{"user _replication: names"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s := settings.Settings{Password: settings.NewPassword(settings.Fixed("secret")), Server: settings.Server{UsersFiles: []string{"/does/not/exist", write(t, tt.file)}}}
			users, problems := others(t, s)
			require.Equal(t, tt.users, users)
			require.Len(t, problems, len(tt.problems))
			for i, problem := range problems {
				require.Contains(t, problem, tt.problems[i])
				require.NotContains(t, problem, "hunter")
			}
		})
	}
}

// A replica that gets its data by SYNC looks in sync, and confirms no write.
func TestReplicasUsePartialSyncs(t *testing.T) {
	require.Contains(t, strings.Fields(replicationRights), "+psync")
	require.NotContains(t, strings.Fields(replicationRights), "+sync")
}

// Who may not WAIT can't write where replicas confirm each write.
func TestRightsForTheEndpoint(t *testing.T) {
	s := settings.Settings{Password: settings.NewPassword(settings.Fixed("secret")), Server: settings.Server{UsersFiles: []string{write(t, "user a on +get")}}, Proxy: settings.Proxy{Address: ":6380"}}
	users, _ := others(t, s)
	require.Equal(t, "a on +get +wait (+publish +subscribe +multi +exec resetchannels &__entrypoint:wait &__entrypoint:move:*)", users[0])
}

// Sentinels decide by themselves who may log in, as servers do.
func TestAccepts(t *testing.T) {
	secret, other := "#"+settings.Hash("secret"), "#"+settings.Hash("other")
	for rules, want := range map[string]bool{
		"on " + secret: true, "off " + secret: false, "on " + other: false, "on": false, "on nopass": true, "on nopass " + other: false,
		"on " + secret + " nopass resetpass": false, "on " + secret + " !" + secret[1:]: false, "on " + other + " " + secret + " ~a +get": true, "off " + secret + " on": true,
	} {
		require.Equal(t, want, User{Rules: strings.Fields(rules)}.Accepts("secret"), rules)
	}
}

// The write endpoint needs a password for each user that a certificate may name, and for nobody else.
func TestCertifiedUsers(t *testing.T) {
	s := settings.Settings{Password: settings.NewPassword(settings.Fixed("secret")), TLS: settings.TLS{ClientsUser: certs.CN}, Proxy: settings.Proxy{Address: ":6380"}}
	s.Server.UsersFiles = []string{write(t, "user app on +get\nuser gone off\nuser open on nopass\n")}
	users, _, err := List(s, "x")
	require.NoError(t, err)
	var certified []string
	for _, u := range users {
		own := "#" + settings.Hash(s.PasswordsOf(u.Name)[0])
		if u.Certified {
			certified = append(certified, u.Name)
			require.Equal(t, u.Name != "open", slices.Contains(u.Rules, own), u.Name)
		} else if u.Name[0] != '_' {
			require.NotContains(t, u.Rules, own, u.Name)
		}
	}
	require.Equal(t, []string{"app", "open", "default"}, certified)
	s.Proxy.Address, s.Role = "", settings.Sentinel
	users, _, err = List(s, "x")
	require.NoError(t, err)
	require.True(t, slices.ContainsFunc(users, func(u User) bool { return u.Name == "app" && u.Certified }), "Sentinels know them, too")
	s.Proxy.Address = ":6380"
	s.TLS.ClientsUser = ""
	lines, _ := others(t, s)
	require.NotContains(t, lines[0], "#", "nobody logs in as app")
}

// If a file can't be read for now, no user may be lost by it.
func TestListOfAFileThatCannotBeRead(t *testing.T) {
	_, _, err := List(settings.Settings{Password: settings.NewPassword(settings.Fixed("secret")), Server: settings.Server{UsersFiles: []string{t.TempDir()}}}, "x")
	require.Error(t, err)
}

// Without a password everybody may do everything, and no user but the entrypoint's is needed.
func TestListWithoutPassword(t *testing.T) {
	users, _, err := List(settings.Settings{}, "x")
	require.NoError(t, err)
	require.Len(t, users, 1)
	require.Equal(t, Entrypoint, users[0].Name)
}

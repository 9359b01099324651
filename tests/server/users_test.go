//go:build server

package server

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// Users change on every pod while it runs, and are the same after crashes and handovers. The
// release needs neither the default user nor rules without mistakes.
func TestUsersChange(t *testing.T) {
	t.Parallel()
	const admin, broken = "user admin on >admin ~* &* +@all", "user broken on >hunter2 ~* +nosuchcommand"
	for _, engine := range engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			r := release.New(t, release.Options{Engine: engine, Moves: true, Replicas: 1, Password: password})
			r.SetUsers(admin, broken, "user app on >alpha7 ~app:* +@all -@admin")
			r.Options.User, r.Options.Password = "admin", "admin"
			r.Start()
			r.WaitInSync()
			everywhere(t, r, func(p *release.Pod) error {
				status, err := p.Status()
				if err == nil && (len(status.Configuration.Users) != 1 || !strings.Contains(status.Configuration.Users[0], `user broken: the server refuses "+nosuchcommand"`)) {
					err = fmt.Errorf("%q is wrong with the users", status.Configuration.Users)
				}
				return err
			})
			app := logIn(t, r.Master.Endpoint(), "app", "alpha7")
			_, err := app.Do(t.Context(), "SET", "app:1", "x")
			require.NoError(t, err)
			_, err = app.Do(t.Context(), "SET", "other", "x")
			require.True(t, resp.IsCode(err, "NOPERM"), "%v", err)
			standard := logIn(t, r.Master.Address(), "default", password)

			r.SetUsers(admin, "user default off", "user app on >bravo7 ~app:* +@all -@admin")
			changed := func(p *release.Pod) error {
				for _, login := range []struct{ user, password, code string }{
					{"app", "bravo7", ""}, {"app", "alpha7", "WRONGPASS"}, {"default", password, "WRONGPASS"}, {"broken", "hunter2", "WRONGPASS"},
				} {
					err := try(p.Address(), login.user, login.password)
					if (err == nil) != (login.code == "") || err != nil && !resp.IsCode(err, login.code) {
						return fmt.Errorf("%s as %s with %q: %w", p.Name, login.user, login.password, err)
					}
				}
				return nil
			}
			everywhere(t, r, changed)
			requireGone(t, standard)

			r.Leader().KillServer()
			r.WaitSettled()
			everywhere(t, r, changed)
			r.Leader().Replace()
			r.WaitSettled()
			everywhere(t, r, changed)

			app = logIn(t, r.Master.Address(), "app", "bravo7")
			r.SetUsers(admin)
			everywhere(t, r, func(p *release.Pod) error {
				if err := try(p.Address(), "app", "bravo7"); !resp.IsCode(err, "WRONGPASS") {
					return fmt.Errorf("app still logs in to %s: %w", p.Name, err)
				}
				return try(p.Address(), "default", password)
			})
			requireGone(t, app)
			for _, p := range r.Pods() {
				for _, secret := range []string{"hunter2", "bravo7", password, `pass \"word\"`} {
					require.NotContains(t, p.Written(), secret)
				}
			}
		})
	}
}

// When the default user gets its first password, connected clients stay, also at the next master. New ones need it.
func TestFirstPassword(t *testing.T) {
	t.Parallel()
	const admin = "user admin on >admin ~* &* +@all"
	r := release.New(t, release.Options{Moves: true, Replicas: 1, Password: password})
	r.SetUsers(admin, "user default on nopass ~* &* +@all")
	r.Options.User, r.Options.Password = "admin", "admin"
	r.Start()
	r.WaitInSync()
	guest := logIn(t, r.Replicas[0].Endpoint(), "", "")
	run := func() {
		t.Helper()
		for _, command := range []string{"SET k v", "MULTI", "GET k", "EXEC"} {
			_, err := guest.Do(t.Context(), strings.Fields(command)...)
			require.NoError(t, err, command)
		}
	}
	run()
	r.SetUsers(admin)
	everywhere(t, r, func(p *release.Pod) error {
		stranger := logIn(t, p.Endpoint(), "", "")
		defer stranger.Close()
		if _, err := stranger.Do(t.Context(), "GET", "k"); !resp.IsCode(err, "NOAUTH") {
			return fmt.Errorf("%s lets strangers in: %w", p.Name, err)
		}
		return nil
	})
	run()
	r.Master.Replace()
	r.WaitSettled()
	run()
}

// everywhere waits until a check succeeds for each pod.
func everywhere(t *testing.T, r *release.Release, check func(p *release.Pod) error) {
	t.Helper()
	release.Eventually(t, release.Patience, "the same users everywhere", func() error {
		for _, p := range r.Pods() {
			if err := check(p); err != nil {
				return err
			}
		}
		return nil
	})
}

func try(address, user, password string) error {
	conn, err := resp.Dial(context.Background(), resp.Options{Addr: address, Username: user, Password: password})
	if err == nil {
		conn.Close()
	}
	return err
}

func logIn(t *testing.T, address, user, password string) *resp.Conn {
	t.Helper()
	conn, err := resp.Dial(t.Context(), resp.Options{Addr: address, Username: user, Password: password, Timeout: release.Patience})
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return conn
}

// requireGone waits until the server has closed a connection.
func requireGone(t *testing.T, conn *resp.Conn) {
	t.Helper()
	release.Eventually(t, release.Patience, "the end of a connection", func() error {
		if _, err := conn.Do(t.Context(), "PING"); err == nil {
			return errors.New("it goes on")
		}
		return nil
	})
}

// Many users share the write endpoints while mastership moves. Nobody ever gets a reply, a database
// or a right of somebody else.
func TestUsersStayApart(t *testing.T) {
	t.Parallel()
	for name, options := range map[string]release.Options{
		"async":      {Moves: true, Replicas: 2, Password: password},
		"replicated": durable(release.Options{Moves: true, Replicas: 2, Password: password}),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := release.New(t, options)
			var users []string
			for n := range guests {
				users = append(users, fmt.Sprintf("user u%d on >pw%d ~u%d:* +@all -@admin", n, n, n))
			}
			r.SetUsers(users...)
			r.Start()
			r.WaitInSync()
			var stop atomic.Bool
			var answers atomic.Int64
			var done sync.WaitGroup
			for n := range 12 {
				done.Go(func() {
					for random := rand.New(rand.NewPCG(uint64(n), 1)); !stop.Load(); {
						if err := visit(r.Endpoint(), random, &stop, &answers); err != nil {
							t.Error(err)
							stop.Store(true)
						}
					}
				})
			}
			for range release.Few(2, 3) {
				r.Leader().Replace()
			}
			stop.Store(true)
			done.Wait()
			require.Greater(t, answers.Load(), int64(1000))
		})
	}
}

const guests = 10

// guest is a connection that should be as it was left by its own commands.
type guest struct {
	random   *rand.Rand
	user     string
	database int
	name     string
}

// visit is the life of one connection. Its error is a reply that it should not have got.
func visit(address string, random *rand.Rand, stop *atomic.Bool, answers *atomic.Int64) error {
	conn, err := resp.Dial(context.Background(), resp.Options{Addr: address, Password: password, Timeout: 10 * time.Second})
	if err != nil {
		time.Sleep(10 * time.Millisecond)
		return nil // the pod has just gone
	}
	defer conn.Close()
	g := guest{random: random, user: "default", name: "null"}
	for ; !stop.Load() && random.IntN(40) > 0; time.Sleep(5 * time.Millisecond) {
		var commands [][]string
		var wanted []string
		for range 1 + random.IntN(8) {
			command, want := g.next()
			commands, wanted = append(commands, command), append(wanted, want)
		}
		for _, command := range commands {
			if err := conn.Send(context.Background(), command...); err != nil {
				return nil
			}
		}
		for i, want := range wanted {
			reply, err := resp.Read(conn.Reader())
			if err != nil || strings.HasPrefix(reply.Str, "MASTERDOWN") || strings.HasPrefix(reply.Str, "NOREPLICAS") {
				return nil
			}
			got := reply.Str
			if reply.Null {
				got = "null"
			}
			if !strings.HasPrefix(got, want) && !(got == "null" && strings.HasPrefix(want, "value ")) {
				return fmt.Errorf("%q as %s in database %d was answered with %.80q instead of %q", commands[i], g.user, g.database, got, want)
			}
			answers.Add(1)
		}
	}
	return nil
}

// next returns a command, and how its answer has to begin.
func (g *guest) next() (command []string, want string) {
	own := func() string { return fmt.Sprintf("value of %s in %d ", g.user, g.database) }
	n := g.random.IntN(guests)
	switch g.random.IntN(10) {
	case 0:
		g.user = fmt.Sprint("u", n)
		return []string{"AUTH", g.user, fmt.Sprint("pw", n)}, "OK"
	case 1:
		return []string{"AUTH", fmt.Sprint("u", n), "wrong"}, "WRONGPASS"
	case 2:
		g.database = n
		return []string{"SELECT", fmt.Sprint(n)}, "OK"
	case 3:
		g.name = fmt.Sprint("name", g.random.IntN(1000))
		return []string{"CLIENT", "SETNAME", g.name}, "OK"
	case 4:
		return []string{"CLIENT", "GETNAME"}, g.name
	case 5:
		return []string{"ACL", "WHOAMI"}, g.user
	case 6, 7:
		return []string{"SET", g.user + ":key", own() + fmt.Sprint(g.random.IntN(1000))}, "OK"
	case 8:
		if other := fmt.Sprint("u", n); g.user != "default" && other != g.user {
			return []string{"GET", other + ":key"}, "NOPERM"
		}
	}
	return []string{"GET", g.user + ":key"}, own()
}

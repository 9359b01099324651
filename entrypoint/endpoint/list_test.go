package endpoint_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/clients"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
)

func TestListsClients(t *testing.T) {
	t.Parallel()
	s := start(t)
	s.do("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all")
	e := front(t, s, endpoint.Options{Threads: 2})
	const idle = 300 // more than a page
	for range idle {
		e.dial()
	}
	worker, listener, writer := e.dial(), e.dial(), e.dial()
	worker.do("HELLO", "2", "AUTH", "shop", "secret", "SETNAME", "worker")
	worker.send("BLPOP", "secret", "0")
	listener.says("OK", "CLIENT", "SETNAME", strings.Repeat("x", 1000))
	listener.do("SUBSCRIBE", "secret")
	writer.says("OK", "MULTI")

	want := map[string]int{"default   0": idle, "shop worker blocked 1": 1, "default " + strings.Repeat("x", 64) + " subscribed 0": 1, "default  transaction 0": 1}
	var all []clients.Client
	eventually(t, "all clients", func() error {
		all = nil
		for page := e.Clients(0); ; page = e.Clients(page.Next) {
			if all = append(all, page.Clients...); page.Next == 0 {
				break
			}
		}
		got := map[string]int{}
		for _, c := range all {
			got[fmt.Sprint(c.User, " ", c.Name, " ", c.State, " ", c.Commands)]++
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			return fmt.Errorf("there are %v", got)
		}
		return nil
	})
	text, err := json.Marshal(all)
	require.NoError(t, err)
	require.Contains(t, string(text), `"`+worker.LocalAddr().String()+`"`)
	require.NotContains(t, string(text), "secret")
}

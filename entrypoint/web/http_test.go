//go:build linux

package web

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/port/porttest"
)

// exchange sends a request byte by byte, and has package net/http read the response. It also returns what was not read of the
// request.
func exchange(t *testing.T, request string) (r *http.Response, body string, unread int) {
	t.Helper()
	in := strings.NewReader(request)
	var out bytes.Buffer
	Blocked("v-0", "starting").Serve(struct {
		io.Reader
		io.Writer
	}{iotest.OneByteReader(in), &out})
	method, _, _ := strings.Cut(strings.TrimSpace(request), " ")
	r, err := http.ReadResponse(bufio.NewReader(&out), &http.Request{Method: method})
	require.NoError(t, err)
	text, err := io.ReadAll(r.Body)
	require.NoError(t, err)
	require.True(t, r.Close)
	return r, string(text), in.Len()
}

func TestServe(t *testing.T) {
	const headers = " HTTP/1.1\r\nHost: a\r\nUser-Agent: kube-probe/1.34\r\n\r\n"
	tests := []struct {
		name, request string
		code          int
		kind, body    string
	}{
		{"probe", "GET /live" + headers, 200, "application/json", `{"ok":true}`},
		{"probe that fails", "GET /ready" + headers, 503, "application/json", `{"ok":false,"reason":"starting"}`},
		{"status", "GET /status" + headers, 200, "application/json", `"pod":"v-0"`},
		{"metrics with a query", "GET /metrics?a=b" + headers, 200, "text/plain; version=0.0.4", "\nvalkey_up 0\n"},
		{"through a proxy", "GET http://a:9121/startup" + headers, 200, "application/json", "true"},
		{"by hand", "GET /live HTTP/1.0\n\n", 200, "application/json", "true"},
		{"head", "HEAD /ready" + headers, 503, "application/json", ""},
		{"no such page", "GET /" + headers, 404, "text/plain", "Not Found"},
		{"another method", "POST /live" + headers, 405, "text/plain", "Not Allowed"},
		{"no path", "GET live" + headers, 400, "text/plain", "Bad Request"},
		{"cut off", "GET /live HTTP/1.1\r\nHost: a\r\n", 400, "text/plain", "Bad Request"},
		{"another protocol", "PING\r\n", 400, "text/plain", "Bad Request"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			r, body, unread := exchange(t, tt.request)
			require.Equal(t, tt.code, r.StatusCode)
			require.Contains(t, r.Header.Get("Content-Type"), tt.kind)
			require.Contains(t, body, tt.body)
			require.Zero(t, unread)
		})
	}
}

func TestLongRequest(t *testing.T) {
	request := "GET /live HTTP/1.1\r\nCookie: " + strings.Repeat("x", 2*maxRequest) + "\r\n\r\n"
	r, _, unread := exchange(t, request)
	require.Equal(t, http.StatusBadRequest, r.StatusCode)
	require.Equal(t, maxRequest, len(request)-unread)
}

func TestGet(t *testing.T) {
	address := fmt.Sprint("127.0.0.1:", porttest.Serve(t, func(conn net.Conn, _ func()) { Blocked("v-0", "starting").Serve(conn) }))
	for path, want := range map[string]bool{"/live": true, "/ready": false} {
		body, ok, err := Get(t.Context(), address, path)
		require.NoError(t, err)
		require.Equal(t, want, ok)
		require.Contains(t, string(body), fmt.Sprintf(`{"ok":%t`, want))
	}
}

// Whatever comes, the answer is valid HTTP.
func FuzzServe(f *testing.F) {
	for _, request := range []string{"", "GET /live HTTP/1.1\r\n\r\n", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "GET /%zz HTTP/1.1\n\n"} {
		f.Add(request)
	}
	f.Fuzz(func(t *testing.T, request string) {
		var out bytes.Buffer
		Blocked("v-0", "starting").Serve(struct {
			io.Reader
			io.Writer
		}{strings.NewReader(request), &out})
		_, err := http.ReadResponse(bufio.NewReader(&out), nil)
		require.NoError(t, err)
	})
}

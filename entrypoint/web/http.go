//go:build linux

package web

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"strings"
	"time"
)

// This file is all the HTTP that process 1 needs: one GET request for each connection. Package net/http would make the program
// 0.6 MB larger, which costs memory in every pod.

// maxRequest limits the request line and the headers together.
const maxRequest = 8 << 10

const (
	statusOK          = "200 OK"
	statusBadRequest  = "400 Bad Request"
	statusNotFound    = "404 Not Found"
	statusNotAllowed  = "405 Method Not Allowed"
	statusInternal    = "500 Internal Server Error"
	statusUnavailable = "503 Service Unavailable"
)

type response struct {
	status, contentType string
	body                []byte
}

func failure(status string) response {
	return response{status, "text/plain; charset=utf-8", []byte(status + "\n")}
}

// Serve answers one request. The caller closes the connection.
func (p *Pages) Serve(conn io.ReadWriter) {
	var r response
	method, path, err := readRequest(conn)
	switch {
	case err != nil:
		r = failure(statusBadRequest)
	case method != "GET" && method != "HEAD":
		r = failure(statusNotAllowed)
	default:
		r = p.get(path)
	}
	// A client that has gone can't be told of an error.
	_, _ = fmt.Fprintf(conn, "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nAllow: GET, HEAD\r\nConnection: close\r\n\r\n", r.status, r.contentType, len(r.body))
	if method != "HEAD" {
		_, _ = conn.Write(r.body)
	}
}

var errMalformed = errors.New("malformed HTTP")

// readRequest reads a request up to the end of its headers. None of them matters, but closing a connection with unread data
// would reset it, and the client could lose the response.
func readRequest(conn io.Reader) (method, path string, err error) {
	r := bufio.NewReaderSize(io.LimitReader(conn, maxRequest), 512)
	line, err := r.ReadString('\n')
	words := strings.Fields(line)
	if len(words) != 3 || !strings.HasPrefix(words[2], "HTTP/1.") {
		return "", "", errMalformed
	}
	for err == nil && strings.TrimRight(line, "\r\n") != "" {
		line, err = r.ReadString('\n')
	}
	if err != nil {
		return "", "", err
	}
	target, err := url.ParseRequestURI(words[1])
	if err != nil {
		return "", "", err
	}
	return words[0], target.Path, nil
}

const getTimeout = 5 * time.Second

// Get requests a page from the pod at an address, and reports whether the status is 200.
func Get(ctx context.Context, address, path string) (body []byte, ok bool, err error) {
	conn, err := (&net.Dialer{Timeout: getTimeout}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, false, err
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(getTimeout))
	if _, err := io.WriteString(conn, "GET "+path+" HTTP/1.0\r\n\r\n"); err != nil {
		return nil, false, err
	}
	text, err := io.ReadAll(conn)
	head, body, found := bytes.Cut(text, []byte("\r\n\r\n"))
	if err == nil && !found {
		err = errMalformed
	}
	_, status, _ := bytes.Cut(head, []byte(" "))
	return body, bytes.HasPrefix(status, []byte(statusOK)), err
}

package migrate

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// connection is a connection to a server that is reopened after an error. Only one goroutine may use it.
type connection struct {
	options resp.Options
	conn    *resp.Conn
}

// Close ends the connection.
func (c *connection) Close() {
	if c.conn != nil {
		c.conn.Close()
		c.conn = nil
	}
}

func (c *connection) do(ctx context.Context, args ...string) (string, error) {
	if c.conn == nil {
		conn, err := resp.Dial(ctx, c.options)
		if err != nil {
			return "", err
		}
		c.conn = conn
	}
	value, err := c.conn.Do(ctx, args...)
	if err != nil && !isServerError(err) {
		c.Close()
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", strings.Join(args[:min(2, len(args))], " "), err)
	}
	if len(value.Array) == 2 {
		// This is the answer to CONFIG GET.
		return value.Array[1].Str, nil
	}
	return value.Str, nil
}

func (c *connection) info(ctx context.Context) (info.Info, error) {
	text, err := c.do(ctx, "INFO")
	return info.Parse(text), err
}

// isServerError reports whether the server itself returned the error.
func isServerError(err error) bool {
	var refusal resp.Error
	return errors.As(err, &refusal)
}

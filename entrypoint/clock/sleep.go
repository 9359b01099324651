package clock

import (
	"context"
	"time"
)

// Sleep waits for a duration. If ctx ends before, it returns at once, with the error of ctx.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

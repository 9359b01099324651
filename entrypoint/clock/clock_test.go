//go:build linux

package clock

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestNow(t *testing.T) {
	before, began := Now(), time.Now()
	time.Sleep(20 * time.Millisecond)
	require.InDelta(t, time.Since(began), Now()-before, float64(10*time.Millisecond))
}

func TestFollowsJumpsOfTheWallClock(t *testing.T) {
	var offset, misread time.Duration
	wall = wallClock{read: func() time.Duration {
		defer func() { misread = 0 }()
		return offset - misread
	}}
	t.Cleanup(func() { wall = wallClock{read: wallOffset} })
	for _, step := range []struct {
		name          string
		jump, misread time.Duration
		want          time.Duration
	}{
		{name: "noise", jump: time.Microsecond},
		{name: "the thread is interrupted", misread: time.Second},
		{name: "and reads right again"},
		{name: "a short pause", jump: time.Second, want: time.Second},
		{name: "set back", jump: -time.Hour},
		{name: "a long pause", jump: time.Minute, want: MaxJump},
	} {
		before, jumpsBefore := Read()
		offset, misread = offset+step.jump, step.misread
		now, jumps := Read()
		require.InDelta(t, step.want, jumps-jumpsBefore, float64(time.Millisecond), step.name)
		require.GreaterOrEqual(t, now-before, step.want, step.name)
	}
}

func BenchmarkNow(b *testing.B) {
	for b.Loop() {
		Now()
	}
}

//go:build linux

// Package clock provides the time for a master's lease. It goes on while the machine is suspended or paused. The clock of
// package time does not: a lease would still be valid when the machine wakes up, long after another pod became master.
package clock

import (
	"sync"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

const (
	boottime = 7 // CLOCK_BOOTTIME, which package syscall does not name

	// MaxJump is the most that one jump of the wall clock adds. It ends any lease, and hardly shortens other waits.
	MaxJump = 2 * time.Second
	minJump = 10 * time.Millisecond
)

var (
	started = time.Now()
	wall    = wallClock{read: wallOffset}
)

// Now returns the time since the machine started, including the time that it was suspended.
//
// If a host pauses a virtual machine, all of its clocks may stand still. The only trace is that the wall clock is set
// ahead afterwards. So Now follows such jumps.
func Now() time.Duration {
	now, _ := Read()
	return now
}

// Read returns Now, and how much of it comes from jumps. That time may not have passed: the wall clock may just have been wrong.
func Read() (now, jumps time.Duration) {
	jumps = wall.jumps()
	var t syscall.Timespec
	if _, _, errno := syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, boottime, uintptr(unsafe.Pointer(&t)), 0); errno != 0 {
		return time.Since(started) + jumps, jumps
	}
	return time.Duration(t.Nano()) + jumps, jumps
}

// wallOffset returns how far the wall clock has moved from the monotonic one since the start.
func wallOffset() time.Duration {
	now := time.Now()
	return now.Round(0).Sub(started.Round(0)) - now.Sub(started)
}

// wallClock adds up how far the wall clock was set ahead.
type wallClock struct {
	read func() time.Duration

	mu     sync.Mutex   // held to change the following
	offset atomic.Int64 // since the last jump
	sum    atomic.Int64
}

func (w *wallClock) jumps() time.Duration {
	if (w.read() - time.Duration(w.offset.Load())).Abs() >= minJump {
		w.update()
	}
	return time.Duration(w.sum.Load())
}

func (w *wallClock) update() {
	w.mu.Lock()
	defer w.mu.Unlock()
	// The offset seems too low if the thread is interrupted between reading the two clocks.
	offset := max(w.read(), w.read())
	if ahead := offset - time.Duration(w.offset.Load()); ahead >= minJump {
		w.sum.Add(int64(min(ahead, MaxJump)))
	}
	w.offset.Store(int64(offset))
}

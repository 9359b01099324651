package settings

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// passwordOf is a pod's Password with a file of its own.
func passwordOf(t *testing.T, text string) *Password {
	t.Helper()
	s := Fixed(text)
	s.path, s.read, s.overlap = write(t, text), ReadSecret, time.Hour
	return NewPassword(s)
}

func (p *Password) becomes(t *testing.T, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(p.path, []byte(text), 0o600))
	changed, err := p.Reload()
	require.NoError(t, err)
	require.True(t, changed)
}

func (p *Password) requireValid(t *testing.T, passwords ...string) {
	t.Helper()
	var hashes []string
	for _, password := range passwords {
		hashes = append(hashes, Hash(password))
	}
	require.ElementsMatch(t, hashes, p.Hashes())
}

// pass lets time pass, in which pods read their files and talk.
func pass(t *testing.T, d time.Duration, pods ...*Password) {
	t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(10 * time.Second) {
		for _, p := range pods {
			_, err := p.Reload()
			require.NoError(t, err)
		}
		meet(pods...)
	}
}

// meet has pods tell each other what they know, as they do all the time.
func meet(pods ...*Password) {
	for _, p := range pods {
		for _, other := range pods {
			p.Learn(other.Known())
		}
	}
}

func TestSecretBeforeEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := passwordOf(t, "one").Secret
		for _, text := range []string{"two", "three", "two"} {
			require.NoError(t, os.WriteFile(s.path, []byte(text), 0o600))
			changed, err := s.Reload()
			require.NoError(t, err)
			require.True(t, changed)
			time.Sleep(25 * time.Minute)
		}
		require.Equal(t, []string{"two", "three"}, s.Values())
		require.NoError(t, os.WriteFile(s.path, []byte("\n"), 0o600))
		_, err := s.Reload()
		require.ErrorContains(t, err, "is empty")
		time.Sleep(time.Hour)
		require.Equal(t, []string{"two"}, s.Values())
	})
}

// The first pod that reads the new password decides when the old one ends. That others read it later, or were started
// since, changes nothing.
func TestPasswordEndsEverywhereAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, late, fresh := passwordOf(t, "one"), passwordOf(t, "one"), passwordOf(t, "two")
		meet(late, fresh)
		fresh.requireValid(t, "one", "two")
		late.requireValid(t, "one", "two")
		first.becomes(t, "two")
		meet(first, late, fresh)
		time.Sleep(2 * time.Minute)
		late.becomes(t, "two")
		meet(first, late, fresh)
		time.Sleep(57 * time.Minute)
		for _, p := range []*Password{first, late, fresh} {
			p.requireValid(t, "one", "two")
		}
		time.Sleep(2 * time.Minute)
		fresh = passwordOf(t, "two")
		meet(first, late, fresh)
		for _, p := range []*Password{first, late, fresh} {
			p.requireValid(t, "two")
		}
		var none *Password
		none.Learn(first.Known())
		require.Nil(t, none.Known())
	})
}

// A pod that has not read the change yet gives up a leaked password as soon as it hears of it.
func TestPasswordEndsAtOnce(t *testing.T) {
	first, late := passwordOf(t, "leaked"), passwordOf(t, "leaked")
	first.overlap, late.overlap = 0, 0
	first.becomes(t, "new")
	meet(first, late)
	first.requireValid(t, "new")
	late.requireValid(t, "new")
	late.becomes(t, "new")
	meet(first, late)
	first.requireValid(t, "new")
}

// The operator changes his mind, and one pod reads only then what he wanted first. The clocks of the pods differ by two minutes.
func TestPasswordComesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ahead, late := passwordOf(t, "one"), passwordOf(t, "one")
		ahead.becomes(t, "two")
		for hash, v := range ahead.known {
			v.At = v.At.Add(2 * time.Minute)
			ahead.known[hash] = v
		}
		meet(ahead, late)
		time.Sleep(time.Minute)
		ahead.becomes(t, "one")
		late.becomes(t, "two")
		pass(t, time.Minute, ahead, late)
		late.becomes(t, "one")
		pass(t, 2*time.Hour, ahead, late)
		ahead.requireValid(t, "one")
		late.requireValid(t, "one")

		ahead.becomes(t, "two") // later it takes effect at once
		meet(ahead, late)
		late.requireValid(t, "one", "two")
		pass(t, 2*time.Hour, ahead)
		ahead.requireValid(t, "two")
	})
}

// All pods were replaced in the same minutes in which the password changed: none has seen that.
func TestPasswordThatNobodySawChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, first := passwordOf(t, "one"), passwordOf(t, "two")
		meet(old, first)
		second := passwordOf(t, "two")
		pass(t, time.Minute, first, second)
		first.requireValid(t, "one", "two")
		pass(t, 70*time.Minute, first, second)
		first.requireValid(t, "two")
		second.requireValid(t, "two")
	})
}

// The release uses another Secret. Old pods keep theirs until they are replaced, which takes long. Then the operator goes back.
func TestAnotherSecret(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pods := []*Password{passwordOf(t, "old"), passwordOf(t, "old"), passwordOf(t, "old")}
		roll := func(to string) {
			for i := range pods {
				before := pods[i].Known()
				pods[i] = passwordOf(t, to)
				pods[i].Restore(before)
				pass(t, 10*time.Minute, pods...)
			}
			for _, p := range pods {
				require.Contains(t, p.Hashes(), Hash(to))
			}
			pass(t, 90*time.Minute, pods...)
			for _, p := range pods {
				p.requireValid(t, to)
			}
		}
		roll("new")
		roll("old")
		roll("new")
	})
}

// A pod comes back whose volume is from before the change.
func TestPasswordOfAnOldVolume(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, gone := passwordOf(t, "one"), passwordOf(t, "one")
		p.becomes(t, "two")
		pass(t, 48*time.Hour, p)
		back := passwordOf(t, "two")
		back.Restore(gone.Known())
		meet(p, back)
		p.requireValid(t, "two")
		back.requireValid(t, "two")
	})
}

// All pods are restarted with a new password, which none of them had seen. One remembers what it had
// before, so clients may use that until its time is over.
func TestPasswordBeforeOutlivesAllPods(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := passwordOf(t, "one")
		first, second := passwordOf(t, "two"), passwordOf(t, "two")
		first.Restore(old.Known())
		meet(first, second)
		time.Sleep(50 * time.Minute)
		again := passwordOf(t, "two")
		again.Restore(first.Known())
		meet(again, second)
		second.requireValid(t, "one", "two")
		time.Sleep(11 * time.Minute)
		again.requireValid(t, "two")
		second.requireValid(t, "two")
		require.True(t, second.Since().IsZero())
	})
}

// However often the password changes, the pods agree on it, and their messages stay small.
func TestManyPasswords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		one, other := passwordOf(t, "first"), passwordOf(t, "first")
		for n := range maxKnown + 5 {
			text := strconv.Itoa(n)
			one.becomes(t, text)
			meet(one, other)
			other.becomes(t, text)
			pass(t, time.Hour, one, other)
		}
		require.Len(t, one.Known(), maxKnown)
		require.Equal(t, one.Known(), other.Known())
		other.requireValid(t, strconv.Itoa(maxKnown+4))
	})
}

// While the file can't be read, because its disk stalls, the pod goes on talking to the others.
func TestStalledFileDelaysNobody(t *testing.T) {
	path := filepath.Join(t.TempDir(), "password")
	require.NoError(t, syscall.Mkfifo(path, 0o600))
	p := NewPassword(Fixed("first"))
	p.path, p.read = path, ReadSecret
	reload := make(chan error)
	go func() {
		_, err := p.Reload()
		reload <- err
	}()
	// That a pipe can be opened for writing means that it is being read.
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	require.NoError(t, err)
	told := make(chan struct{})
	go func() {
		defer close(told)
		p.Learn(p.Known())
	}()
	select {
	case <-told:
	case <-time.After(10 * time.Second):
		t.Error("the pod waits")
	}
	_, err = file.WriteString("second")
	require.NoError(t, errors.Join(err, file.Close()))
	require.NoError(t, <-reload)
	require.Equal(t, "second", p.Latest())
}

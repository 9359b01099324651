package unreplicated

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func (s *Store) all() []string { return slices.Sorted(slices.Values(s.ScriptsAfter(0))) }

func TestExchange(t *testing.T) {
	one, other := &Store{}, &Store{}
	for n := range 300 {
		text := fmt.Sprint(n, "\xff", strings.Repeat("x", n*100)) // scripts may have any bytes
		if n%3 != 0 {
			require.True(t, one.AddScript(text))
		}
		if n%3 != 1 {
			require.True(t, other.AddScript(text))
		}
	}
	require.True(t, one.Set(Settings{"both": {Value: "old", At: 1}, "one": {Value: "1", At: 5}}))
	require.True(t, other.Set(Settings{"both": {Value: "new", At: 2}}))
	messages := 0
	ask := func(m Message) (Message, error) {
		messages++
		answer, _ := other.Answer(send(t, m))
		return send(t, answer), nil
	}
	changed, err := one.Exchange(ask)
	require.NoError(t, err)
	require.True(t, changed)
	require.Len(t, one.all(), 300)
	require.Equal(t, one.all(), other.all())
	require.Equal(t, Settings{"both": {Value: "new", At: 2}, "one": {Value: "1", At: 5}}, one.Settings())
	require.Equal(t, one.Settings(), other.Settings())
	messages = 0
	changed, err = one.Exchange(ask)
	require.NoError(t, err)
	require.False(t, changed)
	require.Equal(t, 1, messages)
}

// send encodes and decodes a message, as between pods.
func send(t *testing.T, m Message) (arrived Message) {
	text, err := json.Marshal(m)
	require.NoError(t, err)
	require.Less(t, len(text), 256<<10)
	require.NoError(t, json.Unmarshal(text, &arrived))
	return arrived
}

func TestExchangeBreaksOff(t *testing.T) {
	one := &Store{}
	one.AddScript("x")
	_, err := one.Exchange(func(Message) (Message, error) { return Message{}, errors.ErrUnsupported })
	require.ErrorIs(t, err, errors.ErrUnsupported)
}

// Pods that are full of different scripts leave it at that.
func TestExchangeOfFullPods(t *testing.T) {
	one, other := &Store{}, &Store{}
	for n := range maxScripts {
		one.AddScript(fmt.Sprint("one", n))
		other.AddScript(fmt.Sprint("other", n))
	}
	require.True(t, one.Full())
	messages := 0
	_, err := one.Exchange(func(m Message) (Message, error) {
		messages++
		answer, _ := other.Answer(m)
		return answer, nil
	})
	require.NoError(t, err)
	require.Less(t, messages, 5)
}

func TestLimits(t *testing.T) {
	s := &Store{}
	require.False(t, s.AddScript(strings.Repeat("x", maxScriptBytes+1)))
	for n := range maxScripts {
		require.True(t, s.AddScript(fmt.Sprint(n)))
	}
	require.False(t, s.AddScript("one more"))
	require.False(t, s.AddScript("7"))
	s = &Store{}
	for n := range maxBytes / maxScriptBytes {
		require.True(t, s.AddScript(fmt.Sprintf("%*d", maxScriptBytes, n)))
	}
	require.False(t, s.AddScript("one more"))
}

// Something new during an exchange reaches the other pod, too.
func TestSyncGoesOn(t *testing.T) {
	s, calls := &Store{}, 0
	var exchange func(string) error
	exchange = func(pod string) error {
		if calls++; calls < 3 {
			require.True(t, s.AddScript(fmt.Sprint(calls)))
			s.Sync(pod, exchange)
		}
		return nil
	}
	s.Sync("a", exchange)
	require.Equal(t, 3, calls)
	s.Sync("a", func(string) error { calls++; return errors.ErrUnsupported })
	require.Equal(t, 4, calls)
	s.Sync("a", func(string) error {
		calls++
		s.AddScript("comes while the first exchange fails")
		return errors.ErrUnsupported
	})
	require.Equal(t, 6, calls)
}

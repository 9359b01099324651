package command

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

func TestResume(t *testing.T) {
	for before, after := range map[string]string{
		"BLPOP a b 5":                       "BLPOP a b 2.5",
		"blmove a b LEFT LEFT 0":            "blmove a b LEFT LEFT 0",
		"BRPOP a 2.5":                       "BRPOP a 0.001",
		"BRPOP a x":                         "BRPOP a x",
		"BZMPOP 10 1 a MIN":                 "BZMPOP 7.5 1 a MIN",
		"XREAD BLOCK 3000 STREAMS a b $ 5":  "XREAD BLOCK 500 STREAMS a b 7-1 5",
		"XREAD COUNT 2 BLOCK 0 STREAMS a $": "XREAD COUNT 2 BLOCK 0 STREAMS a 7-1",
		"XREADGROUP GROUP block streams BLOCK 9000 STREAMS a >": "XREADGROUP GROUP block streams BLOCK 6500 STREAMS a >",
		"XREAD STREAMS a $":             "XREAD STREAMS a $",
		"XREAD BLOCK 0 STREAMS a b $ $": "XREAD BLOCK 0 STREAMS a b $ $", // one of them is unknown
	} {
		got := Resume(resp.Append(nil, strings.Fields(before)...), 2500*time.Millisecond, []string{"7-1"})
		require.Equal(t, strings.Fields(after), split(got), before)
	}
}

func TestLastID(t *testing.T) {
	fields := "$6\r\nlength\r\n:1\r\n$17\r\nlast-generated-id\r\n$3\r\n5-1\r\n"
	for reply, want := range map[string]string{
		"*4\r\n" + fields: "5-1", "%2\r\n" + fields: "5-1", "-ERR no such key\r\n": "0-0", "-NOPERM\r\n": "",
	} {
		require.Equal(t, want, LastID([]byte(reply)))
	}
}

func TestUnreplicated(t *testing.T) {
	for command, want := range map[string]string{
		"EVAL x 0": "x", "eval_ro x 0": "x", "SCRIPT LOAD x": "x", "SCRIPT FLUSH x": "", "EVALSHA x 0": "", "GET x": "", "EVAL": "",
		"CONFIG SET A 1 b 2 c": "a=1 b=2 ", "CONFIG GET a": "",
	} {
		data := resp.Append(nil, strings.Fields(command)...)
		var r wire.Request
		_, _, err := r.Scan(data)
		require.NoError(t, err)
		got := ""
		switch EffectOf(&r) {
		case Script:
			got = string(ScriptOf(data))
		case Setting:
			for name, value := range Settings(data) {
				got += name + "=" + value + " "
			}
		}
		require.Equal(t, want, got, command)
	}
}

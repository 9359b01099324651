package clients

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestSums(t *testing.T) {
	var table strings.Builder
	require.NoError(t, WriteSums(&table, []Client{
		{Pod: "a", Address: "10.0.0.1:1", Direct: true, User: "default"},
		{Pod: "a", Address: "[fd00::2]:1", User: "shop", Name: "cart", Age: time.Hour, Idle: time.Minute, Commands: 1},
		{Pod: "b", Address: "[fd00::2]:2", User: "shop", Name: "cart", Age: time.Minute, Idle: 1500 * time.Millisecond, Commands: 2},
		{Pod: "b", Address: "[fd00::2]:3"},
	}))
	require.Equal(t, `CONNECTIONS  TO        ADDRESS   USER     NAME  AGE     IDLE  COMMANDS
2            endpoint  fd00::2   shop     cart  1h0m0s  1s    3
1            endpoint  fd00::2   -        -     0s      0s    0
1            server    10.0.0.1  default  -     0s      0s    0
`, table.String())
}

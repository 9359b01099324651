//go:build linux

package metrics

import (
	"bufio"
	"io"
)

// Sentinel is the status of a Sentinel's pod.
type Sentinel struct {
	Pod       string `json:"pod"`
	Ready     bool   `json:"ready"`
	Reason    string `json:"reason,omitempty"`
	State     string `json:"state"`
	Master    string `json:"master"` // where clients are told that it is; "" if there was none
	Down      bool   `json:"down"`   // it accepts no writes
	Epoch     uint64 `json:"epoch"`
	Replicas  int    `json:"replicas"`
	Sentinels int    `json:"sentinels"` // other ones that answer
	Quorum    int    `json:"quorum"`
}

// WriteSentinel writes the metrics of a Sentinel's pod.
func WriteSentinel(to io.Writer, s Sentinel) error {
	w := writer{bufio.NewWriter(to)}
	w.one("valkey_sentinel_ready", gauge, "1 if it knows a master.", bit(s.Ready))
	w.one("valkey_sentinel_master_down", gauge, "1 while the master accepts no writes.", bit(s.Down))
	w.one("valkey_sentinel_epoch", gauge, "Term of the master.", s.Epoch)
	w.one("valkey_sentinel_known_sentinels", gauge, "Other Sentinels that answer.", s.Sentinels)
	w.one("valkey_sentinel_known_replicas", gauge, "Replicas that clients are told about.", s.Replicas)
	return w.Flush()
}

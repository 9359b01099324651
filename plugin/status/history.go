package status

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"
)

// Change is a change of the master. controller.Change documents the fields.
type Change struct {
	Time    int64         `json:"time"`
	Term    uint64        `json:"term"`
	Ended   uint64        `json:"ended"`
	From    string        `json:"from"`
	To      string        `json:"to"`
	Planned bool          `json:"planned,omitempty"`
	Reason  string        `json:"reason,omitempty"`
	Gap     time.Duration `json:"gap"`
}

// mergeHistory joins what the pods remember, the oldest change first. A pod that was cut off learns of a change late, and may
// have missed others. So the report of the new master counts, or else the earliest. Only the old master knows the reason.
func (r *Release) mergeHistory() {
	type election struct {
		winner string
		term   uint64
	}
	merged, reasons := map[election]Change{}, map[election]string{}
	fromWinner := map[election]bool{}
	for _, p := range r.Pods {
		if p.Server == nil {
			continue
		}
		for _, c := range p.Server.History {
			e := election{c.To, c.Term}
			if known, ok := merged[e]; !ok || c.To == p.Name || !fromWinner[e] && c.Time < known.Time {
				merged[e], fromWinner[e] = c, c.To == p.Name
			}
			if c.Reason != "" {
				reasons[election{c.From, c.Ended}] = c.Reason
			}
		}
		p.Server.History = nil
	}
	r.History = []Change{}
	for _, c := range merged {
		c.Reason = reasons[election{c.From, c.Ended}]
		r.History = append(r.History, c)
	}
	slices.SortFunc(r.History, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Term, b.Term), cmp.Compare(a.To, b.To))
	})
}

// WriteHistory writes changes of the master as a table.
func WriteHistory(w io.Writer, changes []Change) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "TIME (UTC)\tCHANGE\tFROM\tTO\tGAP\tREASON")
	for _, c := range changes {
		kind, reason := "failover", cmp.Or(c.Reason, "it stopped answering")
		if c.From == c.To {
			kind, reason = "re-elected", c.Reason
		} else if c.Planned {
			kind, reason = "handover", cmp.Or(c.Reason, "planned")
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%.1fs\t%s\n", time.Unix(c.Time, 0).UTC().Format(time.DateTime), kind, c.From, c.To, c.Gap.Seconds(), reason)
	}
	return table.Flush()
}

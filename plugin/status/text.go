package status

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

var headings = []string{"POD", "STATE", "SYNC", "TERM", "SLOTS", "MEMORY", "VOLUME", "KEYS", "CLIENTS", "PROXIED", "OPS/S"}

// Text shows at most maxChanges changes of the master, from the last changesFor.
const (
	maxChanges = 5
	changesFor = 24 * time.Hour
)

// Text writes the problems of the release, its pods, and the last changes of its master.
func (r *Release) Text(w io.Writer) error {
	if len(r.Pods) == 0 {
		_, err := fmt.Fprintf(w, "%s in namespace %s hibernates: it has no pods\n", r.Name, r.Namespace)
		return err
	}
	for _, p := range r.Problems {
		fmt.Fprintf(w, "%s %s\n", p.Where, p.What)
		if len(p.Also) > 0 {
			fmt.Fprintf(w, "  also: %s\n", strings.Join(p.Also, ", "))
		}
		for _, fix := range p.Fixes {
			fmt.Fprintf(w, "  fix: %s\n", fix)
		}
		fmt.Fprintf(w, "  see: %s\n\n", p.Runbook)
	}
	rows := [][]string{headings}
	for _, p := range r.Pods {
		rows = append(rows, append([]string{p.Name, p.state()}, p.Server.cells()...))
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		var shown []string
		for i, cell := range row {
			// Omit empty columns, such as SLOTS without shards.
			if slices.ContainsFunc(rows[1:], func(row []string) bool { return row[i] != "" }) {
				shown = append(shown, cell)
			}
		}
		fmt.Fprintln(table, strings.TrimRight(strings.Join(shown, "\t"), "\t"))
	}
	if err := table.Flush(); err != nil {
		return err
	}
	if err := r.changed(w); err != nil {
		return err
	}
	for _, b := range r.Backups {
		if !b.LastGood.IsZero() {
			fmt.Fprintf(w, "\nlast backup by %s: %s ago\n", b.CronJob, age(r.now.Sub(b.LastGood)))
		}
	}
	recent := slices.DeleteFunc(slices.Clone(r.History), func(c Change) bool { return r.now.Sub(time.Unix(c.Time, 0)) > changesFor })
	if len(recent) > 0 {
		fmt.Fprintln(w)
		if err := WriteHistory(w, recent[max(0, len(recent)-maxChanges):]); err != nil {
			return err
		}
	}
	_, err := fmt.Fprintf(w, "\n%s in namespace %s: %s\n", r.Name, r.Namespace, r.summary())
	return err
}

// Summary writes the release in one line, with its first problem.
func (r *Release) Summary(w io.Writer) error {
	line := r.summary()
	if len(r.Pods) == 0 {
		line = "hibernates"
	} else if len(r.Problems) > 0 {
		line += ": " + r.Problems[0].Where + " " + r.Problems[0].What
	}
	_, err := fmt.Fprintf(w, "%s/%s: %s\n", r.Namespace, r.Name, line)
	return err
}

// changed writes the settings that clients have made at run time: they are not in the values.
func (r *Release) changed(w io.Writer) error {
	all := map[string]string{}
	for _, p := range r.Pods {
		if p.Server != nil {
			maps.Copy(all, p.Server.Configuration.Changed)
		}
	}
	for i, name := range slices.Sorted(maps.Keys(all)) {
		if i == 0 {
			fmt.Fprintln(w, "\nset by clients at run time, until the values change:")
		}
		if _, err := fmt.Fprintf(w, "  %s %s\n", name, all[name]); err != nil {
			return err
		}
	}
	return nil
}

func (r *Release) summary() string {
	switch n := len(r.Problems); n {
	case 0:
		return "all is well"
	case 1:
		return "1 problem"
	default:
		return fmt.Sprintf("%d problems", n)
	}
}

func (p *Pod) state() string {
	switch {
	case p.Stopping != "":
		return "stopping"
	case p.Down != "":
		return p.Down
	case p.Silent != "":
		return "no answer"
	case p.Server != nil:
		return p.Server.State
	default:
		return "sentinel"
	}
}

// cells returns the table cells of a server, in the order of the headings.
func (s *Server) cells() []string {
	if s == nil {
		return make([]string, len(headings)-2)
	}
	memory, slots := size(s.Memory.Used), ""
	if s.Memory.Max > 0 {
		memory += "/" + size(s.Memory.Max)
	}
	if s.Slots != nil {
		slots = fmt.Sprint(s.Slots.Served)
	}
	volume, proxied := "", ""
	if u := s.Data.Usage; u != nil {
		volume = size(u.Used) + "/" + size(u.Size)
	}
	if s.Clients.MaxProxied > 0 {
		proxied = fmt.Sprint(s.Clients.Proxied)
	}
	return []string{s.sync(), fmt.Sprint(s.Term), slots, memory, volume, fmt.Sprint(s.Data.Keys), fmt.Sprint(s.Clients.Connected), proxied, fmt.Sprint(s.Clients.Operations)}
}

// sync describes how far a replica is behind. The lag has a resolution of one second.
func (s *Server) sync() string {
	switch {
	case s.External != nil && s.State == "following":
		return size(s.External.Lag) + " behind " + s.External.Address
	case s.State != "replica" && s.State != "syncing":
		return ""
	case s.Replication.Lag > 1:
		return fmt.Sprintf("%ds behind", s.Replication.Lag)
	case s.State == "syncing":
		return "copies"
	default:
		return "in sync"
	}
}

// size formats a number of bytes with the units of Kubernetes.
func size(bytes int64) string {
	units := []string{"", "Ki", "Mi", "Gi", "Ti"}
	n, unit := float64(bytes), 0
	for n >= 1000 && unit < len(units)-1 {
		n, unit = n/1024, unit+1
	}
	if n >= 10 || unit == 0 {
		return fmt.Sprintf("%.0f%s", n, units[unit])
	}
	return fmt.Sprintf("%.1f%s", n, units[unit])
}

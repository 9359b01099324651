package clients

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"
)

// WriteSums writes a line for each host, user and name, the one with the most connections first.
func WriteSums(w io.Writer, all []Client) error {
	type sum struct {
		Client
		connections int
	}
	var sums []*sum
	byClient := map[Client]*sum{}
	for _, c := range all {
		key := Client{Direct: c.Direct, Address: c.host(), User: c.User, Name: c.Name}
		s := byClient[key]
		if s == nil {
			s = &sum{Client: key}
			s.Idle, byClient[key], sums = c.Idle, s, append(sums, s)
		}
		s.connections, s.Commands, s.Age, s.Idle = s.connections+1, s.Commands+c.Commands, max(s.Age, c.Age), min(s.Idle, c.Idle)
	}
	slices.SortFunc(sums, func(a, b *sum) int { return cmp.Or(b.connections-a.connections, a.compare(b.Client)) })
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "CONNECTIONS\t"+headings)
	for _, s := range sums {
		fmt.Fprintf(table, "%d\t%s\n", s.connections, s.cells())
	}
	return table.Flush()
}

// WriteEach writes a line for each connection.
func WriteEach(w io.Writer, all []Client) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "POD\t"+headings+"\tSTATE")
	for _, c := range slices.SortedFunc(slices.Values(all), Client.compare) {
		fmt.Fprintf(table, "%s\t%s\t%s\n", c.Pod, c.cells(), cmp.Or(c.State, "-"))
	}
	return table.Flush()
}

const headings = "TO\tADDRESS\tUSER\tNAME\tAGE\tIDLE\tCOMMANDS"

func (c Client) cells() string {
	return fmt.Sprintf("%s\t%s\t%s\t%s\t%s\t%s\t%d", c.to(), c.Address, cmp.Or(c.User, "-"), cmp.Or(c.Name, "-"), c.Age.Truncate(time.Second), c.Idle.Truncate(time.Second), c.Commands)
}

func (c Client) to() string {
	if c.Direct {
		return "server"
	}
	return "endpoint"
}

func (c Client) compare(d Client) int {
	return cmp.Or(cmp.Compare(c.Pod, d.Pod), cmp.Compare(c.to(), d.to()), cmp.Compare(c.Address, d.Address), cmp.Compare(c.User, d.User), cmp.Compare(c.Name, d.Name))
}

// Package logs merges the logs of a release's containers.
package logs

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// Source is the log of a container, or that of its previous run.
type Source struct {
	Pod, Container string
	Previous       bool
	Ended          time.Time // zero while it runs
}

// Name is the pod, followed by the container unless that is the server's.
func (s Source) Name() string {
	if s.Container == ours.ServerContainer {
		return s.Pod
	}
	return s.Pod + "/" + s.Container
}

// Sources returns the logs that pods have. A container that has never run has none.
func Sources(pods []manifest.Object) (all []Source) {
	for _, pod := range pods {
		for _, c := range append(pod.Parts("status", "initContainerStatuses"), pod.Parts("status", "containerStatuses")...) {
			add := func(previous bool, state manifest.Object) {
				ended, _ := time.Parse(time.RFC3339, state.Text("terminated", "finishedAt"))
				if _, runs := state.Value("running"); runs || !ended.IsZero() {
					all = append(all, Source{pod.Name(), c.Text("name"), previous, ended})
				}
			}
			add(true, c.Part("lastState"))
			add(false, c.Part("state"))
		}
	}
	return all
}

// Line is a line of a log.
type Line struct {
	Time         time.Time // by the clock of its node
	Source, Text string
}

// Parse reads the output of "kubectl logs --timestamps". A line without a time gets that of the line before.
func Parse(source string, log []byte) (lines []Line) {
	var last time.Time
	for text := range strings.Lines(string(log)) {
		stamp, rest, _ := strings.Cut(text, " ")
		if t, err := time.Parse(time.RFC3339Nano, stamp); err == nil {
			last, text = t, rest
		}
		lines = append(lines, Line{last, source, strings.TrimRight(text, "\r\n")})
	}
	return lines
}

// Write writes lines in the order of their times.
func Write(w io.Writer, lines []Line) error {
	slices.SortStableFunc(lines, func(a, b Line) int { return a.Time.Compare(b.Time) })
	var text strings.Builder
	for _, l := range lines {
		fmt.Fprintf(&text, "%s %s %s\n", l.Time.UTC().Format("2006-01-02T15:04:05.000Z"), l.Source, l.Text)
	}
	_, err := io.WriteString(w, text.String())
	return err
}

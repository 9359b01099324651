package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/migrate"
)

// Notes prints the report of a migration: what would be lost, what to do, and what has changed. The findings are
// those of the results.
func Notes(w io.Writer, results []migrate.Result, findings []finding.Finding) error {
	var out strings.Builder
	var errors, warnings []string
	for _, f := range findings {
		line := fmt.Sprintf("%s:%d: %s: %s: %s [%s]", f.Position.Name, f.Position.Line, f.Path, f.Message, f.Fix, f.RuleID)
		if f.Severity == finding.Error {
			errors = append(errors, line)
		} else {
			warnings = append(warnings, line)
		}
	}
	section := func(title string, lines []string) {
		if len(lines) > 0 {
			fmt.Fprintf(&out, "%s\n- %s\n", title, strings.Join(lines, "\n- "))
		}
	}
	section("You would lose:", noteLines(results, migrate.Lost))
	section("To do:", append(errors, noteLines(results, migrate.ToDo)...))
	section("Warnings:", warnings)
	changes := keys(results, "Unknown to the old chart", migrate.Unknown) + keys(results, "Left out", migrate.Absent) + keys(results, "Changed", migrate.Differs, migrate.Added)
	if changes != "" {
		out.WriteString(changes + "Comments in the result say why.\n")
	}
	return write(w, out.String())
}

// noteLines returns a line for each text among the notes of a kind, with the place of its first note and all its keys.
func noteLines(results []migrate.Result, kind migrate.Kind) []string {
	var texts []string
	where := map[string]string{}
	for _, r := range results {
		for _, n := range r.Notes {
			switch {
			case n.Kind != kind:
			case slices.Contains(texts, n.Text):
				where[n.Text] += ", " + n.Path
			case n.Line > 0:
				texts, where[n.Text] = append(texts, n.Text), fmt.Sprintf("%s:%d: %s", r.Name, n.Line, n.Path)
			default:
				texts, where[n.Text] = append(texts, n.Text), n.Path
			}
		}
	}
	for i, text := range texts {
		texts[i] = strings.TrimPrefix(where[text]+": "+text, ": ")
	}
	return texts
}

// mostKeys is how many keys a sentence names.
const mostKeys = 3

// keys returns a sentence with the keys that have notes of some kinds; "" if there are none.
func keys(results []migrate.Result, title string, kinds ...migrate.Kind) string {
	var all []string
	for _, r := range results {
		for _, n := range r.Notes {
			if slices.Contains(kinds, n.Kind) && !slices.Contains(all, n.Path) {
				all = append(all, n.Path)
			}
		}
	}
	switch {
	case len(all) == 0:
		return ""
	case len(all) > mostKeys:
		return fmt.Sprintf("%s: %s and %d more. ", title, strings.Join(all[:mostKeys], ", "), len(all)-mostKeys)
	}
	return fmt.Sprintf("%s: %s. ", title, strings.Join(all, ", "))
}

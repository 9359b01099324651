// Package migrate rewrites values for another chart of Valkey or Redis into
// values for this one. What becomes of each value is data, in tables/; the user's
// lines, comments and order stay. Nothing is dropped: a value that has no
// counterpart stays where it was, as a comment with the reason.
package migrate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// File is a values file for another chart. Several are layers: a later one lies
// over the earlier.
type File struct {
	Name    string
	Text    []byte          // the values, in their lines and columns
	Section *values.Section // where they are in a file that holds more; nil: nothing else is there
}

// Result is a file for this chart.
type Result struct {
	Name  string
	Text  []byte
	Notes []Note // in the order of the file
}

// Run migrates the layers of one release. The first gets what the other chart
// did by default, where this one does something else.
func (c *Chart) Run(files []File) ([]Result, error) {
	layers, err := Read(files)
	if err != nil {
		return nil, err
	}
	given := c.earlierDefaults(files[0].Section)
	for i, file := range files {
		given = values.Merge(values.Merge(given, layers[i].Values), c.inherited(file.Section))
	}
	all := make([]*migration, len(files))
	for i, file := range files {
		all[i] = &migration{chart: c, source: layers[i], given: given, over: i > 0}
		if err := all[i].run(file); err != nil {
			return nil, err
		}
	}
	old := c.oldRelease(given, files[0].Section)
	fit(old, all)
	var results []Result
	for i, m := range all {
		text, err := m.text()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", files[i].Name, err)
		}
		results = append(results, Result{Name: files[i].Name, Text: []byte(m.restore(text)), Notes: m.notes})
	}
	if err := c.compare(old, merged(all), results); err != nil {
		return nil, err
	}
	last := &results[len(results)-1]
	for _, step := range old.steps(merged(all), files[0].Section) {
		last.Notes = append(last.Notes, Note{Kind: ToDo, Text: step})
	}
	for i, file := range files {
		results[i].Text = append([]byte(mark+c.Title+"\n"), results[i].Text...)
		if file.Section != nil {
			results[i].Text = file.Section.Replace(results[i].Text)
		}
	}
	return results, nil
}

// mark begins each result, so that it is not migrated again.
const mark = "# Migrated from "

// IsMigrated reports whether a file is a result.
func (f File) IsMigrated() bool { return bytes.Contains(f.Text, []byte(mark)) }

// compare adds what the results do not protect any more and no note has told yet.
func (c *Chart) compare(old oldRelease, migrated map[string]any, results []Result) error {
	if err := c.compareLayers(old.given, migrated, results); err != nil {
		return err
	}
	losses := old.losses(ownSetup(migrated))
	first := &results[0]
	for _, p := range c.protections {
		numbers, lost := losses[p.Name]
		told := slices.ContainsFunc(results, func(r Result) bool {
			return slices.ContainsFunc(r.Notes, func(n Note) bool { return n.Kind == Lost && strings.HasPrefix(n.Text, p.Loss) })
		})
		if !lost || told {
			continue
		}
		text := p.Loss + ": " + numbers
		first.Notes = append(first.Notes, Note{Kind: Lost, Text: text})
		first.Text = append([]byte(wrap("LOST: "+text)+"\n"), first.Text...)
	}
	return nil
}

// compareLayers looks for lines of configuration that a later file replaces. Lines that the
// other chart took from several keys are one text here, and the last file's text stands.
func (c *Chart) compareLayers(given, migrated map[string]any, results []Result) error {
	if len(results) == 1 {
		return nil
	}
	text, err := helmyaml.Marshal(given)
	if err != nil {
		return fmt.Errorf("write the layers as one: %w", err)
	}
	m := &migration{chart: c, source: values.Parse("", text), given: given}
	if err := m.run(File{Text: text}); err != nil {
		return err
	}
	last := &results[len(results)-1]
	lines := func(top map[string]any, key string) []string {
		text, _ := values.Find(top, key).(string)
		var all []string
		for line := range strings.Lines(text) {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				all = append(all, line)
			}
		}
		return all
	}
	for _, key := range []string{"commonConfiguration", "master.configuration", "replica.configuration"} {
		there := lines(migrated, key)
		var missing []string // names alone: a value may be a secret
		for _, line := range lines(m.want, key) {
			if name := strings.Fields(line)[0]; !slices.Contains(there, line) && !slices.Contains(missing, name) {
				missing = append(missing, name)
			}
		}
		if len(missing) > 0 {
			text := strings.Join(missing, ", ") + ": a later file replaces the text that has these lines. Add them there"
			last.Notes = append(last.Notes, Note{Kind: Lost, Path: key, Text: text})
		}
	}
	return nil
}

// Read reads the values of files as Helm does, and refuses what can be read in
// two ways.
func Read(files []File) ([]*values.Document, error) {
	var layers []*values.Document
	var problems []error
	for _, f := range files {
		d := values.Parse(f.Name, f.Text)
		for _, p := range d.Problems {
			if p.Kind == values.DuplicateKey { // Helm takes the last one, and so does the result
				continue
			}
			at := p.Position
			problems = append(problems, fmt.Errorf("%s:%d:%d: %s: correct that first", at.Name, at.Line, at.Column, p.Message))
		}
		layers = append(layers, d)
	}
	return layers, errors.Join(problems...)
}

// Merge lays later values over earlier ones.
func Merge(layers []*values.Document) map[string]any {
	merged := map[string]any{}
	for _, layer := range layers {
		merged = values.Merge(merged, layer.Values)
	}
	return merged
}

// run migrates one file. Call text for the result.
func (m *migration) run(file File) error {
	var text string
	text, m.restore = plainBreaks(string(file.Text))
	if file.Section != nil {
		text = strings.TrimLeft(text, "\n") // Section.InPlace has one for each line above the values
	}
	root, err := readTree(text)
	if err != nil {
		return fmt.Errorf("%s: %w", file.Name, err)
	}
	m.root = &yaml.Node{Kind: yaml.MappingNode, HeadComment: root.HeadComment}
	m.want, m.layout = map[string]any{}, layoutOf(root)
	if err := m.inherit(file.Section); err != nil {
		return fmt.Errorf("%s: global: %w", file.Name, err)
	}
	m.walk(root, m.chart.root, nil)
	m.add()
	m.root.FootComment = lines(m.waiting, root.FootComment)
	return nil
}

// text returns the result. It fails if Helm would not read the intended values from it.
func (m *migration) text() (string, error) {
	text := writeTree(m.root, m.layout)
	got := map[string]any{}
	if err := helmyaml.Unmarshal([]byte(text), &got); err != nil {
		return "", fmt.Errorf("read the result: %w", err)
	}
	is, err := json.Marshal(got)
	if err != nil {
		return "", fmt.Errorf("compare the values: %w", err)
	}
	wanted, err := json.Marshal(m.want)
	if err != nil {
		return "", fmt.Errorf("compare the values: %w", err)
	}
	if !bytes.Equal(is, wanted) {
		return "", errors.New("the result would say something else")
	}
	return text, nil
}

// plainBreaks gives a text one kind of line break, and a way back to its own.
func plainBreaks(text string) (string, func(string) string) {
	same := func(s string) string { return s }
	text = strings.TrimPrefix(text, "\ufeff")
	if !strings.Contains(text, "\r\n") {
		return text, same
	}
	return strings.ReplaceAll(text, "\r\n", "\n"), func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") }
}

package migrate

import (
	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// inherited returns what the old chart read from an umbrella chart's key global, and this chart reads elsewhere.
func (c *Chart) inherited(section *values.Section) map[string]any {
	all := map[string]any{}
	global := c.root.at([]string{"global"})
	if section == nil || global == nil {
		return all
	}
	global.walk([]string{"global"}, func(path []string, r *rule) {
		if value := values.At(section.Global, path[1:]); r.kind == Differs && path[1] != "imageRegistry" && dotted(r.to[0]) != dotted(path) && !isOff(value) {
			set(all, path, value)
		}
	})
	return all
}

// inherit migrates the inherited values as if the dependency had them. They come first, because they win.
func (m *migration) inherit(section *values.Section) error {
	if section != nil && !isOff(section.Global["imageRegistry"]) {
		m.notes = append(m.notes, Note{Kind: ToDo, Path: "global.imageRegistry", Text: "copy the server's and the entrypoint's image there"})
	}
	inherited := m.chart.inherited(section)
	if len(inherited) == 0 {
		return nil
	}
	text, err := helmyaml.Marshal(inherited)
	if err != nil {
		return err
	}
	root, err := readTree(string(text))
	if err != nil {
		return err
	}
	source, told := m.source, len(m.notes)
	m.source, m.waiting = values.Parse("", text), "# From global at the top of this file:"
	m.walk(root, m.chart.root, nil)
	m.source, m.last = source, nil
	for i := told; i < len(m.notes); i++ {
		m.notes[i].Line = 0
	}
	return nil
}

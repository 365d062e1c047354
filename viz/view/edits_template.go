package view

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/lazy"
	"molly/internal/explain/wording"
)

// templateOf parses a label. It returns nil unless the label is a template for a relation.
func templateOf(p *datalog.Program, name, label string) (*wording.Template, error) {
	if relation, ok := p.Lookup(name); ok {
		return wording.ParseTemplate(p, relation, label)
	}
	return nil, nil
}

// takeTemplates moves the templates out of the labels, so that their relations keep their names.
func (e *editor) takeTemplates(labels map[string]string) {
	e.templates = map[string]wording.Template{}
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if t, _ := templateOf(e.run.Program(), name, labels[name]); t != nil { // Edits.Check reports the error
			for i, text := range t.Texts {
				t.Texts[i] = e.formulas.Embed(text)
			}
			e.templates[name] = *t
			delete(e.Labels, name)
		}
	}
}

var (
	argumentList = lazy.Regexp(`^\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)`)
	// An argument is a set of nodes, a string or a word.
	oneArgument = lazy.Regexp(`\{[^{}]*\}|"(?:[^"\\]|\\.)*"|[^\s,()]+`)
)

// fill applies the template of a relation to the arguments with which a text begins, for the diagrams
// that have tuples as text. These may lack the location. It returns the length of the arguments, or 0.
func (e *editor) fill(name, text string) (label string, length int) {
	t, ok := e.templates[name]
	if !ok {
		return "", 0
	}
	list := argumentList().FindString(text)
	args := oneArgument().FindAllString(list, -1)
	relation, _ := e.run.Program().Lookup(name)
	missing := e.run.Program().Relations[relation].Arity() - len(args)
	if missing != 0 && (missing != 1 || slices.Contains(t.Columns, 0)) {
		return "", 0
	}
	value := func(column int) string { return terse(e.renamed(args[column-missing], true)) }
	label = t.Fill(value)
	if missing == 0 && !slices.Contains(t.Columns, 0) {
		label = value(0) + ": " + label
	}
	return label, len(list)
}

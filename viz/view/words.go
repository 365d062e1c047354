package view

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/lazy"
	"molly/internal/explain/wording"
)

// words writes relations, nodes and values for Lamport diagrams and graphs, with the author's labels. Labels
// apply only here, so they cannot change any other word of a figure. The zero value writes Dedalus.
type words struct {
	program   *datalog.Program // nil without labels
	labels    map[string]string
	tags      map[string]string           // follow the names or their labels
	templates map[string]wording.Template // by relation
	terse     bool                        // omit empty parentheses, and the quotes around plain words
}

func (w words) tersely() words {
	w.terse = true
	return w
}

// name returns the label of a node or a relation.
func (w words) name(name string) string { return cmp.Or(w.labels[name], name) + w.tags[name] }

var plainWord = lazy.Regexp(`^(\pL[\pL\d_]*|[⊥⊤])$`)

func (w words) value(v datalog.Value) string {
	switch {
	case v.Type() != datalog.Text:
		return w.name(v.String())
	case w.labels[v.Text()] != "", w.terse && plainWord().MatchString(v.Text()):
		return w.name(v.Text())
	}
	return v.String()
}

func (w words) values(args []datalog.Value) (list []string) {
	for _, v := range args {
		list = append(list, w.value(v))
	}
	return list
}

func (w words) arguments(args []datalog.Value) string { return strings.Join(w.values(args), ", ") }

func (w words) hasTemplate(relation string) bool {
	_, ok := w.templates[relation]
	return ok
}

// noColumn is the location of a tuple that is not drawn at a node.
const noColumn = -1

// tuple writes a tuple without the column of its location, which a lane shows.
func (w words) tuple(relation string, args []datalog.Value, location int) string {
	w.terse = w.terse || w.hasTemplate(relation)
	return w.call(relation, w.values(args), location)
}

// call is tuple for arguments that are written already, such as sets of nodes.
func (w words) call(relation string, args []string, location int) string {
	if t, ok := w.templates[relation]; ok && w.fits(relation, len(args)) {
		text := t.Fill(func(column int) string { return args[column] })
		if location == noColumn && len(args) > 0 && !slices.Contains(t.Columns, 0) {
			return args[0] + ": " + text
		}
		return text
	}
	if location != noColumn {
		args = slices.Delete(slices.Clone(args), location, location+1)
	}
	if len(args) == 0 && w.terse {
		return w.name(relation)
	}
	return w.name(relation) + "(" + strings.Join(args, ", ") + ")"
}

// fits reports whether a tuple has all columns of a relation. The tuple of a helper can have fewer.
func (w words) fits(relation string, columns int) bool {
	id, _ := w.program.Lookup(relation)
	return columns >= w.program.Relations[id].Arity()
}

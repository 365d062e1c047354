package story

import (
	"slices"
	"strings"
	"unicode"

	"molly/datalog"
	"molly/internal/base/lazy"
)

// Columns names the columns of the relations in some steps and in the conflict, if they have
// several and their labels do not name them. The cells of a table never do.
func (w Wording) Columns(steps []*Step, inCells bool) (list []string) {
	add := func(r datalog.RelID, message bool) {
		names := w.teller.columnNames(r)
		columns := w.columnsFrom(r, 1)
		if message {
			columns = w.payloadColumns(r)
		}
		if _, ok := w.template(r); ok || !inCells && w.namesColumns(r, columns) {
			return
		}
		var shown []string
		for _, column := range columns {
			shown = append(shown, names[column])
		}
		text := w.Relation(r) + "(" + strings.Join(shown, ",") + ")"
		if !message && !inCells {
			tuple := datalog.Fact{Relation: r}
			for _, name := range names {
				tuple.Args = append(tuple.Args, datalog.String(strings.ReplaceAll(name, "_", "any")))
			}
			if _, values := w.keyed(tuple); values != nil {
				text = Wording{Story: w.Story}.Stored(tuple, tuple.Args[0].Text())
				text = w.Relation(r) + strings.TrimPrefix(text, w.Run.Program().SourceName(r))
			}
		}
		if len(shown) > 1 && !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	for _, s := range steps {
		if s.Kind != Fault && s.Kind != Refusal && w.teller.nodeOf(s.Tuple) != "" {
			add(s.Tuple.Relation, s.Kind == Message || s.Kind == Handle || s.Kind == Prepare)
		}
	}
	for _, c := range w.Conflict {
		if !slices.ContainsFunc(c.Args[1:], isAny) && (isAny(c.Args[0]) || w.teller.nodeOf(c.Fact) != "") {
			add(c.Relation, false)
		}
	}
	return list
}

// columnNames returns the declared names of a relation's columns, or else the variables that the
// program uses most often for them. Those of a persistent declaration win.
func (s *schema) columnNames(relation datalog.RelID) []string {
	if declared := s.program.Relations[relation].Columns; declared != nil {
		return declared
	}
	arity := s.program.Relations[relation].Arity()
	names, uses := slices.Repeat([]string{"_"}, arity), make([]map[string]int, arity)
	note := func(r *datalog.Rule, column int, t datalog.Term, weight int) {
		if t.Kind != datalog.Variable || generatedName().MatchString(r.Vars[t.Var]) {
			return
		}
		name := strings.TrimLeftFunc(r.Vars[t.Var], func(r rune) bool { return !unicode.IsLetter(r) })
		if uses[column] == nil {
			uses[column] = map[string]int{}
		}
		uses[column][name] += weight
		if uses[column][name] > uses[column][names[column]] && name != "" {
			names[column] = name
		}
	}
	for i := range s.program.Rules {
		r := &s.program.Rules[i]
		weight := 1
		if r.Generated() {
			weight = len(s.program.Rules)
		}
		if s.served[r.Head.Relation] == relation {
			for column, t := range s.headColumns(r, arity) {
				if t.Aggregate != datalog.Count {
					note(r, column, t.Term, weight)
				}
			}
		}
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison && l.Atom.Relation == relation {
				for column, t := range l.Atom.Args {
					note(r, column, t, 1)
				}
			}
		}
	}
	return names
}

var generatedName = lazy.Regexp(`^([XY]\d+|Other\d*|Any\d*)$`)

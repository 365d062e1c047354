package facts

import (
	"slices"
	"strings"
	"unicode"

	"molly/dedalus/datalog"
	"molly/internal/base/lazy"
)

// ColumnNames returns the declared names of a relation's columns, or else the variables that the
// program uses most often for them. Those of a persistent declaration win.
func (s *Schema) ColumnNames(relation datalog.RelID) []string {
	if declared := s.Program.Relations[relation].Columns; declared != nil {
		return declared
	}
	arity := s.Program.Relations[relation].Arity()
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
	for i := range s.Program.Rules {
		r := &s.Program.Rules[i]
		weight := 1
		if r.Generated() {
			weight = len(s.Program.Rules)
		}
		if s.Served[r.Head.Relation] == relation {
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

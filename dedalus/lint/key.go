package lint

import (
	"fmt"
	"slices"

	"molly/datalog"
)

// keyConflicts warns about keyed relations that some execution gives two values for one key.
func (l *linter) keyConflicts() error {
	p := *l.datalog()
	keyed := map[datalog.RelID]datalog.RelID{} // by the relation that detects a conflict
	for id, r := range l.datalog().Relations {
		for column := range r.Arity() {
			if r.Key != nil && !slices.Contains(r.Key, column) {
				keyed[addRule(&p, []datalog.Type{datalog.Text}, conflict(datalog.RelID(id), r, column))] = datalog.RelID(id)
			}
		}
	}
	if len(keyed) == 0 {
		return nil
	}
	w, err := l.worldOf(&p, l.setting)
	if err != nil {
		return err
	}
	reach, err := w.Reach(l.ctx)
	if err != nil {
		return err
	}
	for detector, holds := range reach.Holds {
		if id, ok := keyed[datalog.RelID(detector)]; ok && holds {
			name, width := l.name(id)
			d := l.warning(p.Defined(id), width, "key-conflict", name+" can get several values for one key in the same round, and keeps them all")
			d.Hint = "select one value with choose<X>, min<X> or max<X>"
			l.found = append(l.found, d)
		}
	}
	return nil
}

// conflict returns a rule that fires if two tuples have the same key and differ in a column.
func conflict(id datalog.RelID, r datalog.Relation, column int) datalog.Rule {
	rule := datalog.Rule{Head: datalog.Head{Args: []datalog.HeadTerm{nowhere}}}
	var terms []datalog.Term
	for i := range 2 * r.Arity() {
		rule.Vars = append(rule.Vars, fmt.Sprint("X", i))
		terms = append(terms, datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(i)})
	}
	x, y := terms[:r.Arity()], terms[r.Arity():]
	for _, i := range r.Key {
		y[i] = x[i]
	}
	rule.Location, rule.Body = &x[0], []datalog.Literal{
		{Atom: datalog.Atom{Relation: id, Args: x}},
		{Atom: datalog.Atom{Relation: id, Args: y}},
		{Kind: datalog.Comparison, Op: datalog.Less, Left: x[column], Right: y[column]},
	}
	return rule
}

package facts

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
)

// Liveness has the columns whose values can affect what some rules derive for some relations.
type Liveness struct {
	schema *Schema
	read   map[datalog.RelID]bool
	live   map[columnOf]bool
	grown  bool
	// onlyPassed means that a test alone does not make a column live.
	onlyPassed bool
}

// LiveColumns finds the columns that some rules test, or pass on to a wanted relation. The rules of
// the views that they read count too.
func (s *Schema) LiveColumns(rules []*datalog.Rule, wanted []datalog.RelID) *Liveness {
	return s.liveness(rules, wanted, false)
}

// PassedColumns is like [Schema.LiveColumns], but omits the columns that the rules only test.
func (s *Schema) PassedColumns(rules []*datalog.Rule, wanted []datalog.RelID) *Liveness {
	return s.liveness(rules, wanted, true)
}

func (s *Schema) liveness(rules []*datalog.Rule, wanted []datalog.RelID, onlyPassed bool) *Liveness {
	l := &Liveness{schema: s, read: map[datalog.RelID]bool{}, live: map[columnOf]bool{}, onlyPassed: onlyPassed}
	for _, r := range wanted {
		for i := range s.Program.Relations[r].Arity() {
			l.mark(columnOf{r, i})
		}
	}
	rules = s.withViews(rules)
	for l.grown = true; l.grown; {
		l.grown = false
		for _, rule := range rules {
			l.scan(rule)
		}
	}
	return l
}

// Ignores reports whether the rules read a source relation, but not one of its columns.
func (l *Liveness) Ignores(relation datalog.RelID, column int) bool {
	return l.read[relation] && !l.live[columnOf{relation, column}]
}

// withViews adds all rules for the views and helpers that some rules read, even under a negation.
func (s *Schema) withViews(roots []*datalog.Rule) []*datalog.Rule {
	byHead := map[datalog.RelID][]*datalog.Rule{} // unlike Schema.Rules, with those of timers
	for i := range s.Program.Rules {
		rule := &s.Program.Rules[i]
		served := s.Served[rule.Head.Relation]
		if served == datalog.NoRelation || !(s.Stored[served] || s.Sent[served]) {
			byHead[rule.Head.Relation] = append(byHead[rule.Head.Relation], rule)
		}
	}
	rules := slices.Clone(roots)
	for i := 0; i < len(rules); i++ {
		for _, literal := range rules[i].Body {
			if literal.Kind != datalog.Comparison {
				rules = append(rules, byHead[literal.Atom.Relation]...)
				delete(byHead, literal.Atom.Relation)
			}
		}
	}
	return rules
}

// scan marks each column of a rule's premises, unless it has a variable that nothing else needs.
func (l *Liveness) scan(rule *datalog.Rule) {
	uses := map[datalog.VarID]int{}
	use := func(v datalog.VarID) { uses[v]++ }
	for i, column := range rule.Head.Args {
		if l.needs(rule, i) {
			column.Term.Variables(use)
		}
	}
	passed := maps.Clone(uses)
	for _, literal := range rule.Body {
		if literal.Kind == datalog.Comparison {
			literal.Left.Variables(use)
			literal.Right.Variables(use)
		}
		for _, t := range literal.Atom.Args {
			t.Variables(use)
		}
	}
	for _, literal := range rule.Body {
		for i, t := range literal.Atom.Args {
			c := l.schema.sourceColumn(literal.Atom.Relation, i)
			l.read[c.relation] = true
			isIdle := t.Kind == datalog.Wildcard || (t.Kind == datalog.Variable && uses[t.Var] == 1)
			isPassed := t.Kind == datalog.Variable && passed[t.Var] > 0
			if !isIdle && (isPassed || !l.onlyPassed) {
				l.mark(c)
			}
		}
	}
}

// needs reports whether a column of a rule's head matters. Besides the live ones, those are the columns
// that decide which tuple is replaced or deleted, or which values an aggregate has.
func (l *Liveness) needs(rule *datalog.Rule, column int) bool {
	c := l.schema.sourceColumn(rule.Head.Relation, column)
	relation := l.schema.Program.Relations[c.relation]
	if l.onlyPassed {
		return l.live[c]
	}
	if l.live[c] || c.index == 0 || slices.Contains(relation.Key, c.index) || l.schema.Deletes(rule) {
		return true
	}
	for i, term := range rule.Head.Args {
		other := l.schema.sourceColumn(rule.Head.Relation, i)
		isExtreme := relation.Extreme != datalog.NoAggregate && !slices.Contains(relation.Key, other.index)
		if l.live[other] && (isExtreme || term.Aggregate != datalog.NoAggregate) {
			return true
		}
	}
	return false
}

func (l *Liveness) mark(c columnOf) {
	l.grown = l.grown || !l.live[c]
	l.live[c] = true
}

// sourceColumn returns the column of a source relation for which that of a helper stands, if any.
func (s *Schema) sourceColumn(r datalog.RelID, index int) columnOf {
	if served := s.Served[r]; served != datalog.NoRelation {
		helper, arity := s.Program.Relations[r], s.Program.Relations[served].Arity()
		if i := index - (helper.Arity() - helper.Envelope - arity); 0 <= i && i < arity {
			return columnOf{served, i}
		}
	}
	return columnOf{r, index}
}

package repair

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/decide/mutate"
)

// This file rejects edits that shrink the model. A spec keeps its state finite with comparisons
// such as T < MaxTerm. Tightening one removes the counterexample but leaves the bug in place.

// isLimit reports whether a premise is a comparison with a side that has no variables.
func (s *schema) isLimit(r *mutate.Rule, premise mutate.Span) bool {
	var sides [2]bool // whether each side has a variable
	side := 0
	for _, t := range r.Tokens {
		switch {
		case t.Pos.Offset < premise.Start || t.Pos.Offset >= premise.End:
		case neighbors[t.Value] != nil:
			side++
		case side < len(sides) && t.Type == syntax.Ident && !s.constants[t.Value]:
			sides[side] = true
		}
	}
	return side == 1 && sides[0] != sides[1] // a premise with a count has more operators
}

// inLimit reports whether a span of the source lies in such a comparison.
func (s *schema) inLimit(at mutate.Span) bool {
	return slices.ContainsFunc(s.Rules, func(r *mutate.Rule) bool {
		premise, found := r.PremiseAt(at)
		return found && s.isLimit(r, premise)
	})
}

// isTimer reports whether a relation counts rounds: it is incremented without any event.
func (s *schema) isTimer(rel *relation) bool {
	event := func(a mutate.Atom) bool {
		from := s.named[a.Name]
		return !a.Negated && from != nil && from != rel && !from.kept
	}
	return slices.ContainsFunc(rel.rules, func(r *mutate.Rule) bool {
		return keeps(r) && strings.Contains(s.Text(r.Head.Span), "+") && !slices.ContainsFunc(r.Atoms, event)
	})
}

// shrinks rejects an edit of a limit if a number no longer reaches its largest value in any run.
// Timers are exempt, because a shorter timeout can be a real fix.
func (s *search) shrinks(want, got []behavior) *Objection {
	for _, rel := range s.schema.relations {
		for column, t := range rel.types {
			if t != datalog.Integer || s.schema.isTimer(rel) {
				continue
			}
			before, reached := largest(want, rel.name, column)
			after, still := largest(got, rel.name, column)
			if reached && (!still || after < before) {
				return &Objection{Shrinks, fmt.Sprintf("it lowers a bound of the model: %s no longer reaches %d", rel.name, before)}
			}
		}
	}
	return nil
}

// largest returns the largest value of an integer column in the runs, if the relation has a tuple.
func largest(runs []behavior, relation string, column int) (n int64, found bool) {
	for _, b := range runs {
		id, ok := b.run.Program().Lookup(relation)
		for t := 1; ok && t <= b.run.EOT(); t++ {
			for _, f := range b.run.At(id, t) {
				if v := b.run.Args(f)[column].Number(); !found || v > n {
					n, found = v, true
				}
			}
		}
	}
	return n, found
}

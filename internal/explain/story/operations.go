package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts/linear"
)

// findOrderConflict makes the operations without a valid order the conflict, beginning with the wrong result.
func (b *builder) findOrderConflict(l *datalog.Linearizable) {
	s := b.story
	s.Invariant = b.Derive(b.Find(s.Violated.Fact)[0]).Rule
	s.Order = linear.Explain(b.Run, s.Violated.Fact)
	for _, f := range linear.Evidence(b.Run, l, s.Order, s.Violated.Time) {
		b.claim(f, true)
	}
}

// Operations returns the clients' operations up to the violation, or the end of the run.
func (s *Story) Operations() (list []*linear.Operation) {
	for _, l := range s.Run.Program().Linearizables {
		list = append(list, linear.History(s.Run, &l, s.Violated.Time)...)
	}
	return list
}

// InConflict reports whether an operation is among those without a valid order.
func (s *Story) InConflict(o *linear.Operation) bool {
	return s.Order != nil && slices.ContainsFunc(s.Order.Operations, func(c *linear.Operation) bool {
		return c.Call.Equal(o.Call)
	})
}

package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
)

// A view, ballot or term is a number in a keyed relation of several nodes. The attempt that is closest to
// success is often that of a view which all of them have left, although nothing can come of it.

// inCurrentView returns a block that fails at an abandoned view, and asks for its head in the current one.
// It returns the given block if that needs no such view.
func (q *inquiry) inCurrentView(b *block) *block {
	t := q.builder
	for _, literal := range b.attempt.Failed {
		current, abandoned := t.withCurrentView(b.attempt, literal)
		head, ok := t.Source(current.Wanted())
		if !abandoned || !ok || current.Wanted().Equal(b.attempt.Wanted()) {
			continue
		}
		next := q.ask(head, false)
		if g := t.Guard(b.attempt, literal); g != nil && len(next) > 0 && len(next[0].blocks) > 0 {
			return &block{attempt: b.attempt, head: b.head, guard: g, next: func() []*wait { return next }}
		}
	}
	return b
}

// withCurrentView replaces the number that a failed premise needs, if all nodes have left it.
func (t *builder) withCurrentView(b facts.Binding, literal int) (current facts.Binding, abandoned bool) {
	l := b.Rule.Body[literal]
	if l.Kind != datalog.Positive || t.Program.Relations[l.Atom.Relation].Key == nil {
		return b, false
	}
	wanted := b.Atom(literal)
	instead, replaced := t.Instead(wanted)
	if _, held := t.LastHeld(wanted); !replaced || !held {
		return b, false
	}
	b.Vars = slices.Clone(b.Vars)
	for column, term := range l.Atom.Args {
		if term.Kind == datalog.Variable && t.allHaveLeft(wanted, column) {
			b.Vars[term.Var] = t.Run.Args(instead)[column]
			abandoned = true
		}
	}
	return b, abandoned
}

// allHaveLeft reports whether several live nodes have the key of a tuple, each with a higher number in a column.
func (t *builder) allHaveLeft(old datalog.Fact, column int) bool {
	number, nodes := old.Args[column], 0
	if facts.IsAny(number) || number.Type() != datalog.Integer {
		return false
	}
	for _, f := range t.Find(facts.Unlocated(t.KeyPattern(old))) {
		if t.CrashedBefore(t.NodeOf(t.Run.Fact(f)), old.Time) {
			continue
		}
		if t.Run.Args(f)[column].Compare(number) <= 0 {
			return false
		}
		nodes++
	}
	return nodes > 1
}

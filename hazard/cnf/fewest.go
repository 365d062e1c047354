package cnf

import (
	"cmp"
	"slices"

	"molly/hazard/solver"
)

// AtMost returns a literal that implies at most k faults. ok is false if that always holds.
func (q *Question) AtMost(k int) (atMost solver.Literal, ok bool) {
	q.countAll()
	over, ok := q.count.atLeast(q, k+1)
	return -over, ok
}

// countAll adds the new faults to the counter. Interchangeable faults, such as those on one link,
// share a subtree. If many faults are needed, this refutes smaller bounds 2 to 7 times faster than
// circuit order or time order.
func (q *Question) countAll() {
	slices.SortFunc(q.uncounted, func(f, g Variable) int {
		return cmp.Or(cmp.Compare(f.Node, g.Node), cmp.Compare(f.To, g.To), cmp.Compare(f.Time, g.Time), cmp.Compare(f.Kind, g.Kind))
	})
	inputs := make([]solver.Literal, len(q.uncounted))
	for i, f := range q.uncounted {
		inputs[i] = f.Happens
	}
	q.count.insert(inputs)
	q.uncounted = nil
}

package cnf

import (
	"slices"

	"molly/circuit"
	"molly/hazard/solver"
)

// Hint states that no admissible scenario makes both literals of a pair true. It speeds up the
// solver and changes no answer.
func (q *Question) Hint(exclusions [][2]circuit.Lit) {
	q.hints = append(q.hints, exclusions...)
}

// addHints adds the hints whose nodes are encoded by now.
func (q *Question) addHints() {
	e := &q.encode
	if !e.grown {
		return
	}
	e.grown = false
	q.hints = slices.DeleteFunc(q.hints, func(pair [2]circuit.Lit) bool {
		var clause [2]solver.Literal
		for i, l := range pair {
			if l.Node() >= len(e.variable) || e.variable[l.Node()] == 0 {
				return false
			}
			if clause[i] = e.variable[l.Node()]; !l.Negated() {
				clause[i] = -clause[i]
			}
		}
		q.addPair(clause[0], clause[1])
		return true
	})
}

// addPair adds a binary clause without the allocation that a variadic call costs.
func (q *Question) addPair(a, b solver.Literal) {
	q.encode.pair = [2]solver.Literal{a, b}
	q.Add(q.encode.pair[:]...)
}

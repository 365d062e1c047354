package cnf

import (
	"molly/eval/circuit"
	"molly/hazard/solver"
)

// A hint is a lemma that two literals are mutually exclusive. It is added once both are encoded.
type hint struct {
	pair [2]circuit.Lit
	next int32 // 1-based index of the next hint that waits for the same node
}

// Hint states that no admissible scenario makes both literals of a pair true. It speeds up the
// solver and changes no answer.
func (q *Question) Hint(exclusions [][2]circuit.Lit) {
	e := &q.encode
	e.cover(q.circuit)
	for _, pair := range exclusions {
		if node, waits := q.tryHint(pair); waits {
			q.hints = append(q.hints, hint{pair, e.hints[node]})
			e.hints[node] = int32(len(q.hints))
		}
	}
}

// tryHint adds the clause ¬pair[0] ∨ ¬pair[1], or returns a circuit node that is not yet encoded.
func (q *Question) tryHint(pair [2]circuit.Lit) (node int, waits bool) {
	var clause [2]solver.Literal
	for i, l := range pair {
		clause[i] = q.encode.variable[l.Node()]
		if clause[i] == 0 {
			return l.Node(), true
		}
		if !l.Negated() {
			clause[i] = -clause[i]
		}
	}
	q.addPair(clause[0], clause[1])
	return 0, false
}

// wakeHints retries the lemmas that were postponed until this circuit node was encoded.
func (q *Question) wakeHints(node int) {
	for first := q.encode.hints; first[node] != 0; {
		number := first[node]
		h := &q.hints[number-1]
		first[node] = h.next
		if other, waits := q.tryHint(h.pair); waits {
			h.next, first[other] = first[other], number
		}
	}
}

// addPair adds a binary clause without the allocation that a variadic call costs.
func (q *Question) addPair(a, b solver.Literal) {
	q.encode.pair = [2]solver.Literal{a, b}
	q.Add(q.encode.pair[:]...)
}

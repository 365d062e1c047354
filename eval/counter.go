package eval

import "molly/eval/circuit"

// A count is a number in unary: literal j is the condition that more than j of some conditions hold.

// longestCounter is the most conditions of one sequential counter. It suits the solver and the BDDs
// best, but its size is quadratic.
const longestCounter = 128

// unaryCount counts conditions with sequential counters (Sinz, 2005) for up to longest of them, and
// merges their results. Its result is incomplete if m fails.
func (m *machine) unaryCount(conditions []circuit.Lit, longest int) []circuit.Lit {
	if half := len(conditions) / 2; len(conditions) > longest {
		return m.merge(m.unaryCount(conditions[:half], longest), m.unaryCount(conditions[half:], longest))
	}
	atLeast := []circuit.Lit{circuit.True}
	for _, lit := range conditions {
		atLeast = append(atLeast, circuit.False)
		for j := len(atLeast) - 1; j > 0; j-- {
			atLeast[j] = m.circuit.Or(atLeast[j], m.circuit.And(atLeast[j-1], lit))
		}
		m.tick(len(atLeast))
		if m.err != nil {
			return nil
		}
	}
	return atLeast[1:]
}

// merge adds two counts with the odd-even merging network (Batcher, 1968), which has n log n gates.
func (m *machine) merge(a, b []circuit.Lit) []circuit.Lit {
	switch {
	case m.err != nil:
		return nil
	case len(a) == 0:
		return b
	case len(b) == 0:
		return a
	case len(a) == 1 && len(b) == 1:
		return []circuit.Lit{m.circuit.Or(a[0], b[0]), m.circuit.And(a[0], b[0])}
	}
	even := m.merge(everyOther(a), everyOther(b))
	odd := m.merge(everyOther(a[1:]), everyOther(b[1:]))
	m.tick(len(a) + len(b))
	if m.err != nil {
		return nil
	}
	sum, even := []circuit.Lit{even[0]}, even[1:]
	for ; len(even) > 0 && len(odd) > 0; even, odd = even[1:], odd[1:] {
		sum = append(sum, m.circuit.Or(even[0], odd[0]), m.circuit.And(even[0], odd[0]))
	}
	return append(append(sum, even...), odd...)
}

// everyOther returns the literals at the even indices.
func everyOther(list []circuit.Lit) (half []circuit.Lit) {
	for i := 0; i < len(list); i += 2 {
		half = append(half, list[i])
	}
	return half
}

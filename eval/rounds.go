package eval

import (
	"slices"

	"molly/eval/circuit"
)

// iterate solves any monotone system by Kleene iteration: the unknowns start as false, and each
// round recomputes them from the previous one. Only a feedback vertex set (the cuts) is iterated;
// the other unknowns are computed in between, in topological order. After k rounds, all
// derivations with at most k cuts on each path are covered. Every true fact has a derivation that
// repeats no fact on a path, so one round per cut plus a final pass suffices. Iteration stops
// early if no cut changes.

func (s *system) iterate() []circuit.Lit {
	value := slices.Repeat([]circuit.Lit{circuit.False}, len(s.equations))
	others, cuts := s.cut()
	base := make([]circuit.Lit, len(s.equations))
	for i := range base {
		base[i] = s.machine.circuit.Or(s.equations[i].base...)
	}
	changed := make([]bool, len(s.equations)) // by unknown: its dependents must be recomputed
	compute := func(i int, first bool) (circuit.Lit, bool) {
		e := &s.equations[i]
		stale := first
		for _, t := range e.terms {
			stale = stale || slices.ContainsFunc(t.with, func(w int) bool { return changed[w] })
		}
		s.machine.tick(1)
		if !stale || s.machine.err != nil {
			return value[i], false
		}
		or := []circuit.Lit{base[i]}
		var lits []circuit.Lit
		for _, t := range e.terms {
			lits = append(lits[:0], t.guard)
			for _, w := range t.with {
				lits = append(lits, value[w])
			}
			or = append(or, s.machine.circuit.And(lits...))
		}
		s.machine.tick(len(e.terms))
		l := s.machine.circuit.Or(or...)
		return l, l != value[i]
	}
	next := make([]circuit.Lit, len(cuts))
	for round := range len(cuts) + 1 {
		for _, i := range others {
			value[i], changed[i] = compute(i, round == 0)
		}
		if round == len(cuts) {
			break // the final pass updates only the unknowns outside the feedback vertex set
		}
		grown := false
		for k, i := range cuts {
			next[k], _ = compute(i, round == 0)
		}
		for k, i := range cuts {
			changed[i] = next[k] != value[i]
			grown = grown || changed[i]
			value[i] = next[k]
		}
		if !grown || s.machine.err != nil {
			break
		}
	}
	return value
}

// cut divides the unknowns into a feedback vertex set, found greedily by the product of
// degrees, and the others in topological order.
func (s *system) cut() (others, cuts []int) {
	n := len(s.equations)
	uses, users := make([][]int, n), make([][]int, n)
	for i := range s.equations {
		for _, t := range s.equations[i].terms {
			for _, w := range t.with {
				if !slices.Contains(uses[i], w) {
					uses[i] = append(uses[i], w)
					users[w] = append(users[w], i)
				}
			}
		}
	}
	waits := make([]int, n) // by unknown: its dependencies that are still in the graph
	for i := range waits {
		waits[i] = len(uses[i])
	}
	left := slices.Repeat([]bool{true}, n)
	var ready []int
	remove := func(i int) {
		left[i] = false
		for _, u := range users[i] {
			waits[u]--
			if waits[u] == 0 && left[u] {
				ready = append(ready, u)
			}
		}
	}
	for range n {
		for len(ready) > 0 {
			i := ready[len(ready)-1]
			ready = ready[:len(ready)-1]
			others = append(others, i)
			remove(i)
		}
		best := -1
		for i := range left {
			if left[i] && (best < 0 || waits[i]*len(users[i]) > waits[best]*len(users[best])) {
				best = i
			}
		}
		if best < 0 {
			break
		}
		cuts = append(cuts, best)
		remove(best)
		s.machine.tick(n)
	}
	return others, cuts
}

package prove

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/proofcheck"
)

func (s *system) export(cubes []ic3.Cube) *Invariant {
	inv := &Invariant{
		Timers: map[string]int64{}, Counters: map[string][]int64{}, Rounds: len(s.Calm) - 1,
		Relative: s.relativeTimes, PastCrashes: s.pastCrashes, State: proofcheck.Groups(s.System), Clauses: [][]int{},
	}
	if !s.ofProbe { // as for lemmas
		inv.Labels = s.labeledGroups()
	}
	inv.Ranks, inv.CapsUntilEFF = s.rankings, s.capsUntilEFF
	if s.RanksStamps() {
		inv.Capacity = s.Capacity
	}
	for _, t := range s.Timers {
		inv.Timers[t.Columns[0].Name(s.Program)] = t.Bound
	}
	for _, k := range s.Counters {
		inv.Counters[k.Columns[0].Name(s.Program)] = append([]int64{}, k.Values...)
	}
	slices.SortFunc(cubes, func(a, b ic3.Cube) int { return cmp.Or(len(a)-len(b), slices.Compare(a, b)) })
	for _, cube := range cubes {
		clause := make([]int, len(cube))
		for i, l := range cube {
			clause[i] = l.Latch() + 1
			if !l.Negated() {
				clause[i] = -clause[i]
			}
		}
		inv.Clauses = append(inv.Clauses, clause)
	}
	return inv
}

// Formulas returns the equivalences and the clauses of a proof's invariant in readable form.
func (r *Result) Formulas() (lines []string) {
	inv := r.Invariant
	state := inv.State
	if inv.Labels != nil {
		state = inv.Labels
	} else if inv.Abstraction != nil { // a certificate lacks the patterns
		state = nil
		for i := range inv.Abstraction.Sets {
			state = append(state, []string{fmt.Sprintf("[set %d]", i+1)})
		}
	}
	for _, group := range state {
		for _, name := range group[1:] {
			lines = append(lines, name+" <-> "+group[0])
		}
	}
	for _, clause := range inv.Clauses {
		var premises, conclusions []string
		for _, n := range clause {
			if n < 0 {
				premises = append(premises, state[-n-1][0])
			} else {
				conclusions = append(conclusions, state[n-1][0])
			}
		}
		lines = append(lines, strings.Join(premises, " & ")+" -> "+cmp.Or(strings.Join(conclusions, " | "), "false"))
	}
	if inv.Symmetric {
		lines = append(lines, fmt.Sprintf("[the state is symmetric to one of %d reachable states]", inv.States))
	} else if inv.States > 0 {
		lines = append(lines, fmt.Sprintf("[the state is one of the %d reachable states]", inv.States))
	}
	return lines
}

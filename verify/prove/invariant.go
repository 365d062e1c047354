package prove

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/internal/induction/lemmas"
	"molly/verify/prove/internal/ic3"
	"molly/verify/prove/internal/proofcheck"
)

// Invariant is an inductive invariant over the state at the start of a round. It names state
// variables rather than gates, so it does not depend on how the circuit is built.
type Invariant struct {
	// Timers and Counters hold the saturation bounds and the values of columns, such as "age/2".
	Timers   map[string]int64   `json:"timers,omitempty"`
	Counters map[string][]int64 `json:"counters,omitempty"`
	// Ranks lists the counters whose values are renumbered after each round. Counters then has their ranks.
	Ranks []Ranking `json:"ranks,omitempty"`
	// CapsUntilEFF means that the caps exclude only the runs that exceed them before their faults stop.
	CapsUntilEFF bool `json:"caps_until_eff,omitempty"`
	// Relative means that the stored times are relative to now.
	Relative bool `json:"relative_times,omitempty"`
	// PastCrashes means that comparisons of a crash's time with now are replaced by whether it has happened.
	PastCrashes bool `json:"past_crashes,omitempty"`
	// Capacity is the most sendings that a FIFO link, or a queue for one message, holds on a reliable
	// asynchronous network. It is 0 for other programs and networks.
	Capacity int `json:"capacity,omitempty"`
	// Rounds is the number of rounds after EFF that the state counts.
	Rounds int `json:"rounds"`
	// State lists groups of variables that are always equal. All others are always false.
	State [][]string `json:"state"`
	// Clauses are disjunctions. The number n stands for the nth group of State, −n for its negation.
	Clauses [][]int `json:"clauses"`
	// States, if positive, replaces Clauses: the invariant is the set of reachable states, of which there
	// are that many, apart from the variables that cannot influence the property.
	States int `json:"reachable_states,omitempty"`
	// Symmetric means that States omits states that differ from others only by a renaming of nodes.
	Symmetric bool `json:"symmetry_reduced,omitempty"`

	// Interleaved means that States counts the states between the steps of single nodes, without the messages
	// that cannot have an effect. Capacity is then only an upper bound, or 0 if there is none, and the other
	// fields are empty.
	Interleaved bool `json:"interleaved,omitempty"`

	// Abstraction is set for a proof by lemmas. The numbers in Clauses then refer to its sets of tuples, and
	// the other fields are empty.
	Abstraction *Abstraction `json:"abstraction,omitempty"`

	labels [][]string // State in the terms of the source; nil if it was read from a certificate
	// harvests has the lemmas of this proof and of the smaller ones that have seeded it; see [Options.Smaller].
	harvests []*lemmas.Harvest
}

// Ranking describes how a proof renumbers the values of a counter that grows forever.
type Ranking struct {
	// Counter is one of its columns, such as "term/2". The others follow from the rules.
	Counter string `json:"counter"`
	// Gap is the difference between neighboring values that stands for all larger ones too.
	Gap int64 `json:"gap"`
	// Dead has the columns whose tuples are dropped once their node has only larger values in Marks.
	Dead  []string `json:"dead,omitempty"`
	Marks []string `json:"marks,omitempty"`
}

func (s *system) export(cubes []ic3.Cube) *Invariant {
	inv := &Invariant{
		Timers: map[string]int64{}, Counters: map[string][]int64{}, Rounds: len(s.Calm) - 1,
		Relative: s.relativeTimes, PastCrashes: s.pastCrashes, State: proofcheck.Groups(s.System), Clauses: [][]int{}, labels: s.labeledGroups(),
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

// Formulas returns the equivalences and the clauses in readable form.
func (inv *Invariant) Formulas() (lines []string) {
	state := inv.State
	if inv.labels != nil {
		state = inv.labels
	} else if inv.Abstraction != nil {
		state = inv.Abstraction.names()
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

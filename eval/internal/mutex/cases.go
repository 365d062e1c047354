package mutex

import (
	"slices"

	"molly/eval/circuit"
)

// maxCases is the largest number of children for which joinCases compares all pairs.
const maxCases = 16

// joinCases rewrites ¬(x∧a) ∧ ¬(x∧¬a) as ¬x among the children of a conjunction.
// Pairwise exclusions cannot express this case split, which every stable relation has: it
// keeps a tuple if its node is up, and if its node is down.
func (r *Reducer) joinCases(lits []circuit.Lit) []circuit.Lit {
	for i := 0; i < len(lits) && len(lits) <= maxCases; i++ {
		for j := 0; j < i && lits[i].Negated(); j++ {
			if !lits[j].Negated() {
				continue
			}
			first, second := r.Reduced.Children(lits[i]), r.Reduced.Children(lits[j])
			if len(first) != len(second) || len(first) > maxCases {
				continue
			}
			if a := onlyIn(first, second); a >= 0 && slices.Contains(second, first[a].Not()) {
				lits[i], lits[j] = r.and(slices.Concat(first[:a], first[a+1:])).Not(), circuit.True
			}
		}
	}
	return lits
}

// onlyIn returns the index of the only literal of a that b lacks, or -1.
func onlyIn(a, b []circuit.Lit) int {
	only := -1
	for i, l := range a {
		if !slices.Contains(b, l) {
			if only >= 0 {
				return -1
			}
			only = i
		}
	}
	return only
}

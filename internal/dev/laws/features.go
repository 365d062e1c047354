package laws

import (
	"math/rand/v2"
	"slices"
)

// A feature is a language form, a fault kind or a restriction of the failure model.
type feature struct {
	name string
	plan func(*generator)
}

// preferences adapt the generated programs to a law.
type preferences struct {
	excluded []string // the features to which the law does not apply
	favored  string   // a feature that at least half of the programs have
	required []string // the features that every program has
	mistakes bool     // half of the programs have a mistake
	violated bool     // prefer invariants that faults violate to those that hold
	// additions extend a complete program. Two thirds of the programs get one of them.
	additions []func(*generator)
}

// allowed lists the features that are not excluded, in the order in which they are planned.
func (p preferences) allowed() []feature {
	list := slices.Clone(forms)
	for _, k := range faultKinds {
		list = append(list, feature{k.name, k.plan})
	}
	list = append(list, restrictions...)
	return slices.DeleteFunc(list, func(f feature) bool { return slices.Contains(p.excluded, f.name) })
}

const (
	groupSize   = 4
	extraChance = 0.12 // of each feature outside the two groups of a program
)

// cycle returns the pairs of groups into which n features are divided.
func cycle(n int) (pairs [][2]int) {
	for i := range (n + groupSize - 1) / groupSize {
		for j := range i {
			pairs = append(pairs, [2]int{j, i})
		}
	}
	return pairs
}

// choose returns the features of a seed. Consecutive seeds go through all pairs of groups, so one
// cycle has every pair of features. Each cycle divides the features into other groups.
func (p preferences) choose(seed uint64, random *rand.Rand) (chosen []feature) {
	all := p.allowed()
	pairs := cycle(len(all))
	length := uint64(len(pairs))
	pair := pairs[seed%length]
	places := rand.New(rand.NewPCG(seed/length, 2)).Perm(len(all))
	for i, f := range all {
		if slices.Contains(pair[:], places[i]/groupSize) || random.Float64() < extraChance ||
			(f.name == p.favored && random.IntN(2) == 0) || slices.Contains(p.required, f.name) {
			chosen = append(chosen, f)
		}
	}
	for _, pair := range conflicts {
		named := func(name string) func(feature) bool { return func(f feature) bool { return f.name == name } }
		if slices.ContainsFunc(chosen, named(pair[0])) && slices.ContainsFunc(chosen, named(pair[1])) {
			chosen = slices.DeleteFunc(chosen, named(pair[random.IntN(2)]))
		}
	}
	return chosen
}

package prove

import (
	"slices"

	"molly/internal/proof/search/lemmas"
)

// seeds returns the lemmas of [Options.Smaller] and of the proofs that it was seeded with, if those apply.
func (m *model) seeds() (s lemmas.Seeds) {
	smaller := m.Smaller
	if smaller == nil || smaller.Invariant == nil || len(smaller.Options.Nodes) > len(m.Options.Nodes) {
		return s
	}
	if len(smaller.Options.Nodes) == len(m.Options.Nodes) {
		return lemmas.Seeds{Harvests: smaller.harvests}
	}
	isAdded := func(node string) bool { return !slices.Contains(smaller.Options.Nodes, node) }
	grown := m.Source.Roles[m.Options.Nodes[slices.IndexFunc(m.Options.Nodes, isAdded)]]
	isOutside := func(node string) bool { return m.Source.Roles[node] != grown }
	return lemmas.Seeds{Harvests: smaller.harvests, Role: slices.DeleteFunc(slices.Clone(m.Options.Nodes), isOutside)}
}

package prove

import (
	"slices"

	"molly/datalog"
	"molly/internal/induction/lemmas"
)

// seeds returns the lemmas of [Options.Smaller] and of the proofs that it was seeded with, if those apply.
func (m *model) seeds() (s lemmas.Seeds) {
	smaller := m.Smaller
	if smaller == nil || smaller.Invariant == nil || len(smaller.Options.Nodes) >= len(m.Options.Nodes) {
		return s
	}
	nodesOf := map[datalog.RelID][]string{}
	grown := datalog.NoRelation
	for _, f := range m.Source.Lasting {
		if m.Source.Relations[f.Relation].Purpose != datalog.RoleHelper {
			continue
		}
		node := f.Args[1].Text()
		if !slices.Contains(nodesOf[f.Relation], node) {
			nodesOf[f.Relation] = append(nodesOf[f.Relation], node)
		}
		if !slices.Contains(smaller.Options.Nodes, node) {
			grown = f.Relation
		}
	}
	if grown == datalog.NoRelation {
		return s
	}
	return lemmas.Seeds{Harvests: smaller.Invariant.harvests, Role: nodesOf[grown]}
}

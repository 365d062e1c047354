package provenance

import (
	"slices"

	"molly/eval"
	"molly/eval/circuit"
)

// whyNot adds the failed derivations of a goal that does not hold.
func (b *builder) whyNot(id NodeID) {
	n := b.graph.Nodes[id]
	var possible []eval.FactID
	if b.space != nil {
		possible = b.matching(&b.space.Lineage, n.Relation, n.Time, n.Args)
	}
	b.graph.Nodes[id].Possible = len(possible) > 0
	switch {
	case b.timeless(n.Relation), b.program.Relations[n.Relation].Purpose.OfMonitor():
		b.child(id, about(NoRule, n.Goal))
		return
	case len(possible) > 0 && isPattern(n.Args):
		for _, f := range possible {
			b.link(id, b.missing(n.Relation, n.Time, b.space.Args(f), false))
		}
		return
	case len(possible) > 0:
		b.notGiven(id)
		tried := b.possibleDerivations(id, possible[0])
		b.failedRules(id, tried, false)
	case b.space == nil:
		b.notTaken(id)
		b.failedRules(id, nil, true)
	case b.follow[id]:
		b.failedRules(id, nil, true)
	default:
		return
	}
	b.stated(id)
	if len(b.graph.Nodes[id].Children) == 0 {
		b.child(id, about(NoRule, n.Goal))
	}
}

// possibleDerivations adds a fact's derivations in any admissible scenario, and returns their
// rules.
func (b *builder) possibleDerivations(id NodeID, fact eval.FactID) (rules []int) {
	firings := slices.Collect(b.space.FiringsOf(fact))
	sortFirings(&b.space.Lineage, firings)
	head := b.graph.Nodes[id].Args
	for _, f := range firings {
		b.blocked(id, f, head)
		rules = append(rules, b.space.Firing(f).Rule)
	}
	rows := slices.SortedFunc(b.space.RowsOf(fact), func(x, y eval.Row) int { return x.Rule - y.Rule })
	for _, r := range rows {
		b.regrouped(id, r)
		rules = append(rules, r.Rule)
	}
	return rules
}

// regrouped adds an aggregate that has a different value in the run.
func (b *builder) regrouped(parent NodeID, row eval.Row) {
	node := ofRule(Regrouped, row.Rule, row.Time, nil)
	node.Possible = true
	id := b.child(parent, node)
	args := b.graph.Nodes[parent].Args
	rule := b.program.Rule(row.Rule)
	if f, ok := b.actualAggregate(rule, row.Time, args); ok {
		b.link(id, b.holds(f))
	}
	bindings := slices.Clone(row.Bindings)
	sortFirings(&b.space.Lineage, bindings)
	for _, f := range bindings {
		if lit := b.space.Firing(f).Lit; lit != circuit.False && !b.value.Holds(lit) {
			b.blocked(id, f, args)
		}
	}
}

// stated adds a Stated child for the first few program facts that match a missing goal at any time.
func (b *builder) stated(id NodeID) {
	const maxFacts = 3
	n := b.graph.Nodes[id]
	facts := b.factsOf(n.Fact)
	for _, f := range facts[:min(maxFacts, len(facts))] {
		stated := about(Stated, Goal{f})
		stated.missed = b.isMissed(f)
		b.child(id, stated)
	}
}

package bdd

import (
	"slices"
	"sort"

	"molly/eval/circuit"
	"molly/failure"
)

// following returns the encoding with its steps in the order in which a depth-first traversal of a
// circuit needs them, so that the variables of each subformula are close together. c must be in
// time order.
//
// The pass reads statuses, so each step stays on its side of every step that can change the status
// of its node or input group. The steps of a group become adjacent, which keeps only one group's
// status in the vector at a time.
func (c *encoding) following(gates *circuit.Circuit, root circuit.Lit) *encoding {
	own := make([][]int, c.entities)   // the steps of each entity
	needs := make([]int, len(c.steps)) // how many of its entity's steps each step brings with it
	changes := make([]int, c.entities) // the number of own steps up to the last that can change the status
	for i, s := range c.steps {
		own[s.entity] = append(own[s.entity], i)
		if s.decision != c.message {
			changes[s.entity] = len(own[s.entity])
		}
		needs[i] = changes[s.entity]
	}
	var order []int
	placed, prefix := make([]bool, len(c.steps)), make([]int, c.entities)
	add := func(i int) {
		if !placed[i] {
			placed[i], order = true, append(order, i)
		}
	}
	place := func(i int) {
		entity, n := c.steps[i].entity, needs[i]
		if entity >= len(c.names) {
			n = len(own[entity])
		}
		for ; prefix[entity] < n; prefix[entity]++ {
			add(own[entity][prefix[entity]])
		}
		add(i)
	}
	visited := make([]bool, root.Node()+1)
	var visit func(circuit.Lit)
	visit = func(l circuit.Lit) {
		if visited[l.Node()] {
			return
		}
		visited[l.Node()] = true
		for _, child := range gates.Children(l) {
			visit(child)
		}
		if f, isVariable := gates.Fault(l); isVariable {
			if level, admissible := c.first[stepKey(f)]; admissible {
				place(c.stepAt(level))
			}
		}
	}
	visit(root)
	for i := range c.steps {
		place(i)
	}
	return c.permuted(order)
}

// stepKey returns the key of encoding.first for the first step that decides a fault.
func stepKey(f failure.Fault) failure.Fault {
	switch {
	case f.Kind.OfLink():
		return failure.Omit(f.Node, f.To, f.Time)
	case f.Kind == failure.Outage:
		return failure.CrashAt(f.Node, f.Time)
	}
	return f
}

// stepAt returns the index of the step that owns a level.
func (c *encoding) stepAt(level int) int {
	return sort.Search(len(c.steps), func(i int) bool { return c.steps[i].first > level }) - 1
}

// permuted returns the encoding with its steps in another order.
func (c *encoding) permuted(order []int) *encoding {
	p := *c
	p.steps, p.levels, p.first = nil, 0, make(map[failure.Fault]int, len(c.first))
	shift := make([]int, len(c.steps))
	for _, i := range order {
		shift[i] = p.levels - c.steps[i].first
		p.add(c.steps[i].decision, c.steps[i].entity)
	}
	for f, level := range c.first {
		p.first[f] = level + shift[c.stepAt(level)]
	}
	return &p
}

// inputStatuses estimates the work that the statuses of input groups cause in a pass in time order:
// the sum over the steps of the combinations that the groups can be in. It may be infinite.
func (c *encoding) inputStatuses() (sum float64) {
	groups := c.spec.Groups()
	decided := make([]int, len(groups))
	cases := slices.Repeat([]float64{1}, len(groups))
	combinations := 1.0
	for _, s := range c.steps {
		if g := s.entity - len(c.names); g >= 0 {
			decided[g]++
			before := cases[g]
			cases[g] = float64(min(decided[g], groups[g].Max) + 1)
			if decided[g] == len(groups[g].Faults) {
				cases[g] = 1
			}
			combinations = combinations / before * cases[g]
		}
		sum += combinations - 1
	}
	return sum
}

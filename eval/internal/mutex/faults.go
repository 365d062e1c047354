package mutex

import (
	"molly/eval/circuit"
	"molly/failure"
)

// subject groups the faults whose variables constrain each other: those of one message, of one
// input, or of one node.
type subject struct {
	node, to    string
	time, input int
}

// subjectOf returns f's group of related faults, or false if no pairwise constraint involves f.
func (r *Reducer) subjectOf(f failure.Fault) (subject, bool) {
	switch {
	case f.Kind.OfLink():
		return subject{node: f.Node, to: f.To, time: f.Time}, r.spec.Delay > 0
	case f.Kind.OfInput():
		budget, limit := r.spec.Inputs.Budget(f)
		return subject{input: budget + 1}, limit == 1
	case r.spec.Crashes == 1:
		return subject{}, true
	}
	return subject{node: f.Node}, true
}

// variable returns a fault's variable, and records which tracked variables it excludes or implies.
func (r *Reducer) variable(f failure.Fault) circuit.Lit {
	l := r.Reduced.Var(f)
	if _, known := r.index(l); known || len(r.nodes) >= r.maxSlots {
		return l
	}
	i := r.enter(l)
	key, related := r.subjectOf(f)
	if !related {
		return l
	}
	for _, other := range r.faults[key] {
		g, _ := r.Reduced.Fault(other)
		switch j, inWindow := r.index(other); {
		case !inWindow || i == j:
		case f.Kind.OfNode() && r.spec.RepeatsFailures() && !f.Conflicts(g):
		case !f.Kind.OfLink():
			r.exclude(i, j)
		case f.Implies(g):
			r.exclude(i, j^1)
		case g.Implies(f):
			r.exclude(j, i^1)
		}
	}
	r.faults[key] = append(r.faults[key], l)
	return l
}

// declare tracks the inputs of all rounds in advance, so that a tuple derived from an input is
// known to exclude a later occurrence of that input.
func (r *Reducer) declare() {
	for _, group := range r.spec.Groups() {
		r.steps += nodeSteps * len(group.Faults)
		for _, f := range group.Faults {
			if _, related := r.subjectOf(f); related && len(r.nodes) < r.maxSlots/8 {
				r.variable(f)
			}
		}
	}
	r.settle()
}

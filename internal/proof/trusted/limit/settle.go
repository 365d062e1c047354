package limit

import (
	"slices"

	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
)

// Change is that a latch rises, or that it falls.
type Change struct {
	Latch int
	Rises bool
}

// Limit has the conditions of a calm round, and the latches that are known to be constant in the limit.
// Its methods add gates to the system's circuit.
type Limit struct {
	system     *sentset.System
	c          *circuit.Circuit
	properties Properties
	inputs     map[circuit.Lit]*sentset.Input

	// In a calm round.
	changes map[Change]circuit.Lit
	allowed []circuit.Lit // by node: its move stays within the caps
	unmet   circuit.Lit   // pre has a tuple that post lacks

	settled []bool        // by latch
	still   []circuit.Lit // by node: its move is allowed, and changes none of its settled latches
}

// New returns a limit in which only the set of sent messages is known to be constant.
func New(system *sentset.System, properties Properties) *Limit {
	c := system.Circuit
	l := &Limit{
		system: system, c: c, properties: properties, settled: make([]bool, len(system.Latches)),
		inputs: map[circuit.Lit]*sentset.Input{}, changes: map[Change]circuit.Lit{},
	}
	for i := range system.Inputs {
		l.inputs[system.Inputs[i].Lit] = &system.Inputs[i]
	}
	calm := roundWithout(system, system.Model.EndsAtEFF)
	for node := range system.Allowed {
		l.allowed = append(l.allowed, calm.of(withinCaps(system, node)))
	}
	l.still = slices.Clone(l.allowed)
	for i, latch := range system.Latches {
		// With the cofactors, the reason for a change or its absence mentions fewer latches, and so
		// generalizes to a better lemma. Three levels reach the latch in "it stays or is set".
		const depth = 3
		next := calm.of(latch.Next)
		l.changes[Change{i, true}] = c.And(latch.Lit.Not(), cofactor(c, next, latch.Lit, circuit.False, depth))
		l.changes[Change{i, false}] = c.And(latch.Lit, cofactor(c, next, latch.Lit, circuit.True, depth).Not())
		if system.Model.Universe[i].Kind == sentset.Sent {
			l.Settle(Change{i, false})
		}
	}
	l.unmet = calm.of(l.anyUnmet())
	return l
}

func (l *Limit) anyUnmet() circuit.Lit {
	var unmet []circuit.Lit
	post := l.system.Tuples(l.properties.Post)
	for _, f := range l.system.Tuples(l.properties.Pre) {
		met := eval.Conditional{Relation: l.properties.Post, Args: f.Args}.In(post)
		unmet = append(unmet, l.c.And(f.Lit, met.Not()))
	}
	return l.c.Or(unmet...)
}

// Occurs returns gates that all hold if a change occurs in the limit.
func (l *Limit) Occurs(x Change) []circuit.Lit {
	return []circuit.Lit{l.still[l.system.Latches[x.Latch].Owner], l.changes[x]}
}

// Settle records that a latch is constant. The invariant must exclude [Limit.Occurs] for the change,
// as it was before this call.
func (l *Limit) Settle(x Change) {
	owner, opposite := l.system.Latches[x.Latch].Owner, Change{x.Latch, !x.Rises}
	l.settled[x.Latch] = true
	l.still[owner] = l.c.And(l.still[owner], l.changes[opposite].Not())
}

// Unmet returns the condition that a calm round has pre without post.
func (l *Limit) Unmet() circuit.Lit { return l.unmet }

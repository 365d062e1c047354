package limit

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
)

// This file reads the models of a solver. A mistake here can cost a proof, but cannot give a false one.

// Model gives the value of each variable of the circuit. It is false for those that a solver lacks.
type Model func(variable circuit.Lit) bool

// evaluator returns a function with the value of each gate, also of those that are added later.
func (m Model) evaluator(ctx context.Context, c *circuit.Circuit) func(circuit.Lit) bool {
	constants := newRound(c, func(leaf circuit.Lit) circuit.Lit {
		if m(leaf) {
			return circuit.True
		}
		return circuit.False
	})
	return func(gate circuit.Lit) bool {
		known := len(constants.images)
		value := constants.of(gate)
		meter.Charge(ctx, gateWork*meter.Work(len(constants.images)-known))
		return value == circuit.True
	}
}

// Open lists the changes of a node's latches that are not settled.
func (l *Limit) Open(node int) (list []Change) {
	for i, latch := range l.system.Latches {
		if latch.Owner == node && !l.settled[i] {
			list = append(list, Change{i, false}, Change{i, true})
		}
	}
	return list
}

// IsSettled reports whether a latch is known to be constant.
func (l *Limit) IsSettled(latch int) bool { return l.settled[latch] }

// Changing lists the latches of a node that change in a model.
func (l *Limit) Changing(ctx context.Context, node int, m Model) (latches []int) {
	holds := m.evaluator(ctx, l.c)
	for _, x := range l.Open(node) {
		if holds(l.changes[x]) {
			latches = append(latches, x.Latch)
		}
	}
	return latches
}

// family groups the witnesses that are added together. If a solver needs the witness for one message, it would
// usually try all other values of its columns next.
type family struct {
	kind     familyKind
	relation datalog.RelID
}

type familyKind int

const (
	single familyKind = iota
	receipts
	sendings
	lastResort // a single one that is large, and rarely needed
)

// Refine adds the witnesses that a model of [Stuck.Gates] lacks, and reports whether there were any. It
// fails like [Limit.Stuck].
func (s *Stuck) Refine(ctx context.Context, m Model) (refined bool, err error) {
	holds := m.evaluator(ctx, s.c)
	missing := s.missing(holds, false)
	if missing == nil {
		missing = s.missing(holds, true)
	}
	return missing != nil, s.requireWitnesses(ctx, missing)
}

// missing returns the witnesses whose event no round of a model has, with their families.
func (s *Stuck) missing(holds func(circuit.Lit) bool, lastResorts bool) (indexes []int) {
	families := map[family]bool{}
	for i, w := range s.witnesses {
		shows := func(r limitRound) bool {
			constrained := w.node == nobody || r.node == w.node || r.node == sentset.Everyone
			return constrained && holds(r.when) && holds(r.of(w.event))
		}
		due := !w.required && (w.family.kind == lastResort) == lastResorts && !families[w.family]
		if due && holds(w.guess) && !slices.ContainsFunc(s.rounds, shows) {
			indexes = append(indexes, i)
			families[w.family] = w.family.kind == receipts || w.family.kind == sendings
		}
	}
	for i, w := range s.witnesses {
		if families[w.family] {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// Guess is the limit of a model.
type Guess struct {
	// Waiting is a transient tuple that holds forever, or nil if pre and post can fail arbitrarily late.
	Waiting *eval.Conditional
	Crashed []string
	Live    []sentset.Tuple
}

// Guess returns the limit that a model of [Stuck.Gates] describes.
func (s *Stuck) Guess(ctx context.Context, m Model) (g Guess) {
	holds := m.evaluator(ctx, s.c)
	if i := slices.IndexFunc(s.waits, func(w wait) bool { return holds(w.forever) }); i >= 0 {
		g.Waiting = &s.waits[i].Conditional
	}
	for node, name := range s.system.Model.Nodes {
		if holds(s.crashed[node]) {
			g.Crashed = append(g.Crashed, name)
		}
	}
	for _, x := range s.messages {
		if holds(x.live) {
			g.Live = append(g.Live, x.Tuple)
		}
	}
	return g
}

package limit

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
)

// Stuck is the condition that a state belongs to a limit that violates progress.
type Stuck struct {
	// Gates all hold in such a state, for some values of the inputs and of further variables.
	Gates []circuit.Lit
	// Witnesses has the indexes of the witnesses that the gates require.
	Witnesses []int

	*Limit

	// The guess.
	crashed  []circuit.Lit // by node
	varies   []circuit.Lit // by latch
	messages []message
	timers   []timer
	waits    []wait
	late     circuit.Lit // pre and post are the violated property

	requests  map[circuit.Lit]*message // by their inputs
	expiries  map[circuit.Lit]*timer
	rounds    []limitRound
	witnesses []witness
}

type message struct {
	sentset.Message
	live      circuit.Lit
	delivered circuit.Lit // it is not lost if it is sent
}

type timer struct {
	sentset.Timer
	always circuit.Lit // it is armed in every round
}

// wait is a tuple of a transient relation.
type wait struct {
	eval.Conditional
	forever circuit.Lit
}

// Stuck returns that condition for the latches that are settled now. It ignores proof.Settled.
// The error is the context's or [ErrTooLarge].
func (l *Limit) Stuck(ctx context.Context, proof Proof) (*Stuck, error) {
	s := &Stuck{Limit: l, late: circuit.False}
	s.guessCrashes()
	s.guessActivity()
	s.guessViolation(proof.PostHolds)
	s.listWitnesses(proof.Window)
	if err := s.requireWindow(ctx, proof.Window); err != nil {
		return nil, err
	}
	return s, s.requireWitnesses(ctx, proof.Witnesses)
}

// require adds that some gates all hold under a condition.
func (s *Stuck) require(when circuit.Lit, gates ...circuit.Lit) {
	if gate := implies(s.c, when, s.c.And(gates...)); gate != circuit.True {
		s.Gates = append(s.Gates, gate)
	}
}

func (s *Stuck) guessCrashes() {
	m := s.system.Model
	s.crashed = slices.Repeat([]circuit.Lit{circuit.False}, len(m.Nodes)+1)
	// Element k is the condition that more than k nodes have crashed.
	moreThan := slices.Repeat([]circuit.Lit{circuit.False}, min(m.Spec.Crashes, len(m.Nodes))+1)
	for node, name := range m.Nodes {
		if m.Spec.Crashes > 0 && m.Spec.Crashable.Has(name) {
			s.crashed[node] = newVariable(s.c)
		}
		for k := len(moreThan) - 1; k > 0; k-- {
			moreThan[k] = s.c.Or(moreThan[k], s.c.And(moreThan[k-1], s.crashed[node]))
		}
		moreThan[0] = s.c.Or(moreThan[0], s.crashed[node])
	}
	s.require(circuit.True, moreThan[len(moreThan)-1].Not())
}

// guessActivity adds the variables for the messages, timers and latches.
func (s *Stuck) guessActivity() {
	for _, x := range s.system.Messages {
		delivered := s.loses(x.From, x.To).Not()
		s.messages = append(s.messages, message{x, s.c.And(newVariable(s.c), delivered), delivered})
	}
	for _, t := range s.system.Timers() {
		s.timers = append(s.timers, timer{t, newVariable(s.c)})
	}
	s.varies = slices.Repeat([]circuit.Lit{circuit.False}, len(s.settled))
	for i, settled := range s.settled {
		if !settled {
			s.varies[i] = newVariable(s.c)
		}
	}
	s.requests, s.expiries = map[circuit.Lit]*message{}, map[circuit.Lit]*timer{}
	for i, x := range s.messages {
		s.requests[x.Request] = &s.messages[i]
	}
	for i, t := range s.timers {
		s.expiries[t.Expires] = &s.timers[i]
	}
}

// loses returns the condition that a link loses its messages.
func (s *Stuck) loses(from, to int) circuit.Lit {
	if from == to {
		return circuit.False
	}
	return s.crashed[from]
}

func (s *Stuck) guessViolation(postHolds bool) {
	if s.properties.Pre != datalog.NoRelation && !postHolds {
		s.late = newVariable(s.c)
	}
	violations := []circuit.Lit{s.late}
	for _, id := range s.properties.Transients {
		for _, f := range s.system.Tuples(id) {
			exempt := s.crashed[s.system.Model.Node(f.Args[0])]
			w := wait{f, s.c.And(newVariable(s.c), exempt.Not())}
			s.waits, violations = append(s.waits, w), append(violations, w.forever)
		}
	}
	s.require(circuit.True, s.c.Or(violations...))
}

// anyRound returns a calm round with the constant latches of the state, which receives only live
// messages. The function exact can give other latches and inputs a value.
func (s *Stuck) anyRound(exact func(leaf circuit.Lit) (value circuit.Lit, known bool)) *round {
	return newRound(s.c, func(leaf circuit.Lit) circuit.Lit {
		if value, known := exact(leaf); known {
			return value
		}
		if in := s.inputs[leaf]; in != nil {
			return s.anyInput(in)
		}
		varies := s.varies[latchOf(leaf)]
		return s.c.Or(s.c.And(varies, newVariable(s.c)), s.c.And(varies.Not(), leaf))
	})
}

// latchOf returns the index of a latch; see [sentset.System.Latches].
func latchOf(leaf circuit.Lit) int { return leaf.Node() - 1 }

func (s *Stuck) anyInput(in *sentset.Input) circuit.Lit {
	m := s.system.Model
	switch {
	case m.EndsAtEFF(*in):
		return circuit.False
	case in.Kind == sentset.Crashes:
		return s.crashed[in.Node]
	case in.Kind == sentset.Loses:
		return s.loses(in.Node, m.Node(in.Args[1]))
	case in.Kind == sentset.Receives:
		return s.c.And(s.requests[in.Lit].live, newVariable(s.c))
	case in.Kind == sentset.Expires && s.expiries[in.Lit].Every == 1:
		return s.c.Or(s.expiries[in.Lit].always, newVariable(s.c))
	}
	return newVariable(s.c)
}

// possible returns the condition that a node's move stays within the caps, and that only live
// messages are on their way to it.
func (s *Stuck) possible(r *round, node int) circuit.Lit {
	gates := []circuit.Lit{r.of(s.allowed[node])}
	for _, x := range s.messages {
		if x.To == node {
			gates = append(gates, implies(s.c, r.of(x.Pending), x.live))
		}
	}
	return s.c.And(gates...)
}

// keeps returns the condition that a node's move keeps to the guess.
func (s *Stuck) keeps(r *round, node int) circuit.Lit {
	var gates []circuit.Lit
	for i, latch := range s.system.Latches {
		if latch.Owner == node {
			changes := s.c.Or(r.of(s.changes[Change{i, true}]), r.of(s.changes[Change{i, false}]))
			gates = append(gates, implies(s.c, changes, s.varies[i]))
		}
	}
	for _, x := range s.messages {
		if x.From == node {
			gates = append(gates, implies(s.c, s.c.And(r.of(x.Sends), x.delivered), x.live))
		}
	}
	for _, t := range s.timers {
		if t.Node == node {
			gates = append(gates, implies(s.c, t.always, r.of(t.Armed)))
		}
	}
	return s.c.And(gates...)
}

// limitRound is a round that belongs to the limit under some condition.
type limitRound struct {
	*round
	when circuit.Lit
	node int // the only one whose move is constrained, or nobody or [sentset.Everyone]
}

// requireRound adds that a round belongs to the limit.
func (s *Stuck) requireRound(r limitRound) {
	for node := range s.allowed {
		if r.node == node || r.node == sentset.Everyone {
			s.require(r.when, s.possible(r.round, node), s.keeps(r.round, node))
		}
	}
	var waiting []circuit.Lit
	for _, w := range s.waits {
		waiting = append(waiting, implies(s.c, w.forever, r.of(w.Lit)))
	}
	s.require(r.when, waiting...)
	s.rounds = append(s.rounds, r)
}

package sentset

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/internal/base/meter"
)

// This file divides a round into moves, so that an induction has many small cases.
//
// If the next state of each node depends only on its own state, its own inputs and the sent
// messages, then the nodes can make the moves of a round one after another. An earlier move only
// adds messages, which a later one need not receive, and spends faults that the round could afford.
// A lemma that each move preserves is thus preserved by each round. Violations are still those of a
// whole round, because a property can read events at several nodes.

// The sites of a gate, other than the index of a node.
const (
	nobody  = -1
	several = -2
)

// spansNodes reports whether the move of some node depends on another, as a ghost rule can.
func (b *builder) spansNodes() bool {
	site := slices.Repeat([]int{nobody}, b.Circuit.Len())
	for i, l := range b.Latches {
		if b.m.Universe[i].Kind != Sent {
			site[l.Lit.Node()] = l.Owner
		}
	}
	for _, in := range b.Inputs {
		site[in.Lit.Node()] = in.Node
	}
	for node := range site {
		for _, child := range b.Circuit.Children(circuit.Lit(2 * node)) {
			site[node] = joinSites(site[node], site[child.Node()])
		}
		if fixed, known := b.sites[node]; known {
			site[node] = fixed
		}
	}
	foreign := func(l circuit.Lit, owner int) bool { return joinSites(site[l.Node()], owner) != owner }
	for node, allowed := range b.Allowed {
		if foreign(allowed, node) {
			return true
		}
	}
	return slices.ContainsFunc(b.Latches, func(l Latch) bool { return foreign(l.Next, l.Owner) }) ||
		slices.ContainsFunc(b.Escapes, func(e Escape) bool { return foreign(e.Lit, e.Owner) })
}

func joinSites(a, b int) int {
	switch {
	case a == nobody:
		return b
	case b == nobody || a == b:
		return a
	}
	return several
}

// Everyone is the node of a move in which all nodes take part.
const Everyone = -1

// NoInput is the trigger of a move in which a node is up, and takes no message of its largest queue.
const NoInput = -1

// Move is one case of a round, in which the inputs that exclude each other have fixed values.
type Move struct {
	Node int
	// Trigger is the index of the true one of those inputs: an outage, a pause or a receipt.
	Trigger int
	// Guard is the condition that the move is possible. The other conditions assume it.
	Guard   circuit.Lit
	Next    []circuit.Lit // by latch
	Escapes circuit.Lit   // the condition that the move leaves the universe
}

// Moves returns moves such that each round is a sequence of them, and has an escape only if one of
// them does in the same state. Those of a node are adjacent. The error is the context's.
func (s *System) Moves(ctx context.Context) (list []Move, err error) {
	if s.Joint {
		return []Move{s.Whole(Everyone)}, nil
	}
	r := &restriction{circuit: s.Circuit, images: make([]circuit.Lit, s.Circuit.Len())}
	for node := range s.Allowed {
		whole, triggers := s.Whole(node), s.Triggers(node)
		for _, trigger := range append([]int{NoInput}, triggers...) {
			list = append(list, s.restrict(r, whole, triggers, trigger))
			meter.Charge(ctx, r.work/4)
			if err := context.Cause(ctx); err != nil {
				return nil, err
			}
		}
	}
	return list, nil
}

// Whole returns the move of a node, or of everyone, in which no input is fixed.
func (s *System) Whole(node int) Move {
	move := Move{Node: node, Trigger: NoInput, Guard: s.Allowed[max(node, 0)]}
	for _, l := range s.Latches {
		if node == Everyone || l.Owner == node {
			move.Next = append(move.Next, l.Next)
		} else {
			move.Next = append(move.Next, l.Lit)
		}
	}
	var escapes []circuit.Lit
	for _, e := range s.Escapes {
		if node == Everyone || e.Owner == node {
			escapes = append(escapes, e.Lit)
		}
	}
	move.Escapes = s.Circuit.Or(escapes...)
	return move
}

// Triggers lists inputs of a node of which only the first true one has an effect.
func (s *System) Triggers(node int) []int {
	var interruptions, largest []int
	queues := map[int][]int{}
	for i, in := range s.Inputs {
		switch {
		case in.Node != node:
		case in.Kind == IsDown || in.Kind == Pauses:
			interruptions = append(interruptions, i)
		case in.Queue > 0:
			queues[in.Queue] = append(queues[in.Queue], i)
			if len(queues[in.Queue]) > len(largest) {
				largest = queues[in.Queue]
			}
		}
	}
	return append(interruptions, largest...)
}

// restrict returns the case of a move in which at most one trigger is true.
func (s *System) restrict(r *restriction, whole Move, triggers []int, trigger int) Move {
	r.reset()
	for _, i := range triggers {
		r.images[s.Inputs[i].Lit.Node()] = circuit.False
	}
	// Asking for a message that was not sent is like asking for none, so that needs no case.
	sent := circuit.True
	if trigger != NoInput {
		in := s.Inputs[trigger]
		r.images[in.Lit.Node()] = circuit.True
		if in.Kind == Receives {
			sent = s.Latches[in.Message].Lit
			r.images[sent.Node()] = circuit.True
		}
	}
	move := Move{Node: whole.Node, Trigger: trigger, Next: slices.Clone(whole.Next)}
	move.Guard, move.Escapes = s.Circuit.And(sent, r.image(whole.Guard)), r.image(whole.Escapes)
	for i, l := range s.Latches {
		if l.Owner == move.Node {
			move.Next[i] = r.image(l.Next)
		}
	}
	return move
}

// restriction substitutes constants for some variables of a circuit.
type restriction struct {
	circuit *circuit.Circuit
	images  []circuit.Lit // by node, or unknown
	stack   []circuit.Lit
	work    meter.Work
}

const unknown = ^circuit.Lit(0)

func (r *restriction) reset() {
	for i := range r.images {
		r.images[i] = unknown
	}
	r.work = meter.Work(len(r.images)) / 16
}

func (r *restriction) image(l circuit.Lit) circuit.Lit {
	node := l.Node()
	if node < len(r.images) && r.images[node] != unknown {
		return r.images[node] ^ l&1
	}
	image, first, changed := l.Positive(), len(r.stack), false
	for _, child := range r.circuit.Children(l) {
		operand := r.image(child)
		r.stack, changed = append(r.stack, operand), changed || operand != child
		r.work++
		if operand == circuit.False {
			break
		}
	}
	if changed {
		image = r.circuit.And(r.stack[first:]...)
	}
	r.stack = r.stack[:first]
	if node < len(r.images) {
		r.images[node] = image
	}
	return image ^ l&1
}

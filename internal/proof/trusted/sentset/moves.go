package sentset

import (
	"slices"

	"molly/eval/circuit"
)

// This file divides a round into moves, so that an induction has smaller cases.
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
		if kind := b.m.Universe[i].Kind; kind != Sent && kind != Origin { // only a tick changes the origin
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

// The nodes of the moves that belong to no single one.
const (
	Everyone = -1 // all nodes take part
	Ticking  = -2 // see [System.Tick]
)

// Move is the part of a round that belongs to one node, or to everyone.
type Move struct {
	Node    int
	Guard   circuit.Lit   // the condition that the move is possible
	Next    []circuit.Lit // by latch
	Escapes circuit.Lit   // the condition that it leaves the universe
}

// Moves returns moves such that each round is a sequence of them, and has an escape only if one of
// them does in the same state.
func (s *System) Moves() (list []Move) {
	if s.Joint {
		list = append(list, s.Move(Everyone))
	}
	for node := 0; node < len(s.Allowed) && !s.Joint; node++ {
		list = append(list, s.Move(node))
	}
	if s.Tick != nil {
		list = append(list, *s.Tick)
	}
	return list
}

// Move returns the move of a node, or of everyone.
func (s *System) Move(node int) Move {
	move := Move{Node: node, Guard: s.Allowed[max(node, 0)]}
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

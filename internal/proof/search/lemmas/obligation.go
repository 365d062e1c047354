package lemmas

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/sentset"
)

// An obligation is a conjunction of gates that must be false in each state that satisfies the lemmas.
type obligation struct {
	goal  []circuit.Lit
	moves []*moveCase // that share the goal; its last gate is that one of them is possible
	// refine, if set, can strengthen the goal so that it excludes a counterexample.
	refine func(context.Context, limit.Model) (refined bool, err error)
	// If it has been proved, core has the lemmas that the proof needs.
	proved bool
	core   []*lemma
}

// holds reports whether the obligation has a proof that rests on no refuted lemma.
func (o *obligation) holds() bool {
	return o.proved && !slices.ContainsFunc(o.core, func(l *lemma) bool { return l.refuted })
}

// gates translates patterns to the circuit of a system.
type gates struct {
	system     *sentset.System
	vocabulary *vocabulary
	moves      []moveCase
	current    []circuit.Lit   // by pattern; True until it is needed
	next       [][]circuit.Lit // by pattern and move
	work       meter.Work
}

// now returns the condition that a literal holds before a move.
func (g *gates) now(l literal) circuit.Lit {
	p := l.pattern()
	if g.current[p] == circuit.True {
		var latches []circuit.Lit
		for _, tuple := range g.vocabulary.patterns[p].tuples {
			latches = append(latches, g.system.Latches[tuple].Lit)
		}
		g.current[p] = g.system.Circuit.Or(latches...)
	}
	return g.current[p] ^ circuit.Lit(l&1)
}

// after returns the condition that a literal holds after a move.
func (g *gates) after(l literal, move int) circuit.Lit {
	p := l.pattern()
	if g.next[p] == nil {
		tuples := g.vocabulary.patterns[p].tuples
		g.next[p] = make([]circuit.Lit, len(g.moves))
		for i := range g.moves {
			g.next[p][i] = anyAfter(g.system, &g.moves[i], tuples, g.now(l&^1))
		}
		g.work += meter.Work(len(g.moves) * (8 + len(tuples)) / 8)
	}
	return g.next[p][move] ^ circuit.Lit(l&1)
}

// anyAfter returns the condition that the state has one of some tuples after a move, given that
// condition before the move.
func anyAfter(s *sentset.System, move *moveCase, tuples []uint16, before circuit.Lit) circuit.Lit {
	c := s.Circuit
	// If the move removes none of them, a solver need not find out which one was there before.
	terms := append(make([]circuit.Lit, 0, 16), before)
	for _, tuple := range tuples {
		latch, next := s.Latches[tuple].Lit, move.Next[tuple]
		if next == latch {
			continue
		}
		if keeps := next.Negated() && slices.Contains(c.Children(next), latch.Not()); !keeps {
			terms = terms[:0]
			for _, tuple := range tuples {
				terms = append(terms, move.Next[tuple])
			}
			break
		}
		for _, child := range c.Children(next) {
			if child != latch.Not() {
				terms = append(terms, child.Not())
			}
		}
	}
	return c.Or(terms...)
}

// preserving returns the obligations that no move enters a cube.
func (g *gates) preserving(c cube) []obligation {
	before, goal := make([]circuit.Lit, len(c)), make([]circuit.Lit, len(c))
	for i, l := range c {
		before[i] = g.now(l)
	}
	return g.byMove(func(move int) []circuit.Lit {
		for i, l := range c {
			goal[i] = g.after(l, move)
		}
		if slices.Equal(goal, before) {
			return nil
		}
		return goal
	})
}

// confining returns the obligations that no move leaves the universe.
func (g *gates) confining() (list []obligation) {
	if !g.system.Joint {
		return g.byMove(func(move int) []circuit.Lit { return []circuit.Lit{g.moves[move].Escapes} })
	}
	for _, e := range g.system.Escapes { // a joint move is too large for one query
		list = append(list, g.byMove(func(int) []circuit.Lit { return []circuit.Lit{e.Lit} })...)
	}
	return list
}

// byMove groups the moves by a goal, because most messages have the same effect on a few tuples. It
// omits those whose goal is nil or false.
func (g *gates) byMove(goalOf func(move int) []circuit.Lit) (list []obligation) {
	for i := range g.moves {
		goal := goalOf(i)
		if goal == nil || slices.Contains(goal, circuit.False) {
			continue
		}
		k := slices.IndexFunc(list, func(o obligation) bool { return slices.Equal(o.goal, goal) })
		switch {
		case k < 0:
			list = append(list, obligation{goal: slices.Clone(goal), moves: []*moveCase{&g.moves[i]}})
		case list[k].moves[0].Guard != circuit.True:
			list[k].moves = append(list[k].moves, &g.moves[i])
		}
	}
	for k, o := range list {
		var guards []circuit.Lit
		for _, move := range o.moves {
			guards = append(guards, move.Guard)
		}
		list[k].goal = append(o.goal, g.system.Circuit.Or(guards...))
	}
	g.work += meter.Work(len(g.moves) * (8 + len(list)) / 16)
	return list
}

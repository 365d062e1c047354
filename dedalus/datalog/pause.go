package datalog

import (
	"maps"
	"slices"
)

// pausing is the rewriting of pauses.
type pausing struct {
	w              *rewriter
	legacy         bool // rewrite as release 0.4.0 did, because stored certificates depend on the rules
	paused         RelID
	inboxes        map[inboxKey]RelID
	timed, arrived map[RelID]RelID // only for [Program.WithDueTimes]
	// framed marks the volatile relations whose frame rule also fires during a pause. They need no
	// helpers to keep their tuples.
	framed []bool
}

// pauses rewrites the program so that a node takes no step while paused(N) holds:
//
//	remaining(N, K) :- begins(N, K);
//	remaining(N, K - 1)@next :- remaining(N, K), K > 1;
//	paused(N) :- remaining(N, _);
//
// Its @next, @async and may rules, and those that empty its queues, get the premise notin paused(N).
//
// Invariant: a node resumes with the tuples that @next rules brought into its pause, and with all
// messages and facts that were due since. Without a pause, every source relation is unchanged. Other
// deductive rules still fire, because invariants must see what a paused node believes.
func (w *rewriter) pauses() {
	p := &pausing{w: w, legacy: w.rewritten.legacy, inboxes: map[inboxKey]RelID{}}
	// The analyses precede all edits, and only the rules that exist now get guards.
	active, rules := w.activeWhilePaused(!p.legacy), len(w.Rules)
	p.framed = make([]bool, len(w.Relations))
	p.paused, _ = w.Lookup(w.Paused)
	if w.Paused == "" {
		p.paused = w.relation(Relation{Name: "paused", Types: []Type{Text}})
	}
	state := map[RelID][]int{} // the @next rules of each relation
	for i := range rules {
		if r := &w.Rules[i]; r.Timing == Inductive && !w.GhostRule(r) && w.atNodes(r.Head.Relation) {
			state[r.Head.Relation] = append(state[r.Head.Relation], i)
		}
	}
	premature := make([]bool, rules)
	if !p.legacy {
		premature = p.w.prematureWrites()
		p.guardGhosts()
		if w.rewritten.dueTimes {
			p.separateTimes(premature)
		}
		for id, rules := range state {
			_, timed := p.timed[id]
			p.framed[id] = !timed && !slices.Contains(p.w.Stable, id) && p.w.hasFrame(rules)
			active[id] = timed || (active[id] && !p.framed[id])
		}
	}
	for i := range rules {
		r := &w.Rules[i]
		// A plain frame rule does what a pause does, unless the relation can grow during the pause.
		frame := r.isFrame() && !active[r.Head.Relation]
		if (r.Timing != Deductive || w.IsMayRule(r) || w.Dequeues(r) || premature[i]) && !w.GhostRule(r) && !frame {
			p.guard(i)
		}
	}
	// The guards come first, so that the rules that freeze copies have them too.
	for _, id := range slices.Sorted(maps.Keys(state)) {
		p.freeze(id, state[id], active[id])
	}
	p.holdBack(rules)

	done := &w.rewritten
	done.pauses, done.begins = true, w.helper(p.paused, BeginsHelper, Text, Integer)
	remaining, node, k := w.helper(p.paused, RemainingHelper, Text, Integer), variableTerm(0), variableTerm(1)
	w.source = "a pause lasts until the node resumes"
	w.add(Deductive, holds(remaining, node, k), holds(done.begins, node, k))
	w.add(Inductive, holds(remaining, node, plus(k, -1)), holds(remaining, node, k), compare(k, Greater, integerTerm(1)))
	w.add(Deductive, holds(p.paused, node), holds(remaining, node, wildcardTerm))
	if !p.legacy {
		// A node still takes its step in the round in which it stalls, so it is paused only from the next.
		done.paused, done.stalls = p.paused, w.helper(p.paused, StallsHelper, Text, Integer)
		w.add(Inductive, holds(remaining, node, plus(k, -1)), holds(done.stalls, node, k), compare(k, Greater, integerTerm(1)))
		p.holdMessages(rules)
	}
}

// IsMayRule reports whether a rule fires only if an optional input or a declared fault occurs.
func (p *Program) IsMayRule(r *Rule) bool {
	return slices.ContainsFunc(r.Body, func(l Literal) bool {
		if l.Kind != Positive {
			return false
		}
		choice := p.Relations[l.Atom.Relation].Choice
		return choice != nil && choice.Optional
	})
}

// atNodes reports whether the tuples of a relation can be located at nodes.
func (p *Program) atNodes(r RelID) bool { return p.Relations[r].Types[0] == Text }

// isFrame reports whether the rule is p(X1, …, Xk)@next :- p(X1, …, Xk).
func (r *Rule) isFrame() bool {
	if r.Timing != Inductive || len(r.Body) != 1 || r.Aggregates() || len(r.Vars) != len(r.Head.Args) {
		return false
	}
	l := r.Body[0]
	return l.Kind == Positive && l.Atom.At == 0 && l.Atom.Relation == r.Head.Relation && slices.Equal(l.Atom.Args, r.Head.terms())
}

func (p *Program) hasFrame(rules []int) bool {
	return slices.ContainsFunc(rules, func(i int) bool { return p.Rules[i].isFrame() })
}

// home returns the index of the premise that gives the rule its location, or -1.
func (r *Rule) home() int {
	home := slices.IndexFunc(r.Body, func(l Literal) bool { return l.Kind == Positive && l.Atom.At == 0 })
	if home < 0 {
		return slices.IndexFunc(r.Body, func(l Literal) bool { return l.Kind == Positive })
	}
	return home
}

// nameColumn returns a column of a positive premise, after replacing a wildcard by a new variable.
// The rule must come from [rewriter.edit].
func (r *Rule) nameColumn(premise, column int) Term {
	a := &r.Body[premise].Atom
	if a.Args[column].Kind != Wildcard {
		return a.Args[column]
	}
	name := "_Node"
	if column > 0 {
		name += "_"
	}
	a.Args = slices.Clone(a.Args)
	a.Args[column] = r.newVariable(name)
	if premise == r.home() {
		r.Location = &a.Args[0]
	}
	return a.Args[column]
}

// guard adds the premise that the node at which a rule runs is not paused.
func (p *pausing) guard(i int) {
	r := p.w.edit(i)
	node, located := r.Head.Args[0].Term, r.Head.Relation
	if home := r.home(); home >= 0 {
		node, located = r.nameColumn(home, 0), r.Body[home].Atom.Relation
	}
	if p.w.atNodes(located) {
		r.Body = append(r.Body, not(holds(p.paused, node)))
	}
}

// freeze keeps the tuples that the given @next rules brought into a pause:
//
//	p(X)@next :- p(X), paused(N);
//
// If p is active, it also has other tuples then. That rule would make them outlast their premises, so a
// helper repeats the @next rules instead:
//
//	p.carried(X)@next :- the body of each @next rule;
//	p.carried(X)@next :- p.carried(X), paused(N);
//	p(X)@next :- p.carried(X), paused(N);
func (p *pausing) freeze(id RelID, rules []int, active bool) {
	p.w.source = "a paused node keeps its state"
	x, from := p.w.tuple(id), id
	if active {
		from = p.w.helper(id, CarriedHelper)
		if slices.Contains(p.w.Stable, id) { // a node can pause in the round in which it restarts
			p.w.Stable = append(p.w.Stable, from)
		}
		for _, i := range rules {
			p.w.copyRule(i, from, Inductive)
		}
		p.w.add(Inductive, holds(from, x...), holds(from, x...), holds(p.paused, x[0]))
		p.keepTimed(id, from)
	} else if p.w.hasFrame(rules) {
		return
	}
	p.w.add(Inductive, holds(id, x...), holds(from, x...), holds(p.paused, x[0]))
}

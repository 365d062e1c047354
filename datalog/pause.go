package datalog

import (
	"cmp"
	"maps"
	"slices"
)

// pausing is the rewriting of pauses.
type pausing struct {
	*rewriter
	paused  RelID
	inboxes map[RelID]RelID
}

// pauses rewrites the program so that a node takes no step while paused(N) holds:
//
//	remaining(N, K) :- begins(N, K);
//	remaining(N, K - 1)@next :- remaining(N, K), K > 1;
//	paused(N) :- remaining(N, _);
//
// Its @next, @async and may rules get the premise notin paused(N).
func (w *rewriter) pauses() {
	p := &pausing{rewriter: w, inboxes: map[RelID]RelID{}}
	active, rules := w.activeWhilePaused(), len(w.Rules)
	if p.paused, _ = w.Lookup(w.Paused); w.Paused == "" {
		p.paused = w.relation(Relation{Name: "paused", Types: []Type{Text}})
	}
	state := map[RelID][]int{} // the @next rules of each relation
	for i := range rules {
		if r := &w.Rules[i]; r.Timing == Inductive && !w.GhostRule(r) && w.atNodes(r.Head.Relation) {
			state[r.Head.Relation] = append(state[r.Head.Relation], i)
		}
	}
	for i := range rules {
		r := &w.Rules[i]
		optional := slices.ContainsFunc(r.Body, func(l Literal) bool {
			return l.Kind == Positive && w.Relations[l.Atom.Relation].isOptional()
		})
		// A plain frame rule does what a pause does, unless the relation can grow during the pause.
		frame := r.isFrame() && !active[r.Head.Relation]
		if (r.Timing != Deductive || optional) && !w.GhostRule(r) && !frame {
			p.guard(i)
		}
	}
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
	w.add(Deductive, holds(p.paused, node), holds(remaining, node, Term{Kind: Wildcard}))
}

func (r Relation) isOptional() bool { return r.Choice != nil && r.Choice.Optional }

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

// guard adds the premise that the node at which a rule runs is not paused.
func (p *pausing) guard(i int) {
	r := p.edit(i)
	node, located := r.Head.Args[0].Term, r.Head.Relation
	positive := func(l Literal) bool { return l.Kind == Positive }
	home := slices.IndexFunc(r.Body, func(l Literal) bool { return positive(l) && l.Atom.At == 0 })
	if home < 0 {
		home = slices.IndexFunc(r.Body, positive)
	}
	if home >= 0 {
		a := &r.Body[home].Atom
		if a.Args[0].Kind == Wildcard {
			a.Args = slices.Concat([]Term{variableTerm(len(r.Vars))}, a.Args[1:])
			r.Vars, r.Location = append(r.Vars, "_Node"), &a.Args[0]
		}
		node, located = a.Args[0], a.Relation
	}
	if p.atNodes(located) {
		r.Body = append(r.Body, not(holds(p.paused, node)))
	}
}

// freeze keeps the tuples that the given @next rules brought into a pause:
//
//	p(X)@next :- p(X), paused(N);
//
// If p is active, it also has other tuples then, so a helper repeats its @next rules:
//
//	p.carried(X)@next :- the body of each @next rule;
//	p.carried(X)@next :- p.carried(X), paused(N);
//	p(X)@next :- p.carried(X), paused(N);
func (p *pausing) freeze(id RelID, rules []int, active bool) {
	p.source = "a paused node keeps its state"
	x, from := p.tuple(id), id
	if active {
		from = p.helper(id, CarriedHelper)
		if slices.Contains(p.Stable, id) {
			p.Stable = append(p.Stable, from)
		}
		for _, i := range rules {
			p.copyRule(i, from, Inductive)
		}
		p.add(Inductive, holds(from, x...), holds(from, x...), holds(p.paused, x[0]))
	} else if slices.ContainsFunc(rules, func(i int) bool { return p.Rules[i].isFrame() }) {
		return
	}
	p.add(Inductive, holds(id, x...), holds(from, x...), holds(p.paused, x[0]))
}

// holdBack sends messages, facts and boot through an inbox, and drops the inputs of a paused node.
// A fact with a range of times also holds directly, because it states a condition, not an event.
func (p *pausing) holdBack(rules int) {
	for i := range rules {
		switch r := p.Rules[i]; {
		case p.GhostRule(&r) || !p.atNodes(r.Head.Relation):
		case r.Timing == Asynchronous, r.Everywhere && r.singleRound():
			inbox := p.inbox(r.Head.Relation)
			p.edit(i).Head.Relation = inbox
		case r.Everywhere && r.lastRound() > 0:
			p.copyRule(i, p.inbox(r.Head.Relation), Deductive)
		}
	}
	ranged := p.rangeFacts()
	p.Facts = slices.Clone(p.Facts)
	for i, f := range p.Facts {
		if !p.atNodes(f.Relation) {
			continue
		}
		if f.Relation = p.inbox(f.Relation); !ranged[i] {
			p.Facts[i] = f
		} else if i+1 == len(ranged) || !p.Facts[i].continuedBy(p.Facts[i+1]) {
			p.Facts = append(p.Facts, f)
		}
	}
	if p.Boot != NoRelation {
		boot := p.Boot
		inbox := p.inbox(boot)
		p.Boot = p.helper(boot, BuiltinHelper)
		p.add(Deductive, holds(inbox, variableTerm(0)), holds(p.Boot, variableTerm(0)))
	}
	offered := map[RelID]RelID{}
	for i, in := range p.Inputs {
		id := in.Relation
		if p.Relations[id].Choice != nil || !p.atNodes(id) {
			continue
		}
		if _, known := offered[id]; !known {
			offered[id], p.source = p.helper(id, OfferedHelper), "a paused node gets no inputs"
			x := p.tuple(id)
			p.add(Deductive, holds(id, x...), holds(offered[id], x...), not(holds(p.paused, x[0])))
		}
		p.Inputs[i].Relation = offered[id]
	}
}

// inbox returns the helper in which the tuples of a relation wait:
//
//	p(X) :- p.inbox(X), notin paused(N);
//	p.inbox(X)@next :- p.inbox(X), paused(N);
func (p *pausing) inbox(id RelID) RelID {
	inbox, known := p.inboxes[id]
	if !known {
		inbox, p.source = p.helper(id, InboxHelper), "messages and facts wait until a paused node resumes"
		p.inboxes[id] = inbox
		x := p.tuple(id)
		p.add(Deductive, holds(id, x...), holds(inbox, x...), not(holds(p.paused, x[0])))
		p.add(Inductive, holds(inbox, x...), holds(inbox, x...), holds(p.paused, x[0]))
	}
	return inbox
}

// continuedBy reports whether g is the next round of the same range fact as f.
func (f Fact) continuedBy(g Fact) bool {
	return f.Pos == g.Pos && f.Relation == g.Relation && f.Time+1 == g.Time && slices.Equal(f.Args, g.Args)
}

// rangeFacts marks the facts that belong to a range of times.
func (p *Program) rangeFacts() []bool {
	ranged := make([]bool, len(p.Facts))
	for i := 1; i < len(ranged); i++ {
		if p.Facts[i-1].continuedBy(p.Facts[i]) {
			ranged[i-1], ranged[i] = true, true
		}
	}
	return ranged
}

// timeBound returns the constant that an Everywhere rule compares the time with, or 0.
func (r *Rule) timeBound(op CompareOp) int64 {
	for _, l := range r.Body {
		if l.Kind == Comparison && l.Op == op {
			return l.Right.Value.Number()
		}
	}
	return 0
}

func (r *Rule) lastRound() int64 { return r.timeBound(LessEqual) }

func (r *Rule) singleRound() bool { return cmp.Or(r.timeBound(GreaterEqual), 1) == r.lastRound() }

// activeWhilePaused marks the relations that can hold at a paused node other than through their
// @next rules. It is conservative: marking more only adds helpers.
func (p *Program) activeWhilePaused() []bool {
	active := make([]bool, len(p.Relations))
	present := make([]bool, len(p.Relations)) // it can hold at a paused node at all
	for id, r := range p.Relations {
		present[id] = r.Ghost || r.Choice != nil || r.Name == p.LocalTime || p.BuiltIn(RelID(id)) && RelID(id) != p.Boot
	}
	for i, ranged := range p.rangeFacts() {
		active[p.Facts[i].Relation] = active[p.Facts[i].Relation] || ranged
	}
	for _, f := range p.Lasting {
		active[f.Relation] = true
	}
	var read []RelID // by the protocol
	for _, r := range p.Rules {
		present[r.Head.Relation] = present[r.Head.Relation] || r.Timing == Inductive
		for _, l := range r.Body {
			if r.Timing != Deductive && !p.GhostRule(&r) && l.Kind != Comparison {
				read = append(read, l.Atom.Relation)
			}
		}
	}
	protocol := p.Cone(read, func(r *Rule, _ *Literal) bool { return !p.GhostRule(r) })
	for changed := true; changed; {
		changed = false
		for _, r := range p.Rules {
			head := r.Head.Relation
			if r.Timing != Deductive || active[head] || r.Everywhere && r.singleRound() {
				continue
			}
			blocked := slices.ContainsFunc(r.Body, func(l Literal) bool {
				a := &l.Atom
				return l.Kind == Positive && a.At == 0 && !present[a.Relation] && !active[a.Relation] && a.Args[0] == r.Head.Args[0].Term
			})
			// A rule that reads an observer relation to freeze it would make it part of the protocol.
			if !blocked || !protocol[head] && present[head] {
				active[head], changed = true, true
			}
		}
	}
	return active
}

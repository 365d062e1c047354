package datalog

import (
	"cmp"
	"slices"
)

// inboxKey identifies a helper in which tuples wait. A paused node shows its initial tuples, which
// are the facts of time 1 and boot, because they make up its state before its first step. A fact with
// a range of times waits in the same way, so that what the node derived from it does not disappear.
type inboxKey struct {
	relation RelID
	initial  bool
}

// holdBack sends messages, facts and boot through an inbox, and drops the inputs of a paused node.
// A fact with a range of times also holds directly, because it states a condition, not an event.
func (p *pausing) holdBack(rules int) {
	for i := range rules {
		r := p.w.Rules[i]
		id := r.Head.Relation
		switch {
		case p.w.GhostRule(&r) || !p.w.atNodes(id):
		case r.Timing == Asynchronous:
			entry := p.entry(id)
			p.w.edit(i).Head.Relation = entry
		case r.Everywhere && r.singleRound():
			inbox := p.inboxOfFact(id, int(r.lastRound()))
			p.w.edit(i).Head.Relation = inbox
		case r.Everywhere && r.lastRound() > 0:
			p.w.copyRule(i, p.inbox(id, !p.legacy), Deductive)
		}
	}
	p.holdBackFacts()
	if p.w.Boot != NoRelation {
		boot, node := p.w.Boot, variableTerm(0)
		inbox := p.inbox(boot, !p.legacy)
		p.w.Boot = p.w.helper(boot, BuiltinHelper)
		p.w.add(Deductive, holds(inbox, node), holds(p.w.Boot, node))
		p.alsoTimed(boot, holds(p.w.Boot, node))
	}
	p.dropInputs()
}

// holdBackFacts redirects the facts. Of a range, only the last round can be missed, so only that waits.
func (p *pausing) holdBackFacts() {
	ranged := p.w.rangeFacts()
	p.w.Facts = slices.Clone(p.w.Facts)
	for i, f := range p.w.Facts {
		if !p.w.atNodes(f.Relation) || int(f.Relation) >= len(p.framed) { // a helper of separateTimes
			continue
		}
		if !ranged[i] {
			p.w.Facts[i].Relation = p.inboxOfFact(f.Relation, f.Time)
			continue
		}
		f.Relation = p.inbox(f.Relation, !p.legacy)
		if i+1 == len(ranged) || !p.w.Facts[i].continuedBy(p.w.Facts[i+1]) {
			p.w.Facts = append(p.w.Facts, f)
		}
	}
}

// dropInputs ignores the may facts of a paused node. The inputs of rules are left to the guards of those.
func (p *pausing) dropInputs() {
	offered := map[RelID]RelID{}
	for i, in := range p.w.Inputs {
		id := in.Relation
		if p.w.Relations[id].Choice != nil || !p.w.atNodes(id) {
			continue
		}
		if _, known := offered[id]; !known {
			offered[id], p.w.source = p.w.helper(id, OfferedHelper), "a paused node gets no inputs"
			x := p.w.tuple(id)
			taken := []Literal{holds(offered[id], x...), not(holds(p.paused, x[0]))}
			p.w.add(Deductive, holds(id, x...), taken...)
			p.alsoTimed(id, taken...)
		}
		p.w.Inputs[i].Relation = offered[id]
	}
}

// inboxOfFact returns the relation that takes a fact with a single time.
func (p *pausing) inboxOfFact(id RelID, time int) RelID {
	if time == 1 && p.framed[id] {
		return id // its frame rule already keeps it during a pause
	}
	return p.inbox(id, time == 1 && !p.legacy)
}

// inbox returns the helper in which the tuples of a relation wait:
//
//	p(X) :- p.inbox(X), notin paused(N);  // without the second premise for initial tuples
//	p.inbox(X)@next :- p.inbox(X), paused(N);
func (p *pausing) inbox(id RelID, initial bool) RelID {
	key := inboxKey{id, initial}
	if inbox, known := p.inboxes[key]; known {
		return inbox
	}
	inbox, x := p.w.helper(id, InboxHelper), p.w.tuple(id)
	p.inboxes[key] = inbox
	waits, paused := holds(inbox, x...), holds(p.paused, x[0])
	if initial {
		p.w.source = "a paused node keeps its initial facts and its facts with a range of times"
		p.w.add(Deductive, holds(id, x...), waits)
	} else {
		p.w.source = "messages and facts wait until a paused node resumes"
		p.w.add(Deductive, holds(id, x...), waits, not(paused))
	}
	p.w.add(Inductive, waits, waits, paused)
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

package datalog

import (
	"cmp"
	"slices"
)

// separateTimes implements [Program.WithDueTimes]. A pause moves events to a later round,
// so p(…)@k reads a copy, p.timed, in which facts and messages hold when they are due. The
// copy has the deductive rules of p, over the copies of their premises, and the node's stored tuples.
func (p *pausing) separateTimes(premature []bool) {
	p.timed, p.arrived = map[RelID]RelID{}, map[RelID]RelID{}
	sameRound := func(r *Rule, l *Literal) bool {
		return r.Timing == Deductive && l.Atom.At == 0 && !p.w.GhostRule(r)
	}
	// No event waits at time 1, so only skipped writes make a difference then.
	skipped := p.w.affected(nil, premature, sameRound)
	moved := p.w.affected(p.w.heldBack(), premature, sameRound)
	differs := func(l Literal) bool {
		return l.Kind != Comparison && ((l.Atom.At == 1 && skipped[l.Atom.Relation]) || (l.Atom.At > 1 && moved[l.Atom.Relation]))
	}
	var roots []RelID
	for _, r := range p.w.Rules {
		for _, l := range r.Body {
			if differs(l) {
				roots = append(roots, l.Atom.Relation)
			}
		}
	}
	observed := p.w.Observed()
	for id, needed := range p.w.Cone(roots, sameRound) {
		if needed && moved[id] {
			p.addTimed(RelID(id), !observed[id])
		}
	}
	for i := range p.w.Rules {
		p.readTimed(i, differs)
	}
	for i := range p.w.Rules {
		timed, copied := p.timed[p.w.Rules[i].Head.Relation]
		if !copied || p.w.Rules[i].Timing != Deductive {
			continue
		}
		p.w.copyRule(i, timed, Deductive)
		last := len(p.w.Rules) - 1
		p.readTimed(last, func(l Literal) bool { return l.Kind != Comparison && l.Atom.At == 0 })
		if p.w.IsMayRule(&p.w.Rules[last]) {
			p.guard(last)
		}
	}
	p.w.Facts, p.w.Lasting = p.withTimedFacts(p.w.Facts), p.withTimedFacts(p.w.Lasting)
}

func (p *pausing) addTimed(id RelID, protocol bool) {
	timed := p.w.helper(id, TimedHelper)
	p.w.Relations[timed].Purpose = cmp.Or(p.w.Relations[id].Purpose, TimedHelper)
	p.timed[id] = timed
	if !protocol {
		return
	}
	// Neither may become an observer relation, whose rules fire while a node is down. An @next rule
	// that reads both prevents that, although it never fires.
	p.w.source = "a node derives nothing while it is down"
	x, zero := p.w.tuple(id), integerTerm(0)
	p.w.add(Inductive, holds(p.w.helper(id, AnchorHelper), x...), holds(id, x...), holds(timed, x...), compare(zero, Less, zero))
}

// keepTimed gives the copy of a relation, if it has one, the tuples that @next rules store.
func (p *pausing) keepTimed(id, carried RelID) {
	timed, copied := p.timed[id]
	if copied && slices.Contains(p.w.Stable, id) {
		p.w.Stable = append(p.w.Stable, timed)
		p.w.rewritten.storedCopies = append(p.w.rewritten.storedCopies, [2]RelID{carried, timed})
		return
	}
	p.alsoTimed(id, holds(carried, p.w.tuple(id)...))
}

// storeTimed writes the copies of stable relations to stable storage too, so that they hold while a
// node is down. It must follow the rewriting of lost writes.
func (w *rewriter) storeTimed() {
	for _, pair := range w.rewritten.storedCopies {
		for _, i := range w.nextRules(pair[0]) {
			w.copyRule(i, pair[1], Inductive)
		}
	}
}

// readTimed lets the selected premises of a rule read the copies of their relations.
func (p *pausing) readTimed(i int, selected func(Literal) bool) {
	for j, l := range p.w.Rules[i].Body {
		if timed, copied := p.timed[l.Atom.Relation]; copied && selected(l) {
			p.w.edit(i).Body[j].Atom.Relation = timed
		}
	}
}

func (p *pausing) withTimedFacts(facts []Fact) []Fact {
	all := slices.Clip(facts)
	for _, f := range facts {
		if timed, copied := p.timed[f.Relation]; copied {
			f.Relation = timed
			all = append(all, f)
		}
	}
	return all
}

// alsoTimed adds a rule for the copy of a relation, if it has one. The first premise has its columns.
func (p *pausing) alsoTimed(id RelID, body ...Literal) {
	if timed, copied := p.timed[id]; copied {
		p.w.add(Deductive, holds(timed, body[0].Atom.Args...), body...)
	}
}

// entry returns the relation to which the messages of a relation are addressed.
func (p *pausing) entry(id RelID) RelID {
	inbox := p.inbox(id, false)
	if _, copied := p.timed[id]; !copied {
		return inbox
	}
	if _, known := p.arrived[id]; !known {
		p.arrived[id] = p.w.helper(id, InboxHelper)
		arrives := holds(p.arrived[id], p.w.tuple(id)...)
		p.w.add(Deductive, holds(inbox, p.w.tuple(id)...), arrives)
		p.alsoTimed(id, arrives)
	}
	return p.arrived[id]
}

// heldBack lists the relations whose messages or facts a pause can hold back.
func (p *Program) heldBack() (list []RelID) {
	for _, f := range p.Facts {
		list = append(list, f.Relation)
	}
	for _, r := range p.Rules {
		if r.Timing == Asynchronous || (r.Everywhere && r.lastRound() > 0) {
			list = append(list, r.Head.Relation)
		}
	}
	if p.Boot != NoRelation {
		list = append(list, p.Boot)
	}
	return slices.DeleteFunc(list, func(id RelID) bool { return !p.atNodes(id) || p.Relations[id].Ghost })
}

// affected marks some relations, the heads of some rules, and every relation that depends on them
// through the premises that follow accepts.
func (p *Program) affected(relations []RelID, rules []bool, follow func(*Rule, *Literal) bool) []bool {
	marked := make([]bool, len(p.Relations))
	for _, id := range relations {
		marked[id] = true
	}
	p.markHeads(marked, func(i int, r *Rule) bool {
		return (i < len(rules) && rules[i]) || slices.ContainsFunc(r.Body, func(l Literal) bool {
			return l.Kind != Comparison && marked[l.Atom.Relation] && follow(r, &l)
		})
	})
	return marked
}

// markHeads marks the head of each rule that passes a test, until that marks no more.
func (p *Program) markHeads(marked []bool, passes func(i int, r *Rule) bool) {
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			if r := &p.Rules[i]; !marked[r.Head.Relation] && passes(i, r) {
				marked[r.Head.Relation], changed = true, true
			}
		}
	}
}

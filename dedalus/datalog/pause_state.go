package datalog

import "slices"

// This file analyzes which tuples a node has while it is paused.

// activeWhilePaused marks the relations that can hold at a paused node other than through their
// @next rules. It is conservative: marking more only adds helpers. If initial is set, a paused node
// shows boot and its facts of time 1.
func (p *Program) activeWhilePaused(initial bool) []bool {
	active := make([]bool, len(p.Relations))
	present := make([]bool, len(p.Relations)) // it can hold at a paused node at all
	for id, r := range p.Relations {
		present[id] = r.Ghost || r.Choice != nil || r.Name == p.LocalTime || (p.BuiltIn(RelID(id)) && (RelID(id) != p.Boot || initial))
	}
	for i, ranged := range p.rangeFacts() {
		f := &p.Facts[i]
		active[f.Relation] = active[f.Relation] || ranged || (initial && f.Time == 1)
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
			if r.Timing != Deductive || active[head] || (r.Everywhere && r.singleRound() && (r.lastRound() > 1 || !initial)) {
				continue
			}
			blocked := slices.ContainsFunc(r.Body, func(l Literal) bool {
				a := &l.Atom
				return l.Kind == Positive && a.At == 0 && !present[a.Relation] && !active[a.Relation] && a.Args[0] == r.Head.Args[0].Term
			})
			// A rule that reads an observer relation to freeze it would make it part of the protocol.
			if !blocked || (!protocol[head] && present[head]) {
				active[head], changed = true, true
			}
		}
	}
	return active
}

// prematureWrites marks the deductive rules that could add a tuple to a persistent relation during a
// pause, but not when the node resumes. Such a rule reads a clock, or the absence of a tuple that
// may be waiting. It must not fire during the pause, or the tuple would appear and disappear.
func (p *Program) prematureWrites() []bool {
	persistent := make([]bool, len(p.Relations))
	for id, r := range p.Relations {
		persistent[id] = r.Key != nil
	}
	for _, r := range p.Rules {
		persistent[r.Head.Relation] = persistent[r.Head.Relation] || r.Keeps()
	}
	writes := func(r *Rule) bool {
		head := &p.Relations[r.Head.Relation]
		served, _ := p.Lookup(p.SourceName(r.Head.Relation))
		return r.Timing == Deductive && (head.Purpose == "" || head.Purpose == WriteHelper) &&
			persistent[served] && !head.Ghost && !r.Generated() && p.atOneNode(r)
	}
	// A relation is changing if it can differ when the node resumes, and fleeting if it can shrink.
	changing, fleeting := p.changingInPause(), make([]bool, len(p.Relations))
	for id, r := range p.Relations {
		fleeting[id] = RelID(id) == p.Now || r.Name == p.LocalTime || r.Name == p.Paused || r.Choice != nil
	}
	revocable := func(r *Rule) bool {
		return r.Timing == Deductive && !r.Everywhere && !p.IsMayRule(r) && slices.ContainsFunc(r.Body, func(l Literal) bool {
			id := l.Atom.Relation
			switch {
			case l.Kind == Comparison, p.Relations[id].Purpose == BeatenHelper && !r.Generated():
				return false
			case l.Kind == Positive && !r.Aggregates():
				return fleeting[id] && l.Atom.At == 0
			}
			return changing[id] || l.Atom.At > 1
		})
	}
	p.markHeads(fleeting, func(_ int, r *Rule) bool { return revocable(r) && !writes(r) })
	premature := make([]bool, len(p.Rules))
	for i := range p.Rules {
		premature[i] = writes(&p.Rules[i]) && revocable(&p.Rules[i])
	}
	return premature
}

// atOneNode reports whether the head and all positive premises have the same location.
func (p *Program) atOneNode(r *Rule) bool {
	return !slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Positive && l.Atom.At == 0 && !p.TestsRole(l) && l.Atom.Args[0] != r.Head.Args[0].Term
	})
}

// changingInPause marks the relations whose tuples at a paused node can differ when it resumes.
func (p *Program) changingInPause() []bool {
	changing := make([]bool, len(p.Relations))
	for id, r := range p.Relations {
		changing[id] = RelID(id) == p.Now || r.Name == p.LocalTime || r.Name == p.Paused || r.Choice != nil
	}
	for f := range p.AllFacts() {
		changing[f.Relation] = changing[f.Relation] || f.Time > 1
	}
	for _, in := range p.Inputs {
		changing[in.Relation] = true
	}
	p.markHeads(changing, func(_ int, r *Rule) bool {
		if r.Everywhere && !p.IsMayRule(r) {
			return r.timeBound(GreaterEqual) > 1
		}
		later := slices.ContainsFunc(r.Body, func(l Literal) bool { return l.Atom.At > 1 })
		return r.Timing == Asynchronous || (r.Timing == Deductive && (later || r.reads(changing)))
	})
	return changing
}

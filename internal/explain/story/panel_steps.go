package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// addQuorums copies the redundancy of the route, and adds the other members of each group.
func (p *Panel) addQuorums() {
	for i := 0; i < len(p.Steps); i++ { // the members bring further steps
		twin := p.Measured(p.Steps[i])
		if twin == nil || twin.Message().Redundancy == nil || p.Steps[i].Message().Redundancy != nil {
			continue
		}
		r := *twin.Message().Redundancy
		r.Group = slices.Clone(r.Group)
		for k, member := range r.Group {
			r.Group[k] = p.builder.include(p.Index.twinOf(member))
			if member.Message().Redundancy == twin.Message().Redundancy {
				EditDetail[MessageDetail](r.Group[k]).Redundancy = &r
			}
		}
	}
}

// addTurningPoints adds the steps by which the goal is open before it is reached: the beginning and the end
// of a tuple that must be absent, such as a wait or a suspicion, and the loss of one that returns.
func (p *Panel) addTurningPoints() {
	b := p.builder
	wait, isWait := b.EndedWait(p.Outcome.Tuples[0])
	for i := range p.Conflict {
		c := &p.Conflict[i]
		if b.Program.BuiltIn(c.Relation) || (!b.Stored[c.Relation] && !b.IsView(c.Relation)) {
			continue
		}
		if isWait && c.Holds && c.Relation == wait.Relation { // its beginning, which is no part of the goal
			continue
		}
		last, held := b.LastHeld(facts.At(c.Fact, p.reached))
		if !held || b.Run.Time(last)+1 > p.reached {
			continue
		}
		ends := !c.Holds && b.Run.Time(last)+1 == p.reached
		returns := c.Holds && p.regains && b.Run.Time(last)+1 < p.reached
		if !ends && !returns {
			continue
		}
		if end := b.loss(last); end != nil {
			p.pin(end).Conflict = ends
			b.link(&c.Causes, Cause{Step: end})
		}
		if begin := b.gain(b.beginning(last)); ends || !begin.Initial() {
			p.pin(begin).Conflict = false
		}
	}
}

// pin adds a step that the panel shows even if a lineage would hide it.
func (p *Panel) pin(s *Step) *Step {
	p.builder.include(s).essential = true
	p.pinned = append(p.pinned, s)
	return s
}

// addIndirect notes the messages that the goal needs besides the first panel's derivation. If that has none,
// it adds those that reach the nodes of the goal, such as the heartbeats that prevent a suspicion.
func (p *Panel) addIndirect(whole *Outcome) {
	b := p.builder
	isMissing := func(m *Step) bool { return m.Travels() && !b.twinOf(m).selected }
	if slices.ContainsFunc(p.measured.Steps, isMissing) {
		whole.Indirect = append(whole.Indirect, b.indirect(p.Steps, lossless)...)
	}
	if slices.ContainsFunc(p.Steps, (*Step).Travels) {
		return
	}
	concerns := func(m *Step, c Claim) bool {
		isOther := func(v datalog.Value) bool { return v.Type() == datalog.Text && b.Nodes[v.Text()] > 0 }
		return b.NodeOf(c.Fact) == m.To &&
			(!slices.ContainsFunc(c.Args[1:], isOther) || slices.Contains(c.Args[1:], datalog.String(m.Node)))
	}
	for _, m := range b.Messages {
		isConcerned := func(c Claim) bool { return concerns(m, c) }
		if m.Travels() && slices.Contains(whole.Indirect, m.Tuple.Relation) && slices.ContainsFunc(p.Conflict, isConcerned) {
			b.includeAlone(m)
		}
	}
}

// arrange decides which steps of the derivation matter.
func (p *Panel) arrange() {
	p.builder.chainMessages()
	p.builder.arrangeGoal()
	// A tuple of the goal that every run starts with, such as "the node is up", says nothing beside the others.
	isReached := func(s *Step) bool { return s.Conflict && !s.Initial() }
	if slices.ContainsFunc(p.Steps, isReached) {
		for _, s := range p.Steps {
			p.look(s).Hidden = p.look(s).Hidden || (s.Conflict && s.Initial())
		}
	}
	for _, s := range p.pinned {
		p.look(s).Hidden = s.Node == ""
	}
}

// selection returns all events of the derivation, and the changes that a lineage always has or that those read.
func (p *Panel) selection() []*Step {
	return slices.DeleteFunc(p.Shown(unreached), func(s *Step) bool {
		switch {
		case s.Kind == Message, s.Kind == Timeout, s.Kind == Input, s.Kind == Fault, s.followsTimeout():
			return false
		case s.IsChange():
			return s.Level > OnChain+1
		}
		return s.Level > OnChain
	})
}

// stateAbsences ends a panel with the absent tuples of the goal, if no step reaches it.
func (p *Panel) stateAbsences() {
	if p.Refutes || slices.ContainsFunc(p.Steps, func(s *Step) bool { return s.Conflict && !s.Initial() }) {
		return
	}
	time := p.reached
	for _, s := range p.Visible {
		time = max(time, min(s.Time+1, p.Run.EOT()))
	}
	for _, c := range p.Conflict {
		c.Time = time
		if !c.Holds && p.isOfNode(c) && !p.Index.Has(c.Fact) {
			p.Stated = append(p.Stated, c)
		}
	}
}

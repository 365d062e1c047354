package story

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/routes"
	"molly/internal/explain/support"
	"molly/internal/facts"
)

// Panel is one run of a lineage: the derivation of the goal in that run, and its faults where they strike.
type Panel struct {
	// Story is the panel's own, so its steps are in no other.
	*Story
	Route   *Route // nil unless the search for routes has added the run
	Refutes bool   // the run is the counterexample, which misses the goal
	// Visible are the steps to draw, in order. Each stands for those that its [Look] folds into it.
	Visible []*Step
	// From, if not 0, is the first round of Visible. The earlier steps are those of the first panel.
	From int
	// Stated are the claims that end the panel if no step shows them, such as an absence that never ends.
	Stated []Claim

	measured *Story // has the redundancy of the messages, or is nil
	reached  int    // the round from which the goal holds
	regains  bool   // the goal also held before that round
	pinned   []*Step
}

// isProperty reports whether the goal is a tuple of post or the end of a wait. Its lineage is about all
// runs, and not only about the given one.
func (s *Story) isProperty() bool {
	_, ends := s.Index.EndedWait(s.Outcome.Tuples[0])
	return len(s.Outcome.Tuples) == 1 && (ends || s.isPost())
}

func (s *Story) isPost() bool {
	p := s.Run.Program()
	return len(s.Outcome.Tuples) == 1 && p.HasInvariant() && s.Outcome.Tuples[0].Relation == p.Post
}

// needsPanels reports whether the lineage has several runs. Any other tuple than that of a property stays a graph
// if the author gives its run, or if its nodes exchange messages, which only a graph can draw as one row.
func (s *Story) needsPanels() bool {
	isExchanged := func(m *Step) bool {
		return m.Travels() && slices.ContainsFunc(s.Steps, func(other *Step) bool {
			return other.Node == m.To && other.To == m.Node && other.Time == m.Time && other.Tuple.Relation == m.Tuple.Relation
		})
	}
	hasRoutes := len(s.Outcome.Routes) > 0 && len(s.Run.Scenario) == 0
	return s.isProperty() || (hasRoutes && !slices.ContainsFunc(s.Steps, isExchanged))
}

// Split sets the panels of an assessed goal that needs them, with the author's edits.
func (s *Story) Split(ctx context.Context) error {
	o := s.Outcome
	if o == nil || !s.needsPanels() {
		return nil
	}
	first := s.newPanel(ctx, s.Run, s, nil)
	panels := []*Panel{first}
	for _, r := range o.Routes[:min(len(o.Routes), MaxRoutes-1)] {
		p := s.newPanel(ctx, r.Run, r.Story, first)
		p.Route = r
		panels = append(panels, p)
	}
	if s.isProperty() {
		// A route can need many faults to be the only way, although one shows most of its steps. That run comes first.
		intricate := slices.DeleteFunc(slices.Clone(panels[1:]), (*Panel).isSimple)
		simple := slices.DeleteFunc(panels, func(p *Panel) bool { return slices.Contains(intricate, p) })
		panels = append(s.withRecoveries(ctx, simple), intricate...)
	}
	if s.isRefuted() {
		panels = append(panels, refutingPanel(ctx, o.Verdict, first))
	}
	for _, p := range panels[1:] {
		first.addCommonState(p)
	}
	for _, p := range panels {
		p.Apply(s.edit)
		p.Visible = p.selection()
		p.stateAbsences()
	}
	for _, p := range panels[1:] {
		p.omitPrefix(first)
	}
	for _, p := range panels {
		p.foldRepetitions()
	}
	o.Panels = panels
	return context.Cause(ctx)
}

// goalIn returns the goal for a run that may be longer than the story's. Such a run has post at its own end.
func (s *Story) goalIn(run *eval.Run) support.Goal {
	if run.EOT() > s.Run.EOT() && s.isPost() {
		return support.Goal{facts.At(s.Outcome.Goal[0], run.EOT())}
	}
	return s.Outcome.Goal
}

// newPanel selects the steps of a run that reaches the goal. measured is the story of its route, or nil.
// first is nil for the first panel.
func (s *Story) newPanel(ctx context.Context, run *eval.Run, measured *Story, first *Panel) *Panel {
	p := &Panel{measured: measured}
	p.derive(ctx, s, run, true)
	if !p.showsRoute() {
		p.derive(ctx, s, run, false)
	}
	p.addQuorums()
	p.addTurningPoints()
	if first == nil {
		p.addIndirect(s.Outcome)
	}
	p.addFaults(first)
	p.arrange()
	return p
}

// derive selects the derivation of the goal. If early is set, a tuple of post is explained in the round from
// which it holds, because its later renewals only repeat that, and depend on the length of the run.
func (p *Panel) derive(ctx context.Context, of *Story, run *eval.Run, early bool) {
	b, goal := newBuilder(ctx, run, run.Deliveries), of.goalIn(run)
	tuples := b.reaching(goal)
	if run == of.Run {
		tuples = slices.Clone(of.Outcome.Tuples)
	}
	p.Story, p.reached = b.story, tuples[0].Time
	if of.isPost() {
		p.reached = routes.HoldsSince(run, tuples[0])
		_, p.regains = b.LastHeld(facts.At(tuples[0], p.reached))
		if early {
			tuples[0].Time = p.reached
		}
	}
	b.deriveGoal(tuples)
	p.Outcome.Goal = goal
}

// showsRoute reports whether the derivation has a message of each relation that the route has.
func (p *Panel) showsRoute() bool {
	return p.measured == nil || !slices.ContainsFunc(p.measured.Steps, func(m *Step) bool {
		isLike := func(own *Step) bool { return own.Kind == Message && own.Tuple.Relation == m.Tuple.Relation }
		return m.Travels() && !slices.ContainsFunc(p.Steps, isLike)
	})
}

// twinOf returns the message of the run that has the sender, the tuple and the round of a step, or nil.
func (x *Index) twinOf(m *Step) *Step {
	if m.Kind != Message {
		return nil
	}
	return x.sends[m.sentAs(m.Time)]
}

// Measured returns the same message in the story of the panel's route, or nil.
func (p *Panel) Measured(m *Step) *Step {
	if p.measured == nil {
		return nil
	}
	return p.measured.Index.twinOf(m)
}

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

// addCommonState adds the changes that a later panel shows up to its first fault, if this run has them too. They
// would otherwise look like a difference between the runs.
func (p *Panel) addCommonState(later *Panel) {
	for _, s := range later.selection() {
		if s.Kind != Gain || s.Time > later.firstFault() || !p.Takes(s) {
			continue
		}
		if own := p.builder.gainAt(p.Index.Find(s.Tuple)[0]); own.sameAs(s) && own.Time <= p.reached {
			p.builder.includeAlone(own)
			own.Level, p.look(own).Hidden = min(own.Level, OnChain), false
		}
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

func (p *Panel) isOfNode(c Claim) bool {
	return !p.Index.Program.BuiltIn(c.Relation) && p.Index.NodeOf(c.Fact) != ""
}

// Goal returns the tuples of the protocol by which the panel's run has the goal. It omits those that hold from
// the start, unless all do.
func (p *Panel) Goal() []Claim {
	all := slices.DeleteFunc(slices.Clone(p.Conflict), func(c Claim) bool { return p.Index.Program.BuiltIn(c.Relation) })
	reached := slices.DeleteFunc(slices.Clone(all), func(c Claim) bool {
		return !slices.ContainsFunc(c.Causes, func(cause Cause) bool { return cause.Conflict && !cause.Initial() })
	})
	if len(reached) == 0 {
		return all
	}
	return reached
}

// isRefuted reports whether the counterexample of the verdict misses this goal, and not another property.
func (s *Story) isRefuted() bool {
	v := s.Outcome.Verdict
	if v == nil || v.Counterexample == nil {
		return false
	}
	wait, ends := s.Index.EndedWait(s.Outcome.Tuples[0])
	return v.Lacks(s.Outcome.Tuples) || (ends && facts.At(wait, 0).Equal(facts.At(v.Violated, 0)))
}

// refutingPanel shows how far the counterexample follows the first panel, and what it lacks at its end.
func refutingPanel(ctx context.Context, v *Verdict, first *Panel) *Panel {
	run := v.Counterexample
	b := newBuilder(ctx, run, run.Deliveries)
	b.ofGoal = true
	p := &Panel{Story: b.story, Refutes: true}
	p.Outcome, p.Violated = &Outcome{}, Claim{Fact: v.Violated, Holds: true}
	p.addTwins(first, func(*Step) bool { return true })
	p.addFaults(first)
	p.arrange()
	for _, c := range first.Goal() {
		end := Claim{Fact: facts.At(c.Fact, run.EOT()), Holds: !c.Holds}
		if p.isOfNode(end) && b.Has(end.Fact) == end.Holds {
			p.Stated = append(p.Stated, end)
		}
	}
	return p
}

// OwnFaults returns the faults of the panel's run, without its inputs.
func (p *Panel) OwnFaults() []failure.Fault {
	return slices.DeleteFunc(slices.Clone(p.Run.Scenario), func(f failure.Fault) bool { return !f.Kind.IsFault() })
}

// firstFault returns the round of the earliest fault, or 0.
func (p *Panel) firstFault() (round int) {
	for _, f := range p.OwnFaults() {
		round = min(f.Time, cmp.Or(round, f.Time))
	}
	return round
}

// isSimple reports whether the faults hit so few nodes and links that a reader can keep them in mind.
func (p *Panel) isSimple() bool {
	const mostTargets = 2
	targets := map[[2]string]bool{}
	for _, f := range p.OwnFaults() {
		targets[[2]string{f.Node, f.To}] = true
	}
	return len(targets) <= mostTargets
}

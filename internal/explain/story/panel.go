package story

import (
	"context"
	"slices"

	"molly/eval"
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

	first    *Panel // of the lineage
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
		timers := p.expiredTimers()
		p.addTimerStops(timers)
		first.addTimerStops(timers)
		first.addCommonSteps(p)
	}
	state := stateOf(panels)
	for _, p := range panels {
		p.first = first
		p.addWrites(state)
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

// HidesGoal reports whether a panel that reaches the goal has no box for it, because it holds from the start.
func (p *Panel) HidesGoal() bool {
	return !p.Refutes && p.Stated == nil && !slices.ContainsFunc(p.Visible, func(s *Step) bool { return s.Conflict })
}

// IsDuration reports whether a timer expires without faults too. It then models the time that some work takes.
func (p *Panel) IsDuration(timeout *Step) bool {
	return len(p.first.OwnFaults()) == 0 && slices.ContainsFunc(p.first.Steps, func(s *Step) bool {
		return s.Kind == Timeout && s.Timeout().Timer == timeout.Timeout().Timer
	})
}

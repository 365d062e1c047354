package story

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/support"
	"molly/internal/facts"
)

// The routes have only the runs that need other rules or links. A resend, a new leader or a suspicion that ends
// may need none, so this file looks for them in concrete runs.

const (
	// recoveryWork is shared by the kinds of faults. A kind without a recovery may take twice its share.
	recoveryWork = meter.Second / 2
	// maxDisturbances is the most runs for one kind.
	maxDisturbances = 12
)

// withRecoveries adds the best recovery from each kind of fault if it shows something that the other panels
// lack, or if no panel has a fault. A mere retry is added once for the network, and once for the nodes. If the routes
// were not determined, each kind gets a panel.
func (s *Story) withRecoveries(ctx context.Context, panels []*Panel) []*Panel {
	first := panels[0]
	if len(first.OwnFaults()) > 0 { // the author has chosen what to survive
		return panels
	}
	run, err := support.WithNearbyFaults(ctx, s.Run)
	if err != nil {
		run = s.Run
	}
	var found []*Panel
	kinds := first.disturbances(run, s.Outcome.Indirect != nil)
	for _, candidates := range kinds {
		if p := s.bestRecovery(ctx, run, candidates, panels, recoveryWork/meter.Work(len(kinds))); p != nil {
			found = append(found, p)
		}
	}
	slices.SortStableFunc(found, func(p, q *Panel) int { return q.compare(p, panels) })
	for _, p := range found {
		kind := p.OwnFaults()[0].Kind
		lacks := func(isLike func(failure.Kind) bool) bool {
			return !slices.ContainsFunc(panels, func(other *Panel) bool {
				return slices.ContainsFunc(other.OwnFaults(), func(f failure.Fault) bool { return isLike(f.Kind) })
			})
		}
		news := p.news(panels)
		switch {
		case news >= newStage, lacks(failure.Kind.IsFault):
		case news >= newAttempt && lacks(func(k failure.Kind) bool { return isOfNetwork(k) == isOfNetwork(kind) }):
		case !s.Outcome.Search.Complete && lacks(func(k failure.Kind) bool { return k == kind }):
		default:
			continue
		}
		panels = append(panels, p)
	}
	return panels
}

func isOfNetwork(k failure.Kind) bool { return k.OfLink() || k.OfMessage() }

// compare orders two recoveries by what they add to some panels. Of equal ones, the longer has more of the protocol.
func (p *Panel) compare(other *Panel, panels []*Panel) int {
	return cmp.Or(p.news(panels)-other.news(panels), p.reached-other.reached)
}

// bestRecovery returns the first of the most instructive runs with some faults, or nil if none reaches the goal.
func (s *Story) bestRecovery(
	ctx context.Context, run *eval.Run, candidates [][]failure.Fault, panels []*Panel, share meter.Work,
) (best *Panel) {
	var spent meter.Work
	ctx = meter.Counting(ctx, &spent)
	for _, faults := range candidates {
		if ctx.Err() != nil || spent > 2*share || (spent > share && best != nil) {
			break
		}
		p := s.recovery(ctx, run, faults, panels[0])
		if p == nil || (len(faults) > 1 && !p.regains) {
			continue
		}
		for len(faults) > 1 && spent <= 2*share { // the shortest burst that still removes the goal
			faults = faults[:len(faults)-1]
			shorter := s.recovery(ctx, run, faults, panels[0])
			if shorter == nil || !shorter.regains {
				break
			}
			p = shorter
		}
		s.Outcome.values = append(s.Outcome.values, p.values())
		if best == nil || p.compare(best, panels) > 0 {
			best = p
		}
	}
	return best
}

// recovery returns the panel of a run with further faults, or nil unless they strike the first panel and the
// run requires and reaches the goal. Unless the spec is refuted, a slow recovery may end after EOT.
func (s *Story) recovery(ctx context.Context, base *eval.Run, faults []failure.Fault, first *Panel) *Panel {
	scenario := failure.NewScenario(slices.Concat(base.Scenario, faults)...)
	if scenario.Admissible(base.Spec, base.Nodes()) != nil {
		return nil
	}
	run, err := base.Evaluator.Run(ctx, base.Spec, scenario)
	if err != nil || !s.Outcome.Search.Precondition().Holds(run) {
		return nil
	}
	v := s.Outcome.Verdict
	if !s.Outcome.Goal.Holds(run) && v != nil && !s.Outcome.CanFail() {
		run = s.extended(ctx, run, run.EOT()+catchUpTime(run.Program()))
	}
	if run == nil || !s.goalIn(run).Holds(run) {
		return nil
	}
	p := s.newPanel(ctx, run, nil, first)
	f := faults[0]
	if wait, ends := s.Index.EndedWait(s.Outcome.Tuples[0]); ends && f.Kind.OfNode() && f.Node == s.Index.NodeOf(wait) {
		if f.Kind == failure.Crash || p.reached <= f.Until { // the node only forgets its wait
			return nil
		}
	}
	if !p.differsFrom(first) {
		return nil
	}
	return p
}

// differsFrom reports whether the faults have an effect that the panel shows.
func (p *Panel) differsFrom(first *Panel) bool {
	isHit := func(s *Step) bool { return (s.Kind == Message && s.isFaulty()) || p.Index.Forgets(s) }
	isMissing := func(m *Step) bool { return m.Travels() && p.Index.twinOf(m) == nil }
	return p.reached != first.reached || !slices.Equal(p.values(), first.values()) ||
		slices.ContainsFunc(p.Steps, isHit) || slices.ContainsFunc(first.Steps, isMissing)
}

// What a recovery can add to the other panels. Each outweighs any likely number of the previous one.
const (
	newAttempt = 1 // a message that is sent again
	newStage   = 2 // a relation or a timer
	newValues  = 100
	newRegain  = 200
)

// news weighs what a panel shows and some others do not.
func (p *Panel) news(others []*Panel) (weight int) {
	type stage struct {
		kind            Kind
		relation, timer datalog.RelID
	}
	stageOf := func(s *Step) stage { return stage{s.Kind, s.Tuple.Relation, s.Timeout().Timer} }
	known := map[stage]bool{}
	for _, other := range others {
		for _, s := range other.Steps {
			known[stageOf(s)] = true
		}
	}
	retries := false
	for _, s := range p.selection() {
		retries = retries || (s.Kind == Message && p.roundsOf(s.Tuple.Relation) > others[0].roundsOf(s.Tuple.Relation))
		if !known[stageOf(s)] && s.Kind != Fault && !s.Lost() && !p.Index.Forgets(s) {
			known[stageOf(s)] = true
			weight += newStage
		}
	}
	if retries {
		weight += newAttempt
	}
	if !hasValues(others, p.values()) {
		weight += newValues
	}
	if p.regains && !slices.ContainsFunc(others, func(other *Panel) bool { return other.regains }) {
		weight += newRegain
	}
	return weight
}

// roundsOf counts the rounds in which the panel sends a relation.
func (p *Panel) roundsOf(r datalog.RelID) int {
	rounds := map[int]bool{}
	for _, s := range p.Steps {
		if s.Kind == Message && s.Tuple.Relation == r {
			rounds[s.Time] = true
		}
	}
	return len(rounds)
}

// values identifies the tuples by which the panel has the goal, at whichever nodes and in whichever round.
func (p *Panel) values() (list []facts.TupleAt) {
	for _, c := range p.Goal() {
		if c.Holds && p.isOfNode(c) {
			list = append(list, facts.KeyOf(facts.At(facts.Unlocated(c.Fact), 0)))
		}
	}
	return list
}

func hasValues(panels []*Panel, values []facts.TupleAt) bool {
	return slices.ContainsFunc(panels, func(p *Panel) bool { return slices.Equal(p.values(), values) })
}

// CoveredBy reports whether some panels have every route, and all values of the goal that Molly has seen.
func (o *Outcome) CoveredBy(drawn []*Panel) bool {
	lacksRoute := func(r *Route) bool { return !slices.ContainsFunc(drawn, func(p *Panel) bool { return p.Route == r }) }
	lacksValues := func(values []facts.TupleAt) bool { return !hasValues(drawn, values) }
	return !slices.ContainsFunc(o.Routes, lacksRoute) && !slices.ContainsFunc(o.values, lacksValues)
}

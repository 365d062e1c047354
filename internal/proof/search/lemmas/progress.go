package lemmas

import (
	"context"
	"errors"
	"slices"

	"molly/eval/circuit"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/limit"
	"molly/internal/spec/obstacle"
)

// The conditions of package limit are further properties. Unlike a violation, a sample that satisfies
// one need not end the search: that latch stays unsettled, or the caller tries a longer window.

// ErrOverrun reports a sample that exceeds a cap without a fault or an optional input.
var ErrOverrun = obstacle.Overrun.New()

// ErrOutgrown reports a sample outside a universe that was proved to be closed, as after a wrong
// guess of symmetry.
var ErrOutgrown = errors.New("a run has left the universe")

// StuckError reports a sample that may belong to a limit which violates progress.
type StuckError struct {
	Sample *sample.Sample
	limit.Guess
}

func (*StuckError) Error() string { return "a state of the abstract system may be stuck" }

// newGoal returns the property that some gates never hold together, until a sample shows that they do.
func newGoal(gates ...circuit.Lit) *lemma {
	return &lemma{expanded: true, obligations: []obligation{{goal: gates}}, seen: new(*sample.Sample)}
}

func (l *lemma) isSeen() bool { return l.seen != nil && *l.seen != nil }

// ProveProgress extends the invariant of the latest call of [Search.Prove] to a proof of progress with a
// given window. It fails with a *StuckError, ErrOverrun, ErrOutgrown, [limit.ErrTooLarge], or like Prove.
func (s *Search) ProveProgress(
	ctx context.Context, properties limit.Properties, window int,
) (*Invariant, *limit.Proof, error) {
	safety := slices.Clone(s.properties)
	defer func() { s.properties = safety }()
	p := &planner{Search: s, progress: properties}
	for {
		goals, err := p.plan(ctx, window)
		if err != nil {
			return nil, nil, err
		}
		// The plan rests on guesses. If one is false, a sample may reach a goal, and another plan is needed.
		s.properties = slices.Concat(safety, goals)
		failed := func() bool { return slices.ContainsFunc(goals, (*lemma).isSeen) }
		inv, err := s.close(ctx, failed)
		switch {
		case err != nil:
			return nil, nil, err
		case inv != nil:
			p.proof.Witnesses = p.formula.Witnesses
			return inv, &p.proof, nil
		case !failed():
			return nil, nil, ErrOutgrown
		}
	}
}

// planner finds a proof of progress, assuming that all guessed lemmas hold.
type planner struct {
	*Search
	progress limit.Properties

	limit   *limit.Limit
	proof   limit.Proof
	goals   []*lemma
	stuck   *lemma       // the goal for stuck states; it keeps its witnesses for as long as the proof stays the same
	formula *limit.Stuck // of that goal
	guess   limit.Guess  // of its latest counterexample
}

// plan returns the goals of a new proof.
func (p *planner) plan(ctx context.Context, window int) (goals []*lemma, err error) {
	if p.stuck != nil && p.stuck.isSeen() {
		return nil, p.simplestStuck(ctx)
	}
	earlier := p.proof
	p.limit, p.proof, p.goals = limit.New(p.gates.system, p.progress), limit.Proof{Window: window}, nil
	if holds, err := p.exclude(ctx, newGoal(limit.Overrun(p.gates.system))); err != nil {
		return nil, err
	} else if !holds {
		return nil, ErrOverrun
	}
	if p.proof.PostHolds, err = p.exclude(ctx, newGoal(p.limit.Unmet())); err != nil {
		return nil, err
	}
	for node := range p.gates.system.Allowed {
		if err := p.settle(ctx, node); err != nil {
			return nil, err
		}
	}
	if p.stuck == nil || earlier.PostHolds != p.proof.PostHolds || !slices.Equal(earlier.Settled, p.proof.Settled) {
		if p.stuck, err = p.stuckGoal(ctx); err != nil {
			return nil, err
		}
	}
	if holds, err := p.exclude(ctx, p.stuck); err != nil {
		return nil, err
	} else if !holds {
		return nil, p.simplestStuck(ctx)
	}
	return p.goals, nil
}

// exclude guesses lemmas until they imply a goal, which then becomes a part of the plan.
func (p *planner) exclude(ctx context.Context, goal *lemma) (holds bool, err error) {
	if err := p.discharge(ctx, goal); err != nil || goal.isSeen() {
		return false, err
	}
	p.goals = append(p.goals, goal)
	return true, nil
}

func (p *planner) stuckGoal(ctx context.Context) (*lemma, error) {
	stuck, err := p.limit.Stuck(ctx, p.proof)
	if err != nil {
		return nil, err
	}
	p.formula = stuck
	return p.stuckWithin(len(p.gates.system.Latches)), nil
}

// stuckWithin returns the goal for the stuck states that have only the first tuples of the universe.
func (p *planner) stuckWithin(tuples int) *lemma {
	var absent []circuit.Lit
	for _, l := range p.gates.system.Latches[tuples:] {
		absent = append(absent, l.Lit.Not())
	}
	goal := newGoal(slices.Concat(absent, p.formula.Gates)...)
	o := &goal.obligations[0]
	o.refine = func(ctx context.Context, model limit.Model) (refined bool, err error) {
		refined, err = p.formula.Refine(ctx, model)
		if !refined {
			p.guess = p.formula.Guess(ctx, model)
		}
		o.goal = slices.Concat(absent, p.formula.Gates)
		return refined, err
	}
	return goal
}

// simplestStuck returns a *StuckError, after a sample has reached that goal. The universe begins with the tuples
// that random runs reach first, so a state without the later ones is easier to explain and to reach.
func (p *planner) simplestStuck(ctx context.Context) error {
	found := &StuckError{*p.stuck.seen, p.guess}
	for state := found.Sample.State; len(state) > 0; state = found.Sample.State {
		goal := p.stuckWithin(int(state[len(state)-1]) * 3 / 4)
		if err := p.discharge(ctx, goal); err != nil || !goal.isSeen() {
			break
		}
		found = &StuckError{*goal.seen, p.guess}
	}
	return found
}

// refine strengthens an obligation, which is the only one of the focus, if that excludes a model.
func (s *Search) refine(ctx context.Context, o *obligation, model limit.Model) (refined bool, err error) {
	if o.refine == nil {
		return false, nil
	}
	refined, err = o.refine(ctx, model)
	if refined {
		s.solver.focus([]*obligation{o})
	}
	return refined, err
}

// withState returns the solver's counterexample, with another state.
func (s *Search) withState(state sample.State) limit.Model {
	return func(variable circuit.Lit) bool {
		if latch := variable.Node() - 1; latch < len(s.gates.system.Latches) {
			return slices.Contains(state, uint16(latch))
		}
		return s.solver.holds(variable)
	}
}

// attempt is a query whether a change can occur in the limit, with or without new lemmas.
type attempt struct {
	limit.Change
	guessing bool
}

// settle settles the latches of a node. It guesses lemmas only when the known ones settle nothing more,
// because each new lemma needs a proof.
func (p *planner) settle(ctx context.Context, node int) error {
	// A counterexample stays one until a latch that it changes is settled.
	obstacles := map[attempt][]int{}
	for guessing := false; ; {
		before := len(p.proof.Settled)
		for _, x := range p.limit.Open(node) {
			a := attempt{x, guessing}
			changing, failed := obstacles[a]
			if p.limit.IsSettled(x.Latch) || (failed && !slices.ContainsFunc(changing, p.limit.IsSettled)) {
				continue
			}
			if err := p.try(ctx, a); err != nil {
				return err
			}
			if !p.limit.IsSettled(x.Latch) {
				obstacles[a] = p.limit.Changing(ctx, node, p.solver.holds)
			}
		}
		stalled := len(p.proof.Settled) == before
		if stalled && guessing {
			return nil
		}
		guessing = stalled
	}
}

// try settles a latch, or leaves the solver with a counterexample.
func (p *planner) try(ctx context.Context, a attempt) (err error) {
	goal := newGoal(p.limit.Occurs(a.Change)...)
	o := &goal.obligations[0]
	if a.guessing {
		err = p.discharge(ctx, goal)
	} else {
		p.solver.focus([]*obligation{o})
		err = p.solver.prove(ctx, o)
	}
	if err == nil && o.holds() {
		p.limit.Settle(a.Change)
		p.proof.Settled, p.goals = append(p.proof.Settled, a.Change), append(p.goals, goal)
	}
	return err
}

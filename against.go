package molly

import (
	"cmp"
	"context"
	"slices"

	"molly/eval"
	"molly/export/text"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/spec/obligation"
	"molly/verify"
	"molly/viz/view"
)

// Against is the result of replaying a counterexample on a fixed spec.
type Against = text.Against

// Against replays a violating scenario on a fixed program, under q's failure model and nodes, and
// finds the deciding step. If Molly has chosen EOT, the run of the fixed program continues beyond it.
// It fails like Run, or with view.ErrNothingViolated.
func (q *Question) Against(ctx context.Context, sc Scenario, fix *Program) (*Against, error) {
	result, _, err := q.against(ctx, sc, fix)
	return result, err
}

// against also returns the run of the fixed program, if that has a deciding step.
func (q *Question) against(ctx context.Context, sc Scenario, fix *Program) (*Against, *Execution, error) {
	x, err := q.Run(ctx, sc)
	if err != nil {
		return nil, nil, err
	}
	if len(x.Violated) == 0 {
		return nil, nil, view.ErrNothingViolated
	}
	result := &Against{Spec: fix.Name()}
	fixed, err := q.replayOn(ctx, sc, fix, q.Spec.EOT)
	if err == nil && q.choseEOT {
		fixed, err = q.followOn(ctx, sc, fix, fixed)
	}
	if cause := context.Cause(ctx); cause != nil {
		return nil, nil, cause
	} else if err != nil {
		result.Inapplicable = err.Error()
		return result, nil, nil
	}
	if len(fixed.Violated) > 0 {
		result.Violated = fixed.Violated[0].Describe(fixed.Run.Program())
		return result, nil, nil
	}
	told, err := story.Tell(ctx, x.Run, x.Violated[0].Goal().Fact)
	if err != nil {
		return nil, nil, err
	}
	d := told.Decide(ctx, fixed.Run)
	if d == nil {
		return result, nil, context.Cause(ctx)
	}
	result.Node, result.Time = d.Node, d.Time
	buggy, repaired := wording.Prose{Story: told}, wording.Prose{Story: d.Fixed}
	result.On, result.Bug, result.Fix = buggy.Events(d.Triggers), buggy.Actions(d.Taken()), repaired.Actions(d.Instead())
	return result, fixed, context.Cause(ctx)
}

// followOn returns a run of another program that is long enough to judge it. An EOT that suits the
// counterexample may come before that program recovers, or before it fails too.
func (q *Question) followOn(ctx context.Context, sc Scenario, p *Program, short *Execution) (*Execution, error) {
	if len(short.Violated) > 0 && short.Violated[0].Final(short.Run.Program()) {
		return short, nil
	}
	long, clears, err := q.continueOn(ctx, sc, p, short.Run)
	switch {
	case len(short.Violated) == 0 && (err != nil || len(long.Violated) == 0):
		return short, nil // a limit that only the longer run exceeds is no violation
	case err != nil:
		return nil, err
	case len(long.Violated) == 0:
		return q.replayOn(ctx, sc, p, max(clears, q.Spec.EOT))
	}
	for _, v := range long.Violated {
		if len(short.Violated) > 0 && v.Relation == short.Violated[0].Relation && slices.Equal(v.Args, short.Violated[0].Args) {
			return short, nil // it has the same violation, at a time that the user has seen
		}
	}
	return long, nil
}

// continueOn returns a much longer run of another program, and the time from which the invariants that
// are checked at EOT hold in it, or 0.
func (q *Question) continueOn(ctx context.Context, sc Scenario, p *Program, short *eval.Run) (*Execution, int, error) {
	ev, err := eval.New(short.Program(), q.Nodes, eval.Options{MaxFacts: q.MaxFacts})
	if err != nil {
		return nil, 0, err
	}
	later, err := obligation.Follow(ctx, ev, short.Spec, short.Scenario, q.Outcomes == verify.FailureFree)
	if err != nil {
		return nil, 0, err
	}
	// Follow does not check never, so a run that recovers is repeated well beyond that time.
	const extraRounds = 32
	long, err := q.replayOn(ctx, sc, p, cmp.Or(later.Lasts, 2*later.Clears+extraRounds))
	return long, later.Clears, err
}

// replayOn runs a scenario of q on another program, up to a time.
func (q *Question) replayOn(ctx context.Context, sc Scenario, p *Program, eot int) (*Execution, error) {
	spec := q.Spec
	spec.EOT = eot
	other, err := p.unboundQuestion(Options{
		EOT: &eot, EFF: &q.Spec.EFF, Crashes: &q.Spec.Crashes, Nodes: q.Nodes,
		Outcomes: q.Outcomes, MaxFacts: q.MaxFacts,
	})
	if err != nil {
		return nil, err
	}
	if other, err = other.UnderForRun(ctx, spec, sc...); err != nil {
		return nil, err
	}
	other, faults, err := other.Allowing(sc)
	if err != nil {
		return nil, err
	}
	if sc, err = other.Scenario(faults...); err != nil {
		return nil, err
	}
	return other.Run(ctx, sc)
}

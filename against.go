package molly

import (
	"context"
	"errors"
	"slices"

	"molly/export/text"
	"molly/internal/decide"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/spec/clock"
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
	fixed, err := q.replayOn(ctx, sc, fix, q.Spec)
	if err == nil && q.Chosen {
		fixed, err = q.followOn(ctx, sc, fix, fixed)
	}
	if cause := context.Cause(ctx); cause != nil {
		return nil, nil, cause
	} else if errors.As(err, new(*decide.UndecidedError)) {
		result.Undecided = err.Error()
		return result, nil, nil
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

// followOn returns a run of another program that is long enough to judge it. Bounds that suit the
// counterexample may end before that program recovers, or before it fails too.
func (q *Question) followOn(ctx context.Context, sc Scenario, p *Program, short *Execution) (*Execution, error) {
	problem := decide.Problem{Program: p.Datalog(), Options: q.options(), OpenEOT: q.choseEOT, OpenEFF: q.choseEFF}
	spec, err := decide.Decisive(ctx, problem, q.Spec, short.Scenario)
	if err == nil && spec != q.Spec {
		short, err = q.replayOn(ctx, sc, p, spec)
	}
	if err != nil || len(short.Violated) > 0 || !q.choseEOT {
		return short, err
	}
	// The program can violate safety after it has recovered. A limit of that run is no violation.
	const extraRounds = 32
	spec.EOT = 2*max(spec.EOT, clock.TimersEnd(p.Datalog())) + extraRounds
	long, err := q.replayOn(ctx, sc, p, spec)
	final := func(v verify.Violation) bool { return v.Final(long.Run.Program()) }
	if err == nil && slices.ContainsFunc(long.Violated, final) {
		return long, nil
	}
	return short, nil
}

// replayOn runs a scenario of q on another program, under other bounds.
func (q *Question) replayOn(ctx context.Context, sc Scenario, p *Program, spec Spec) (*Execution, error) {
	other, err := p.unboundQuestion(Options{
		EOT: &spec.EOT, EFF: &spec.EFF, Crashes: &q.Spec.Crashes, Nodes: q.Nodes,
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

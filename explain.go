package molly

import (
	"context"
	"errors"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/wording"
	"molly/internal/output/text"
	"molly/internal/spec/offered"
	"molly/provenance"
	"molly/verify"
	"molly/viz/view"
)

// maxExplainedTuples limits the memory of an explanation that the user has not asked for by name. Each
// tuple of each round counts, and takes up to a kilobyte.
const maxExplainedTuples = 1_000_000

// Summarized returns the run and the cause of a verdict's first counterexample, for
// [text.Verdict]. Unlike [Question.Explained], it needs only concrete runs. When the context
// ends, the error is the context's, and there may be a run without a cause. If the cause would
// take too much work or memory, why.Unexplained says so instead.
func (q *Question) Summarized(ctx context.Context, v *Verdict) (why text.Explained, err error) {
	if len(v.Findings) == 0 {
		return why, nil
	}
	f := v.Findings[0]
	if why.Run, err = q.RunAtEOT(ctx, f.Scenario); err != nil {
		return why, err
	}
	if w, err := q.search(ctx); err == nil {
		why.Outlook = w.Outlook(ctx, f.Judged)
	}
	if m, found := verify.Merged(ctx, why.Run, q.Outcomes, f.LastViolation()); found {
		why.Merge = &m
	}
	if q.Choice != nil && q.Choice.Lasts > 0 { // a much longer run has the violation again
		why.Outlook.Clears, why.Outlook.LateInput = 0, nil
	}
	if why.Run.Facts() > maxExplainedTuples {
		why.Unexplained = "the run has over a million tuples; molly explain finds the cause, with more memory"
		return why, nil
	}
	// The cause keeps this context for its outline, so only the limit or the parent may end it.
	limited, _ := meter.WithLimit(ctx, decide.CauseWork(q.effort))
	// Relations that only the invariant reads are derived before EOT only by q.Run, so prefer its
	// result. It can fail on a size limit that the search stayed within.
	run := why.Run
	if complete, err := q.Run(limited, f.Scenario); err == nil {
		run = complete.Run
	}
	if goals := focus.Goals(run.Program(), f.Violated); len(goals) > 0 {
		why.Cause, err = cause.Find(limited, run, goals[0].Fact, q.rerunWork())
	}
	if errors.Is(err, meter.ErrExhausted) && ctx.Err() == nil {
		why.Unexplained, err = "the effort was used up before the cause was found; run molly explain", nil
	}
	q.label(ctx, why.Cause)
	return why, err
}

// rerunWork returns the share of the search's effort for the tests of a stuck run.
func (q *Question) rerunWork() meter.Work { return decide.WaitsWork(q.effort) }

// label gives the outline of a cause, which may be nil, the labels that the spec stores.
func (q *Question) label(ctx context.Context, c *cause.Cause) {
	if c != nil {
		stored, _ := q.StoredLabels(ctx) // the figures report the warnings
		c.Story.StoredLabels = stored.Labels
	}
}

// Explained returns the run of a verdict's first counterexample and one cause of its violations,
// for [text.Verdict]. Without a counterexample the result is empty.
//
// If the context ends, the error is its cause, and the result may have a run but no Reason. An
// incomplete search is explained from cached evaluations only.
func (q *Question) Explained(ctx context.Context, v *Verdict) (why text.Explained, err error) {
	if why, err = q.Summarized(ctx, v); err != nil || why.Cause == nil {
		return why, err
	}
	f := v.Findings[0]
	space := q.knownSpace()
	if v.Complete {
		if space, err = q.cheapSpaceAtEOT(ctx); err != nil {
			return why, err
		}
	}
	goals := focus.Goals(why.Run.Program(), f.Violated)
	goals = goals[:min(len(goals), text.MostViolations)]
	graph, err := provenance.Violations(ctx, why.Run, space, goals...)
	if err == nil {
		why.Reason = graph.Reason()
	}
	return why, err
}

// Subject describes q for package text, which prints results and the commands that reproduce them.
func (q *Question) Subject() text.Subject {
	return text.Subject{
		Files: q.Program.Files, Include: q.Program.Include, Define: q.Program.Define, Own: q.Program.Stated(),
		Program: q.Datalog(), Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes,
		Selected: q.Program.Selected(), Doubts: verify.DoubtsIn(q.Program.Program, q.Program.Warnings),
		Unfinished: q.Unfinished != nil,
	}
}

// Against is the result of replaying a counterexample on a fixed spec.
type Against = text.Against

// Against replays a violating scenario on a fixed program, under q's failure model and nodes, and
// finds the deciding step. The run of the fixed program continues beyond EOT, unless the violation
// is only due to that bound.
// It fails like Run, or with view.ErrNothingViolated.
func (q *Question) Against(ctx context.Context, sc Scenario, fix *Program) (*Against, error) {
	result, _, err := q.against(ctx, sc, fix, waits.DefaultWork)
	return result, err
}

// ExplainAgainst sets why.Against to the result of [Question.Against] for an explained counterexample,
// and adds the deciding step to its outline. Without a counterexample it does nothing.
func (q *Question) ExplainAgainst(ctx context.Context, why *text.Explained, fix *Program) error {
	if why.Run == nil {
		return nil
	}
	result, fixed, err := q.against(ctx, why.Run.Scenario, fix, waits.DefaultWork)
	why.Against = result
	if fixed != nil && why.Cause != nil {
		told := why.Cause.Story
		told.Decision = told.Decide(ctx, fixed.Run)
	}
	return err
}

// against also returns the run of the fixed program, if that has a deciding step.
func (q *Question) against(ctx context.Context, sc Scenario, fix *Program, rerunWork meter.Work) (*Against, *Execution, error) {
	x, err := q.Run(ctx, sc)
	if err != nil {
		return nil, nil, err
	}
	if len(x.Violated) == 0 {
		return nil, nil, view.ErrNothingViolated
	}
	result := &Against{Spec: q.nameOfFix(fix)}
	fixed, err := q.replayOn(ctx, sc, fix, q.Spec)
	if err == nil {
		fixed, err = q.followOn(ctx, x.Scenario, fix, fixed)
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
	if fixed.Run.EOT() > q.Spec.EOT {
		result.EOT = fixed.Run.EOT()
	}
	if len(fixed.Violated) > 0 {
		result.Violated = focus.First(fixed.Run.Program(), fixed.Violated).Describe(fixed.Run.Program())
		return result, nil, nil
	}
	told, err := story.Tell(ctx, x.Run, focus.First(x.Run.Program(), x.Violated).Goal().Fact, rerunWork)
	if err != nil {
		return nil, nil, err
	}
	d := told.Decide(ctx, fixed.Run)
	if d == nil {
		return result, nil, context.Cause(ctx)
	}
	result.Node, result.Time, result.DelayedUntil = d.Node, d.Time, d.DelayedUntil
	buggy, repaired := wording.Prose{Story: told}, wording.Prose{Story: d.Fixed}
	result.On, result.Bug, result.Fix = buggy.Events(d.Triggers), buggy.Actions(d.Taken()), repaired.Actions(d.Instead())
	if d.Keeps {
		result.Bug, result.Fix = buggy.Stated("forgets ", d.Bug), buggy.Stated("keeps ", d.Bug)
	}
	return result, fixed, context.Cause(ctx)
}

// followOn returns a run of another program that is long enough to judge it. Bounds that suit the
// counterexample may end before that program recovers, or before it fails too.
func (q *Question) followOn(ctx context.Context, sc Scenario, p *Program, short *Execution) (*Execution, error) {
	fix := decide.Problem{Program: p.Datalog(), Options: q.options(), OpenEOT: true, OpenEFF: true}
	run, lasts := decide.Perpetuate(ctx, q.problem(), decide.Run{Spec: q.Spec, Faults: sc}, fix)
	if !lasts && len(short.Violated) > 0 {
		return short, nil
	}
	run.Faults = short.Scenario // the fix can number its inputs differently
	shown, _, err := decide.Judge(ctx, fix, run)
	if err != nil || (shown.Spec == q.Spec && len(shown.Faults) == len(sc)) {
		return short, err
	}
	return q.replayOn(ctx, shown.Faults, p, shown.Spec)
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
	other, faults, err := other.Allowing(other.withoutDisabled(ctx, sc))
	if err != nil {
		return nil, err
	}
	if sc, err = other.Scenario(faults...); err != nil {
		return nil, err
	}
	return other.Run(ctx, sc)
}

// withoutDisabled removes the inputs and declared faults for which the program has a rule, but
// which that rule offers in no run. They have no effect, like those that only this run does not offer.
func (q *Question) withoutDisabled(ctx context.Context, sc Scenario) []Fault {
	source := q.Source().Datalog()
	faults := offered.Number(ctx, source, q.Nodes, q.Spec, sc)
	named, err := source.WithScenario(q.Nodes, q.Spec, faults)
	if err != nil {
		return sc // the replay reports the error
	}
	declared := named.Choices()
	return slices.DeleteFunc(faults, func(f Fault) bool {
		if f.Kind != failure.Input && f.Kind != failure.Declared {
			return false
		}
		_, undeclared := declared.Find(f)
		_, impossible := q.Spec.Inputs.Find(f)
		return undeclared == nil && impossible != nil
	})
}

// nameOfFix adds the definitions that only the fix has, because its files can be those of q.
func (q *Question) nameOfFix(fix *Program) string {
	own := slices.DeleteFunc(slices.Clone(fix.Define), func(d string) bool {
		return slices.Contains(q.Program.Define, d)
	})
	if len(own) == 0 {
		return fix.Name()
	}
	return fix.Name() + " with " + strings.Join(own, " ")
}

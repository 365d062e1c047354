package molly

import (
	"context"
	"errors"

	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/internal/output/text"
	"molly/provenance"
	"molly/verify"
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
	space := q.KnownSpace()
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
		Files: q.Program.Files, Include: q.Program.Include, Define: q.Program.Define, Own: q.Program.Settings(),
		Program: q.Datalog(), Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes,
		Selected: q.Program.Selected(), Doubts: verify.DoubtsIn(q.Program.Program, q.Program.Warnings),
		Unfinished: q.Unfinished != nil,
	}
}

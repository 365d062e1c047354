package report

import (
	"context"
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/internal/output/sample"
	"molly/provenance"
	"molly/verify"
	"molly/viz/view"
)

// execution computes the page's data for a run.
func (f *filler) execution(ctx context.Context, run sample.Run) (x Execution, err error) {
	judged, err := f.Run(ctx, run.Scenario)
	if err != nil {
		return x, err
	}
	if f.free == nil {
		f.free = judged
	}
	x = Execution{
		Name: "failure-free", Short: view.ShortName(run.Scenario), Kind: Good, Tried: []string{"no faults"}, Command: f.Replay(run.Scenario),
		Tables: tables(judged.Run),
	}
	if x.Firings, x.Omitted, err = firings(ctx, judged.Run); err != nil {
		return x, err
	}
	if len(run.Scenario) > 0 {
		x.Name, x.Tried = run.Scenario.String(), run.Scenario.Summary()
	}
	graph, err := view.OutcomeWith(ctx, judged, f.Space, f.RerunWork, f.Stated.Cause)
	if err != nil {
		return x, err
	}
	title := view.Heading(f.Name, judged.Run)
	x.Trace = view.Trace(title, judged, graph)
	if len(judged.Violated) > 0 {
		x.Kind = Bad
		subject, comparison := view.Subject{Run: judged, Edits: f.Labels, RerunWork: f.RerunWork}, ""
		if f.Against != nil {
			if subject.Fixed, comparison, err = f.against(ctx, run.Scenario); err != nil {
				return x, err
			}
		}
		if x.Explanation, err = subject.Explain(ctx, graph); err != nil {
			return x, err
		}
		x.Lineage.Whole = view.Lineage(title, judged.Run, graph.Graph)
		x.Taught = violations(judged.Run.Program(), judged.Violated, x.Explanation.Conflict)
		if comparison != "" {
			x.Taught = append(x.Taught, strings.TrimSpace(comparison))
		}
		if err := f.lost(ctx, judged, &x); err != nil {
			return x, err
		}
	} else {
		subject := view.Subject{Run: judged, Edits: f.Labels}
		subject.Conclusion, err = conclusion.Of(ctx, conclusion.Search{
			Program: judged.Run.Program(), Outcomes: f.Outcomes, Verdict: f.Verdict, Answer: f.Choice, Run: f.Run,
		})
		if err != nil {
			return x, err
		}
		if x.Explanation.Lineage, err = subject.GoodOutcome(ctx); err != nil {
			return x, err
		}
		if claims := view.Claims(judged.Run); claims != nil { // the whole graph expands the same goal
			if graph, err = cause.WithoutCause(provenance.Explain(ctx, judged.Run, nil, claims...)); err != nil {
				return x, err
			}
		}
		if graph != nil && x.Explanation.Lineage != nil {
			x.Lineage.Whole = view.Lineage(title, judged.Run, graph.Graph)
		} else if graph != nil {
			x.Lineage.Shown, x.Lineage.Whole = view.LineageWithin(Boxes, title, judged.Run, graph.Graph)
		}
		x.Taught = []string{"The invariant holds in this execution."}
		if judged.Vacuous {
			x.Taught[0] += " It holds vacuously."
		}
	}
	if run.Finding != nil && run.Finding.Alike > 1 {
		x.Taught = append(x.Taught, fmt.Sprintf("Represents %d counterexamples, up to renaming of symmetric nodes.", run.Finding.Alike))
	}
	if run.Lesson != nil {
		x.Taught = append(x.Taught, "Remaining candidates must satisfy: "+verify.ShortenFormula(f.lesson(run)))
	}
	return x, nil
}

func (f *filler) against(ctx context.Context, sc failure.Scenario) (*verify.Judged, string, error) {
	f.lock.Lock()
	defer f.lock.Unlock()
	return f.Against(ctx, sc)
}

func (f *filler) lesson(run sample.Run) string {
	f.lock.Lock()
	defer f.lock.Unlock()
	return run.Lesson()
}

// maxViolations limits the violations that are explained for one execution.
const maxViolations = 8

// violations describes each violation, with the conflict of the first.
func violations(p *datalog.Program, list []verify.Violation, conflict string) []string {
	var taught []string
	for i, v := range focus.Order(p, list) {
		if i == maxViolations {
			return append(taught, "and "+numeral.Count(len(list)-i, "tuple")+" more")
		}
		text := v.Describe(p)
		if i == 0 && conflict != "" {
			text += "\n" + conflict
		}
		taught = append(taught, text)
	}
	return taught
}

// lost adds the failure-free lineage of the violated tuples, marked with the parts that the
// violating run loses, and the failure-free trace for comparison. If the failure-free run lacks
// those tuples too, it adds nothing, except the trace for a violation of never.
func (f *filler) lost(ctx context.Context, judged *verify.Judged, x *Execution) error {
	var goals []provenance.Goal
	for _, v := range judged.Violated {
		if g := v.Goal(); v.Since == 0 && len(g.Matches(f.free.Run)) > 0 {
			goals = append(goals, g)
		}
	}
	if len(judged.Run.Scenario) == 0 {
		return nil
	}
	if len(goals) == 0 {
		if last := judged.Violated[len(judged.Violated)-1]; last.Relation == judged.Run.Program().Never || last.Since > 0 {
			graph, err := view.Before(ctx, f.free, judged, f.Space)
			if err != nil {
				return err
			}
			x.Before = view.Trace(view.Heading(f.Name, f.free.Run), f.free, graph)
			x.Before.Changes = view.Counterparts(f.free.Run, x.Trace.Changes)
		}
		return nil
	}
	space, err := f.Space(ctx)
	if err != nil {
		return err
	}
	graph, err := cause.WithoutCause(provenance.Explain(ctx, f.free.Run, space, goals...))
	if err != nil {
		return err
	}
	x.Before = view.Trace(view.Heading(f.Name, f.free.Run), f.free, graph)
	x.Before.Changes = view.Counterparts(f.free.Run, x.Trace.Changes)
	x.Lost.Whole = view.Difference(view.Heading(f.Name, judged.Run), judged.Run, graph.Graph)
	x.Lost.Shown = x.Lost.Whole
	return nil
}

//go:build !js

package molly

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/internal/output/prototype"
	"molly/internal/output/report"
	"molly/internal/output/sample"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/coverage"
)

// ReportOptions configure [Question.Report].
type ReportOptions struct {
	// Limit is the maximum number of executions to show; 0 means DefaultReported.
	Limit int
	// Prototype writes the output files of the original Molly prototype instead of an HTML page.
	Prototype bool
	// Log records the scenarios that the search ran. It defaults to the verdict's counterexamples.
	Log *sample.Log
	// Search holds the options of the search, to display on the page.
	Search Search
	// Stated is the result as the page states it. By default it is that of the verdict alone, without
	// any search for longer runs.
	Stated *text.Stated
	// Warnings are displayed on the page.
	Warnings dedalus.Diagnostics
	// Coverage, if set, adds the result of [Question.Coverage] to the page.
	Coverage *coverage.Result
	// Tolerance, if set, adds the result of [Program.Tolerance] to the page.
	Tolerance *Tolerance
	// Against, if set, is a fixed program with which each counterexample is compared.
	Against *Program
	// KnownOnly explains executions from cached evaluations only.
	KnownOnly bool

	// Optional callbacks. Progress is called before each execution is written. Large receives the
	// estimated size of a large report. Begun receives a function that removes incomplete output.
	Progress func(number, of int)
	Large    func(bytes, executions int)
	Begun    func(abandon func())
}

// DefaultReported is the default number of executions in a report.
const DefaultReported = 20

// writer is an output directory that is being written.
type writer interface {
	Abandon()
}

// Report writes a directory whose index.html shows a verdict and its executions, and needs no
// server. The files appear when all are written. They may replace an earlier report; any other
// content returns an *atomicfile.Refused.
//
// If the context ends, the page has the executions written so far, as the result records. Otherwise
// it fails like Run.
func (q *Question) Report(ctx context.Context, folder string, v *Verdict, o ReportOptions) (sample.Result, error) {
	if o.Limit == 0 {
		o.Limit = DefaultReported
	}
	if o.Log == nil {
		o.Log = &sample.Log{Limit: o.Limit}
	}
	begun := func(w writer) {
		if o.Begun != nil {
			o.Begun(w.Abandon)
		}
	}
	source := sample.Source{Name: q.Program.Name(), Run: q.Run, Space: q.cheapSpaceAtEOT, RerunWork: q.rerunWork()}
	if o.KnownOnly {
		source.Space = func(context.Context) (*eval.Space, error) { return q.knownSpace(), nil }
	}
	runs, bounds := o.Log.Runs(v), sample.Options{Limit: o.Limit, Progress: o.Progress, Large: o.Large}
	if o.Prototype {
		w, err := prototype.NewWriter(folder)
		if err != nil {
			return sample.Result{}, err
		}
		begun(w)
		return w.Fill(ctx, source, runs, bounds)
	}
	w, err := report.NewWriter(folder)
	if err != nil {
		return sample.Result{}, err
	}
	begun(w)
	subject := q.Subject()
	source.Name = subject.Title()
	var table *report.Tolerance
	if o.Tolerance != nil {
		table = &report.Tolerance{Table: o.Tolerance, Command: text.Tolerated{Subject: subject, Table: o.Tolerance}.Command}
	}
	var against func(context.Context, failure.Scenario) (*Execution, string, error)
	if o.Against != nil {
		against = func(ctx context.Context, sc failure.Scenario) (*Execution, string, error) {
			result, fixed, err := q.against(ctx, sc, o.Against, q.rerunWork())
			if err != nil {
				return nil, "", err
			}
			return fixed, result.String(), nil
		}
	}
	if o.Stated == nil {
		o.Stated = new(text.State(subject, text.Search{Verdict: v, Options: o.Search, Choice: q.Choice}, text.Explained{}))
	}
	runs = withStated(runs, o.Stated.Finding)
	labels, _ := q.StoredLabels(ctx)
	return w.Fill(ctx, report.Search{
		Source: source, Program: q.Program.Program, Define: subject.Define, Outcomes: q.Outcomes, Seed: o.Search.Seed, Verdict: v, Warnings: o.Warnings,
		Coverage: o.Coverage, Tolerance: table, Against: against, Labels: labels, Choice: q.Choice,
		Command: subject.SearchCommand(o.Search),
		Stated:  *o.Stated,
		Replay:  func(sc failure.Scenario) string { return subject.Command("run", sc) },
	}, q.withWork(ctx, withWitnesses(runs, v), v), bounds)
}

// withStated makes the counterexample that the page's header describes, if any, the first one.
func withStated(runs []sample.Run, f *verify.Finding) []sample.Run {
	first := slices.IndexFunc(runs, func(r sample.Run) bool { return r.Finding != nil })
	if f == nil || first < 1 {
		return runs
	}
	stated := sample.Run{Scenario: f.Scenario, Finding: f}
	runs = slices.Clone(runs)
	if i := slices.IndexFunc(runs, func(r sample.Run) bool { return slices.Equal(r.Scenario, f.Scenario) }); i >= first {
		stated = runs[i]
		runs = slices.Delete(runs, i, i+1)
	} else if i >= 0 {
		return runs
	}
	return slices.Insert(runs, first, stated)
}

// withWitnesses adds the runs that reach the claims of a certified spec, which show why it works.
func withWitnesses(runs []sample.Run, v *Verdict) []sample.Run {
	for _, p := range v.Properties {
		known := slices.ContainsFunc(runs, func(r sample.Run) bool { return slices.Equal(r.Scenario, p.Scenario) })
		if v.Kind == verify.Certified && p.Status == verify.StatusReached && !known {
			runs = append(runs, sample.Run{Scenario: p.Scenario})
		}
	}
	return runs
}

// withWork adds to the runs of a certified spec one in which its work happens: one that exercises the
// invariant, and one with a message if there is none yet and inputs can cause one.
func (q *Question) withWork(ctx context.Context, runs []sample.Run, v *Verdict) []sample.Run {
	if v.Kind != verify.Certified {
		return runs
	}
	known := func(r sample.Run) bool { return slices.Equal(r.Scenario, v.Owed.First) }
	if !slices.ContainsFunc(runs, known) {
		runs = append(runs, sample.Run{Scenario: v.Owed.First})
	}
	works := func(r sample.Run) bool {
		x, err := q.Run(ctx, r.Scenario)
		return err == nil && len(x.Violated) == 0 && len(x.Run.Messages()) > 0
	}
	if slices.ContainsFunc(runs, works) {
		return runs
	}
	var inputs []failure.Fault
	for _, group := range q.Spec.Inputs.Until(q.Spec.EOT) {
		more := failure.NewScenario(append(slices.Clone(inputs), group[0])...)
		if len(inputs) == maxTriedInputs || more.Admissible(q.Spec, q.Nodes) != nil {
			continue
		}
		inputs = more
		if works(sample.Run{Scenario: more}) {
			return append(runs, sample.Run{Scenario: more})
		}
	}
	return runs
}

// maxTriedInputs limits the inputs that a report combines to find a run with a message.
const maxTriedInputs = 32

package main

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/decide"
	"molly/internal/front/grid"
	"molly/internal/front/proving"
	"molly/internal/output/summary"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/prove"
)

// This file has the searches of verify and prove for one cell.

func (t *tool) verifyTable(c *cobra.Command, f *verifyFlags, request *tableRequest) error {
	r := &tableRun{tool: t, tableRequest: request, flags: &f.questionFlags, certificate: f.certificate, verbose: f.verbose}
	r.search = func(ctx context.Context, t *tool, p grid.Problem, nearest *prove.Result) (*cellResult, error) {
		return f.searchCell(ctx, t, c, p, nearest)
	}
	return r.run(c)
}

// searchCell takes the flags by value, because a search completes them for its own problem.
func (f verifyFlags) searchCell(
	ctx context.Context, t *tool, c *cobra.Command, p grid.Problem, nearest *prove.Result,
) (*cellResult, error) {
	how := molly.ChooseOptions{Effort: f.effort, Seed: f.options.Seed}
	how.Smaller = nearest
	if !f.showsWitnesses(p.Program, t.Output.Format) {
		how.AnyWitnesses = true
	}
	e, err := t.newSession(p.Program, p.Options, byVerifyingWithin(ctx, how))
	if err != nil {
		return nil, err
	}
	f.options.Spec, f.options.Nodes, f.certificate = e.Spec, e.Nodes, certificate{}
	if err := f.resolve(c, e); err != nil {
		return nil, err
	}
	r := f.newReport(e, t.Output.Format)
	r.looksFurther = r.looksFurther && f.strict
	r.outcome = e.verify(ctx, r.options)
	if r.outcome.Verdict == nil {
		return nil, e.failed(r.outcome.Err)
	}
	r.verdict, e.warnings = r.outcome.Verdict, r.outcome.Warnings
	if f.strict {
		r.further(ctx)
		r.outcome.MakeStrict(ctx)
	}

	result := &cellResult{Result: r.cell(), session: e, print: r.print}
	result.document = func(ctx context.Context) (out grid.Searched, err error) {
		out.Verify, err = r.document(ctx)
		return out, err
	}
	return result, nil
}

// cell returns the verdict as a cell of a table.
func (r *report) cell() grid.Result {
	switch r.verdict.Grade() {
	case verify.GradeViolated:
		found := r.verdict.Findings[0]
		failure := &grid.Failure{Subject: r.Subject(), Scenario: found.Scenario, Violated: found.Violated}
		failure.Loops = r.Choice != nil && r.Choice.Loops
		return grid.Result{Verdict: grid.Counterexample, Failure: failure}
	case verify.GradeWeakPass:
		return grid.Result{Verdict: grid.Inconclusive, Weak: true}
	}
	stated := text.State(r.Subject(), r.result(), text.Explained{}).Summary
	if r.verdict.Grade() != verify.GradePass {
		return grid.Result{Verdict: grid.Inconclusive, Reason: reasonOf(stated)}
	}
	result := grid.Result{Verdict: grid.Certified, Summary: stated, Proof: r.Choice.WholeProof()}
	result.Claim = decide.ClaimOfSearch(r.Choice, r.Datalog(), r.verdict, r.Outcomes)
	if result.Proof != nil {
		result.Verdict = grid.Proved
	}
	return result
}

func (t *tool) proveTable(c *cobra.Command, f *proveFlags, request *tableRequest) error {
	r := &tableRun{tool: t, tableRequest: request, flags: &f.questionFlags, certificate: f.certificate, verbose: f.verbose}
	r.hasCaps = len(f.unbounded.Caps) > 0
	r.search = func(ctx context.Context, t *tool, p grid.Problem, nearest *prove.Result) (*cellResult, error) {
		return f.searchCell(ctx, t, c, p, nearest)
	}
	return r.run(c)
}

func (f proveFlags) searchCell(
	ctx context.Context, t *tool, c *cobra.Command, p grid.Problem, nearest *prove.Result,
) (*cellResult, error) {
	start := time.Now()
	e, err := t.newSession(p.Program, proving.AnyBounds(p.Options), modestly)
	if err != nil {
		return nil, err
	}
	if err := f.certificate.checkClaims(e); err != nil {
		return nil, err
	}
	f.unbounded.adopt(c, e)
	f.unbounded.Options, f.certificate = decide.SeededBy(f.unbounded.Options, nearest), certificate{}
	a, end := f.newAttempt(c, e)
	err = a.Run(ctx, f.unbounded.Options)
	end()
	if err == nil && a.Proof.Verdict == prove.Counterexample {
		e.Question = a.Question
		err = a.Minimize(ctx, e.search, f.sources.json)
	}
	e.Question, e.warnings = a.Question, a.Warnings
	if err != nil {
		return nil, e.failed(err)
	}
	a.Proof.ShowInvariant, a.Proof.Elapsed = f.showProof, time.Since(start)

	result := &cellResult{Result: cellOfProof(e, a.Proof), session: e}
	result.print = func(context.Context) error { return f.print(e, a) }
	result.document = func(context.Context) (grid.Searched, error) {
		out := a.Document()
		out.Warnings = wire.Diagnostics(e.Raise(e.warnings))
		return grid.Searched{Prove: &out}, nil
	}
	return result, nil
}

func cellOfProof(e *session, proof text.Proof) grid.Result {
	if proof.Verdict == prove.Counterexample {
		return grid.Result{Verdict: grid.Counterexample, Failure: failureOfProof(e, proof)}
	}
	stated := text.SummaryOfProof(e.Subject(), proof)
	switch {
	case !proof.Grade().Passes():
		return grid.Result{Verdict: grid.Inconclusive, Reason: reasonOf(stated)}
	case len(proof.Vacuous()) > 0:
		return grid.Result{Verdict: grid.Inconclusive, Weak: true}
	}
	theorem := decide.Stated(e.Datalog(), proof.Result)
	return grid.Result{Verdict: grid.Proved, Proof: proof.Result, Claim: theorem.Claim, Summary: stated}
}

// reasonOf returns the first line of a result that is no pass, and its main obstacle.
func reasonOf(s *summary.Summary) string {
	if rows := s.Rows(summary.ObstacleRow); rows != nil {
		return s.Sentence + "; " + rows[0].Statements[0].Text
	}
	return s.Sentence
}

// failureOfProof prefers the minimized run, unless that may only end too early.
func failureOfProof(e *session, proof text.Proof) *grid.Failure {
	w := proof.Witness
	f := &grid.Failure{Subject: e.Subject(), Scenario: w.Scenario, Violated: w.Violated, Loops: w.Loop.To > 0}
	f.Subject.Spec = w.Spec
	if proof.Minimized != nil && proof.Unminimized == nil && !f.Loops {
		minimal := proof.Minimized.Findings[0]
		f.Scenario, f.Violated = minimal.Scenario, minimal.Violated
	}
	return f
}

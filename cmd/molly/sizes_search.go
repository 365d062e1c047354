package main

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/export/text"
	"molly/export/wire"
	"molly/internal/decide"
	"molly/internal/front/bysize"
	"molly/internal/front/proving"
	"molly/internal/spec/claim"
	"molly/verify"
	"molly/verify/prove"
)

// This file has the searches of verify and prove for one size.

func (t *tool) verifySizes(c *cobra.Command, f *verifyFlags, files []string) error {
	single := f.sizes.rejectFlags(c, "all", "against", "draw", "report", "trace", "debug", "look-further")
	if err := cmp.Or(single, t.checkSizesFormat()); err != nil {
		return err
	}
	r := &sizesRun{tool: t, flags: &f.questionFlags, certificate: f.certificate, verbose: f.verbose}
	r.search = func(ctx context.Context, p bysize.Problem, smaller *prove.Result) (*sized, error) {
		return f.searchSize(ctx, t, c, p, smaller)
	}
	return r.run(c, f.sizes.Sizes, files)
}

// searchSize takes the flags by value, because a search completes them for its own problem.
func (f verifyFlags) searchSize(
	ctx context.Context, t *tool, c *cobra.Command, p bysize.Problem, smaller *prove.Result,
) (*sized, error) {
	how := molly.ChooseOptions{Effort: f.effort, Seed: f.options.Seed}
	how.Smaller = smaller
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
	r.looksFurther = false
	r.outcome = e.verify(ctx, r.options)
	if r.outcome.Verdict == nil {
		return nil, e.failed(r.outcome.Err)
	}
	r.verdict, e.warnings = r.outcome.Verdict, r.outcome.Warnings
	if f.strict {
		r.outcome.MakeStrict(ctx)
	}

	result := &sized{Result: bysize.Result{Verdict: bysize.Inconclusive}, warnings: e.warnings}
	switch grade := r.verdict.Grade(); {
	case grade == verify.GradeViolated:
		result.Verdict = bysize.Counterexample
	case grade == verify.GradeWeakPass:
		result.Weak = true
	case grade == verify.GradePass:
		result.Verdict, result.Claim = bysize.Certified, decide.ClaimOfSearch(e.Choice, e.Datalog(), r.verdict, e.Outcomes)
		result.Proof = e.Choice.WholeProof()
		if result.Proof != nil {
			result.Verdict = bysize.Proved
		}
	}
	result.print = r.print
	result.document = func(ctx context.Context, size *wire.Size) (err error) {
		size.Verify, err = r.document(ctx)
		return err
	}
	return result, nil
}

func (t *tool) proveSizes(c *cobra.Command, f *proveFlags, files []string) error {
	r := &sizesRun{tool: t, flags: &f.questionFlags, certificate: f.certificate, verbose: f.verbose}
	r.search = func(ctx context.Context, p bysize.Problem, smaller *prove.Result) (*sized, error) {
		return f.searchSize(ctx, t, c, p, smaller)
	}
	return r.run(c, f.sizes.Sizes, files)
}

func (f proveFlags) searchSize(
	ctx context.Context, t *tool, c *cobra.Command, p bysize.Problem, smaller *prove.Result,
) (*sized, error) {
	start := time.Now()
	e, err := t.newSession(p.Program, proving.AnyBounds(p.Options), modestly)
	if err != nil {
		return nil, err
	}
	if err := f.checkClaims(e); err != nil {
		return nil, err
	}
	f.unbounded.adopt(c, e)
	f.unbounded.Options, f.certificate = decide.SeededBy(f.unbounded.Options, smaller), certificate{}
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

	result := &sized{Result: verdictOfProof(e, a.Proof), warnings: e.warnings}
	result.print = func(context.Context) error { return f.print(e, a) }
	result.document = func(_ context.Context, size *wire.Size) error {
		size.Prove = new(a.Document())
		size.Prove.Warnings = wire.Diagnostics(e.Raise(e.warnings))
		return nil
	}
	return result, nil
}

func verdictOfProof(e *session, proof text.Proof) bysize.Result {
	switch {
	case proof.Verdict == prove.Counterexample:
		return bysize.Result{Verdict: bysize.Counterexample}
	case !proof.Grade().Passes():
		return bysize.Result{Verdict: bysize.Inconclusive}
	case len(proof.Vacuous()) > 0:
		return bysize.Result{Verdict: bysize.Inconclusive, Weak: true}
	}
	return bysize.Result{
		Verdict: bysize.Proved, Proof: proof.Result, Claim: claim.OfProof(e.Datalog(), proof.Result, claim.Part{}),
	}
}

package lsp

import (
	"cmp"
	"context"
	"strings"
	"time"

	"molly"
	"molly/internal/decide/claim"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/expect"
	"molly/verify/prove"
)

// checkExpectation checks an expectation as molly test does, and returns its code lens title.
func checkExpectation(ctx context.Context, p *molly.Program, e expect.Expectation) (title string, err error) {
	var proof *prove.Result
	var difference string
	if e.Unbounded() {
		proof, difference, err = e.Prove(ctx, p.Program)
	} else {
		_, difference, err = e.CheckSource(ctx, p.Program)
	}
	switch {
	case err != nil:
		return "", err
	case difference != "":
		return "✗ " + difference, nil
	case e.Verdict == expect.Proved:
		return "✓ " + claim.OfProof(e.Program(p.Program).Datalog(), proof, claim.Part{}).Short(), nil
	}
	return "✓ " + string(e.Verdict), nil
}

// variant returns the program with the constants and roles of an expectation.
func variant(p *molly.Program, e expect.Expectation) *molly.Program {
	other := *p
	other.Program = e.Program(p.Program)
	other.Define = e.Define(p.Define)
	return &other
}

// proofReport decides an unbounded expectation, and formats the result as molly prove does.
func proofReport(ctx context.Context, p *molly.Program, e expect.Expectation) (string, error) {
	start := time.Now()
	r, _, err := e.Prove(ctx, p.Program)
	if err := cmp.Or(context.Cause(ctx), err); err != nil {
		return "", err
	}
	o := molly.Options{}.With(e.Settings())
	o.EOT, o.EFF = new(1), new(0) // a Question needs bounds, but only those of a witness are printed
	q, err := p.QuestionContext(ctx, o)
	if err == nil && r.Witness != nil {
		q, err = q.UnderForRun(ctx, r.Witness.Spec, r.Witness.Scenario...)
	}
	if err != nil {
		return "", err
	}
	proof := text.Proof{Result: r, Elapsed: time.Since(start)}
	if r.Verdict == prove.Counterexample {
		run := verify.Judged{Scenario: r.Witness.Scenario, Violated: r.Witness.Violated}
		proof.Unminimized = &verify.Finding{Judged: run, Alike: 1}
		refuted := &verify.Verdict{Kind: verify.Counterexample, Findings: []verify.Finding{*proof.Unminimized}}
		if proof.Why, err = q.Summarized(ctx, refuted); err != nil {
			return "", err
		}
	}
	var b strings.Builder
	err = text.Prove(&b, text.Style{}, q.Subject(), proof)
	return b.String(), err
}

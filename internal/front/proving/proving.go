// Package proving is the path from a program to the result of molly prove, which the command line
// and the MCP server share. It is separate from package verification, because the playground
// embeds that package and runs no proofs of its own.
package proving

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/decide/doubt"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/prove"
)

// AnyBounds replaces EOT and EFF by placeholders. A question needs bounds, but a proof ignores them.
func AnyBounds(o molly.Options) molly.Options {
	o.EOT, o.EFF = new(1), new(0)
	return o
}

// Warnings returns the warnings about a problem that need no evaluation, including those of the
// caller about its arguments. No fact lies beyond the end of every run, so none concerns EOT.
func Warnings(q *molly.Question, arguments dedalus.Diagnostics) dedalus.Diagnostics {
	return slices.Concat(q.Program.Warnings, q.Program.UnboundedWarnings(q.Setting), arguments,
		verification.SettingNotes(q), verification.IgnoredDirective(q.Program))
}

// Options completes the options of a proof with the failure model and the limits of a problem.
func Options(q *molly.Question, o prove.Options) prove.Options {
	o.Spec, o.Nodes, o.Outcomes, o.MaxFacts = q.Spec, q.Nodes, q.Outcomes, q.MaxFacts
	o.SearchEOT, o.SearchEFF = q.Program.Settings().Bounds()
	return o
}

// DescribeProgress formats the current step of a proof.
func DescribeProgress(p prove.Progress) string {
	lemmas := numeral.Count(p.Lemmas, "lemma")
	switch {
	case p.Smaller:
		return p.Phase
	case p.States > 0:
		return fmt.Sprintf("%s: %s, %s", p.Phase, lemmas, numeral.Count(p.States, "state"))
	case p.Lemmas == 0:
		return p.Phase + ": " + numeral.Count(p.Latches, "state bit")
	case p.Depth == 0:
		return p.Phase + ": " + lemmas
	}
	return fmt.Sprintf("%s: depth %d, %s", p.Phase, p.Depth, lemmas)
}

// Attempt is one attempt to prove a program. The caller sets Question and Warnings, and each step
// updates them, also if it fails.
type Attempt struct {
	Question *molly.Question // has the bounds of the counterexample, once there is one
	Warnings dedalus.Diagnostics
	Proof    text.Proof
	// Refuted, if set, receives a result with a counterexample as soon as the prover returns it.
	Refuted func(prove.Result)
	// HidesWitnesses means that the caller does not show the runs that reach the claims.
	HidesWitnesses bool
	// OnlyAsWritten means that the caller does not show smaller instances either.
	OnlyAsWritten bool
	Strict        bool // as in --strict
}

// Run searches for a proof or a counterexample. If a resource limit is exceeded, the result has the
// reason, and there is no error.
func (a *Attempt) Run(ctx context.Context, o prove.Options) error {
	p := a.Question.Datalog()
	if p.JudgesPersistence() && len(p.Persistent) == 0 && len(p.Claims()) == 0 {
		return cli.Exit(cli.Inconclusive, "nothing to prove: the program has no invariant")
	}
	o.Eventually = true
	search := decide.Prove
	if a.HidesWitnesses {
		search = decide.ProveWithAnyWitnesses
	}
	result, err := search(ctx, p, o)
	var smaller *decide.Answer
	if err == nil && result.Verdict == prove.Unknown && result.Witness == nil {
		smaller, err = a.proveSmaller(ctx, result)
	}
	if result.Verdict == prove.Counterexample && a.Refuted != nil {
		a.Refuted(*result)
	}
	if w := result.Witness; w != nil {
		q, err := a.Question.UnderForRun(ctx, w.Spec, w.Scenario...)
		if err != nil {
			return err
		}
		a.Question = q
	}
	if process.IsBound(err) {
		result.Reason = cli.Classify(err).Text
	} else if err != nil {
		return err
	}
	a.Proof = text.Proof{Result: result, Smaller: smaller}
	for _, found := range doubt.CheckProof(ctx, a.Question.Source().Program, result) {
		isKnown := func(d dedalus.Diagnostic) bool { return d.Pos == found.Pos && d.Message == found.Message }
		if !slices.ContainsFunc(a.Warnings, isKnown) {
			a.Warnings = append(a.Warnings, found)
		}
	}
	if a.Strict && result.Grade().Passes() {
		result.Insufficient = verification.Unfinished(a.Warnings)
	}
	return nil
}

// proveSmaller searches the smaller instances after a failed proof, or returns nil. If one of their runs violates the spec
// or has an error, it becomes the witness of the result.
func (a *Attempt) proveSmaller(ctx context.Context, r *prove.Result) (*decide.Answer, error) {
	chosen := len(r.Options.Caps) > 0 && r.Cap == "" // the user has limited all that grows
	if a.OnlyAsWritten || chosen {
		return nil, nil
	}
	var progress func(string)
	if report := r.Options.Progress; report != nil {
		progress = func(step string) { report(prove.Progress{Phase: step, Smaller: true}) }
	}
	source := a.Question.Source().Program
	smaller, err := decide.ProveSmaller(ctx, source, r, progress)
	bounded, hasBounds := errors.AsType[*decide.Error](err)
	if wrong, inProgram := errors.AsType[*verify.ProgramError](err); hasBounds && inProgram {
		r.Witness = &prove.Witness{Spec: bounded.Spec, Scenario: wrong.Scenario}
	}
	if err != nil || smaller.Verdict == nil {
		return smaller, err
	}
	found := smaller.Verdict.Findings[0]
	r.Witness = &prove.Witness{Spec: smaller.Verdict.Spec, Scenario: found.Scenario, Violated: found.Violated}
	if slices.ContainsFunc(found.Violated, func(v verify.Violation) bool { return v.Final(source.Datalog()) }) {
		r.Verdict, r.Safety = prove.Counterexample, nil
	}
	return nil, nil
}

func (a *Attempt) warn(list []verify.Warning) {
	a.Warnings = text.Warned(a.Warnings, a.Question.Program.Program, a.Question.Setting, list)
}

// Document returns the JSON report of an attempt.
func (a *Attempt) Document() wire.Prove {
	p := a.Proof
	out := wire.NewProve(a.Question.Datalog(), p.Result, p.Minimized, p.ShowInvariant)
	out.Warnings, out.Elapsed = wire.Diagnostics(a.Warnings), wire.Seconds(p.Elapsed)
	program, subject := a.Question.Datalog(), a.Question.Subject()
	if p.Verdict == prove.Proved && len(p.Doubts) == 0 {
		out.Claim = verification.Claim(subject, claim.OfProof(program, p.Result, claim.Part{}))
	} else if out.Proved != nil {
		out.SafetyClaim = verification.Claim(subject, decide.PartsProved(program, p.Result)[0].Claim)
	}
	if p.Smaller != nil && p.Smaller.Theorems != nil && p.Doubts.Mistake() == nil {
		out.Evidence = verification.Reach(subject, p.Smaller).Evidence
	}
	for _, rule := range p.DeadRules {
		out.OutOfReach = append(out.OutOfReach, rule.Pos.Short())
	}
	return out
}

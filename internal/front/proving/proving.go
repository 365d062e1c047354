// Package proving is the path from a program to the result of molly prove, which the command line
// and the MCP server share. It is separate from package verification, because the playground
// embeds that package and runs no proofs of its own.
package proving

import (
	"context"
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
	case p.Peak > 0:
		return fmt.Sprintf("%s: %s, %d open, peak %d", p.Phase, lemmas, p.Open, p.Peak)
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
	// Interim, if set, receives a finished part of the proof with its doubts, while the search for the rest continues.
	Interim func(Attempt)
	// HidesWitnesses means that the caller does not show the runs that reach the claims.
	HidesWitnesses bool
	// OnlyAsWritten means that the caller does not show smaller instances either.
	OnlyAsWritten bool
}

// Run searches for a proof or a counterexample. If a resource limit is exceeded, the result has the
// reason, and there is no error.
func (a *Attempt) Run(ctx context.Context, o prove.Options) error {
	p := a.Question.Datalog()
	if p.JudgesPersistence() && len(p.Persistent) == 0 && len(p.Claims()) == 0 {
		return cli.Exit(cli.Inconclusive, "nothing to prove: the program has no invariant")
	}
	o.Eventually = true
	how := decide.Options{Proof: &o, AnyWitnesses: a.HidesWitnesses, OnlyAsWritten: a.OnlyAsWritten}
	if o.Progress != nil {
		how.Progress = func(step string) { o.Progress(prove.Progress{Phase: step, Smaller: true}) }
	}
	source := a.Question.Source().Program
	problem := decide.ProofProblem(source.Datalog(), source, o)
	var interim *decide.Answer
	o.Interim = func(r *prove.Result) {
		part := &decide.Answer{Asked: problem, Attempt: r}
		doubt.Settle(ctx, source, part)
		if ctx.Err() != nil {
			return
		}
		interim = part
		if known := *a; a.Interim != nil {
			known.adopt(part)
			a.Interim(known)
		}
	}
	answer, err := doubt.Decide(ctx, source, problem, how)
	// Once the context has ended, the doubts of the final result cannot be settled again.
	isWeaker := answer.Attempt.Grade() == verify.GradeInconclusive && (err == nil || process.IsBound(err))
	if interim != nil && ctx.Err() != nil && isWeaker {
		answer = interim
	}
	result := answer.Attempt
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
	a.adopt(answer)
	return nil
}

// adopt records a settled answer.
func (a *Attempt) adopt(answer *decide.Answer) {
	a.Proof = text.Proof{Result: answer.Attempt, Smaller: answer.Instances}
	a.Warnings = slices.Clip(a.Warnings)
	for _, found := range answer.Warnings {
		isKnown := func(d dedalus.Diagnostic) bool { return d.Pos == found.Pos && d.Message == found.Message }
		if !slices.ContainsFunc(a.Warnings, isKnown) {
			a.Warnings = append(a.Warnings, found)
		}
	}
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
	out.Without = wire.NewRemovedGuard(program.Without)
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

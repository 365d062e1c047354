package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/verify"
	"molly/verify/prove"
)

// This file has the plan of molly prove. One proof attempt runs without a limit on its work, and is followed by the
// smaller instances if it fails. It needs no turns, and no bounds for its answer.

// smallerPart divides the default effort. Among the other searches of [Decide], the scopes get no more than that.
const smallerPart = 2

// ProofProblem returns the problem of a proof with some options, for [Options.Proof]. The source may be nil.
func ProofProblem(program *datalog.Program, source *dedalus.Program, o prove.Options) Problem {
	p := Problem{Program: program, Source: source, OpenEOT: true, OpenEFF: true, caps: o.Caps,
		Options: verify.Options{Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}}
	return p
}

// onlyProve returns an answer also with an error, because its Attempt can have the run that shows the error.
func onlyProve(ctx context.Context, p Problem, o Options) (*Answer, error) {
	a := &Answer{Asked: p, Effort: min(cmp.Or(o.Effort, DefaultEffort), MaxEffort), seeksDeadRules: !o.Modest}
	r, err := proveTraced(meter.Counting(ctx, &a.spent), p.Program, *o.Proof, o.Recovery)
	if !o.AnyWitnesses {
		minimizeWitnesses(ctx, p.Program, r, a.spent)
	}
	a.Attempt, a.proofWork = r, a.spent
	limitsAreChosen := len(p.caps) > 0 && r.Cap == "" // the user has limited all that grows
	if err != nil || r.Verdict != prove.Unknown || r.Witness != nil || o.OnlyAsWritten || limitsAreChosen {
		return a, err
	}
	a.Instances, err = proveSmaller(ctx, p, r, o.Progress)
	bounded, hasBounds := errors.AsType[*Error](err)
	if wrong, inProgram := errors.AsType[*verify.ProgramError](err); hasBounds && inProgram {
		r.Witness = &prove.Witness{Spec: bounded.Spec, Scenario: wrong.Scenario}
	}
	if v := a.Instances.Verdict; err == nil && v != nil { // a run of a smaller instance violates the spec
		a.Instances = nil
		found := v.Findings[0]
		r.Witness = &prove.Witness{Spec: v.Spec, Scenario: found.Scenario, Violated: found.Violated}
		if slices.ContainsFunc(found.Violated, func(v verify.Violation) bool { return v.Final(p.Program) }) {
			r.Verdict, r.Safety = prove.Counterexample, nil
		}
	}
	return a, err
}

func proveTraced(ctx context.Context, p *datalog.Program, o prove.Options, recovery RecoverySearch) (*prove.Result, error) {
	ctx, end := worktrace.Begin(ctx, string(wholeProof))
	defer end()
	proving, cancel := context.WithCancel(ctx)
	defer cancel()
	// Under a cap, the search for the recovery time can find a counterexample beyond the cap.
	if report := o.Progress; recovery == SkipRecovery && len(o.Caps) == 0 {
		o.Progress = func(step prove.Progress) {
			if step.Proved {
				cancel()
			} else if report != nil {
				report(step)
			}
		}
	}
	r, err := prove.Prove(proving, p, o)
	switch {
	case r.Verdict == prove.Proved:
		worktrace.Report(ctx, worktrace.Proved)
	case r.Verdict == prove.Counterexample:
		worktrace.Report(ctx, worktrace.Refuted)
	case err == nil:
		worktrace.Report(ctx, worktrace.GaveUp)
	}
	return r, err
}

// proveSmaller searches the smaller instances of a spec whose proof has failed. They have the caps of that attempt too.
//
// The answer has their theorems, and has a verdict only if one of their runs is a counterexample of the spec.
func proveSmaller(ctx context.Context, p Problem, failed *prove.Result, progress func(string)) (*Answer, error) {
	s := newScheduler(p)
	s.status.send = progress
	s.known.endAttempt(failed, failed)
	*s.attempts[wholeProof] = portfolio.Attempt{Outgrown: failed.Growing != nil, Growing: failed.Growing}

	work := workOf(DefaultEffort)
	counted := meter.Counting(ctx, &s.budget.spent)
	s.budget.shortened = work / smallerPart
	s.race(counted, work, smallerPlan)
	a, err := s.concludeBriefly(counted, work)
	if a.Verdict == nil {
		a.Theorems = slices.DeleteFunc(s.known.partTheorems(), func(t *Theorem) bool { return !t.Smaller })
		a.coverage.Closest, a.coverage.TooSmall = s.closest(ctx), s.known.onlyTooSmall()
	}
	return a, err
}

package decide

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// foreignRun is a run that violates an invariant of another problem, or has an error there.
//
// Only a run that violates progress has a loop. No proof of progress lowers a constant or shrinks a
// role (see [scopeProver.chooseLimits]), so the user's program has that loop too.
type foreignRun struct {
	*prove.Witness
	strategy       verify.Strategy // of the search that has found it
	waits          bool            // it had not recovered when a proof attempt gave up
	withoutCircuit bool            // see [findings]

	trimmed bool // [setup.fit] has deleted some of its faults or inputs
}

func (r *foreignRun) loops() bool { return r.Loop.To > 0 }

// witnessOfError finds bounds under which the scenario of an error has that error, or returns nil.
// A proof attempt lacks them if it met the error while it looked for the witness of a claim.
func witnessOfError(
	ctx context.Context, p *datalog.Program, o prove.Options, wrong *verify.ProgramError,
) *prove.Witness {
	problem := Problem{Program: p}
	problem.Nodes, problem.Outcomes, problem.MaxFacts = o.Nodes, o.Outcomes, o.MaxFacts
	eff := lastEvent(wrong.Scenario) + 1
	for eot := eff + reactionRounds; eot <= dedalus.LargestEOT; eot *= 2 {
		spec := o.Bounded(eot, max(eff, random.NeedsEFF(wrong.Scenario)))
		_, _, err := problem.judge(context.WithoutCancel(ctx), spec, wrong.Scenario)
		if fatal(err) {
			return &prove.Witness{Spec: spec, Scenario: wrong.Scenario}
		}
		if err != nil {
			break
		}
	}
	return nil
}

// fit returns the nearest run within the given bound. It lacks the faults and inputs that the bound
// excludes, because the search had no reason to avoid them, and the violation may not need them.
func (s *setup) fit(other *foreignRun) *violation {
	spec := s.Spec
	spec.CrashUntil = other.Spec.CrashUntil
	if s.OpenEOT {
		spec.EOT = max(other.Spec.EOT, spec.EFF)
	}
	if s.OpenEFF {
		spec.EFF = min(other.Spec.EFF, spec.EOT)
	}
	run := &violation{spec: spec, faults: s.admissiblePart(spec, other.Scenario), unexamined: other}
	other.trimmed = len(run.faults) < len(other.Scenario)

	// The search has shown the loop only for its own run. Any other must be tested with repeated inputs.
	unchanged := s.keepsLoop(other, run) && spec.EOT == other.Spec.EOT
	if !other.loops() || unchanged || other.Loop.To > spec.EOT {
		return run
	}
	loop := inputLoop{last: other.Loop.To - 1, period: other.Loop.To - other.Loop.From}
	looping := Run{Spec: spec, Faults: run.faults, loop: loop}
	if slices.ContainsFunc(run.faults, loop.repeats) && s.admits(looping) {
		run.faults, run.loop = looping.unrolled(spec.EOT).Faults, loop
	}
	return run
}

// admissiblePart returns those of some faults and inputs that are possible under some bounds.
func (s *setup) admissiblePart(spec failure.Spec, faults []failure.Fault) []failure.Fault {
	p, err := s.Program.WithScenario(s.Nodes, spec, faults)
	if err != nil {
		return faults // the replay reports the error
	}
	spec.Inputs = p.Choices()
	return slices.DeleteFunc(slices.Clone(faults), func(f failure.Fault) bool {
		resolved, err := spec.Inputs.Find(f)
		return err != nil || spec.Allows(resolved, s.Nodes) != nil
	})
}

// keepsLoop reports whether the loop of another problem's run is within the given bound, so that
// no EOT is late enough for a pass.
func (s *setup) keepsLoop(other *foreignRun, fitted *violation) bool {
	if !other.loops() || other.trimmed || !s.OpenEOT {
		return false
	}
	// A transient tuple counts only if it has held since EFF, so an earlier EFF can exempt it.
	exempt := func(v verify.Violation) bool {
		same := func(w verify.Violation) bool { return w.Fact.Equal(v.Fact) }
		return v.Since > 0 && !slices.ContainsFunc(fitted.violated, same)
	}
	return fitted.spec.EFF >= other.Spec.EFF || !slices.ContainsFunc(other.Violated, exempt)
}

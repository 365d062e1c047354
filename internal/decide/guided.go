package decide

import (
	"context"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/guided"
	"molly/verify"
)

// guidedRounds is how long guided runs can have faults and inputs, beyond the times that the program names.
const guidedRounds = 96

// guide is the search by guided runs.
type guide struct {
	problem *setup
	known   *findings
	effort  meter.Work

	prepared bool
	runs     *guided.Team // nil if they do not apply
	// unsupported is why they cannot run the rules of the program, or nil.
	unsupported error
}

// engine returns the guided runs, or nil. Preparing it would slow the many problems that never need it.
func (g *guide) engine() *guided.Team {
	if g.prepared {
		return g.runs
	}
	g.prepared = true
	var err error // random runs cover the other programs, and report errors
	g.runs, err = guided.NewTeam(g.problem.Program, g.problem.guidedOptions(), g.effort)
	if NeverNames(g.problem.Program) != nil || (g.problem.Program.HasInvariant() && g.problem.Outcomes == verify.AllRuns) {
		g.unsupported = err
	}
	return g.runs
}

func (s *setup) guidedOptions() guided.Options {
	spec := s.Spec
	if s.OpenEOT {
		spec.EOT = max(s.named, s.first.EFF, min(s.reach, guidedRounds)) + guidedRounds
	}
	if s.OpenEFF {
		spec.EFF = spec.EOT
	}
	o := guided.Options{Options: s.options(spec), OpenEOT: s.OpenEOT, OpenEFF: s.OpenEFF}
	o.Seed = s.Seed
	return o
}

// applies reports whether guided runs apply. They wait for one random run, because their engine can only
// abandon a long step, and the ordinary evaluator has then shown that the steps are of a sane size.
func (g *guide) applies() bool { return g.known.random.Runs > 0 && g.engine() != nil }

// run continues the guided runs until one violates an invariant or the context ends. It reports
// whether it has found the counterexample.
func (g *guide) run(ctx context.Context) (found bool) {
	ctx, cancel := until(ctx, func() bool { return g.known.simulated != nil })
	defer cancel()
	for g.applies() && g.known.simulated == nil {
		f := g.runs.Next(ctx)
		g.known.noteGuidedRuns(g.runs.Runs, g.runs.Longest)
		if f == nil {
			return false
		}
		run, err := g.known.confirmFinding(ctx, *f, g.runs.WaitLonger)
		if err != nil {
			return false
		}
		if run != nil && g.known.simulated == nil {
			g.known.accept(ctx, run)
			return true
		}
	}
	return false
}

// confirmFinding returns the violation of a finding, or nil unless the ordinary evaluator shows that it lasts.
func (f *findings) confirmFinding(ctx context.Context, found guided.Finding, waitLonger func(rounds int)) (*violation, error) {
	run := &violation{spec: f.problem.boundsOf(found), faults: found.Faults}
	// A limit must not discard the finding.
	violated, final, err := f.problem.judge(context.WithoutCancel(ctx), run.spec, run.faults)
	if TooLarge(err) && found.Err == nil {
		f.postpone(run, err)
	}
	if violated == nil && !fatal(err) { // an invariant can read a crash before the engine has announced it
		return nil, err
	}
	run.violated = violated
	run.final = final || fatal(err) || !f.problem.IsOpen()
	later, err := f.pursue(ctx, run)
	if later.Clears > 0 && f.problem.OpenEOT {
		waitLonger(later.Clears - found.EOT)
	}
	if err != nil || later.Clears > 0 {
		return nil, err
	}
	return run, nil
}

// boundsOf sets the open bounds to those of a finding.
func (s *setup) boundsOf(f guided.Finding) failure.Spec {
	spec := s.Spec
	spec.EOT = f.EOT
	if s.OpenEFF {
		spec.EFF = f.EFF
	}
	if s.settled {
		spec.CrashUntil = max(f.EFF, lastEvent(f.Faults.Crashes()), 1)
	}
	return spec
}

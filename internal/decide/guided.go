package decide

import (
	"context"

	"molly/failure"
	"molly/internal/guided"
	"molly/verify"
)

// guidedRounds is how long guided runs can have faults and inputs, beyond the times that the program names.
const guidedRounds = 96

// guide is the search by guided runs.
type guide struct {
	search
	// onlyNever leaves out the other invariants, whose state and longer runs slow the search.
	onlyNever bool
	prepared  bool
	runs      *guided.Team // nil if they do not apply
	// unsupported is why they cannot run the rules of the program, or nil.
	unsupported error
	reported    int // of its runs
}

// engine returns the guided runs, or nil. Preparing it would slow the many problems that never need it.
func (g *guide) engine() *guided.Team {
	if g.prepared {
		return g.runs
	}
	g.prepared = true
	var err error // random runs cover the other programs, and report errors
	g.runs, err = guided.NewTeam(g.Program, g.runOptions(), g.budget.work)
	if NeverNames(g.Program) != nil || (g.Program.HasInvariant() && g.Outcomes == verify.AllRuns) {
		g.unsupported = err
	}
	return g.runs
}

func (g *guide) runOptions() guided.Options {
	spec := g.Spec
	if g.OpenEOT {
		spec.EOT = max(g.named, g.first.EFF, min(g.reach, guidedRounds)) + guidedRounds
	}
	if g.OpenEFF {
		spec.EFF = spec.EOT
	}
	o := guided.Options{Options: g.options(spec), OpenEOT: g.OpenEOT, OpenEFF: g.OpenEFF, OnlyNever: g.onlyNever}
	o.Seed = g.Seed
	return o
}

// applies reports whether guided runs apply. They wait for one random run, because their engine cannot
// interrupt a single step, and the ordinary evaluator has then shown that the steps are of a sane size.
func (g *guide) applies() bool { return g.known.random.Runs > 0 && g.engine() != nil }

// run continues the guided runs until one violates an invariant or the context ends. It reports
// whether it has found the counterexample.
func (g *guide) run(ctx context.Context) (found bool) {
	ctx, cancel := until(ctx, func() bool { return g.known.simulated != nil || g.known.recovers })
	defer cancel()
	for g.applies() && g.known.simulated == nil {
		f := g.runs.Next(ctx)
		g.known.guided.Runs += g.runs.Runs - g.reported
		g.known.guided.Rounds = max(g.known.guided.Rounds, g.runs.Longest)
		g.reported = g.runs.Runs
		if f == nil {
			return false
		}
		run, err := g.confirmFinding(ctx, *f, g.runs.WaitLonger)
		if err != nil {
			return false
		}
		if run != nil && g.known.simulated == nil {
			g.known.accept(run)
			return true
		}
	}
	return false
}

// confirmFinding returns the violation of a finding, or nil unless the ordinary evaluator shows that it lasts.
func (g *guide) confirmFinding(ctx context.Context, f guided.Finding, waitLonger func(rounds int)) (*violation, error) {
	run := &violation{spec: g.boundsOf(f), faults: f.Faults}
	// A limit must not discard the finding.
	violated, final, err := g.judge(context.WithoutCancel(ctx), run.spec, run.faults)
	if TooLarge(err) && f.Err == nil {
		run.limit = err
		g.known.violations = append(g.known.violations, run)
	}
	if !violated && !fatal(err) { // an invariant can read a crash before the engine has announced it
		return nil, err
	}
	run.final = final || fatal(err) || g.given()
	later, err := g.known.pursue(ctx, run)
	if later.Clears > 0 && g.OpenEOT {
		waitLonger(later.Clears - f.EOT)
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

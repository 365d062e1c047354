package decide

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/guided"
	"molly/verify"
)

// guidedRounds is how long guided runs can have faults and inputs, beyond the times that the program names.
const guidedRounds = 96

// guide is the search by guided runs.
type guide struct {
	*search
	prepared bool
	runs     *guided.Search // nil if they do not apply
	// unsupported is why they cannot run the rules of the program, or nil.
	unsupported error
	finding     *violation
	// The runs without a violation, and the rounds of the longest.
	passed, longest int
}

// engine returns the guided runs, or nil. Preparing it would slow the many problems that never need it.
func (g *guide) engine() *guided.Search {
	if g.prepared {
		return g.runs
	}
	g.prepared = true
	spec := g.Spec
	if g.OpenEOT {
		spec.EOT = max(g.named, g.first.EFF, min(g.reach, guidedRounds)) + guidedRounds
	}
	if g.OpenEFF {
		spec.EFF = spec.EOT
	}
	o := guided.Options{Options: g.options(spec), OpenEOT: g.OpenEOT, OpenEFF: g.OpenEFF}
	o.Seed = g.Seed
	var err error
	g.runs, err = guided.New(g.Program, o) // random runs cover the other programs, and report errors
	if NeverNames(g.Program) != nil || (g.Program.HasInvariant() && g.Outcomes == verify.AllRuns) {
		g.unsupported = err
	}
	return g.runs
}

// applies reports whether guided runs apply. They wait for one random run, because their engine cannot
// interrupt a single step, and the ordinary evaluator has then shown that the steps are of a sane size.
func (g *guide) applies() bool { return g.Simulated.Runs > 0 && g.engine() != nil }

// run continues the guided runs until one violates an invariant or the context ends.
func (g *guide) run(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	turns := meter.With(ctx, func(work meter.Work) {
		meter.Charge(ctx, work)
		if g.simulated != nil || g.prover.recovers {
			cancel()
		}
	})
	for g.applies() && g.simulated == nil {
		f := g.runs.Next(turns)
		g.passed, g.longest = g.runs.Runs, g.runs.Longest
		if f == nil {
			return
		}
		run, err := g.confirmFinding(ctx, *f)
		if err != nil {
			return
		}
		if run != nil && g.simulated == nil {
			g.finding = run
			g.accept(run)
			g.awaitRivals(ctx)
		}
	}
}

// confirmFinding returns the violation of a finding, or nil unless the ordinary evaluator shows that it lasts.
func (s *search) confirmFinding(ctx context.Context, f guided.Finding) (*violation, error) {
	run := &violation{spec: s.boundsOf(f), faults: f.Faults}
	// A limit must not discard the finding.
	violated, final, err := s.judge(context.WithoutCancel(ctx), run.spec, run.faults)
	if TooLarge(err) && f.Err == nil {
		run.limit = err
		s.violations = append(s.violations, run)
	}
	if !violated && !fatal(err) { // an invariant can read a crash before the engine has announced it
		return nil, err
	}
	run.final = final || fatal(err) || s.given()
	later, err := s.pursue(ctx, run)
	if later.Clears > 0 && s.OpenEOT {
		s.guide.engine().WaitLonger(later.Clears - f.EOT)
	}
	if err != nil || later.Clears > 0 {
		return nil, err
	}
	return run, nil
}

// boundsOf sets the open bounds to those of a finding.
func (s *search) boundsOf(f guided.Finding) failure.Spec {
	spec := s.Spec
	spec.EOT = f.EOT
	if s.OpenEFF {
		spec.EFF = f.EFF
	}
	if s.Settled {
		spec.CrashUntil = max(f.EFF, lastEvent(f.Faults.Crashes()), 1)
	}
	return spec
}

// shorteningPart divides the effort to give the most work for shortening a run.
const shorteningPart = 8

// shortened returns a lasting violation that is no harder to read than the given one. It takes about as
// much work as the searches did.
func (s *search) shortened(ctx context.Context, run *violation) (_ *violation, runs int) {
	g := s.guide.engine()
	if g == nil {
		return run, 0
	}
	judged, err := Replay(ctx, s.Program, s.options(run.spec), run.faults)
	if err != nil {
		return run, 0
	}
	unsafe := slices.ContainsFunc(judged.Violated, s.isNever)
	limited, cancel := meter.WithLimit(ctx, min(s.exactWork+s.extraWork, s.work/shorteningPart))
	defer cancel()
	before := g.Runs
	lasts := func(f guided.Finding) bool {
		confirmed, _ := s.confirmFinding(limited, f) // a limit ends the shrinking too
		return confirmed != nil
	}
	known := guided.Finding{Faults: judged.Scenario, EOT: run.spec.EOT, EFF: run.spec.EFF, Waits: !unsafe}
	f := g.Shrink(limited, known, lasts)
	candidates := []guided.Finding{f}
	if f.Waits && s.OpenEOT { // the cause needs only the rounds in which something new happens
		active := recoveringUntil(ctx, s.Problem, s.boundsOf(f), f.Faults)
		f.EOT = max(active, f.EFF+s.within+1, lastEvent(f.Faults)+1)
		candidates = slices.Insert(candidates, 0, f)
	}
	for _, f := range candidates {
		// A limit leaves the given run.
		if shorter, _ := s.confirmFinding(ctx, f); shorter != nil && (shorter.final || !run.final) {
			return shorter, g.Runs - before
		}
	}
	return run, g.Runs - before
}

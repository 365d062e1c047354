package attack

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/runs/guided"
	"molly/verify"
)

const (
	// varyPart is the part of a turn for random edits of earlier attacks.
	varyPart = 5
	// shrinkWork shortens an attack. That also makes it more likely to fit other targets.
	shrinkWork = meter.Second / 20
	// longestRun limits the rounds of a guided run, and shortestRun is where an exact search begins.
	longestRun  = 96
	shortestRun = 4
)

// sample replays the new attacks on a target, and then spends some work on guided runs.
func (s *Search) sample(ctx context.Context, t *Target, pairs bool, work meter.Work) {
	untried := s.attacks[t.tried:]
	if work == 0 && len(untried) == 0 {
		return
	}
	t.tried = len(s.attacks)
	o := guided.Options{Options: s.Written.Asked.Options, OpenEOT: true, OpenEFF: true, OnlyNever: true, Pairs: pairs}
	o.Spec.EOT, o.Spec.EFF, o.Spec.Inputs = longestRun, longestRun, nil
	o.Seed += s.seed
	runs, err := guided.New(t.Source.Datalog(), o)
	if err != nil {
		return
	}
	var found *guided.Finding
	for i := 0; found == nil && i < len(untried) && ctx.Err() == nil; i++ {
		found = runs.Try(ctx, untried[i])
	}
	if found == nil && work > 0 {
		found = s.explore(ctx, runs, work)
	}
	if found == nil || found.Err != nil {
		return
	}
	shrinking, end := meter.WithLimit(ctx, shrinkWork)
	defer end()
	short := runs.Shrink(shrinking, *found, nil) // without pre and post, no run waits
	o.Spec.EOT, o.Spec.EFF = short.EOT, cmp.Or(short.EFF, short.EOT)
	t.Attack, _ = s.replay(ctx, safetyOf(t.Source).Datalog(), o.Spec, short.Faults) // a later turn can find another run
}

func (s *Search) explore(ctx context.Context, runs *guided.Search, work meter.Work) *guided.Finding {
	ctx, end := meter.WithLimit(ctx, work)
	defer end()
	varying, endVarying := meter.WithLimit(ctx, work/varyPart)
	defer endVarying()
	if found := runs.Vary(varying, s.attacks); found != nil {
		return found
	}
	return runs.Next(ctx)
}

// solve searches all runs of a target with more and more rounds, until some work is done. Unlike [Search.verify], it
// spends nothing on a proof, on random runs or on minimization.
func (s *Search) solve(ctx context.Context, t *Target, work meter.Work) {
	limited, end := meter.WithLimit(ctx, work)
	defer end()
	safety, o := safetyOf(t.Source).Datalog(), s.Written.Asked.Options
	o.Strategy, o.NoMinimize = verify.Symbolic, true
	for rounds := shortestRun; rounds <= longestRun; rounds++ {
		o.Spec.EOT, o.Spec.EFF, o.Spec.Inputs = rounds, rounds, nil
		v, err := decide.Search(limited, decide.Given(safety, o))
		if v != nil && v.Kind == verify.Counterexample {
			t.Attack, _ = s.replay(ctx, safety, o.Spec, v.Findings[0].Scenario) // a later turn can find another run
		}
		if err != nil || v.Kind != verify.Certified {
			return
		}
	}
}

// remember offers a new attack on a never invariant to the later turns.
func (s *Search) remember(attack *verify.Judged) {
	isNever := func(v verify.Violation) bool { return v.Relation == attack.Run.Program().Never }
	isKnown := func(f guided.Finding) bool { return slices.Equal(f.Faults, attack.Scenario) }
	if slices.ContainsFunc(attack.Violated, isNever) && !slices.ContainsFunc(s.attacks, isKnown) {
		s.attacks = append(s.attacks, guided.Finding{Faults: attack.Scenario, EOT: attack.Run.Spec.EOT, EFF: attack.Run.Spec.EFF})
	}
}

// safetyOf returns a program with only its never invariants. Faults last to the end of their attacks, so nothing can recover.
func safetyOf(p *dedalus.Program) *dedalus.Program {
	safety, _ := p.Select(decide.NeverNames(p.Datalog())...) // the names are its own
	return safety
}

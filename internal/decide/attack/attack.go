// Package attack searches many mutants of a large spec for runs that violate a never invariant.
//
// An exact search of each mutant would end within the first few rounds. So the mutants get guided runs, in passes with a
// growing share of the work, and each first tries the attacks on the others. A mutant without an attack is undecided.
//
// The result depends only on the arguments, and not on the number of cores.
package attack

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/mutate"
	"molly/internal/runs/guided"
	"molly/verify"
)

// Target is a mutant.
type Target struct {
	Program *datalog.Program
	// Weight is its share of the work, relative to the others. It must be positive.
	Weight int
	// Exact adds a short exact search, which finds the runs that need a fault in just the right round.
	Exact bool
	// Attack is set once a concrete run has confirmed one.
	Attack *verify.Judged

	run   guided.Finding // of Attack
	tried int            // the number of attacks on other targets that it has replayed
}

// A pass gives each target without an attack one turn.
type pass struct {
	part  meter.Work // it takes the remaining work divided by this; 0 means that it only replays
	pairs bool       // see [guided.Options]
	exact bool
}

// The cheap passes come first, because each attack that they find serves the later ones.
var passes = []pass{{part: 16, pairs: true}, {part: 5, pairs: true}, {part: 4, exact: true}, {part: 3}, {part: 1, pairs: true}, {}}

const (
	// batch is the number of targets that take their turns in parallel, without seeing each other's attacks.
	batch = 8
	// varyPart is the part of a turn for random edits of earlier attacks.
	varyPart = 5
	// shrinkWork shortens an attack. That also makes it more likely to fit other targets.
	shrinkWork = meter.Second / 20
	// longestRun limits the rounds of a guided run, and shortestRun is where an exact search begins.
	longestRun  = 96
	shortestRun = 4
)

type search struct {
	model   verify.Options
	attacks []guided.Finding // in the order of discovery
	left    meter.Work
}

// Search sets the attacks of some targets, under a failure model whose bounds it chooses. progress receives the work so
// far, and the number of attacks. The error is the context's.
func Search(ctx context.Context, targets []*Target, model verify.Options, work meter.Work, progress func(meter.Work, int)) error {
	model.Spec.Inputs = nil
	s := &search{model: model, left: work}
	for i, p := range passes {
		open := slices.DeleteFunc(slices.Clone(targets), func(t *Target) bool { return t.Attack != nil || (p.exact && !t.Exact) })
		unit := p.unit(s.left, open)
		s.model.Seed = model.Seed + uint64(i)
		for some := range slices.Chunk(open, batch) {
			err := s.takeTurns(ctx, p, some, unit)
			progress(min(work-s.left, work), len(s.attacks))
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// unit returns the work of a turn for each unit of weight.
func (p pass) unit(left meter.Work, open []*Target) meter.Work {
	var weights meter.Work
	for _, t := range open {
		weights += meter.Work(t.Weight)
	}
	if p.part == 0 || weights == 0 {
		return 0
	}
	return max(left, 0) / p.part / weights
}

func (s *search) takeTurns(ctx context.Context, p pass, targets []*Target, unit meter.Work) error {
	spent := make([]meter.Work, len(targets))
	err := mutate.Each(len(targets), func(int) {}, func(i int) error {
		t, counted := targets[i], meter.Counting(ctx, &spent[i])
		if work := unit * meter.Work(t.Weight); p.exact {
			s.solve(counted, t, work)
		} else {
			s.sample(counted, t, p.pairs, work)
		}
		return context.Cause(ctx)
	})
	for i, t := range targets {
		s.left -= spent[i]
		isKnown := func(f guided.Finding) bool { return slices.Equal(f.Faults, t.run.Faults) }
		if t.Attack != nil && !slices.ContainsFunc(s.attacks, isKnown) {
			s.attacks = append(s.attacks, t.run)
		}
	}
	return err
}

// sample replays the new attacks on a target, and then spends some work on guided runs.
func (s *search) sample(ctx context.Context, t *Target, pairs bool, work meter.Work) {
	untried := s.attacks[t.tried:]
	if work == 0 && len(untried) == 0 {
		return
	}
	t.tried = len(s.attacks)
	o := guided.Options{Options: s.under(longestRun, longestRun), OpenEOT: true, OpenEFF: true, OnlyNever: true, Pairs: pairs}
	runs, err := guided.New(t.Program, o)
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
	s.confirm(ctx, t, runs.Shrink(shrinking, *found, nil)) // without pre and post, no run waits
}

func (s *search) explore(ctx context.Context, runs *guided.Search, work meter.Work) *guided.Finding {
	ctx, end := meter.WithLimit(ctx, work)
	defer end()
	varying, endVarying := meter.WithLimit(ctx, work/varyPart)
	defer endVarying()
	if found := runs.Vary(varying, s.attacks); found != nil {
		return found
	}
	return runs.Next(ctx)
}

// solve searches all runs of a target with more and more rounds, until some work is done.
func (s *search) solve(ctx context.Context, t *Target, work meter.Work) {
	limited, end := meter.WithLimit(ctx, work)
	defer end()
	for rounds := shortestRun; work > 0 && rounds <= longestRun; rounds++ {
		o := s.under(rounds, rounds)
		o.Strategy, o.NoMinimize = verify.Symbolic, true
		v, err := decide.Search(limited, decide.Given(safetyOf(t.Program), o))
		if v != nil && v.Kind == verify.Counterexample {
			s.confirm(ctx, t, guided.Finding{Faults: v.Findings[0].Scenario, EOT: rounds, EFF: rounds})
		}
		if err != nil || v.Kind != verify.Certified {
			return
		}
	}
}

// confirm replays a finding with the ordinary evaluator.
func (s *search) confirm(ctx context.Context, t *Target, f guided.Finding) {
	run, err := decide.Replay(ctx, safetyOf(t.Program), s.under(f.EOT, cmp.Or(f.EFF, f.EOT)), f.Faults)
	if err == nil && len(run.Violated) > 0 {
		t.Attack, t.run = run, f
	}
}

func (s *search) under(eot, eff int) verify.Options {
	o := s.model
	o.Spec.EOT, o.Spec.EFF, o.Spec.CrashUntil = eot, eff, 0
	return o
}

// safetyOf returns a program with only its never invariants. Faults last to the end of an attack, so nothing can recover.
func safetyOf(p *datalog.Program) *datalog.Program {
	safety, _ := p.Select(decide.NeverNames(p)...) // the names are its own
	return safety
}

// OnWritten returns the run of an attack on the spec as written if that has a violation too, and otherwise nil. It also
// runs after an interrupt, because an attack that the spec does not stop must never count for a guard.
func OnWritten(ctx context.Context, p *datalog.Program, model verify.Options, faults failure.Scenario) *verify.Judged {
	run, err := decide.Replay(context.WithoutCancel(ctx), safetyOf(p), model, faults)
	if err != nil || len(run.Violated) == 0 { // it may not offer an input of the attack
		return nil
	}
	return run
}

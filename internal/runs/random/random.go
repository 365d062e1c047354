// Package random searches for a counterexample with random runs. Each run draws its faults and inputs
// from the tuples that hold, so nothing is grounded, and the size of a spec hardly matters.
//
// It finds shallow bugs quickly, and misses rare coincidences. It never supports a pass.
package random

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// Simulator draws runs under one failure model. Their sequence depends only on its arguments.
type Simulator struct {
	walker    *eval.Walker
	adversary *adversary
	terms     obligation.Terms
}

// Run is a random run that ended at EOT, or at its first violation or error.
type Run struct {
	eval.Walk
	// Fails means that the run violates an invariant, or has an error such as an overflow.
	Fails bool
	Final bool // no longer run would undo that
}

// New uses the options Spec, Nodes, Outcomes, MaxFacts and Seed. After the time quiet, no may clause
// occurs and every choice takes its default, so that the protocol can recover.
func New(ctx context.Context, source *datalog.Program, o verify.Options, quiet int) (*Simulator, error) {
	p, err := source.WithScenario(o.Nodes, o.Spec, nil)
	if err != nil {
		return nil, err
	}
	o.Spec.Inputs = p.Choices()
	s := &Simulator{adversary: newAdversary(p, o, quiet)}
	if s.walker, err = eval.NewWalker(p, o.Nodes, o.Spec, eval.Options{MaxFacts: o.MaxFacts}); err != nil {
		return nil, err
	}
	s.terms, err = termsOf(ctx, s.walker.Evaluator(), o)
	return s, err
}

// Next executes the next run, which is valid until the following call. It fails like [eval.Walker.Walk].
func (s *Simulator) Next(ctx context.Context) (Run, error) {
	walk, err := s.walker.Walk(ctx, s.adversary)
	if err != nil {
		return Run{}, err
	}
	time, final := failureTime(walk.Lineage, s.terms, walk.Last)
	return Run{walk, time > 0, final}, nil
}

// termsOf runs the program without faults, if the invariant refers to that run.
func termsOf(ctx context.Context, ev *eval.Evaluator, o verify.Options) (obligation.Terms, error) {
	if !ev.Program().JudgesPersistence() && o.Outcomes == verify.AllRuns {
		return obligation.Terms{EOT: o.Spec.EOT, EFF: o.Spec.EFF}, nil
	}
	free, err := ev.Run(ctx, o.Spec, nil)
	if err != nil {
		return obligation.Terms{}, err
	}
	return obligation.From(free, o.Spec, o.Outcomes == verify.FailureFree), nil
}

// failureTime returns the first time at which a run that reached the time last fails, or 0. See [Run].
func failureTime(l *eval.Lineage, terms obligation.Terms, last int) (time int, final bool) {
	if errors := l.Overflows(); len(errors) > 0 { // the run has no result, whatever preceded the error
		return errors[0].Time, true
	}
	if time := firstNever(l, last); time > 0 {
		return time, true
	}
	violated := func(o obligation.Obligation) bool { return o.Violated == circuit.True }
	if last == terms.EOT && slices.ContainsFunc(terms.Of(l, circuit.New()), violated) {
		return last, false
	}
	return 0, false
}

// firstNever returns the first time up to last at which a run has a tuple of never, or 0.
func firstNever(l *eval.Lineage, last int) int {
	never := l.Program().Never
	for time := 1; never != datalog.NoRelation && time <= last; time++ {
		if len(l.At(never, time)) > 0 {
			return time
		}
	}
	return 0
}

// NeedsEFF returns the least EFF that admits some faults.
func NeedsEFF(faults []failure.Fault) (eff int) {
	for _, f := range faults {
		switch {
		case f.Kind == failure.Crash, f.Kind == failure.Input, f.Kind == failure.Offset:
		case f.Kind == failure.Hold:
			eff = max(eff, f.Time+f.D+1)
		case f.Kind == failure.LostWrite:
			eff = max(eff, f.Time+2)
		default:
			eff = max(eff, f.Time+1, f.Until)
		}
	}
	return eff
}

// DelayOptions lets the option of a may or fault rule wait for about the given rounds, instead of a few.
func (s *Simulator) DelayOptions(rounds int) { s.adversary.optionRate = 1 / float64(rounds) }

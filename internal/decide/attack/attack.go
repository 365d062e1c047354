// Package attack decides many mutants of a spec without bounds, within one limit on the work.
//
// The mutants take turns, in passes with a growing share of the work, so that the hard ones delay no others. A turn is a
// call of [decide.Decide], or guided runs that begin with the attacks on the other mutants. Only Decide proves a mutant,
// and a concrete run confirms each attack.
//
// The result depends only on the arguments, and not on the number of cores.
package attack

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/mutate"
	"molly/internal/runs/guided"
	"molly/verify"
)

// Target is a mutant. It is undecided unless it has an Attack or a Proof.
type Target struct {
	Source *dedalus.Program
	// Weight is its share of the work, relative to the others. It must be positive.
	Weight int
	// Exact adds a short exact search in a large spec, which finds the runs that need a fault in just the right round.
	Exact bool

	// Attack is a counterexample in whose scenario the spec as written does not fail.
	Attack *verify.Judged
	// Proof is an answer that has a whole proof. Its doubts are not settled.
	Proof *decide.Answer
	// Err has ended the search for this target. It is an error such as an overflow.
	Err error

	loops bool // see [decide.Answer]
	tried int  // the number of attacks on other targets that it has replayed
}

// IsDone reports whether the target needs no more turns.
func (t *Target) IsDone() bool { return t.Attack != nil || t.Proof != nil || t.Err != nil }

// Search has the state that the searches for the mutants of one spec share.
type Search struct {
	// Written is the answer for the spec as written. The mutants have its failure model and its open bounds.
	Written *decide.Answer
	// Large restricts the search to attacks on never invariants, because no mutant could be proved.
	Large bool
	// Effort is that of the answers, which limits the search for their doubts.
	Effort int
	// Left is the work that remains.
	Left meter.Work
	// Progress is called after each batch of turns.
	Progress func()

	// Refutation is set if the spec as written fails in the scenario of an attack. That ends the search.
	Refutation *verify.Judged

	attacks []guided.Finding // on never invariants, in the order of discovery
	seed    uint64           // the number of passes so far
}

// batch is the number of targets that take their turns in parallel, without seeing each other's attacks.
const batch = 8

// usualFacts is the least size that is assumed for an evaluation of the spec as written, because a proof has none.
// A mutant whose recursion no longer ends must reach its size limit quickly.
const usualFacts = 30_000

// Short gives each target the brief turns that find most attacks. It fails with the context's or an internal error.
func (s *Search) Short(ctx context.Context, targets []*Target) error {
	return s.run(ctx, targets, s.schedule().short, nil)
}

// Long spends the remaining work on the targets that [Search.Short] has not decided, and fails like it.
func (s *Search) Long(ctx context.Context, targets []*Target) error {
	return s.run(ctx, targets, s.schedule().long, nil)
}

// Any is Short and Long, but ends with the first attack.
func (s *Search) Any(ctx context.Context, targets []*Target) error {
	found := func() bool { return slices.ContainsFunc(targets, func(t *Target) bool { return t.Attack != nil }) }
	return s.run(ctx, targets, slices.Concat(s.schedule().short, s.schedule().long), found)
}

// run ends early if a condition, which may be nil, holds.
func (s *Search) run(ctx context.Context, targets []*Target, passes []pass, suffices func() bool) error {
	for _, p := range passes {
		open := slices.DeleteFunc(slices.Clone(targets), func(t *Target) bool { return !s.hasTurn(p, t) })
		unit := p.unit(s.Left, open)
		for some := range slices.Chunk(open, batch) {
			if s.Refutation != nil || (suffices != nil && suffices()) {
				return nil
			}
			err := s.takeTurns(ctx, p, some, unit)
			s.Progress()
			if err != nil {
				return err
			}
		}
		s.seed++
	}
	return nil
}

func (s *Search) hasTurn(p pass, t *Target) bool {
	asked := s.Written.Asked
	switch {
	case t.IsDone():
		return false
	case p.kind == exactTurn:
		return t.Exact
	case p.kind == guidedTurn: // these runs choose both bounds
		return asked.OpenEOT && asked.OpenEFF && decide.NeverNames(t.Source.Datalog()) != nil
	}
	return true
}

func (s *Search) takeTurns(ctx context.Context, p pass, targets []*Target, unit meter.Work) error {
	spent := make([]meter.Work, len(targets))
	refutations := make([]*verify.Judged, len(targets))
	err := mutate.Each(len(targets), func(int) {}, func(i int) error {
		t, counted := targets[i], meter.Counting(ctx, &spent[i])
		s.takeTurn(counted, p, t, unit*meter.Work(t.Weight))
		if t.Attack != nil {
			refutations[i] = s.checkOnWritten(counted, t)
		}
		return mutate.Fatal(ctx, t.Err)
	})
	for i, t := range targets {
		s.Left -= spent[i]
		if s.Refutation == nil {
			s.Refutation = refutations[i]
		}
		if t.Attack != nil {
			s.remember(t.Attack)
		}
	}
	return err
}

func (s *Search) takeTurn(ctx context.Context, p pass, t *Target, work meter.Work) {
	switch {
	case p.kind == guidedTurn:
		s.sample(ctx, t, p.pairs, work)
	case work == 0:
	case p.kind == exactTurn:
		s.solve(ctx, t, work)
	default:
		s.verify(ctx, t, work)
	}
}

// problem returns the user's verification problem for another version of the spec.
func (s *Search) problem(source *dedalus.Program) decide.Problem {
	p := s.Written.Asked
	p.Program, p.Source = source.Datalog(), source
	p.MaxFacts = mutate.LimitFacts(p.Options, verify.Size{Facts: max(s.Written.Verdict.Size.Facts, usualFacts)}).MaxFacts
	return p
}

// verify records the answer for a target, if that is a counterexample or a proof of all its invariants.
func (s *Search) verify(ctx context.Context, t *Target, work meter.Work) {
	p := s.problem(t.Source)
	a, err := decide.Decide(ctx, p, decide.Options{Effort: s.Effort, Work: work, Recovery: decide.SkipRecovery, AnyWitnesses: true})
	switch {
	case err != nil:
		if !errors.Is(err, meter.ErrExhausted) && ctx.Err() == nil {
			t.Err = err
		}
	case a.Verdict.Kind == verify.Counterexample:
		t.Attack, t.Err = s.replay(ctx, p.Program, a.Verdict.Spec, a.Verdict.Findings[0].Scenario)
		t.loops = a.Loops
	case a.Whole() != nil:
		t.Proof = a
	}
}

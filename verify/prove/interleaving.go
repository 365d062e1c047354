package prove

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/interleave"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/serial"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// interleaving decides the never invariants and the claims by a search of interleaved steps. That search
// covers every run, but can have more. So it proves that something is unreachable, and a concrete run
// (replay.go) must confirm everything else: a violation, a claim, and that an invariant is not vacuous.
type interleaving struct {
	*watcher
	system *serial.System
	search *interleave.Search
	suspicions
	unmet interleave.Mask // for progress: the watch for pre without post, or 0
}

// reduce returns the serial system for the safety or the progress of a problem.
func (m *model) reduce(progress bool) (*serial.System, error) {
	return proofcheck.Reduce(m.Model, progress, m.waived)
}

// newInterleaving returns an error if the search does not apply.
func newInterleaving(p *datalog.Program, o Options) (*interleaving, error) {
	if err := serial.Supports(p, o.Spec); err != nil {
		return nil, err
	}
	if !proofcheck.OnlySafety(p) && !p.HasInvariant() {
		return nil, obstacle.FailureFreeRun.New()
	}
	m, err := newModel(p, o)
	if err != nil {
		return nil, err
	}
	system, err := m.reduce(false)
	if err != nil {
		return nil, err
	}
	x := &interleaving{watcher: newWatcher(m, p, system.Program, system), system: system}
	x.watchGoals()
	x.watchWarnings()
	x.search, err = interleave.New(x.system, x.watches)
	return x, err
}

// run returns a counterexample, or a proof of the never invariants. With a *verify.ProgramError, the result has
// its witness. Any other error leaves the problem to the other searches.
func (x *interleaving) run(ctx context.Context) (*Result, error) {
	found, err := x.search.Run(ctx)
	if err != nil {
		return nil, err
	}
	r := &Result{Verdict: Unknown, Options: x.Options}
	if found.Violation != nil {
		if r.Witness, err = x.witness(ctx, found.Violation, x.violatesNever); err == nil {
			r.Verdict = Counterexample
		}
		return r, err
	}
	trivial, _ := x.Program.TrivialInvariants()
	for _, g := range x.goals {
		q, err := x.reach(ctx, g, found)
		if err != nil {
			return nil, obstacle.Other.Because(err) // the search has excluded any error in the program
		}
		r.Properties = addGoal(r.Properties, q, trivial)
	}
	r.Verdict, r.UniqueKeys, r.ExcludedWarnings = Proved, x.uniqueKeys(found), x.excludedWarnings(ctx, found)
	r.Invariant = &Invariant{State: [][]string{}, Clauses: [][]int{}, States: found.States, Interleaved: true}
	r.Invariant.Capacity = found.Capacity
	return r, nil
}

// reach decides a goal, after a complete search.
func (x *interleaving) reach(ctx context.Context, g watchedGoal, found *interleave.Result) (q Property, err error) {
	q = Property{Property: g.Property, Reached: g.holds(found.Reached)}
	if !q.Reached && g.holds(found.Reached|x.unknown) {
		return q, obstacle.Unexercised.Named(g.Name)
	}
	if !q.Reached || g.holds(0) {
		return q, nil
	}
	var candidates []int
	for i := range x.watches {
		if (g.reads & found.Reached).Has(i) {
			candidates = append(candidates, i)
		}
	}
	if g.Kind == datalog.SometimesProperty {
		satisfies := func(run *verify.Judged) bool { return g.holds(x.seenIn(run)) }
		q.Witness, err = x.witness(ctx, found.Witnesses[candidates[0]], satisfies)
		return q, err
	}
	// The longest witness usually shows the other premises too.
	slices.SortStableFunc(candidates, func(a, b int) int {
		return cmp.Compare(len(found.Witnesses[b].Moves), len(found.Witnesses[a].Moves))
	})
	for _, i := range candidates {
		if slices.ContainsFunc(x.shown, g.holds) {
			break
		}
		if err := x.show(ctx, i, found); err != nil {
			return q, err
		}
	}
	if slices.ContainsFunc(x.shown, g.holds) {
		return q, nil
	} else if !g.holds(x.confirmed()) {
		return q, errUnconfirmed
	}
	together, err := x.search.Together(ctx, g.reads, g.holds)
	q.Separately = err == nil && !together
	return q, context.Cause(ctx)
}

// show runs the witness of a watch, and adds to x.shown if the watch holds in that run.
func (x *interleaving) show(ctx context.Context, watch int, found *interleave.Result) error {
	replay, err := x.replay(ctx, found.Witnesses[watch], 0, func(run *verify.Judged) bool { return x.seenIn(run).Has(watch) })
	if err == nil {
		x.shown = append(x.shown, x.seenIn(replay.run))
	} else if !errors.Is(err, errUnconfirmed) {
		return err
	}
	return nil
}

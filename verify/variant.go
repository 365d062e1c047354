package verify

import (
	"cmp"
	"context"
	"slices"

	"molly/datalog"
	"molly/internal/base/meter"
)

// searchVariant returns the first counterexample, or nil, of a program that has other invariants than
// w's. If it only adds views, the programs share a symbolic evaluation.
// prover is for p, and may be nil.
func (w *World) searchVariant(
	ctx context.Context, p *datalog.Program, strategy Strategy, prover Prover,
) (*World, *Finding, error) {
	variant, err := NewSearchWorld(p, w.options)
	if err != nil {
		return nil, nil, err
	}
	if strategy == IC3 { // it finds no counterexample
		strategy = Auto
	}
	addsState := slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return r.Timing != datalog.Deductive && int(r.Head.Relation) >= len(w.program.Relations)
	})
	if w.space != nil && !addsState && (strategy == Auto || strategy == Symbolic) {
		if variant.space, err = variant.eval.Extend(ctx, w.space); err != nil {
			return nil, nil, err
		}
	}
	o := Options{Strategy: strategy, Prover: prover, verdictOnly: true}
	verify := variant.Verify
	if strategy == Auto && meter.Limited(ctx) {
		verify = variant.takeTurns
	}
	v, err := verify(ctx, o)
	if v == nil || len(v.Findings) == 0 {
		return nil, nil, err
	}
	return variant, &v.Findings[0], nil
}

// takeTurns replaces the race of Auto under a work limit, which must stop at the same point in every run.
// It returns no verdict if the prover wins.
func (w *World) takeTurns(ctx context.Context, o Options) (v *Verdict, err error) {
	prover, proved := o.Prover, false
	o.Strategy = Symbolic
	search := func(ctx context.Context) bool {
		v, err = w.Verify(ctx, o)
		return err == nil
	}
	prove := func(ctx context.Context) bool {
		if prover != nil {
			proof, _ := prover(ctx) // the search decides instead
			proved = proof.Holds
		}
		return proved
	}
	meter.Interleave(ctx, meter.Task{Run: search, Share: meter.Quanta(1)}, meter.Task{Run: prove, Share: meter.Quanta(1)})
	if proved {
		return nil, nil
	} else if v == nil {
		err = cmp.Or(err, context.Cause(ctx))
	}
	return v, err
}

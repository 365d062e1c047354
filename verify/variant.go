package verify

import (
	"context"
	"slices"

	"molly/datalog"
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
	v, err := variant.Verify(ctx, Options{Strategy: strategy, Prover: prover, verdictOnly: true})
	if v == nil || len(v.Findings) == 0 {
		return nil, nil, err
	}
	return variant, &v.Findings[0], nil
}

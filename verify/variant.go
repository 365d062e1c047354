package verify

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Program returns the program with the rules and inputs that the failure model adds.
func (w *World) Program() *datalog.Program { return w.program }

// Probe returns the run of the first counterexample, or nil, of a program that has other invariants than
// [World.Program]. If it only observes that program, they share a symbolic evaluation. prover is for p, and may
// be nil. It fails like [World.Verify].
func (w *World) Probe(ctx context.Context, p *datalog.Program, strategy Strategy, prover Prover) (*Judged, error) {
	if w.space != nil {
		prover = nil
	}
	variant, err := NewSearchWorld(ctx, p, w.options)
	if err != nil {
		return nil, err
	}
	if strategy == IC3 { // it finds no counterexample
		strategy = Auto
	}
	if w.space != nil && extends(w.space, p) && (strategy == Auto || strategy == Symbolic) {
		if variant.space, err = variant.eval.Extend(ctx, w.space); err != nil {
			return nil, err
		}
	}
	v, err := variant.Verify(ctx, Options{Strategy: strategy, Prover: prover, verdictOnly: true})
	if v == nil || len(v.Findings) == 0 {
		return nil, err
	}
	return variant.Judge(ctx, v.Findings[0].Scenario)
}

// AnyCounterexample returns the first counterexample that the symbolic search finds, or nil. It fails like [Verify].
func AnyCounterexample(ctx context.Context, p *datalog.Program, o Options) (*Finding, error) {
	w, err := NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	v, err := w.Verify(ctx, Options{Strategy: Symbolic, verdictOnly: true})
	if v == nil || len(v.Findings) == 0 {
		return nil, err
	}
	return &v.Findings[0], nil
}

// extends reports whether [eval.Evaluator.Extend] can add the new relations of a variant to an evaluation.
func extends(base *eval.Space, variant *datalog.Program) bool {
	isNew := func(id datalog.RelID) bool { return int(id) >= len(base.Program().Relations) }
	skipped := func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !isNew(l.Atom.Relation) && base.Skips(l.Atom.Relation, 1)
	}
	stores, readsSkipped := false, false
	for _, r := range variant.Rules {
		if !isNew(r.Head.Relation) {
			continue
		}
		if r.Timing == datalog.Asynchronous || slices.Contains(variant.Stable, r.Head.Relation) {
			return false
		}
		stores = stores || r.Timing == datalog.Inductive
		readsSkipped = readsSkipped || slices.ContainsFunc(r.Body, skipped)
	}
	return !stores || (isNew(variant.Never) && !readsSkipped)
}

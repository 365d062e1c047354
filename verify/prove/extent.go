package prove

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/extent"
)

// This file describes what a proof, or its certificate, covers.

// ByLemmas reports whether a result, which may be nil, is a proof by lemmas.
func (r *Result) ByLemmas() bool {
	return r != nil && r.Invariant != nil && r.Invariant.Abstraction != nil
}

// Extent returns the failure model that a proof of p covers.
func (r *Result) Extent(p *datalog.Program) extent.Extent {
	var lemmas *extent.Lemmas
	if r.ByLemmas() && !r.OnlyAsAsked {
		a := r.Invariant.Abstraction
		lemmas = &extent.Lemmas{
			TiesParts: a.TiesParts, ConsumesMessages: a.ConsumesMessages, CountsRestarts: a.CountsRestarts,
			IgnoresParts: a.IgnoresParts, ProvesProgress: a.Progress != nil,
		}
	}
	return extent.Of(p, r.Options.Spec, r.Options.Nodes, r.Options.Settle, lemmas)
}

// Result returns the proof that a valid certificate for p stands for. It has no properties, because the check of
// a certificate decides neither vacuity nor claims.
func (c *Certificate) Result(ctx context.Context, p *datalog.Program) *Result {
	r := &Result{Verdict: Proved, Options: c.Options(), Recovery: c.Recovery, Invariant: &c.Invariant}
	if c.Recovery == 0 {
		r.FailureFreeRounds = r.Options.FailureFreeRounds(ctx, c.Select(p))
	}
	return r
}

// Select returns a program with only the properties that a certificate covers.
func (c *Certificate) Select(p *datalog.Program) *datalog.Program {
	selected, err := p.Select(c.Properties...)
	if err != nil || c.Omitted(p) == nil {
		return p
	}
	return selected
}

// Omitted names the invariants of a program that a certificate does not cover.
func (c *Certificate) Omitted(p *datalog.Program) (names []string) {
	for _, q := range p.Invariants() {
		if !slices.Contains(c.Properties, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

package verify

import (
	"context"
	"slices"
	"sync"

	"molly/internal/base/meter"
)

// claimSearch finds witness scenarios for the `sometimes` claims in a background goroutine while the
// main one proves the invariant. Each query has its own solver and a unique answer, so the results do
// not depend on scheduling.
type claimSearch struct {
	witnesses map[string]func() witness // by claim; each runs once, on the core that asks first
	cancel    context.CancelFunc
	worker    sync.WaitGroup
}

// startClaims starts the background search for witnesses of the `sometimes` claims, if the symbolic
// evaluation is large and no counterexample is known.
func (s *search) startClaims() {
	claims, options := s.world.program.Claims(), s.options
	if !options.Properties || len(claims) == 0 || s.rounds.violated > 0 || s.space.Firings() < smallSpace {
		return
	}
	if meter.Limited(s.ctx) {
		return // a limit cannot count work in the background
	}
	ctx, cancel := context.WithCancel(meter.With(s.ctx, nil)) // a meter has one goroutine
	c := &s.claims
	c.witnesses, c.cancel = map[string]func() witness{}, cancel
	space := s.space.Fresh() // the proof adds nodes to the original
	n := s.checker.antecedents(&space.Lineage, space.Circuit, true)
	var queries []func() witness
	for _, q := range claims {
		l := space.Circuit.Or(n.byTime(q.Relation, q.Has)...)
		c.witnesses[q.Name] = sync.OnceValue(func() witness {
			return options.witness(ctx, space.Circuit, l, true)
		})
		queries = append(queries, c.witnesses[q.Name])
	}
	c.worker.Go(func() {
		defer func() { _ = recover() }() // result repeats the panic
		// Go backward, because the main goroutine will start with the first claim.
		for _, query := range slices.Backward(queries) {
			if ctx.Err() == nil {
				query()
			}
		}
	})
}

// result waits for the witness of a claim. It reports false if the search does not cover the claim.
func (c *claimSearch) result(claim string) (witness, bool) {
	if query := c.witnesses[claim]; query != nil {
		return query(), true
	}
	return witness{}, false
}

// stop ends the search and discards its results.
func (c *claimSearch) stop() {
	if c.witnesses != nil {
		c.cancel()
		c.worker.Wait()
		c.witnesses = nil
	}
}

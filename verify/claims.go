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
		return // the limit would not stop work that is never awaited
	}
	ctx, cancel := context.WithCancel(s.ctx)
	c := &s.claims
	c.witnesses, c.cancel = map[string]func() witness{}, cancel
	space := s.space.Fresh() // the proof adds nodes to the original
	n := s.checker.antecedents(&space.Lineage, space.Circuit, true)
	var queries []*meter.Job
	for _, q := range claims {
		l := space.Circuit.Or(n.byTime(q.Relation, q.Has)...)
		var found witness
		query := meter.NewJob(ctx, meter.AnyLead, func(ctx context.Context) {
			found = options.witness(ctx, space.Circuit, l, true)
		})
		c.witnesses[q.Name] = sync.OnceValue(func() witness {
			_ = query.Wait(ctx) // found has the error, unless it was complete by then
			return found
		})
		queries = append(queries, query)
	}
	c.worker.Go(func() {
		// Go backward, because the main goroutine will start with the first claim.
		for _, query := range slices.Backward(queries) {
			if ctx.Err() == nil {
				query.Run()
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

package solver

import (
	"cmp"
	"context"
	"fmt"

	gophersat "github.com/crillab/gophersat/solver"

	"molly/internal/base/meter"
)

// gophersatTurn lets one gophersat run at a time in the process: gophersat learns
// clauses in a package-level buffer. It is a channel, not a sync.Mutex, so that
// waiting for it can end with a context.
var gophersatTurn = make(chan struct{}, 1)

// conflictWork is the typical work for each clause that gophersat learns.
const conflictWork = 2000

// runGophersat returns a model of the clauses, or nil if there is none.
// If ctx ends, the search stops at its next conflict and releases its turn.
func runGophersat(ctx context.Context, variables int, clauses [][]int) ([]bool, error) {
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	select {
	case gophersatTurn <- struct{}{}:
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	var model []bool
	var failure error
	proof, closed := make(chan string, 256), make(chan string)
	close(closed)
	go func() {
		defer func() {
			if p := recover(); p != nil {
				failure = fmt.Errorf("gophersat failed: %v", p)
			}
			close(proof)
			<-gophersatTurn
		}()
		instance := gophersat.New(gophersat.ParseSliceNb(clauses, variables))
		instance.Certified, instance.CertChan = true, proof
		defer context.AfterFunc(ctx, func() {
			interrupt(instance, closed)
			for range proof { // unblock a send that has already begun
			}
		})()
		if instance.Solve() == gophersat.Sat {
			model = instance.Model()
		}
	}()
	for {
		select {
		case _, more := <-proof:
			if !more {
				if err := cmp.Or(context.Cause(ctx), failure); err != nil {
					return nil, err
				}
				return model, nil
			}
			meter.Charge(ctx, conflictWork)
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// interrupt makes a running solver panic when it next reports a learned clause; gophersat offers
// no other way to stop a search. The unsynchronized write is a single word, so the solver sees
// either channel, and draining the old one eventually makes the new one visible.
//
//go:norace
//go:noinline
func interrupt(instance *gophersat.Solver, closed chan string) { instance.CertChan = closed }

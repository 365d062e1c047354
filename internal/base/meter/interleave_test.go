package meter_test

import (
	"context"
	"testing"

	"molly/internal/base/meter"
)

// worker returns a task that reaches a decision after the given steps, and counts them in taken.
func worker(share meter.Work, steps int, taken *int) meter.Task {
	return meter.Task{Share: meter.Quanta(share), Run: func(ctx context.Context) bool {
		for ; *taken < steps && ctx.Err() == nil; *taken++ {
			meter.Charge(ctx, meter.Second/100)
		}
		return *taken == steps
	}}
}

func TestInterleaveSharesTheWork(t *testing.T) {
	var slow, fast int
	meter.Interleave(t.Context(), worker(1, 300, &slow), worker(3, 300, &fast))
	if fast != 300 || slow < 95 || slow > 105 {
		t.Errorf("the tasks took %d and %d steps, want about 100 and 300", slow, fast)
	}
}

func TestAKeptTurnIsCountedButNotInterrupted(t *testing.T) {
	var total meter.Work
	var inner, outer, own int
	keeper := meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
		defer meter.KeepTurn(ctx)()
		return worker(1, 100, &own).Run(ctx)
	}}
	nested := meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
		meter.Interleave(ctx, keeper, worker(1, 300, &inner))
		return true
	}}
	meter.Interleave(meter.Counting(t.Context(), &total), nested, worker(1, 300, &outer))
	if total != meter.Second || inner+outer > 0 {
		t.Errorf("the work is %d, and the other tasks took %d steps", total, inner+outer)
	}
}

func TestLimitEndsAllTasks(t *testing.T) {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second)
	defer cancel()
	var a, b int
	meter.Interleave(ctx, worker(1, 300, &a), worker(1, 300, &b))
	if a+b != 101 || context.Cause(ctx) != meter.ErrExhausted {
		t.Errorf("the tasks took %d steps and ended with %v", a+b, context.Cause(ctx))
	}
}

func TestWaitingTask(t *testing.T) {
	var first, second, never int
	late := worker(1, 10, &second)
	late.Share = func() meter.Work { return meter.Work(first/100) * meter.Quantum }
	meter.Interleave(t.Context(), worker(1, 300, &first), late)
	if second != 10 || first < 100 || first > 115 {
		t.Errorf("the tasks took %d and %d steps, want about 110 and 10", first, second)
	}
	meter.Interleave(t.Context(), worker(0, 10, &never))
	if never != 0 {
		t.Errorf("a task without a share took %d steps", never)
	}
}

package meter_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"molly/internal/base/meter"
)

func TestJobRunsAheadByItsLead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var charged meter.Work
		var taken int
		ctx := meter.Counting(t.Context(), &charged)
		job := meter.NewJob(ctx, meter.Second, func(ctx context.Context) {
			worker(1, 300, &taken).Run(ctx)
			meter.Charge(ctx, 1)
		})
		go job.Run()
		synctest.Wait()
		if taken != 100 || charged != 0 {
			t.Errorf("before Wait, the job took %d steps and charged %d", taken, charged)
		}
		if err := job.Wait(ctx); err != nil || charged != 3*meter.Second+1 {
			t.Errorf("Wait charged %d: %v", charged, err)
		}
	})
}

func TestLimitAppliesToFinishedJob(t *testing.T) {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second)
	defer cancel()
	job := meter.NewJob(ctx, meter.AnyLead, func(ctx context.Context) { meter.Charge(ctx, meter.Second+1) })
	job.Run()
	if err := job.Wait(ctx); err != meter.ErrExhausted {
		t.Errorf("Wait returned %v", err)
	}
}

// Await ends the turn through a job and a nested Interleave, but not under a limit.
func TestAwaitGivesTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sleep := func(ctx context.Context) { meter.Await(ctx, func() { time.Sleep(time.Second) }) }
		inner := meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
			return meter.NewJob(ctx, meter.AnyLead, sleep).Wait(ctx) == nil
		}}
		outer := meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
			meter.Interleave(ctx, inner)
			return true
		}}
		limited, cancel := meter.WithLimit(t.Context(), meter.Second)
		defer cancel()
		for ctx, want := range map[context.Context]int{t.Context(): 30, limited: 0} {
			var taken int
			meter.Interleave(ctx, outer, worker(1, 30, &taken))
			if taken != want {
				t.Errorf("the other task took %d steps, want %d", taken, want)
			}
		}
	})
}

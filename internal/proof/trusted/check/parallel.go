package check

import (
	"context"
	"runtime"

	"molly/internal/base/meter"
)

// A step is a part of the check that shares no mutable state with the others.
type step func(context.Context) error

// maxSolvers limits the steps that run at once, because each has a solver with the whole invariant.
const maxSolvers = 4

// runAll returns nil if every step does. The steps run in parallel, but their work and their errors
// count in the order of the list, so neither depends on the number of cores.
func runAll(ctx context.Context, steps []step) error {
	ctx, cancel := context.WithCancel(ctx)
	var jobs []*meter.Job // those that have started
	defer func() {
		cancel()
		for _, job := range jobs {
			job.Run() // waits for its end, after which the caller may change the circuit
		}
	}()
	errs := make([]error, len(steps))
	width := min(runtime.GOMAXPROCS(0), maxSolvers)
	for i := range steps {
		for next := len(jobs); next < min(i+width, len(steps)); next++ {
			job := meter.NewJob(ctx, meter.AnyLead, func(ctx context.Context) { errs[next] = steps[next](ctx) })
			jobs = append(jobs, job)
			go job.Run()
		}
		if err := jobs[i].Wait(ctx); err != nil {
			return err
		}
		if errs[i] != nil {
			return errs[i]
		}
	}
	return nil
}

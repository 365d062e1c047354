package meter

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
)

const (
	// installment is the unit in which the work of a Job is charged.
	installment = Quantum / 4
	// AnyLead lets a Job finish even if nothing waits for it.
	AnyLead = installment << 30
)

// A Job is a computation on another core. Its work is charged by the goroutine that waits for it, in
// fixed installments, so limits and turns do not depend on how far ahead the job is. It must not
// share mutable state with other goroutines.
type Job struct {
	// Run runs the job on the calling goroutine, or waits for the call that does.
	Run func()

	unpaid   chan struct{} // an element for each installment; closed when the job has ended
	rest     Work          // less than an installment
	idle     chan struct{} // the job is in Await
	panicked any
}

// NewJob returns a job that pauses while more than lead of its work has not been charged.
func NewJob(ctx context.Context, lead Work, run func(context.Context)) *Job {
	j := &Job{unpaid: make(chan struct{}, lead/installment), idle: make(chan struct{})}
	count := func(work Work) {
		for j.rest += work; j.rest >= installment; j.rest -= installment {
			select {
			case j.unpaid <- struct{}{}:
			case <-ctx.Done():
			}
		}
	}
	reportIdle := func() {
		select {
		case j.idle <- struct{}{}:
		default:
		}
	}
	j.Run = sync.OnceFunc(func() {
		defer close(j.unpaid)
		defer func() { j.panicked = withStack(recover()) }()
		run(withTurn(With(ctx, count), turn{end: reportIdle}))
	})
	return j
}

// Wait starts the job if necessary, charges its work, and returns when it has ended. It repeats the
// job's panic. The job's context must end with ctx. Wait then returns the cause, and the job's
// progress depends on timing.
func (j *Job) Wait(ctx context.Context) error {
	go j.Run()
	for running := true; running; {
		select {
		case <-j.idle:
			Yield(ctx)
		case _, running = <-j.unpaid:
			if running && ctx.Err() == nil {
				Charge(ctx, installment)
			}
		}
	}
	if j.panicked != nil {
		panic(j.panicked)
	}
	if ctx.Err() == nil {
		Charge(ctx, j.rest)
	}
	return context.Cause(ctx)
}

// withStack adds the stack to a recovered panic, if any, because another goroutine will repeat it.
func withStack(panicked any) any {
	if panicked == nil {
		return nil
	}
	return fmt.Sprintf("%v\n%s", panicked, debug.Stack())
}

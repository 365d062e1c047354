package sample

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"sync"

	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

// maxParallel limits the runs that are prepared at once, because each can need hundreds of megabytes.
const maxParallel = 4

// pipeline prepares runs in parallel, and returns the results in order.
type pipeline[T any] struct {
	ctx     context.Context
	cancel  context.CancelFunc
	prepare func(context.Context, Run) (T, error)
	started []*task[T] // whose results have not been returned
}

type task[T any] struct {
	job    *meter.Job
	result T
	err    error
}

// next returns the result for the first of the remaining runs.
func (p *pipeline[T]) next(remaining []Run) (T, error) {
	for len(p.started) < min(len(remaining), runtime.GOMAXPROCS(0), maxParallel) {
		run, t := remaining[len(p.started)], &task[T]{}
		t.job = meter.NewJob(p.ctx, meter.AnyLead, func(ctx context.Context) { t.result, t.err = p.prepare(ctx, run) })
		go t.job.Run()
		p.started = append(p.started, t)
	}
	t := p.started[0]
	p.started = slices.Delete(p.started, 0, 1)
	err := t.job.Wait(p.ctx)
	return t.result, cmp.Or(err, t.err)
}

// stop cancels the tasks whose results are not needed, and waits for them.
func (p *pipeline[T]) stop() {
	p.cancel()
	for _, t := range p.started {
		t.job.Run()
	}
}

// Locked returns a source that holds a lock during each call, which [Write] needs because the calls share caches.
func (s Source) Locked(lock *sync.Mutex) Source {
	run, space := s.Run, s.Space
	s.Run = func(ctx context.Context, sc failure.Scenario) (*verify.Judged, error) {
		lock.Lock()
		defer lock.Unlock()
		return run(ctx, sc)
	}
	s.Space = func(ctx context.Context) (*eval.Space, error) {
		lock.Lock()
		defer lock.Unlock()
		return space(ctx)
	}
	return s
}

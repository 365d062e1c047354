package node

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"sync"
	"time"
)

// DefaultStepLimit is the default of System.StepLimit.
const DefaultStepLimit = 5 * time.Second

const (
	watchInterval = 50 * time.Millisecond
	// cancelLimit replaces the step limit once the context has ended.
	cancelLimit = 400 * time.Millisecond
	// stackLimit is well below the 1 GB at which the Go runtime aborts the program.
	stackLimit    = 64 << 20
	maxStackLines = 16
)

// HangError reports a handler or an invariant checker that does not return.
type HangError struct {
	Step    string // the event, as in "event 3 (a: timer t)"
	Problem string
	Stack   string
}

func (e *HangError) Error() string { return e.Step + " " + e.Problem + "\n" + e.Stack }

// Watch calls work with a copy of the system whose worlds are monitored. If a step exceeds
// System.StepLimit or blocks cancellation, Watch cancels work's context and returns a *HangError
// without waiting. Go cannot stop the step's goroutine, so the program should exit soon after.
func Watch[T any](
	ctx context.Context, s *System, work func(context.Context, *System) (T, error),
) (T, error) {
	watched := *s
	watched.ctx = ctx
	if s.watchdog != nil || s.StepLimit < 0 {
		return work(ctx, &watched)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watched.watchdog = &watchdog{worlds: map[*World]runningStep{}}
	var result, none T
	var err error
	panicked := make(chan string, 1)
	go func() {
		defer close(panicked)
		defer func() {
			if p := recover(); p != nil {
				panicked <- fmt.Sprintf("%v\n\n%s", p, debug.Stack())
			}
		}()
		result, err = work(ctx, &watched)
	}()
	ticker := time.NewTicker(watchInterval)
	defer ticker.Stop()
	limit := cmp.Or(s.StepLimit, DefaultStepLimit)
	for {
		select {
		case p, ok := <-panicked:
			if ok {
				panic(p)
			}
			return result, err
		case <-ticker.C:
		}
		if ctx.Err() != nil {
			limit = min(limit, cancelLimit)
		}
		if hang := watched.watchdog.poll(limit); hang != nil {
			return none, hang
		}
	}
}

// Context returns the context that was passed to [Watch], or else the background context. A slow
// invariant checker stops when it ends.
func (w *World) Context() context.Context { return cmp.Or(w.System.ctx, context.Background()) }

// watchdog detects hangs by polling the running step of each execution. It costs two atomic stores
// per step.
type watchdog struct {
	mu     sync.Mutex
	worlds map[*World]runningStep
}

type runningStep struct {
	event *Event
	// elapsed counts polls, not wall-clock time, so a suspended program does not appear to hang.
	elapsed time.Duration
	stacks  uint64 // stack memory when the step was first seen
}

func (d *watchdog) track(w *World, open bool) {
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if open {
		d.worlds[w] = runningStep{}
	} else {
		delete(d.worlds, w)
	}
}

func (d *watchdog) poll(limit time.Duration) *HangError {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(sample)
	stacks := sample[0].Value.Uint64()
	d.mu.Lock()
	defer d.mu.Unlock()
	for w, step := range d.worlds {
		e := w.running.Load()
		if e == nil || e != step.event {
			d.worlds[w] = runningStep{event: e, stacks: stacks}
			continue
		}
		step.elapsed += watchInterval
		d.worlds[w] = step
		switch {
		case stacks > step.stacks+stackLimit:
			return &HangError{w.describe(e), "is overflowing the stack: unbounded recursion", stackOf(w)}
		case step.elapsed >= limit:
			problem := fmt.Sprintf("did not return within %v: it blocks or loops", step.elapsed)
			return &HangError{w.describe(e), problem, stackOf(w)}
		}
	}
	return nil
}

// stackOf returns the innermost frames of the goroutine that runs a world's step.
func stackOf(w *World) (stack string) {
	const method = "molly/node.(*World)."
	dump := make([]byte, 4<<20)
	for goroutine := range strings.SplitSeq(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		frames, callers, found := strings.Cut(goroutine, "\n"+method)
		if found && (stack == "" || strings.Contains(callers, fmt.Sprintf("(%p", w))) {
			frames, _, _ = strings.Cut(frames, "\nmolly/node/actor.(*actor)")
			lines := strings.Split(frames, "\n")
			stack = strings.Join(lines[:min(len(lines), 1+maxStackLines)], "\n")
		}
	}
	return stack
}

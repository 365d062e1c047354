package meter

import (
	"context"
	"iter"
	"slices"
)

// A Task is a computation that [Interleave] can suspend whenever it charges work.
type Task struct {
	// Run reports whether its result makes the other tasks unnecessary.
	Run func(context.Context) (decisive bool)
	// Share returns the work of the task's next turn, or 0 if it must wait for another task. Work
	// beyond the end of a turn is deducted from the following ones.
	Share func() Work
}

// Quantum is the length of a short turn.
const Quantum = Second / 50

// Quanta returns a constant share.
func Quanta(n Work) func() Work {
	return func() Work { return n * Quantum }
}

// Interleave runs tasks in turns until one is decisive, or each has ended or waits. It then ends the
// context of those that have begun, and lets them return. Only one task runs at a time. Turns are
// measured in work, so the same task wins in every run.
func Interleave(parent context.Context, tasks ...Task) {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	var running []*coroutine
	for _, task := range tasks {
		c := newCoroutine(ctx, cancel, task)
		defer c.stop()
		running = append(running, c)
	}
	for len(running) > 0 {
		allWait := true
		for _, c := range running {
			if c.takeTurn(ctx) {
				allWait = false
			}
		}
		if allWait {
			cancel()
		}
		running = slices.DeleteFunc(running, func(c *coroutine) bool { return c.ended })
	}
}

// coroutine is the state of a Task.
type coroutine struct {
	share  func() Work
	left   Work // of the current turn; not positive while the task is suspended
	kept   int  // the calls of KeepTurn that are not released
	resume func() (struct{}, bool)
	stop   func()
	ended  bool
}

func newCoroutine(ctx context.Context, endAll func(), task Task) *coroutine {
	c := &coroutine{share: task.Share}
	c.resume, c.stop = iter.Pull(func(suspend func(struct{}) bool) {
		defer func() {
			if p := recover(); p != nil {
				panic(withStack(p))
			}
		}()
		endTurn := func() {
			if ctx.Err() == nil && !suspend(struct{}{}) {
				endAll() // another task has panicked
			}
		}
		count := func(work Work) {
			Charge(ctx, work)
			if c.kept > 0 {
				return
			}
			c.left -= work
			if c.left < 0 {
				endTurn()
			}
		}
		idle := func() {
			Yield(ctx)
			c.left = 0
			endTurn()
		}
		keep := func() (release func()) {
			releaseOuter := KeepTurn(ctx)
			c.kept++
			return func() {
				c.kept--
				releaseOuter()
			}
		}
		if ctx.Err() == nil && task.Run(withTurn(With(ctx, count), turn{idle, keep})) {
			endAll()
		}
	})
	return c
}

// takeTurn reports false if the task waits.
func (c *coroutine) takeTurn(ctx context.Context) bool {
	if ctx.Err() == nil {
		share := c.share()
		if share <= 0 {
			return false
		}
		c.left += share
		if c.left < 0 {
			return true // an earlier turn has used up this one
		}
	}
	_, suspended := c.resume()
	c.ended = !suspended
	return true
}

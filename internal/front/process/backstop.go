package process

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"molly/internal/base/memlimit"
)

// A Backstop ends the process if a command does not stop after its context ends. Long computations
// check their context, but a phase that does not, or a blocked write, must not keep the user
// waiting.
type Backstop struct {
	overdue chan struct{} // closed when the command has overrun its context
	once    sync.Once
	cause   error // why the context ended; set before overdue is closed

	// The lock is held while the result is written.
	lock    sync.Mutex
	settled bool   // the command has a result that a resource limit cannot revoke
	text    []byte // the unwritten part of that result
	code    int
	// provisional renders the result of a command that has not settled one. It may be nil.
	provisional func(cause error) (text []byte, code int)
	// unfinished removes incomplete output from the disk. It may be nil.
	unfinished func()
}

// overtime is how long a command may run after its context has ended.
const overtime = 750 * time.Millisecond

// NewBackstop returns a backstop that watches no context yet.
func NewBackstop() *Backstop { return &Backstop{overdue: make(chan struct{})} }

// Watch makes the command overdue shortly after a context ends.
func (b *Backstop) Watch(ctx context.Context) {
	context.AfterFunc(ctx, func() {
		time.AfterFunc(overtime, func() {
			if exceeded, ok := errors.AsType[*memlimit.Exceeded](context.Cause(ctx)); ok {
				waitUnlessGrowing(exceeded.Limit, memlimit.Used)
			}
			b.once.Do(func() {
				b.cause = context.Cause(ctx)
				close(b.overdue)
			})
		})
	})
}

// memoryOvertime follows overtime at the memory limit. One large allocation can take seconds
// there, and the command may still have a counterexample to report.
const memoryOvertime = 10 * time.Second

// waitUnlessGrowing waits for memoryOvertime, or until the process takes noticeably more memory.
func waitUnlessGrowing(limit int64, used func() int64) {
	ceiling := max(used(), limit) + limit/16
	deadline := time.Now().Add(memoryOvertime)
	for time.Now().Before(deadline) && used() <= ceiling {
		time.Sleep(20 * time.Millisecond)
	}
}

// Overdue is closed when a context has ended and the command has not.
func (b *Backstop) Overdue() <-chan struct{} { return b.overdue }

// Cause returns why the context ended. It is valid once the command is overdue.
func (b *Backstop) Cause() error { return b.cause }

// Settle records a result and its exit code, to be reported if the command becomes overdue. The
// command's final output repeats that result, with details that may take longer to compute.
func (b *Backstop) Settle(text []byte, code int) {
	b.lock.Lock()
	defer b.lock.Unlock()
	b.settled, b.text, b.code = true, text, code
	b.provisional = nil
}

// Provisionally is like [Backstop.Settle] for the best result so far, which is no pass. It is cheap,
// because render is called only if the command becomes overdue, with the cause. The command is then
// still running, so render must not read state that the command changes.
func (b *Backstop) Provisionally(render func(cause error) (text []byte, code int)) {
	b.lock.Lock()
	defer b.lock.Unlock()
	b.settled, b.text, b.provisional = false, nil, render
}

// Unfinished registers a function that removes incomplete output. Pass nil once the output is
// complete or removed.
func (b *Backstop) Unfinished(remove func()) {
	b.lock.Lock()
	defer b.lock.Unlock()
	b.unfinished = remove
}

// Write writes the final result, which supersedes the settled text.
func (b *Backstop) Write(write func() error) error {
	b.lock.Lock() // held even if the write blocks forever
	defer b.lock.Unlock()
	b.text, b.provisional = nil, nil
	return write()
}

// Abandon removes incomplete output and writes the settled or provisional result while the command
// is still running. It returns that result's exit code. settled is false if there is no result, or
// after an interrupt.
func (b *Backstop) Abandon(stdout io.Writer) (code int, settled bool) {
	if !soon(b.lock.TryLock) { // the result is being written, and the write is blocked
		return 0, false
	}
	if b.unfinished != nil {
		b.unfinished()
	}
	text, code, known := b.result(b.cause)
	if !known {
		return 0, false
	}
	var written atomic.Bool
	go func() {
		_, _ = stdout.Write(text) // the process is about to exit, so the error cannot be reported
		written.Store(true)
	}()
	soon(written.Load)
	return code, !errors.Is(b.cause, context.Canceled)
}

// Result returns what [Backstop.Abandon] would write after some cause, and its exit code. known is
// false if the command has no result.
func (b *Backstop) Result(cause error) (text []byte, code int, known bool) {
	b.lock.Lock()
	defer b.lock.Unlock()
	return b.result(cause)
}

func (b *Backstop) result(cause error) (text []byte, code int, known bool) {
	if b.provisional == nil {
		return b.text, b.code, b.settled
	}
	text, code = b.provisional(cause)
	return text, code, true
}

// soon reports whether a condition holds within about [Echo]. It counts short sleeps instead of
// reading the clock, so it waits longer if the machine is too busy to run the goroutine that it awaits.
func soon(holds func() bool) bool {
	for range Echo / time.Millisecond {
		if holds() {
			return true
		}
		time.Sleep(time.Millisecond)
	}
	return holds()
}

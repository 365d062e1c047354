// Package awake measures time without the periods in which this process is suspended, for example by
// Ctrl-Z. A timeout that blames another program must use it, because this process cannot receive an
// answer while it is suspended.
package awake

import (
	"context"
	"sync"
	"time"
)

const (
	// interval is how often a clock is read.
	interval = 100 * time.Millisecond
	// maxGap is the longest time between two readings that is not a suspension. SIGSTOP cannot be
	// caught, and a frozen container gets no signal, so the gap is the only general evidence.
	maxGap = 4 * interval
)

// Clock is a stopwatch. It is safe for concurrent use.
type Clock struct {
	mu      sync.Mutex
	read    time.Time // the latest reading
	elapsed time.Duration
}

// NewClock returns a clock that runs until the context ends.
func NewClock(ctx context.Context) *Clock {
	c := &Clock{read: time.Now()}
	go func() {
		for sleep(ctx, interval) {
			c.Now()
		}
	}()
	return c
}

// Now returns the time for which the process has run since the clock started.
func (c *Clock) Now() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if gap := now.Sub(c.read); gap <= maxGap {
		c.elapsed += gap
	}
	c.read = now
	return c.elapsed
}

// WithTimeout returns a context that ends once the process has run for a duration. Its cause is then
// context.DeadlineExceeded.
func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	c := &Clock{read: time.Now()}
	go func() {
		for left := d; left > 0; left = d - c.Now() {
			if !sleep(ctx, min(left, interval)) {
				return
			}
		}
		cancel(context.DeadlineExceeded)
	}()
	return ctx, func() { cancel(nil) }
}

// sleep returns false if the context ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

package meter

import (
	"context"
	"time"
)

// Await calls a function whose work cannot be counted, such as one that waits for another process.
// The other tasks of [Interleave] have their turns meanwhile, unless the context is [Limited], because
// the number of those turns depends on the clock.
func Await(ctx context.Context, wait func()) {
	if Limited(ctx) {
		wait()
		return
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		wait()
	}()
	ticks := time.Tick(5 * time.Millisecond)
	for {
		select {
		case <-done:
			return
		case <-ticks:
			Yield(ctx)
		}
	}
}

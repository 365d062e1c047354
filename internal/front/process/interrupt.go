package process

import (
	"context"
	"io"
	"os"
	"os/signal"
	"time"
)

// Echo is the period in which further interrupts count as the first one, because a shell and a
// wrapper such as timeout(1) may both forward it.
const Echo = 100 * time.Millisecond

// Interruptible returns a context that the first interrupt or hang-up cancels. A second one kills
// the process. A closed pipe no longer does; see [Process.Flush].
func Interruptible(parent context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancel(parent)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, interrupts()...)
	surviveClosedPipes()
	go func() {
		defer signal.Stop(signals)
		select {
		case <-signals:
			cancel()
			time.Sleep(Echo)
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// PatientReader makes a blocking reader, such as a terminal, return when a context ends.
type PatientReader struct {
	Context context.Context
	io.Reader
}

// Read implements io.Reader. If the context ends first, it returns the cause.
func (r PatientReader) Read(p []byte) (int, error) {
	type result struct {
		text []byte
		err  error
	}
	done := make(chan result, 1)
	go func() {
		own := make([]byte, len(p)) // the caller may reuse p once the context ends
		n, err := r.Reader.Read(own)
		done <- result{own[:n], err}
	}()
	select {
	case got := <-done:
		return copy(p, got.text), got.err
	case <-r.Context.Done():
		return 0, context.Cause(r.Context)
	}
}

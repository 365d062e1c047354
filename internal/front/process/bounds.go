package process

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"molly/internal/base/memlimit"
)

// defaultMemory is the default memory limit. It applies only if the machine's memory is known.
const defaultMemory = "80%"

// MemoryFlag adds --max-memory, which Bound reads.
func MemoryFlag(c *cobra.Command) {
	c.Flags().String("max-memory", defaultMemory,
		"`memory` limit such as 500MB or 2GB; percentages, including the default, apply only on Linux")
}

// TimeFlag adds --timeout, which Bound reads.
func TimeFlag(c *cobra.Command) {
	c.Flags().Duration("timeout", 0, "stop after this `time`, such as 30s or 5m, and print partial results")
}

// Bound applies --timeout and --max-memory, if the command has them, by replacing its context. stop
// is never nil and releases the limits. The error is a *FlagError.
func Bound(c *cobra.Command) (stop func(), err error) {
	l, err := LimitsOf(c)
	if err != nil {
		return func() {}, err
	}
	ctx, stop := l.Bound(c.Context())
	c.SetContext(ctx)
	return stop, nil
}

// Limits are resource limits. 0 means no limit.
type Limits struct {
	Time   time.Duration
	Memory int64 // of the process, in bytes
}

// LimitsOf reads --timeout and --max-memory, if the command has them. The error is a *FlagError.
func LimitsOf(c *cobra.Command) (l Limits, err error) {
	if f := c.Flags().Lookup("timeout"); f != nil && (f.Changed || f.DefValue != "0s") {
		if l.Time, err = time.ParseDuration(f.Value.String()); err != nil || l.Time <= 0 {
			return l, &FlagError{"timeout", f.Value.String(), errors.New("it must be more than 0")}
		}
	}
	if f := c.Flags().Lookup("max-memory"); f != nil {
		l.Memory, err = memlimit.ParseSize(f.Value.String(), memlimit.Available())
		if err != nil && f.Changed { // the default fails only if the machine's memory is unknown
			return l, &FlagError{"max-memory", f.Value.String(), err}
		}
	}
	return l, nil
}

// Bound returns a context that ends when a limit is exceeded. stop releases the limits.
func (l Limits) Bound(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := WithTimeout(ctx, l.Time)
	if l.Memory <= 0 {
		return ctx, cancel
	}
	ctx, end := memlimit.Watch(ctx, l.Memory)
	return ctx, func() { end(); cancel() }
}

// FlagError reports an invalid flag value.
type FlagError struct {
	Flag, Value string
	Err         error
}

func (e *FlagError) Error() string { return fmt.Sprintf("--%s %s: %v", e.Flag, e.Value, e.Err) }

// Unwrap returns the underlying error.
func (e *FlagError) Unwrap() error { return e.Err }

// grace is the time allowed for printing partial results after a limit is exceeded.
const grace = 400 * time.Millisecond

// Late returns a context for printing results. It ends with the cause of ctx, but a grace period later,
// so a limit that falls just after a search does not cost the explanation of its result.
func Late(ctx context.Context) (context.Context, context.CancelFunc) {
	if ctx.Err() != nil {
		// The backstop counts from the deadline, so the time that the search took to stop counts too.
		ended := time.Now()
		if deadline, ok := ctx.Deadline(); ok && deadline.Before(ended) {
			ended = deadline
		}
		return context.WithDeadlineCause(context.WithoutCancel(ctx), ended.Add(grace), context.Cause(ctx))
	}
	late, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		time.AfterFunc(grace, func() { cancel(context.Cause(ctx)) })
	})
	return late, func() {
		stop()
		cancel(nil)
	}
}

// IsBound reports whether an error is a timeout, an exceeded memory limit or an interrupt.
func IsBound(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) || IsMemory(err)
}

// IsMemory reports whether an error is an exceeded memory limit.
func IsMemory(err error) bool { return errors.As(err, new(*memlimit.Exceeded)) }

// WithTimeout is like context.WithTimeout, but 0 means no timeout.
func WithTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if d <= 0 {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, d)
}

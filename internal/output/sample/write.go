package sample

import (
	"context"
	"errors"
	"slices"
)

// Options limit the output.
type Options struct {
	Limit int // the maximum number of executions
	// Progress, if set, is called before each execution is written.
	Progress func(number, of int)
	// Large, if set, is called with the estimated total size before a large output is written.
	Large func(bytes, executions int)
}

// Result describes the output.
type Result struct {
	Shown   int      // executions
	Without []string // sentences about the omitted executions
	// Cut is the context's cause if it ended before all executions were written.
	Cut error
}

// An output of about large bytes or more is announced. largest is the size limit.
const (
	large   = 20_000_000
	largest = 700_000_000
)

// sampled is the number of executions from which the total size is estimated.
const sampled = 3

// Write chooses runs, prepares them and adds them in order, within the limits. bytes returns the size written
// so far. If the context ends, the partial output is kept, unless it is empty or the context was
// cancelled; then the error is the cause.
//
// The runs up to the first counterexample, or else the first run, are prepared on the calling goroutine, because
// they fill the caches and continue the explanation of the verdict. The others are prepared in parallel.
func Write[T any](
	ctx context.Context, all []Run, o Options, bytes func() int, prepare func(context.Context, Run) (T, error), add func(T) error,
) (Result, error) {
	kept := Choose(all, o.Limit)
	alone := max(0, slices.IndexFunc(kept, func(r Run) bool { return r.Finding != nil }))
	ahead := pipeline[T]{prepare: prepare}
	ahead.ctx, ahead.cancel = context.WithCancel(ctx)
	defer ahead.stop()
	first := 0 // the size after the first execution, which includes most of the shared data
	for i := 0; i < len(kept); i++ {
		if o.Progress != nil {
			o.Progress(i+1, len(kept))
		}
		switch i {
		case 1:
			first = bytes()
		case sampled:
			each := max(1, (bytes()-first)/(sampled-1))
			if room := sampled + max(0, largest-bytes())/each; room < len(kept) {
				kept = kept[:room]
			}
			if n := bytes() + (len(kept)-sampled)*each; n >= large && o.Large != nil {
				o.Large(n, len(kept))
			}
		}
		if i == len(kept) {
			break
		}
		var x T
		var err error
		if i <= alone {
			x, err = prepare(ctx, kept[i])
		} else {
			x, err = ahead.next(kept[i:])
		}
		if err == nil {
			err = add(x)
		}
		if cause := context.Cause(ctx); cause != nil {
			if i == 0 || errors.Is(cause, context.Canceled) {
				return Result{}, cause
			}
			return Result{i, LeftOut(all, kept[:i]), cause}, nil
		}
		if err != nil {
			return Result{}, err
		}
	}
	return Result{Shown: len(kept), Without: LeftOut(all, kept)}, nil
}

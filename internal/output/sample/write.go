package sample

import (
	"context"
	"errors"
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

// Write chooses runs and adds them one at a time, within the limits. bytes returns the size written
// so far. If the context ends, the partial output is kept, unless it is empty or the context was
// cancelled; then the error is the cause.
func Write(ctx context.Context, all []Run, o Options, bytes func() int, add func(Run) error) (Result, error) {
	kept := Choose(all, o.Limit)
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
		err := add(kept[i])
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

package sample

import (
	"context"
	"errors"
	"time"

	"molly/verify"
)

// Watch makes a search report its progress to the log, and then to its previous callback.
func (l *Log) Watch(o *verify.Options) {
	previous := o.Progress
	o.Progress = func(e verify.Event) {
		l.record(e)
		if previous != nil {
			previous(e)
		}
	}
}

// errEnough ends a search that has found enough counterexamples.
var errEnough = errors.New("counterexample limit reached")

// Search enumerates minimal counterexamples until it has enough to choose from. It leaves a quarter
// of the context's time for rendering. The error is any other reason for which the search ended
// early.
func (l *Log) Search(ctx context.Context, o verify.Options, search func(context.Context, verify.Options) (*verify.Verdict, error)) (*verify.Verdict, error) {
	if end, bounded := ctx.Deadline(); bounded {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, end.Add(-time.Until(end)/4))
		defer cancel()
	}
	ctx, enough := context.WithCancelCause(ctx)
	defer enough(nil)
	l.enough = func() { enough(errEnough) }
	o.All = true
	l.Watch(&o)
	v, err := search(ctx, o)
	if errors.Is(err, errEnough) {
		err = nil
	}
	return v, err
}

package meter

import (
	"context"
	"errors"
)

// ErrExhausted is the cause with which a context ends if its work exceeds a limit.
var ErrExhausted = errors.New("the work limit was exceeded")

type limitKey struct{}

// WithLimit returns a context that ends once its work exceeds a limit. The work also counts toward an
// outer meter. Unlike a timeout, the limit stops a computation at the same point in every run.
func WithLimit(parent context.Context, limit Work) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(context.WithValue(parent, limitKey{}, true))
	count := func(work Work) {
		limit -= work
		if limit < 0 {
			cancel(ErrExhausted)
		}
		Charge(parent, work)
	}
	return With(ctx, count), func() { cancel(nil) }
}

// Limited reports whether a context has a work limit. All work must then be counted, on one goroutine.
func Limited(ctx context.Context) bool { return ctx.Value(limitKey{}) != nil }

package meter

import (
	"context"
	"errors"
	"sync/atomic"
)

// ErrExhausted is the cause with which a context ends if its work exceeds a limit.
var ErrExhausted = errors.New("the work limit was exceeded")

type limitKey struct{}

// WithLimit returns a context that ends once its work exceeds a limit. The work also counts toward an
// outer meter. Unlike a timeout, the limit stops a computation at the same point in every run.
func WithLimit(parent context.Context, limit Work) (context.Context, context.CancelFunc) {
	return NewBudget(limit).Limit(parent)
}

// WithLimitCause is [WithLimit] with another cause than [ErrExhausted].
func WithLimitCause(parent context.Context, limit Work, cause error) (context.Context, context.CancelFunc) {
	return NewBudget(limit).limit(parent, cause, noOverdraft)
}

// Budget is a limit that several tasks of [Interleave] can share.
type Budget struct{ left atomic.Int64 }

// NewBudget returns a budget for some work.
func NewBudget(limit Work) *Budget {
	b := &Budget{}
	b.left.Store(limit)
	return b
}

// Lower leaves at most the given work.
func (b *Budget) Lower(left Work) { b.left.Store(min(b.left.Load(), left)) }

// Left returns the work that has not been spent.
func (b *Budget) Left() Work { return max(b.left.Load(), 0) }

// Limit is [WithLimit] for the work that is left of the budget.
func (b *Budget) Limit(parent context.Context) (context.Context, context.CancelFunc) {
	return b.limit(parent, ErrExhausted, noOverdraft)
}

// LimitWithOverdraft is like [Budget.Limit], but lets a task exceed the budget by some work, which can vary.
func (b *Budget) LimitWithOverdraft(parent context.Context, overdraft func() Work) (context.Context, context.CancelFunc) {
	return b.limit(parent, ErrExhausted, overdraft)
}

func noOverdraft() Work { return 0 }

func (b *Budget) limit(parent context.Context, cause error, overdraft func() Work) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(context.WithValue(parent, limitKey{}, true))
	count := func(work Work) {
		b.left.Add(-work)
		Charge(parent, work) // other tasks can spend the budget meanwhile
		if left := b.left.Load(); left < 0 && -left > overdraft() {
			cancel(cause)
		}
	}
	return With(ctx, count), func() { cancel(nil) }
}

// Limited reports whether a context has a work limit. All work must then be counted, on one goroutine.
func Limited(ctx context.Context) bool { return ctx.Value(limitKey{}) != nil }

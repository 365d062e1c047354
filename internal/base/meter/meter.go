// Package meter counts the work that a computation does under a context. Unlike a clock, the count
// is the same in every run, so decisions that depend on it are reproducible.
package meter

import "context"

// Work is an amount of computation. The unit is one step of the SAT solver.
type Work = int64

// Second is roughly the work of one second of CPU time.
const Second Work = 20_000_000

type key struct{}

// With returns a context whose work is passed to count instead of an outer meter. count runs on the
// goroutine that did the work, and may block it. If count is nil, the work is not counted.
func With(ctx context.Context, count func(Work)) context.Context {
	return context.WithValue(ctx, key{}, count)
}

// Counting returns a context whose work is also added to total.
func Counting(ctx context.Context, total *Work) context.Context {
	return With(ctx, func(work Work) {
		*total += work
		Charge(ctx, work)
	})
}

// Charge reports work to the context's meter, if it has one.
func Charge(ctx context.Context, work Work) {
	if count, _ := ctx.Value(key{}).(func(Work)); count != nil {
		count(work)
	}
}

// Package within makes computations cancelable that do not check a context.
package within

import "context"

// Context returns the result of compute, or the context's cause if that ends first. The computation
// then continues in the background, and its result is discarded. A panic in compute is raised again
// in the caller.
func Context[T any](ctx context.Context, compute func() T) (value T, err error) {
	type result struct {
		value    T
		panicked any
	}
	done := make(chan result, 1)
	go func() {
		var r result
		defer func() {
			r.panicked = recover()
			done <- r
		}()
		r.value = compute()
	}()
	select {
	case r := <-done:
		if r.panicked != nil {
			panic(r.panicked)
		}
		return r.value, nil
	case <-ctx.Done():
		return value, context.Cause(ctx)
	}
}

// Package readlog reports the files that a computation tries to read to an observer in its context.
package readlog

import "context"

type key struct{}

// Observe returns a context in which [Note] calls observer, possibly from several goroutines.
func Observe(ctx context.Context, observer func(path string)) context.Context {
	return context.WithValue(ctx, key{}, observer)
}

// Note reports a path on disk, which need not exist. Call it before the read, so that the observer
// cannot miss a change in between. ctx may be nil.
func Note(ctx context.Context, path string) {
	if ctx == nil {
		return
	}
	if observer, ok := ctx.Value(key{}).(func(string)); ok {
		observer(path)
	}
}

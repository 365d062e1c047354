// Package workclock lets a test reach a timeout after the same work on every machine.
//
// The clock of a [testing/synctest] bubble stands still during a computation, so a search in a bubble
// never times out. This package advances that clock as the search charges its work.
package workclock

import (
	"context"
	"math"
	"testing"
	"time"

	"molly/internal/base/meter"
)

// Context returns a context under which each [meter.Second] of work takes a second. Call it in a
// bubble.
func Context(t *testing.T) context.Context {
	ctx, release := meter.WithLimit(t.Context(), math.MaxInt64) // searches then count all their work
	t.Cleanup(release)
	return meter.With(ctx, func(work meter.Work) {
		time.Sleep(time.Duration(work) * (time.Second / time.Duration(meter.Second)))
	})
}

package awake

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestRunningTimeCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit = 5030 * time.Millisecond
		clock := NewClock(t.Context())
		ctx, cancel := WithTimeout(t.Context(), limit)
		defer cancel()
		<-ctx.Done()
		if now, cause := clock.Now(), context.Cause(ctx); now != limit || !errors.Is(cause, context.DeadlineExceeded) {
			t.Errorf("the context ended at %v with %v, want a timeout at %v", now, cause, limit)
		}
	})
}

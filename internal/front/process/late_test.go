package process

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestPrintingOutlastsATimeoutByTheGracePeriod(t *testing.T) {
	for _, left := range []time.Duration{-grace / 2, 0, time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			ctx, stop := context.WithTimeout(t.Context(), left)
			defer stop()
			late, cancel := Late(ctx)
			defer cancel()
			<-late.Done()
			took, cause := time.Since(start), context.Cause(late)
			if took != left+grace || !errors.Is(cause, context.DeadlineExceeded) {
				t.Errorf("with %v left, printing ends after %v with %v", left, took, cause)
			}
		})
	}
}

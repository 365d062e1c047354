package solver

import (
	"context"
	"errors"
	"testing"
	"time"
)

// The pigeonhole formula takes far longer to refute than any test may run, so the second query is
// answered only if cancellation stops the first.
func TestCancellationReleasesGophersat(t *testing.T) {
	const holes = 20
	var clauses [][]int
	for pigeon := range holes + 1 {
		var somewhere []int
		for hole := 1; hole <= holes; hole++ {
			somewhere = append(somewhere, pigeon*holes+hole)
			for other := range pigeon {
				clauses = append(clauses, []int{-(pigeon*holes + hole), -(other*holes + hole)})
			}
		}
		clauses = append(clauses, somewhere)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Millisecond)
	defer cancel()
	if _, err := runGophersat(ctx, holes*(holes+1), clauses); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("got %v, want cancellation", err)
	}
	if model, err := runGophersat(t.Context(), 2, [][]int{{1, 2}, {-1}}); err != nil || model[0] || !model[1] {
		t.Errorf("got %v, %v", model, err)
	}
}

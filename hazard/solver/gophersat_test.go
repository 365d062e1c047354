package solver

import (
	"errors"
	"testing"

	"molly/internal/base/meter"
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
	ctx, cancel := meter.WithLimit(t.Context(), 100*conflictWork)
	defer cancel()
	if _, err := runGophersat(ctx, holes*(holes+1), clauses); !errors.Is(err, meter.ErrExhausted) {
		t.Fatalf("runGophersat past a work limit: got %v, want %v", err, meter.ErrExhausted)
	}
	if model, err := runGophersat(t.Context(), 2, [][]int{{1, 2}, {-1}}); err != nil || model[0] || !model[1] {
		t.Errorf("the next runGophersat = %v, %v; want [false true], nil", model, err)
	}
}

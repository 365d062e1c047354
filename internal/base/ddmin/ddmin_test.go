package ddmin_test

import (
	"slices"
	"testing"

	"molly/internal/base/ddmin"
)

// Wherever a search stops, it tests nothing more, unwinds at once and returns a failing set.
func TestStoppedSearchEndsAtOnce(t *testing.T) {
	const events, depth = 8000, 13
	fails := func(kept []int) bool { return slices.Contains(kept, 17) && slices.Contains(kept, 7000) }
	for limit := range 30 {
		tests, polls := 0, 0
		search := ddmin.Search{
			Fails: func(kept []int) bool {
				tests++
				return fails(kept)
			},
			Stopped: func() bool {
				polls++
				return tests >= limit
			},
		}
		if kept := search.Narrow(events); tests != limit || polls > limit+depth || !fails(kept) {
			t.Errorf("limit %d: %d tests, %d polls, %d events kept", limit, tests, polls, len(kept))
		}
	}
}

package wording_test

import (
	"strings"
	"testing"

	"molly/internal/explain/wording"
)

func TestRepetitionsImplyNoFalseRound(t *testing.T) {
	for want, rounds := range map[string][]int{
		"":                   nil,
		"again @4, 5":        {4, 5},
		"again @4–6":         {4, 5, 6},
		"again @4, 6, 14":    {4, 6, 14},
		"again @4, 6, …, 12": {4, 6, 8, 10, 12},
		"again 5× in @4–13":  {4, 6, 8, 10, 13},
	} {
		if got := strings.ReplaceAll(wording.Labeler{}.Again(rounds), "\u00a0", " "); got != want {
			t.Errorf("%v: got %q, want %q", rounds, got, want)
		}
	}
}

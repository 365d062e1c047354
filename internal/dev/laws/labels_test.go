package laws

import (
	"testing"

	"molly/internal/dev/causes"
)

func TestLawLabels(t *testing.T) {
	overcounted := labelled(func(o *causes.Outcome) {
		for _, s := range o.Story.Steps {
			if r := s.Message().Redundancy; r != nil && r.Attempts > 1 && r.Group[0] == s {
				r.Attempts++
			}
		}
	})
	testTiered(t, Labels(), mutant{overcounted, "false attempts"})
}

package laws

import (
	"testing"

	"molly/internal/dev/causes"
	"molly/internal/explain/story"
)

func TestLawRenewals(t *testing.T) {
	// The derivation has the first renewal, however late its goal is.
	expired := renewed(func(o *causes.Outcome) {
		for i, s := range o.Story.Steps {
			for _, first := range o.Story.Index.Messages {
				if s.Kind == story.Message && first.Tuple.Relation == s.Tuple.Relation && first.Time == 1 {
					o.Story.Steps[i] = first
				}
			}
		}
	})
	testTiered(t, Renewals(), mutant{expired, "expired support"})
}

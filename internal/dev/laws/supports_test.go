package laws

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/viz/scene"
)

func TestLawSupports(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	emptied := supported(func(o *causes.Outcome) { o.Supports[0] = nil })
	testTiered(t, Supports(), mutant{emptied, "insufficient support"})
}

// In this program, two nodes choose to send the same tuple, and only one of them has that option.
func TestSupportsNameTheNodeThatChooses(t *testing.T) {
	for _, v := range Supports().trySeed(t.Context(), 208200000015).violations {
		t.Errorf("%s: %s", v.kind, v.detail)
	}
}

// In this program, the figure draws a lost copy of the message that the goal needs.
func TestLostCopyDoesNotStandForItsMessage(t *testing.T) {
	for _, v := range Supports().trySeed(t.Context(), 516).violations {
		t.Errorf("%s: %s", v.kind, v.detail)
	}
}

func TestSupportsRejectsFalseOutcomes(t *testing.T) {
	tier.Slow(t, "many random programs")
	for kind, edit := range map[string]func(*causes.Outcome){
		"insufficient support": func(o *causes.Outcome) { o.Supports[0] = nil },
		"needless message":     func(o *causes.Outcome) { o.Supports[0] = slices.Concat(o.Supports...) },
		"missing support":      func(o *causes.Outcome) { o.Supports = o.Supports[1:] },
		"false falsifier":      func(o *causes.Outcome) { o.Losses = nil },
		"false cut":            func(o *causes.Outcome) { o.Story.Outcome.Cut.Faults = []failure.Fault{} },
		"false delay":          func(o *causes.Outcome) { o.Story.Outcome.DelayedUntil = 0 },
		"smaller cut":          func(o *causes.Outcome) { o.Story.Outcome.Cut.Faults = nil },
		"necessary message":    func(o *causes.Outcome) { o.Story.Steps = nil },
		"silent omission": func(o *causes.Outcome) {
			o.Lineage.Items = slices.DeleteFunc(o.Lineage.Items, func(it scene.Item) bool {
				return it.Class != "goal root"
			})
		},
		"false redundancy": func(o *causes.Outcome) {
			for _, s := range o.Story.Steps {
				if s.Message().Redundancy != nil {
					s.Message().Redundancy.Needed = 0
				}
			}
		},
	} {
		if !supported(edit).Rejects(t.Context(), kind) {
			t.Errorf("the law does not report a %s", kind)
		}
	}
}

package laws

import (
	"testing"

	"molly/failure"
	"molly/internal/dev/tier"
)

func TestLawOneSemantics(t *testing.T) {
	tier.Slow(t, "many random programs")
	OneSemantics().Test(t, *firstSeed, *programs)
}

func TestOneSemanticsCanFail(t *testing.T) {
	forgetful := oneSemantics(func(sc failure.Scenario) failure.Scenario { return sc[:len(sc)/2] })
	for _, kind := range []string{"given run differs", "guided run differs"} {
		if !forgetful.Rejects(t.Context(), kind) {
			t.Errorf("no %q", kind)
		}
	}
}

package laws

import (
	"testing"

	"molly"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

func TestLawChosenBounds(t *testing.T) {
	tier.Slow(t, "many searches per program")
	ChosenBounds().Test(t, *firstSeed, *programs)
}

func TestChosenBoundsForRequests(t *testing.T) {
	law := ChosenBounds()
	testOnRequests(t, law, volume.Tiered(3, 40, 1000), law.evidence...)
}

func TestChosenBoundsCanFail(t *testing.T) {
	tier.Slow(t, "its law is slow too")
	hasty := chosenBounds(func(c *molly.Choice) {
		if proof := timedProof(c); proof != nil {
			proof.Recovery = 0
		}
		c.Verdict.Kind = verify.Certified
	})
	rejectsOnRequests(t, hasty, "false proof", "false pass")
}

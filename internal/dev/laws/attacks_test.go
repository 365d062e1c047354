package laws

import (
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/explain/story"
)

// Laws 9 and 20, for the figures of --without.
func TestLawAttacks(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	later := attacked(func(d *story.Decision) { d.Time++ })
	testTiered(t, Attacks(), mutant{later, "misplaced deciding step"})
}

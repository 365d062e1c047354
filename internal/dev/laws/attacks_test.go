package laws

import (
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/explain/story"
	"molly/verify/coverage"
)

// Laws 9 and 20, for the figures of --without.
func TestLawAttacks(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	later := attacked(func(d *story.Decision) { d.Time++ })
	testTiered(t, Attacks(), mutant{later, "misplaced deciding step"})
}

// Law 31.
func TestLawGuards(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	// Only the guards whose status is falsified stay decided, because each costs a search.
	falsified := func(isFalsified func(coverage.Status) bool, edit func(*coverage.Mutant)) Law {
		return guarded(func(m *coverage.Mutant) {
			if isFalsified(m.Status) {
				edit(m)
			} else {
				m.Status = coverage.Undecided
			}
		})
	}
	violates := func(s coverage.Status) bool { return s == coverage.Violates }
	needless := falsified(violates, func(m *coverage.Mutant) { m.Status = coverage.Survives })
	attacked := falsified(coverage.Status.Survived, func(m *coverage.Mutant) { m.Status = coverage.Violates })
	testTiered(t, Guards(), mutant{needless, "false needless guard"}, mutant{attacked, "false attack"})
}

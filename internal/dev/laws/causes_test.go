package laws

import (
	"testing"

	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
)

// Few of the general programs get stuck, but most protocols of requests can.
func TestLawCausesForRequests(t *testing.T) {
	tier.Slow(t, "draws each program")
	testOnRequests(t, everyProgram(Causes()), volume.Of(30, 2000), "wait")
}

func TestUnlinkedWaitsAreRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	unlinked := explained(func(e *causes.Explanation) {
		for _, wait := range e.Story.Waits {
			wait.Causes = nil
		}
		e.Story.Violated.Causes = nil
	})
	rejectsOnRequests(t, unlinked, "unconnected wait", "wait without its fault")
}

// In 5093, the conflict has a view of round 1. In 5987, it has a message of a crashed node to itself.
// In 6050, equal ignored messages would derive different tuples. In 628, a view is derived again.
// In 843, a message that triggers nothing displaces another from an aggregate.
func TestCausesOfPastFailures(t *testing.T) {
	for _, seed := range []uint64{628, 843, 5093, 5987, 6050} {
		for _, v := range Causes().trySeed(t.Context(), seed).violations {
			t.Errorf("seed %d: %s: %s", seed, v.kind, v.detail)
		}
	}
}

// Only a view can appear again in the round of the violation.
func TestPostdatedWriteIsRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	postdated := explained(func(e *causes.Explanation) {
		violated := e.Story.Violated
		for _, s := range e.Story.Steps {
			write := s.Kind == story.Gain && s.Change().Old == nil && e.Story.IsStored(s.Tuple.Relation)
			if write && s.Conflict && violated.Relation == e.Run.Program().Never {
				s.Time, s.Tuple.Time = violated.Time, violated.Time
			}
		}
	})
	if !postdated.Rejects(t.Context(), "false step") {
		t.Error("a write that is shown in a later round is accepted")
	}
}

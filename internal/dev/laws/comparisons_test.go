package laws

import (
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
)

func TestLawComparisons(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	later := compared(func(d *story.Decision) { d.Time++ })
	testTiered(t, Comparisons(), mutant{later, "step does not decide"})
}

// In 486, only one run derives a tuple of round 1 from an input. In 855, a pause joins the messages of two
// steps. In 963, the changed rule is that of post.
func TestComparisonsOfPastFailures(t *testing.T) {
	tier.Slow(t, "runs many versions of each program")
	for _, seed := range []uint64{486, 855, 963} {
		for _, v := range Comparisons().trySeed(t.Context(), seed).violations {
			t.Errorf("seed %d: %s: %s", seed, v.kind, v.detail)
		}
	}
}

// In these protocols, the changed rule is often several messages away from the violation.
func TestLawComparisonsForRequests(t *testing.T) {
	tier.Slow(t, "runs many versions of each program")
	law := Comparisons()
	check := law.check
	law.check = func(t *trial) {
		t.checked("program") // even if no constant changes its result
		check(t)
	}
	testOnRequests(t, law, volume.Of(30, 2000), "deciding step", "rerun")
}

func TestFalseDecisionsAreRejected(t *testing.T) {
	tier.Slow(t, "runs many versions of each program")
	for problem, edit := range map[string]func(*story.Decision){
		"misplaced deciding step": func(d *story.Decision) { d.Node = "elsewhere" },
		"false difference":        func(d *story.Decision) { d.Fix = d.Fixed.Index.Messages },
		"false trigger":           func(d *story.Decision) { d.Triggers = d.Bug },
		"empty decision":          func(d *story.Decision) { d.Bug, d.Fix, d.Refusal, d.BugRefusal = nil, nil, nil, nil },
	} {
		if !compared(edit).Rejects(t.Context(), problem) {
			t.Errorf("no broken decision is rejected with %q", problem)
		}
	}
}

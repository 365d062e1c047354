package laws

import (
	"slices"
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/explain/outline"
)

func TestLawOutlines(t *testing.T) {
	tier.Slow(t, "many random programs")
	Outlines().Test(t, *firstSeed, *programs)
}

func TestBrokenOutlinesAreRejected(t *testing.T) {
	tier.Slow(t, "draws each program")
	each := func(edit func(*outline.Outline, *outline.Milestone)) func(*outline.Outline) {
		return func(o *outline.Outline) {
			for _, m := range o.Milestones {
				edit(o, m)
			}
		}
	}
	for problem, edit := range map[string]func(*outline.Outline){
		"missing tuple": func(o *outline.Outline) {
			o.Milestones = slices.DeleteFunc(o.Milestones, func(m *outline.Milestone) bool { return !m.Conflict })
		},
		"false tuple":      func(o *outline.Outline) { clear(o.Until) },
		"missing conflict": each(func(_ *outline.Outline, m *outline.Milestone) { m.Conflict = false }),
		"misplaced step":   each(func(_ *outline.Outline, m *outline.Milestone) { m.Time++ }),
		"false loss":       each(func(_ *outline.Outline, m *outline.Milestone) { m.Lost = m.Messages }),
		"no ancestor":      each(func(o *outline.Outline, m *outline.Milestone) { m.Messages = o.Story.Index.Messages }),
	} {
		if !outlined(edit).Rejects(t.Context(), problem) {
			t.Errorf("no broken outline is rejected with %q", problem)
		}
	}
}

// In this program, a delayed message also arrives on time.
func TestOutlineOfATimelyCopy(t *testing.T) {
	for _, v := range Outlines().trySeed(t.Context(), 3107).violations {
		t.Errorf("%s: %s", v.kind, v.detail)
	}
}

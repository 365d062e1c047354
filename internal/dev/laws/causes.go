package laws

import (
	"slices"
	"strings"

	"molly/internal/base/meter"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// Causes is the law that the cause and the diagrams of a violation are true and complete. Each
// message, change and absence that they show is in the run, at that node and round and in that order.
// Each stated reason is one for which the rule fails, and each fault has the stated effect.
// No wait, confirmed or not, is for a tuple that its node has, or calls a value missing that is too large.
// Before folding, the cause has every message, change, input and fault up to the violation.
// The slice of a long run is closed, and the waits of a stuck run lead to its faults.
func Causes() Law { return explained(func(*causes.Explanation) {}) }

// explained is [Causes] for explanations that a function has edited.
func explained(edit func(*causes.Explanation)) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		for _, sc := range t.scenariosToExplain(s) {
			height := pick(t.Rand, 0.0, 1)
			e := must(causes.Explain(t.ctx, s.Question, sc, height, t.waitsWork()))
			if e == nil {
				continue
			}
			edit(e)
			t.checked("violation")
			if slices.ContainsFunc(e.Story.All(), func(s *story.Step) bool { return s.Kind == story.Message }) {
				t.checked("messages")
			}
			if slices.ContainsFunc(e.Story.All(), func(s *story.Step) bool { return s.Kind == story.Refusal }) {
				t.checked("refusal")
			}
			for _, s := range e.Story.All() {
				switch {
				case s.Still().Rival != nil:
					t.checked("rewritten key")
				case s.Kind == story.Lack:
					t.checked("state behind a guard")
				case s.Kind == story.Prepare:
					t.checked("held message")
				case s.Message().Arrives > s.Message().Delivery.Time:
					t.checked("buffered message")
				case s.Refusal().Underway != nil:
					t.checked("message underway")
				case s.Guard != nil && s.Guard.Option != nil:
					t.checked("option not taken")
				}
			}
			t.tallyClaims(e.Story)
			if e.Sliced.Omitted > 0 {
				t.checked("slice")
			}
			if e.Story.Waits != nil {
				t.checked("wait")
			}
			if e.Story.Loop != nil {
				t.checked("loop")
			}
			if slices.ContainsFunc(e.Story.Lines, func(l *story.Line) bool { return l.Again != nil }) {
				t.checked("repetition")
			}
			for _, p := range e.Check(t.ctx) {
				t.fail(p.Kind, "%s\nunder %v\n%s", p.Detail, sc, strings.TrimSpace(e.Cause.Text()))
			}
		}
	}
	return Law{
		check: check, violated: true, decides: 0.5, evidence: []string{"violation", "messages", "slice", "wait"},
		share: 1.6, // a third of the programs have no violation
	}
}

func (t *trial) tallyClaims(told *story.Story) {
	for _, s := range told.All() {
		if s.Refusal().Withholds != nil {
			t.checked("withheld tuple")
		}
		if s.Change().Unstored {
			t.checked("unstored tuple")
		}
		if s.Refusal().Wait.Test == waits.Unconfirmed {
			t.checked("unconfirmed wait")
		}
		if s.Guard != nil && s.Guard.Actual != nil {
			t.checked("wait with another value")
		}
	}
}

// waitsWork is mostly enough only for a run whose state repeats. Each figure follows a growing run again,
// for a thousand rounds, and a cause must also be true if its tests end early.
func (t *trial) waitsWork() meter.Work {
	if t.IntN(10) == 0 && tier.RunsSlow() {
		return waits.DefaultWork
	}
	return waits.DefaultWork / 200
}

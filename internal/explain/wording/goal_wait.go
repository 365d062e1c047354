package wording

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// endOfWait writes a goal that is the end of a wait, in terms of the tuple that waits.
func (w Labeler) endOfWait() (text string, isWait bool) {
	wait, ends := w.waitOfGoal()
	if !ends {
		return "", false
	}
	return w.Word("Goal: the wait "+wait+" ends", "¬"+wait) + w.deadline(), true
}

// waitOfGoal writes the tuple whose end is the goal, or reports that the goal is another.
func (w Labeler) waitOfGoal() (text string, ends bool) {
	tuple, ends := w.Index.EndedWait(w.Outcome.Tuples[0])
	if !ends {
		return "", false
	}
	return strings.Join(w.claims([]story.Claim{{Fact: tuple, Holds: true}}), ""), true
}

// longWait writes how a counterexample violates a transient declaration.
func longWait(q datalog.Property, v *story.Verdict) string {
	text := "a wait of " + q.Name
	switch {
	case v.Permanent:
		return text + " never ends"
	case q.Transient.Bounded:
		return text + " outlasts the faults by more than " + numeral.Count(q.Transient.Within, "round")
	}
	return fmt.Sprint(text, " has not ended by round\u00a0", v.Counterexample.EOT())
}

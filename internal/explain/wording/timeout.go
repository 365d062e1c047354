package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// A timer has no name in the source, so a timeout is named after what its rule derives.

// TimesOut describes a Timeout.
func (p Prose) TimesOut(s *story.Step) string {
	timeout := s.Timeout()
	text := "times out after " + numeral.Count(timeout.Waited, "round")
	if len(timeout.Derives) == 0 {
		return text + " (timer for " + p.name(timeout.Timer) + ")"
	}
	p.mark = "" // the phrase has no object that others could share
	var views []string
	for _, f := range timeout.Derives {
		if !p.stated[timeless(f)] {
			views = append(views, p.tuple(f, s.Node))
		}
	}
	if views == nil { // other steps of the line derive them
		return text
	}
	if p.Short {
		views = asSets(views, smallestSet)
	}
	return text + " and derives " + numeral.And(views)
}

// timeout writes the label of a Timeout, whose next step shows its effect. It names the messages that the timer
// awaits. It names the view that it derives only if its node has different timeouts, or if it ends some work.
func (w Labeler) timeout(s *story.Step) string {
	timeout := s.Timeout()
	subject := w.Relation(timeout.Timer)
	if len(timeout.Derives) == 1 {
		subject = w.Tuple(timeout.Derives[0], s.Node)
	}
	isOwnStep := func(other *story.Step) bool {
		return other.Kind == story.Gain && !w.Look(other).Hidden && other.Tuple.Equal(timeout.Derives[0])
	}
	hasName := len(timeout.Derives) == 1 && !slices.ContainsFunc(w.Steps, isOwnStep)
	isDuration := w.panel != nil && w.panel.IsDuration(s)
	switch {
	case w.Neutral:
		return fmt.Sprintf("Δt = %d → %s", timeout.Waited, subject)
	case isDuration && hasName:
		return subject
	case isDuration:
		return "timer expires"
	case hasName && w.hasOtherTimeout(s):
		return "timeout: " + subject
	case timeout.Awaited != nil:
		return "timeout: no\u00a0" + strings.Join(w.relations(timeout.Awaited), " or ")
	}
	return "timeout"
}

// hasOtherTimeout reports whether the node of a Timeout has one of another timer, or for other values.
func (w Labeler) hasOtherTimeout(s *story.Step) bool {
	sameTuple := func(a, b datalog.Fact) bool { return timeless(a) == timeless(b) }
	return slices.ContainsFunc(w.Steps, func(other *story.Step) bool {
		isSame := other.Timeout().Timer == s.Timeout().Timer && slices.EqualFunc(other.Timeout().Derives, s.Timeout().Derives, sameTuple)
		return other.Kind == story.Timeout && other.Node == s.Node && !isSame
	})
}

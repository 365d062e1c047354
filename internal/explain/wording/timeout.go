package wording

import (
	"fmt"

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

// timeout writes the label of a Timeout. It has no room for several tuples.
func (w Labeler) timeout(s *story.Step) string {
	if w.panel != nil && !w.Neutral {
		return w.panelTimeout(s)
	}
	timeout := s.Timeout()
	subject := w.Relation(timeout.Timer)
	if len(timeout.Derives) == 1 {
		subject = w.Tuple(timeout.Derives[0], s.Node)
	}
	return w.Word("timeout for ", fmt.Sprintf("Δt = %d → ", timeout.Waited)) + subject
}

package causes

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/explain/outline"
	"molly/internal/explain/story"
)

// An arrow in an outline claims that its message triggers the step of its row, in the round of that row.

// triggers checks that a step which only waits for a timer cites no message that it does not read.
func (c outlineChecker) triggers(m *outline.Milestone) {
	if m.Deciding || slices.ContainsFunc(m.Steps, func(s *story.Step) bool { return !c.awaitsTimer(s) }) {
		return
	}
	for _, message := range m.Messages {
		if !slices.ContainsFunc(m.Steps, func(s *story.Step) bool { return c.reads(s, message) }) {
			c.report("false trigger", "a timer triggers %v at time %d, not %s", m.Nodes, m.Time, c.text(message.Tuple))
		}
	}
}

// awaitsTimer reports whether a timeout, or a counter of rounds, comes after all other premises of a step.
func (c outlineChecker) awaitsTimer(s *story.Step) bool {
	timer, other := 0, 0
	for _, cause := range c.Story.Basis(s) {
		if time := max(cause.Time, cause.Tuple.Time); cause.Kind == story.Timeout || c.Story.IsTick(cause.Step) {
			timer = max(timer, time)
		} else {
			other = max(other, time)
		}
	}
	return timer > other
}

// reads reports whether a step has an event as a premise, directly or from a queue.
func (c outlineChecker) reads(s, event *story.Step) bool {
	is := func(premise *story.Step) bool {
		return premise != nil && (premise == event || premise.Trigger == event)
	}
	return is(s.Trigger) || slices.ContainsFunc(c.Story.Basis(s), func(cause story.Cause) bool { return is(cause.Step) })
}

// dates checks that the text has the round of each message whose row would suggest another round or value.
func (c outlineChecker) dates(m *outline.Milestone, text string) {
	text = strings.Join(strings.Fields(text), " ")
	for _, s := range m.Messages {
		want := fmt.Sprint("sent at ", s.Time)
		switch {
		case s.Node == s.To || len(m.Messages) > story.LargestGroup:
			continue
		case c.isOverwritten(s):
			want += ", before the write"
		case s.Message().Arrives == m.Time:
			continue
		}
		if !strings.Contains(text, want) {
			c.report("undated message", "%s at time %d lacks %q", c.text(s.Tuple), m.Time, want)
		}
	}
}

// isOverwritten reports whether the outline replaces a premise of a message in the round of sending, on
// another message.
func (c outlineChecker) isOverwritten(message *story.Step) bool {
	for _, m := range c.summary.Milestones {
		for _, write := range m.Steps {
			old := write.Change().Old
			if write.Kind != story.Gain || old == nil || write.Node != message.Node || write.Time != message.Time {
				continue
			}
			readsOld, onMessage, sharesEvent := false, false, false
			for _, cause := range c.Story.Basis(message) {
				readsOld = readsOld || (cause.Kind == story.Gain && c.text(cause.Tuple) == c.text(*old))
			}
			for _, cause := range c.Story.Basis(write) {
				onMessage = onMessage || cause.Kind == story.Message
				sharesEvent = sharesEvent || (!cause.IsChange() && c.reads(message, cause.Step))
			}
			if readsOld && onMessage && !sharesEvent {
				return true
			}
		}
	}
	return false
}

// requests checks that no node replies to a broadcast of which the outline has only the other messages.
func (c outlineChecker) requests() {
	var cited []*story.Step
	for _, m := range c.summary.Milestones {
		cited = append(cited, m.Messages...)
	}
	for _, reply := range cited {
		events := slices.DeleteFunc(slices.Clone(c.Story.Basis(reply)), func(cause story.Cause) bool {
			return cause.IsChange() && cause.Tuple.Time < reply.Time
		})
		if len(events) != 1 || events[0].Kind != story.Message || events[0].Node == events[0].To {
			continue
		}
		request := events[0].Step
		isSibling := func(s *story.Step) bool {
			return s.Node == request.Node && s.Time == request.Time && c.Story.Index.SamePayload(s, request)
		}
		if !slices.Contains(cited, request) && slices.ContainsFunc(cited, isSibling) {
			c.report("missing request", "%s replies to %s, which has no arrow", reply.Node, c.text(request.Tuple))
		}
	}
}

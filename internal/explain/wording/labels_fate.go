package wording

import (
	"fmt"
	"strings"

	"molly/internal/explain/story"
)

// Fate writes what happens to a message, or returns "" if it is read on time.
func (w Labeler) Fate(s *story.Step) string {
	return strings.Trim(w.delivery(s)+", "+w.Buffering(s), ", ")
}

// Buffering writes what happens to a message at a paused receiver, or returns "".
func (w Labeler) Buffering(s *story.Step) string {
	switch {
	case s.Message().Unread:
		return w.Word("buffered, then lost", "|| ×")
	case s.Buffered():
		return w.Word("buffered", "||")
	}
	return ""
}

// delivery writes what the network does to a message, or returns "".
func (w Labeler) delivery(s *story.Step) string {
	switch d := s.Message().Delivery; {
	case d.Lost && len(w.Look(s).Again) > 0:
		return fmt.Sprintf("%s×%d", w.Word("lost ", "× "), len(w.Look(s).Again)+1)
	case d.Lost:
		return w.Word("lost", "×")
	case d.AfterEnd || d.Time > w.Run.EOT():
		return w.Word("after the end", "@∞")
	case d.Copy:
		return fmt.Sprintf("%s@%d", w.Word("again ", "+"), d.Time)
	case s.Delayed():
		return fmt.Sprintf("%s@%d", w.Word("late ", ""), d.Time)
	}
	return ""
}

// repetition returns the mark of a step that recurs, with a leading space, or "". A lost message has its
// number in its fate.
func (w Labeler) repetition(s *story.Step) string {
	switch {
	case !w.Charted && w.Look(s).Period > 0 && !w.Look(s).Varies:
		return w.Word(" (loop: "+Every(w.Look(s).Period)+")",
			fmt.Sprintf(" (@%d, %d, …)", s.Time, s.Time+w.Look(s).Period))
	case s.Message().Delivery.Lost && len(w.Look(s).Again) > 0 && w.Look(s).Varies:
		return " …"
	case (!w.Charted && !w.Paneled) || len(w.Look(s).Again) == 0 || s.Message().Delivery.Lost:
		return ""
	case w.Look(s).Varies:
		return fmt.Sprintf(" …\u00a0×%d", len(w.Look(s).Again)+1)
	}
	return fmt.Sprintf(" ×%d", len(w.Look(s).Again)+1)
}

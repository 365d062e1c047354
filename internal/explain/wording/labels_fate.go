package wording

import (
	"fmt"
	"strconv"
	"strings"

	"molly/internal/base/numeral"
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
	case d.Lost && len(w.Look(s).Again) > 0 && w.Paneled && !w.Neutral:
		return "lost " + w.rounds(s)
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

// repetition returns the end of the label of a step that recurs, or "". A lost message has its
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
	case w.Paneled && !w.Neutral && w.Look(s).Varies:
		return ", …, " + w.rounds(s)
	case w.Paneled && !w.Neutral:
		return ", " + w.rounds(s)
	case w.Look(s).Varies:
		return fmt.Sprintf(" …\u00a0×%d", len(w.Look(s).Again)+1)
	}
	return fmt.Sprintf(" ×%d", len(w.Look(s).Again)+1)
}

// rounds writes when a step and its repetitions occur.
func (w Labeler) rounds(s *story.Step) string {
	const mostListed = 3
	again := w.Look(s).Again
	period, isRegular := again[0].Time-s.Time, true
	listed := []string{strconv.Itoa(s.Time)}
	for i, later := range again {
		isRegular = isRegular && later.Time == s.Time+(i+1)*period
		listed = append(listed, strconv.Itoa(later.Time))
	}
	until := " until round\u00a0" + listed[len(again)]
	switch {
	case len(listed) <= mostListed:
		return "in rounds\u00a0" + numeral.And(listed)
	case isRegular:
		return Every(period) + until
	}
	return numeral.Count(len(listed), "time") + until
}

// period names the timer that repeats a message, after a comma, or returns "". A lost message has no
// such note, because it would seem to be about the loss.
func (w Labeler) period(s *story.Step) string {
	period := w.Index.Period(s)
	if period == 0 || w.Neutral || s.Lost() || (!w.Paneled && !w.Charted) {
		return ""
	}
	return ", sent " + Every(period)
}

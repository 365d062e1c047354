package wording

import (
	"fmt"
	"slices"
	"strconv"

	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// Repetition describes the later moments for which a line stands, or returns "".
func (p Prose) Repetition(l *story.Line) string {
	var times []int
	for _, later := range l.Again {
		times = append(times, later.Time)
	}
	switch {
	case times != nil && l.Varies:
		return "likewise " + describeTimes(l.Time, times) + ", " + p.ending(l.Moment, l.Again[len(l.Again)-1])
	case times != nil:
		return "again " + describeTimes(l.Time, times)
	}
	for _, later := range slices.Backward(l.Turns) {
		if l.Varies && later.Time < p.Violated.Time {
			return p.ending(l.Moment, later)
		}
	}
	return ""
}

// ending names the new tuples of the last moment of a series whose numbers change.
func (p Prose) ending(first, last *story.Moment) string {
	var texts []string
	for _, group := range p.broadcasts(last.Steps) {
		s := group[0]
		if (s.Kind != story.Gain && s.Kind != story.Message) ||
			s.Counterpart(first, false) != nil || s.Counterpart(first, true) == nil {
			continue
		}
		tuple := s.Tuple
		if len(receivers(group)) > 1 {
			tuple = facts.Unlocated(tuple)
		}
		if s.Kind == story.Message {
			texts = append(texts, p.payload(tuple, s.To))
		} else {
			texts = append(texts, p.tuple(tuple, s.Node))
		}
	}
	if texts == nil || len(texts) > story.LargestGroup {
		return "with other numbers"
	}
	return "ending with " + numeral.And(texts)
}

// describeTimes writes the rounds in which something recurs after a first time.
func describeTimes(first int, times []int) string {
	period, regular := times[0]-first, len(times) > 2
	var texts []string
	for i, time := range times {
		regular = regular && time == first+(i+1)*period
		texts = append(texts, strconv.Itoa(time))
	}
	switch {
	case regular:
		return fmt.Sprintf("%s until time %d", Every(period), times[len(times)-1])
	case len(times) == 1:
		return "at time " + texts[0]
	}
	return "at times " + numeral.And(texts)
}

// Every writes a period.
func Every(period int) string {
	if period == 1 {
		return "every round"
	}
	return fmt.Sprintf("every %d rounds", period)
}

package story

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
)

// sameStep returns the occurrence of a message or change in another round, or nil.
func (t *teller) sameStep(s *Step, time int) *Step {
	if s.Kind == Message {
		for _, m := range t.arrivals[arrival{s.Node, keyOf(at(s.Tuple, time+1))}] {
			if m.Time == time && m.Faults == nil && !m.Lost() && !m.Late() {
				return m
			}
		}
	}
	if !s.IsChange() || s.Discarded {
		return nil
	}
	tuple := at(s.Tuple, s.Tuple.Time+time-s.Time)
	switch now, before := t.find(tuple), t.find(at(tuple, tuple.Time-1)); {
	case s.Kind == Gain && now != nil && before == nil:
		return t.gain(now[0])
	case s.Kind == Loss && now == nil && before != nil && tuple.Time <= t.run.EOT():
		return t.loss(before[0])
	}
	return nil
}

// period returns the number of rounds after which a step repeats until the run ends, or 0. The step
// must occur three times, or twice in the same state, because two occurrences alone may be a single retry.
func (t *teller) period(s *Step) int {
	if s.Kind == Handle {
		s = s.Trigger
	}
	for period := 1; period < t.run.EOT() && t.sameStep(s, s.Time) == s; period++ {
		first, last := t.extent(s, period)
		if last+period >= t.run.EOT() && last > max(first, t.lastEvent()) &&
			(last-first > period || t.sameState(first+1, last+1)) && t.isRegular(s, period) {
			return period
		}
	}
	return 0
}

// isRegular reports whether the rounds with and without a step follow a period from the step on.
func (t *teller) isRegular(s *Step, period int) bool {
	for time := s.Time; time+period < t.run.EOT(); time++ {
		if (t.sameStep(s, time) == nil) != (t.sameStep(s, time+period) == nil) {
			return false
		}
	}
	return true
}

// extent returns the first and last round of an unbroken series of a step.
func (t *teller) extent(s *Step, period int) (first, last int) {
	first, last = s.Time, s.Time
	for t.sameStep(s, first-period) != nil {
		first -= period
	}
	for t.sameStep(s, last+period) != nil {
		last += period
	}
	return first, last
}

// sameState reports whether the nodes store and receive the same tuples in two rounds.
func (h *history) sameState(a, b int) bool {
	for r := range datalog.RelID(len(h.stored)) {
		if !h.stored[r] && !h.sent[r] {
			continue
		}
		pattern := datalog.Fact{Relation: r, Args: make([]datalog.Value, h.program.Relations[r].Arity())}
		if slices.CompareFunc(h.find(at(pattern, a)), h.find(at(pattern, b)), h.compareFacts) != 0 {
			return false
		}
	}
	return true
}

// addLoops selects one turn of the steps that keep a refused message coming back.
func (t *teller) addLoops() {
	for _, s := range t.story.Steps {
		if s.Kind != Refusal || s.Trigger == nil {
			continue
		}
		first := cmp.Or(s.Trigger.Trigger, s.Trigger)
		period := t.period(first)
		next := t.sameStep(first, first.Time+period)
		if period == 0 || next == nil {
			continue
		}
		for work := []*Step{next}; len(work) > 0; work = work[1:] {
			for _, c := range t.readsOf(work[0]).causes {
				earlier := t.sameStep(c.Step, c.Time-period)
				inTurn := first.Time < c.Time && c.Time <= work[0].Time && (earlier == nil || !earlier.selected)
				if inTurn && !c.essential && !t.isTick(c.Step) && t.period(c.Step) > 0 {
					t.link(&t.story.Violated.Causes, Cause{Step: c.Step, Absence: true})
					c.essential = true
					work = append(work, c.Step)
				}
			}
		}
	}
}

// markLoops gives the repeating steps of a stuck run their period, and hides their later turns.
func (t *teller) markLoops() {
	if !t.progress() {
		return
	}
	for _, s := range t.story.Steps {
		broadcast := func(m *Step) bool {
			return m.essential && m.Kind == Message && s.Kind == Message && m.Node == s.Node &&
				m.Time == s.Time && t.samePayload(m, s)
		}
		if s.Hidden || s.Kind == Handle || s.received || !s.essential &&
			!slices.ContainsFunc(t.story.Steps, broadcast) {
			continue
		}
		period := t.period(s)
		if period == 0 || t.sameStep(s, s.Time+period) == nil {
			continue
		}
		s.Period = period
		for time := s.Time + period; time < t.run.EOT(); time += period {
			if later := t.sameStep(s, time); later.selected && !later.essential {
				later.Hidden = true
			}
		}
	}
}

func (s *Step) every() string {
	if s.Period == 1 {
		return "every round"
	}
	return fmt.Sprintf("every %d rounds", s.Period)
}

// loop returns the mark of a step that repeats, with a leading space, or "".
func (w Wording) loop(s *Step) string {
	if s.Period == 0 {
		return ""
	}
	return w.Word(" (loop: "+s.every()+")", fmt.Sprintf(" (@%d, %d, …)", s.Time, s.Time+s.Period))
}

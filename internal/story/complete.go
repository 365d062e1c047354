package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// maxCompletions limits the runs that test whether the selected messages suffice.
const maxCompletions = 40

// stream is the messages of one relation on one link.
type stream struct {
	relation datalog.RelID
	from, to string
}

func streamOf(m *Step) stream { return stream{m.Tuple.Relation, m.Node, m.To} }

// Complete finds the steps without which the story's messages alone do not lead to the violation,
// and reports whether it has found all. A derivation lacks the messages that only prevent other
// steps, such as the heartbeats that keep a timer from expiring. The steps are hidden, and are not
// added to [Story.Steps].
func (s *Story) Complete() (preventing []*Step, suffices bool) {
	t, known := s.teller, len(s.Steps)
	suffices = t.addPreventing()
	preventing, s.Steps = slices.Clone(s.Steps[known:]), s.Steps[:known]
	for _, step := range preventing {
		step.Hidden, step.Level, step.selected = true, s.MaxLevel(), false
	}
	return preventing, suffices
}

func (t *teller) addPreventing() bool {
	needed := map[stream]int{}
	for range maxCompletions {
		m, suffices := t.missingMessage()
		if m == nil {
			return suffices
		}
		t.include(m)
		needed[streamOf(m)]++
		for _, other := range t.messages { // adding a long stream one by one would take a run per round
			if needed[streamOf(m)] > 2 && streamOf(other) == streamOf(m) && other.Arrives <= t.story.Violated.Time {
				t.include(other)
			}
		}
	}
	return false
}

// missingMessage repeats the run with only the selected messages. If the violation disappears, it
// returns the message that makes the difference, or nil if there is no single one.
func (t *teller) missingMessage() (missing *Step, suffices bool) {
	selected := map[arrival]bool{}
	for _, m := range t.messages {
		if m.selected {
			selected[arrival{m.Node, keyOf(at(m.Tuple, m.Time))}] = true
		}
	}
	run, err := t.run.Restricted(t.ctx, func(m eval.Message) bool {
		tuple, _ := t.source(datalog.Fact{Relation: m.Relation, Args: m.Args, Time: m.Sent})
		return selected[arrival{m.From.Text(), keyOf(tuple)}]
	})
	if err != nil {
		return nil, false
	}
	start := compare(t.history, newHistory(t.ctx, run, t.schema)).ofViolation(t.story.Violated)
	for _, link := range slices.Backward(start.links()) {
		if link.side != 0 {
			continue
		}
		if m := t.stepOn(link); m != nil && m.Kind == Message && !m.selected {
			return m, false
		}
	}
	return nil, start == nil
}

package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/facts"
)

// pattern is what a cause states about a moment, with its numbers taken out. Moments with equal
// patterns read the same.
type pattern struct {
	shape   string
	numbers []int
	// own is how many of the numbers are those of the steps and receipts. The others are of the state that they read.
	own    int
	faulty bool // it has a fault or an input
	// disturbed means that it has a fault. Faults stop, so unlike inputs they are no part of a loop.
	disturbed bool
}

func (p pattern) text() string { return fmt.Sprint(p.shape, p.numbers) }

// patternWriter collects a pattern.
type patternWriter struct {
	index   *Index
	shape   strings.Builder
	numbers []int
}

func (b *builder) patternOf(m *Moment) pattern {
	w := &patternWriter{index: b.Index}
	w.words(m.Restarts)
	for _, message := range m.Received {
		w.words("from", message.Node, message.Message().Delivery.Copy, message.Delayed(), message.Buffered())
		w.tuples(message.Tuple)
		w.waiting(b.Deferred(facts.At(message.Tuple, m.Time)))
	}
	for _, s := range m.Steps {
		w.step(s)
	}
	own := len(w.numbers)
	for _, read := range b.story.Background(m) {
		w.words("reads", read.Holds)
		w.tuples(read.Fact)
	}
	p := pattern{shape: w.shape.String(), numbers: w.numbers, own: own}
	for _, s := range m.Steps {
		for _, f := range s.Faults {
			p.faulty = true
			p.disturbed = p.disturbed || f.Kind != failure.Input
		}
	}
	return p
}

func (w *patternWriter) words(list ...any) { fmt.Fprintln(&w.shape, list...) }

func (w *patternWriter) values(list ...datalog.Value) {
	for _, v := range list {
		if v.Type() == datalog.Integer {
			w.numbers = append(w.numbers, int(v.Number()))
			w.shape.WriteByte('#')
		} else {
			w.shape.WriteString(v.String())
		}
	}
}

func (w *patternWriter) tuples(list ...datalog.Fact) {
	for _, f := range list {
		w.words(f.Relation)
		w.values(f.Args...)
	}
}

// NamedWaiting is the most messages of a queue that a step names. It counts the others.
const NamedWaiting = 2

func (w *patternWriter) waiting(messages []datalog.Fact) {
	w.tuples(messages[:min(len(messages), NamedWaiting)]...)
	w.values(datalog.Int(int64(len(messages))))
}

func (w *patternWriter) step(s *Step) {
	w.words(s.Kind, s.Node, s.To, s.IsChosen(), s.Refusal().Ignored)
	w.words(s.Still().Overrides, s.Still().Rival != nil, s.Change().Defaulted, s.Change().Restored)
	w.tuples(s.Subject())
	w.waiting(s.Handle().Before)
	w.values(datalog.Int(int64(s.Timeout().Waited)))
	w.words(s.Timeout().Timer)
	w.tuples(s.Timeout().Derives...)
	if s.Change().Old != nil {
		w.tuples(*s.Change().Old)
	}
	if premise, deleted := w.index.DeletedOn(s); deleted {
		w.tuples(premise)
	}
	for _, g := range s.guards() {
		w.guard(g)
	}
	m := s.Message()
	switch {
	case s.Kind == Fault:
		w.words(s.Faults[0].Kind, s.Faults[0].Until, s.Faults[0].Step, s.Faults[0].Node)
	case s.Kind == Input:
		w.words(s.Deletes())
	case s.Kind == Handle, s.Refusal().Ignored:
		w.words(cmp.Or(s.Trigger.Trigger, s.Trigger).Node)
	case m.Delivery.Lost:
		w.words("lost", m.Delivery.Taken.Kind == failure.Crash, m.Delivery.Taken.Kind == failure.Outage)
	case s.Late(), m.Delivery.Copy:
		w.words("late", m.Delivery.Copy, s.Delayed(), s.Buffered(), m.Unread, w.index.Ahead(s) != nil)
		w.values(datalog.Int(int64(m.Arrives)))
		if s.Delayed() && s.Buffered() {
			w.values(datalog.Int(int64(m.Delivery.Time)))
		}
	case s.Change().Discarded:
		w.words("discarded", s.Time)
	}
}

func (w *patternWriter) guard(g *facts.Guard) {
	w.words(g.Kind, g.Keeps, g.Source())
	w.tuples(g.Tuple)
	w.values(slices.Concat(g.Values[:]...)...)
	for _, v := range g.Variables {
		w.values(v.Value)
	}
	for _, test := range w.index.Behind(g) {
		w.guard(test)
	}
}

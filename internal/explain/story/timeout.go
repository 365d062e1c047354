package story

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/numeral"
)

// A timer is one step, its timeout. The story does not look into the rules that count its rounds.

// timeout returns what the premise that stands for a timer reads. That is nothing if the rule fires as soon
// as its body holds, as a periodic one does, or if the timer belongs to an invariant.
func (t *teller) timeout(f eval.FactID) *reads {
	r, fact := &reads{}, t.run.Fact(f)
	if t.program.Relations[fact.Relation].Ghost || t.startsAtOnce(fact.Relation) {
		return r
	}
	node, armed := t.nodeOf(fact), t.program.Armed(fact)
	for t.has(at(fact, fact.Time-1)) { // without every, it stays expired
		fact.Time--
	}
	start, waited := fact.Time, 0
	for t.has(at(armed, start-1)) && (waited == 0 || !t.has(at(fact, start))) {
		start--
		if !t.isPaused(node, start) {
			waited++
		}
	}
	for t.isPaused(node, fact.Time) && fact.Time < t.run.Time(f) {
		fact.Time++
	}
	if waited == 0 {
		return r
	}
	// Timers that a node starts together, such as one for each receiver, share a step.
	s, fresh := t.step(Timeout, datalog.Fact{Args: []datalog.Value{fact.Args[0], datalog.Int(int64(waited))}, Time: fact.Time})
	if fresh {
		s.Tuple, s.Waited = datalog.Fact{Relation: datalog.NoRelation, Time: fact.Time}, waited
		s.basis = func() *reads { return &reads{causes: t.read(t.find(at(armed, start))[0]).causes} }
	}
	r.add(Cause{Step: s})
	return r
}

// withoutTimer drops a timer from the literals that fail, if it only fails because the others do.
func (s *schema) withoutTimer(b binding) []int {
	if len(b.failed) < 2 {
		return b.failed
	}
	return slices.DeleteFunc(slices.Clone(b.failed), func(i int) bool {
		l := b.rule.Body[i]
		return l.Kind == datalog.Positive && s.purpose(l.Atom.Relation) == datalog.TimeoutHelper
	})
}

// TimesOut describes a Timeout.
func (s *Step) TimesOut() string { return "times out after " + numeral.Count(s.Waited, "round") }

func (w Wording) timeout(s *Step) string { return w.Word("timeout", fmt.Sprint("Δt = ", s.Waited)) }

// followsTimeout reports whether a step is what a node does when a timer expires.
func (s *Step) followsTimeout() bool {
	return slices.ContainsFunc(s.Causes, func(c Cause) bool { return c.Kind == Timeout && c.Time == s.Time })
}

// startsAtOnce reports whether a timer has no `after`, so that it first expires at age 0.
func (s *schema) startsAtOnce(timeout datalog.RelID) bool {
	return slices.ContainsFunc(s.program.Rules, func(r datalog.Rule) bool {
		return r.Head.Relation == timeout && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && s.purpose(l.Atom.Relation) == datalog.TickHelper &&
				tail(l.Atom.Args, 1)[0].Value == datalog.Int(0)
		})
	})
}

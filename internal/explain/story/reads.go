package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// reads is what a derivation depends on, with its views and helpers looked through.
type reads struct {
	causes  []Cause
	counts  []datalog.Fact // the tuples of source relations that count
	firings []firing       // the rules of the source program that it passes through, premises first
}

func (r *reads) add(c Cause) {
	if c.Step == nil {
		return
	}
	i := slices.IndexFunc(r.causes, func(known Cause) bool { return known.Step == c.Step })
	if i < 0 {
		r.causes = append(r.causes, c)
		return
	}
	known := &r.causes[i]
	// One direct use makes a cause direct, whatever its other uses are.
	known.Absence, known.weak = known.Absence && c.Absence, known.weak && c.weak
}

// merge adds other reads, with the flags of as in addition to their own.
func (r *reads) merge(other *reads, as Cause) {
	for _, c := range other.causes {
		r.add(Cause{Step: c.Step, Absence: c.Absence || as.Absence, weak: c.weak || as.weak})
	}
	for _, count := range other.counts {
		if !as.weak && !as.Absence && !slices.ContainsFunc(r.counts, count.Equal) {
			r.counts = append(r.counts, count)
		}
	}
	for _, f := range other.firings {
		known := slices.ContainsFunc(r.firings, func(known firing) bool { return known.tuple.Equal(f.tuple) })
		if !as.weak && !known {
			r.firings = append(r.firings, f)
		}
	}
}

func (t *teller) readsOf(s *Step) *reads {
	if s.reads == nil {
		s.reads = &reads{} // ends the recursion if the basis reaches this step again
		if s.basis != nil {
			s.reads = s.basis()
		}
	}
	return s.reads
}

// read returns the steps by which a fact holds.
func (t *teller) read(f eval.FactID) *reads {
	if r := t.collected[f]; r != nil {
		return r
	}
	r := &reads{}
	t.collected[f] = r // ends a cycle through negations
	switch relation := t.run.Relation(f); {
	case relation == t.program.Crash || relation == t.program.Outage || relation == t.program.Boot:
		r.add(Cause{Step: t.observedFailure(t.run.Fact(f))})
	case t.ctx.Err() != nil:
	case t.purpose(relation) == datalog.TimeoutHelper:
		*r = *t.timeout(f)
	case t.stored[relation] && !t.constant[relation], t.repeatsConflict(f):
		r.add(Cause{Step: t.gain(f)})
	default:
		*r = *t.expand(f)
	}
	return r
}

// repeatsConflict reports whether a fact is an earlier occurrence of a view that the conflict has.
func (t *teller) repeatsConflict(f eval.FactID) bool {
	fact := t.run.Fact(f)
	return t.isView(fact.Relation) && slices.ContainsFunc(t.story.Conflict, func(c Claim) bool {
		return c.Holds && covers(c.Fact, fact) && fact.Time < c.Time && !t.has(at(fact, fact.Time+1))
	})
}

// expand returns what the derivation of a fact reads.
func (t *teller) expand(f eval.FactID) *reads {
	r, fact, d := &reads{}, t.run.Fact(f), t.derive(f)
	if d == nil || d.rule.Everywhere {
		r.add(Cause{Step: t.given(fact)})
		return r
	}
	for i, b := range slices.Concat(d.winners, d.losers) {
		one := &reads{}
		if d.rule.Timing == datalog.Asynchronous {
			one.add(Cause{Step: t.delivery(b, fact.Time)})
		} else {
			t.readBinding(one, b)
		}
		if i >= len(d.winners) { // name only the messages that lost; old values of a maximum are no news
			one.causes = slices.DeleteFunc(one.causes, func(c Cause) bool { return c.Kind != Message && !c.received })
		}
		r.merge(one, Cause{weak: i >= len(d.winners)})
	}
	if d.rule.Timing != datalog.Asynchronous {
		t.noteFiring(r, fact, d.winners)
	}
	if t.purpose(fact.Relation) == datalog.OutboxHelper && d.rule.Timing == datalog.Inductive && t.copied(d.rule) < 0 {
		return t.preparing(fact, d.winners[0], r)
	}
	if !t.isSource(fact.Relation) {
		return r
	}
	if t.program.Dequeues(d.rule) {
		return t.handling(fact, r)
	}
	if t.counted(fact.Relation, len(fact.Args)-1) != datalog.NoRelation {
		r.counts = []datalog.Fact{fact}
	}
	return r
}

// readBinding adds what the literals of a binding read, except those that fail.
func (t *teller) readBinding(r *reads, b binding) {
	for _, p := range b.premises {
		r.merge(t.read(p), Cause{})
	}
	for _, pattern := range b.negated() {
		if t.purpose(pattern.Relation) == datalog.RejectedHelper {
			r.add(Cause{Step: t.choice(pattern)})
		} else if t.isSource(pattern.Relation) && !t.has(pattern) {
			r.merge(t.lapsed(pattern), Cause{Absence: true})
		}
	}
}

// choice returns the input that prefers an option, or nil.
func (t *teller) choice(option datalog.Fact) *Step {
	tuple, _ := t.source(option)
	if s := t.steps[stepKey{Input, keyOf(tuple)}]; s != nil && !s.Hidden {
		return s
	}
	return nil
}

// given returns the step that supplies a base fact, or nil for configuration and clocks.
func (t *teller) given(fact datalog.Fact) *Step {
	if s := t.inputs[keyOf(fact)]; s != nil {
		if s.Hidden {
			return nil
		}
		return s
	}
	tuple, ok := t.source(fact)
	if !ok || !t.input[tuple.Relation] || t.nodeOf(tuple) == "" {
		return nil
	}
	for t.has(at(fact, tuple.Time-1)) { // a fact for a range of times
		tuple.Time--
	}
	for t.isPaused(t.nodeOf(tuple), tuple.Time) { // the fact waits for its node
		tuple.Time++
	}
	if !t.has(tuple) {
		return nil
	}
	s, _ := t.step(Input, tuple)
	return s
}

// observedFailure returns the fault behind a tuple of crash, outage or boot, or nil.
func (t *teller) observedFailure(f datalog.Fact) *Step {
	node, time := f.Args[0].Text(), f.Time-1
	if f.Relation != t.program.Boot {
		node, time = f.Args[1].Text(), int(f.Args[2].Number())
	}
	for _, fault := range t.run.Scenario {
		begins := f.Relation != t.program.Boot && fault.Time == time
		if fault.Kind.OfNode() && fault.Node == node && (begins || f.Relation == t.program.Boot && fault.Until == f.Time) {
			return t.events[fault]
		}
	}
	return nil
}

// lapsed returns the steps without which a negated pattern would hold: the removal of a stored
// tuple, or the tuples that a view negates in turn, as in "no vote is missing".
func (t *teller) lapsed(pattern datalog.Fact) *reads {
	r := &reads{}
	if t.stored[pattern.Relation] {
		if f, held := t.lastHeld(pattern); held {
			r.add(Cause{Step: t.loss(f)})
		}
		return r
	}
	if !t.isView(pattern.Relation) {
		return r
	}
	for _, b := range t.failedAttempts(t.rules[pattern.Relation], pattern) {
		if len(b.failed) > 1 {
			break
		}
		failing := b.atom(b.failed[0])
		switch kind := b.rule.Body[b.failed[0]].Kind; {
		case kind == datalog.Comparison || !t.isSource(failing.Relation):
		case kind == datalog.Negative:
			r.merge(t.read(t.find(failing)[0]), Cause{})
		case t.stored[failing.Relation]:
			r.merge(t.lapsed(failing), Cause{weak: true})
		}
	}
	return r
}

package story

import (
	"slices"

	"molly/datalog"
)

// Option is a tuple that a may or choose rule offers in the rounds from First to Last, and that the run
// does not take in any of them.
type Option struct {
	datalog.Fact
	First, Last int
}

// passedOver returns the guard of an attempt that fails only because the run does not take some options,
// or nil. The guard names the first option that the node would have to take.
func (t *teller) passedOver(b binding, depth int) (first *Guard) {
	for _, i := range b.failed {
		l := &b.rule.Body[i]
		if l.Kind == datalog.Comparison || l.Atom.At > 0 {
			return nil
		}
		if t.decides(l.Atom.Relation) {
			continue
		}
		inner := t.passedOverIn(b.atom(i), depth+1)
		if l.Kind == datalog.Negative || inner == nil {
			return nil
		}
		if first == nil {
			first = inner
		}
	}
	if first != nil || b.failed == nil {
		return first
	}
	option := t.option(b, b.failed[0])
	if option == nil {
		return nil
	}
	return &Guard{
		Kind: datalog.Positive, Tuple: option.Fact, Option: option, Counted: datalog.NoRelation,
		attempt: b, literal: b.failed[0],
	}
}

// passedOverIn is passedOver for the attempts to derive a missing view, or a tuple of a may rule.
func (t *teller) passedOverIn(missing datalog.Fact, depth int) *Guard {
	if depth > maxDepth || !t.isView(missing.Relation) && !t.isMay(missing.Relation) {
		return nil
	}
	for _, b := range t.failedAttempts(t.rules[missing.Relation], missing) {
		if g := t.passedOver(b, depth); g != nil {
			return g
		}
	}
	return nil
}

// decides reports whether a helper says which options a may or choose rule takes. A fault is no option.
func (s *schema) decides(r datalog.RelID) bool {
	relation := s.program.Relations[r]
	return relation.Purpose == datalog.OccursHelper && !relation.Choice.Fault.IsDeclared() ||
		relation.Purpose == datalog.RejectedHelper
}

// option describes the tuple that the deciding premise of an attempt leaves out, or returns nil.
func (t *teller) option(b binding, literal int) *Option {
	tuple, ok := t.source(b.atom(literal))
	if !ok || slices.ContainsFunc(tuple.Args, isAny) {
		return nil
	}
	untaken := func(time int) bool {
		start := newBinding(b.rule, time)
		bind(b.rule.Body[literal].Atom.Args, b.atom(literal).Args, start.vars)
		return slices.ContainsFunc(t.attempts(start, 1), func(other binding) bool {
			for i, l := range other.rule.Body { // an attempt assumes that its timer has expired
				if l.Kind == datalog.Positive && t.purpose(l.Atom.Relation).OfTimer() && !t.has(other.atom(i)) {
					return false
				}
			}
			return slices.Equal(other.failed, []int{literal})
		})
	}
	if !untaken(b.time) {
		return nil
	}
	o := &Option{Fact: tuple, First: b.time, Last: b.time}
	for o.First > 1 && untaken(o.First-1) {
		o.First--
	}
	return o
}

// underway returns a message for a pattern that is sent and not lost, but that its receiver has not
// handled by the end of the run, or nil. In a loop, such a message will fare like the earlier ones.
func (t *teller) underway(pattern datalog.Fact) *Step {
	last := t.story.Violated.Time
	if t.story.Loop != nil {
		return nil
	}
	for _, m := range slices.Backward(t.messages) {
		if m.Time > last || m.Delivery.Lost || m.Delivery.Copy || !covers(pattern, m.Tuple) || t.crashedBefore(m.To, last+1) {
			continue
		}
		if t.has(at(m.Tuple, last)) { // the receiver has an equal message
			continue
		}
		queued := slices.ContainsFunc(t.deferred(at(m.Tuple, last)), func(f datalog.Fact) bool { return covers(f, m.Tuple) })
		if m.Delivery.AfterEnd || m.Arrives > last || queued {
			return m
		}
	}
	return t.sentLast(pattern)
}

// sentLast returns a message for a pattern that a node sends in the last round, or nil. The run has no
// record of it.
func (t *teller) sentLast(pattern datalog.Fact) *Step {
	last := t.story.Violated.Time
	for _, rule := range t.writers(pattern.Relation) {
		start, unifies := t.forHead(rule, at(pattern, last+1), false)
		if !unifies || rule.Timing != datalog.Asynchronous || last < t.run.EOT() {
			continue
		}
		for _, b := range t.attempts(start, 0) {
			tuple, _ := t.source(b.group())
			from, to := t.location(b), t.nodeOf(tuple)
			if covers(pattern, tuple) && !t.has(at(tuple, last)) && !t.crashedBefore(from, last+1) && !t.crashedBefore(to, last+1) {
				return &Step{Kind: Message, Node: from, To: to, Time: last, Tuple: tuple, Arrives: last + 1}
			}
		}
	}
	return nil
}

package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// maxDepth limits how many absences in a row are explained.
const maxDepth = 4

// ask reports whether a question about a pattern is new, whatever its time.
func (t *teller) ask(pattern datalog.Fact, depth int) bool {
	key := keyOf(at(pattern, 0))
	if t.asked[key] || depth > maxDepth || t.ctx.Err() != nil {
		return false
	}
	t.asked[key] = true
	return true
}

// lack explains why nothing matches a pattern: a step removed the tuple, another tuple has its
// place, or a guard keeps a rule from deriving it.
func (t *teller) lack(pattern datalog.Fact, depth int) []Cause {
	relation := pattern.Relation
	if t.constant[relation] || t.input[relation] || t.program.BuiltIn(relation) || !t.ask(pattern, depth) {
		return nil
	}
	r, since := &reads{}, 0
	fleeting := depth == 0 && (t.isView(relation) || t.progress())
	if f, held := t.lastHeld(pattern); held && t.isSource(relation) && (t.stored[relation] || fleeting) {
		since = t.run.Time(f)
		if s := t.loss(f); s != nil && (t.stored[relation] || len(t.readsOf(s).causes) > 0) {
			r.add(Cause{Step: s})
		} else if s != nil && t.progress() { // it holds for a moment, and no rule persists it
			r.add(Cause{Step: t.include(s)})
			t.link(&s.Causes, Cause{Step: t.gain(f)})
		}
		if !t.progress() && r.causes != nil { // for safety, it does not matter why it stays away
			return r.causes
		}
	}
	if other, ok := t.instead(pattern); ok && t.stored[relation] {
		s := t.include(t.gain(other))
		r.add(Cause{Step: s})
		for _, c := range t.unchanged(s, pattern.Time, depth == 0) {
			r.add(c)
		}
	}
	var causes []Cause
	if t.stored[relation] || t.sent[relation] {
		causes = t.unwritten(pattern, since, depth)
	}
	if !t.sent[relation] {
		causes = append(causes, t.blocked(pattern, depth)...)
	}
	r.merge(&reads{causes: causes}, Cause{Absence: true})
	return r.causes
}

// instead returns the tuple that holds in place of a missing one: the only one with its key.
func (t *teller) instead(pattern datalog.Fact) (eval.FactID, bool) {
	if !t.isSource(pattern.Relation) || t.isEvent(pattern.Relation) {
		return 0, false
	}
	found := t.find(t.keyPattern(pattern))
	if len(found) != 1 || isAny(pattern.Args[0]) && len(t.program.Relations[pattern.Relation].Key) < 2 {
		return 0, false
	}
	return found[0], true
}

// blocked explains the closest attempt to derive a pattern from the state at its time.
func (t *teller) blocked(pattern datalog.Fact, depth int) []Cause {
	rules := t.rules[pattern.Relation]
	written := t.stored[pattern.Relation] || t.sent[pattern.Relation]
	if written {
		rules = slices.DeleteFunc(t.writers(pattern.Relation), t.needsEvent)
	}
	attempts := t.failedAttempts(rules, pattern)
	if !written { // a view can be missing because a message is
		slices.SortStableFunc(attempts, func(a, b binding) int { return len(b.premises) - len(a.premises) })
	}
	for _, b := range attempts {
		if t.crashedBefore(t.location(b), b.time+1) {
			continue
		}
		literal := b.failed[0]
		g := t.guard(b, literal)
		if b.rule.Body[literal].Kind == datalog.Positive && (g == nil || g.Kind == datalog.Positive) {
			causes := t.lack(b.atom(literal), depth+1)
			if causes == nil {
				continue
			}
			return causes
		}
		head, ok := t.source(b.group())
		if g == nil || !ok || len(b.failed) > 1 || t.location(b) == "" || t.derives(head, b) {
			continue
		}
		if t.progress() {
			g = t.earliest(g)
			head = at(head, head.Time+g.attempt.time-b.time)
		}
		s := t.refusal(t.location(b), head, g, nil)
		if s == nil {
			return t.guardReads(g).causes
		}
		t.deepen(s, depth)
		return []Cause{{Step: s}}
	}
	return nil
}

// earliest returns a guard in the first round from which it fails in the same way.
func (t *teller) earliest(g *Guard) *Guard {
	for g.attempt.time > 1 {
		before := binding{rule: g.attempt.rule, time: g.attempt.time - 1, vars: g.attempt.vars}
		attempts := t.attempts(before, 1)
		if len(attempts) == 0 || !slices.Equal(attempts[0].failed, g.attempt.failed) {
			break
		}
		head, _ := t.source(attempts[0].group())
		earlier := t.guard(attempts[0], g.literal)
		if earlier == nil || t.derives(head, attempts[0]) {
			break
		}
		g = earlier
	}
	return g
}

// moreOf explains why a count is too low.
func (t *teller) moreOf(g *Guard, depth int) []Cause {
	causes := t.guardReads(g).causes
	if counted := g.counted; t.isSource(counted.Relation) && t.ask(counted, depth) {
		for _, s := range t.removals(counted) {
			causes = append(causes, Cause{Step: s, Absence: true})
		}
		causes = append(causes, t.unwritten(at(counted, t.story.Violated.Time), 0, depth)...)
	}
	return causes
}

// unchanged explains why a stored tuple still holds at a time, by a message that fails to change
// it. With early set, that message may have come before the tuple was stored.
func (t *teller) unchanged(stored *Step, time int, early bool) []Cause {
	key := t.keyPattern(stored.Tuple)
	if stored.Kind != Gain || t.program.Relations[key.Relation].Ghost || !t.ask(at(key, time), 0) {
		return nil
	}
	var last *miss
	for _, m := range t.misses(t.coneOf(at(stored.Tuple, time), true), 0, time) {
		if !t.progress() && m.guard != nil && m.guard.Kind == datalog.Positive && t.sent[m.guard.Tuple.Relation] {
			continue // the rule merely waits for another message
		}
		progress := m.time > stored.Time && t.progress()
		narrowly := m.time > stored.Time && m.trigger.selected && m.guard != nil && m.guard.Kind == datalog.Comparison
		overlooked := (early || m.time > stored.Time) && t.overlooked(m.trigger)
		if (progress || narrowly || overlooked) && (last == nil || last.time <= stored.Time) {
			last = m
		}
	}
	if s := t.report(last); s != nil {
		if early && s.Guard != nil && s.Time > stored.Time {
			t.deepen(s, 0)
		}
		return []Cause{{Step: s, Absence: true}}
	}
	return nil
}

// explainOld selects, for each old tuple that a node still uses, the last message that only a
// comparison keeps from replacing it. Lost messages alone would suggest that no update arrived.
func (t *teller) explainOld() {
	for _, s := range t.story.Steps {
		if s.Kind != Still || s.Trigger != nil || t.progress() {
			continue
		}
		var last *miss
		since := t.gain(t.find(s.Tuple)[0]).Time
		for _, m := range t.misses(t.coneOf(s.Tuple, true), since, s.Time-1) {
			narrowly := m.guard != nil && m.guard.Kind == datalog.Comparison && len(m.guard.attempt.failed) == 1
			if narrowly && m.trigger.selected && (last == nil || last.time < m.time) {
				last = m
			}
		}
		t.link(&s.Causes, Cause{Step: t.report(last), Absence: true})
	}
}

// overlooked reports whether a message follows from a selected step, other than initial state,
// although the story has no such message.
func (t *teller) overlooked(m *Step) bool {
	if m.Kind == Handle {
		m = m.Trigger
	}
	known := slices.ContainsFunc(t.story.Steps, func(s *Step) bool {
		return s.Kind == Message && s.Tuple.Relation == m.Tuple.Relation && s.To == m.To
	})
	return !known && slices.ContainsFunc(t.readsOf(m).causes, func(c Cause) bool {
		return c.selected && !c.Initial() && !c.weak
	})
}

// unwritten explains why no message after some time makes a node derive a pattern. It follows the
// messages that would be needed back to their senders.
func (t *teller) unwritten(pattern datalog.Fact, since, depth int) (causes []Cause) {
	c := t.coneOf(pattern, false)
	for _, m := range t.misses(c, since, pattern.Time) {
		if m.guard == nil {
			continue
		}
		if s := t.report(m); s != nil {
			t.deepen(s, depth)
			causes = append(causes, Cause{Step: s, Absence: true})
		}
	}
	for _, relation := range c.triggers {
		wanted := datalog.Fact{Relation: relation, Time: pattern.Time}
		wanted.Args = make([]datalog.Value, t.program.Relations[relation].Arity())
		if !t.sent[pattern.Relation] || t.stored[pattern.Relation] {
			wanted.Args[0] = pattern.Args[0]
		}
		if t.sent[relation] && !c.passed[relation] && t.ask(wanted, depth+1) {
			causes = append(causes, t.unwritten(wanted, since, depth+1)...)
		}
	}
	return causes
}

// deepen explains why the count of a refusal is too low.
func (t *teller) deepen(refusal *Step, depth int) {
	if refusal.Guard.Counted == datalog.NoRelation || depth > 0 && !t.progress() {
		return
	}
	for _, c := range t.moreOf(refusal.Guard, depth+1) {
		if c.Kind == Refusal || c.Kind == Loss { // the others are causes of the refusal itself
			t.link(&t.story.Violated.Causes, c)
		}
	}
}

package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// maxRefusals limits the refusals of a story, because each takes a line of text.
const maxRefusals = 4

// miss is a message that arrives but does not get through a cone.
type miss struct {
	fact    eval.FactID
	trigger *Step // the message, or its handling
	time    int
	guard   *Guard // nil if a writer fires but changes nothing
	head    datalog.Fact
	refused datalog.Fact // the head of the rule that fails, which may be a view
	ignored bool         // the message has no effect at all
}

// guardKey identifies a premise of the source program. The heads of one rule share it.
type guardKey struct {
	pos           datalog.Position
	rule, literal int // of a generated premise
}

func (g *Guard) key() guardKey {
	if g == nil {
		return guardKey{literal: -1}
	}
	if pos := g.attempt.rule.Body[g.literal].Pos; pos.IsValid() {
		return guardKey{pos: pos}
	}
	return guardKey{rule: g.attempt.rule.ID, literal: g.literal}
}

// misses lists the messages in (since, until] that fail to get through a cone, unless an equal one
// does. Those that fail at the same guard of a node are
// one miss: the first one after the last fault, or else the last one.
func (t *teller) misses(c *cone, since, until int) (list []*miss) {
	quiet := t.lastEvent()
	var all []*miss
	passed := map[tupleAt]bool{}
	// The last round is left out, because the run ends before a write would show. See [teller.repeats].
	for time := since + 1; time <= min(until, t.run.EOT()-1) && t.ctx.Err() == nil; time++ {
		for _, relation := range c.triggers {
			for _, f := range t.arrivalsAt(c, relation, time) {
				m, passes := t.advance(c, f, map[eval.FactID]bool{})
				c.passed[relation] = passes && time > quiet
				if message := keyOf(at(t.run.Fact(f), 0)); passes {
					passed[message] = true
				} else if m != nil && (t.sent[relation] || m.guard != nil && m.guard.Kind == datalog.Comparison) {
					m.fact, m.time, m.trigger = f, time, t.triggerOf(f)
					all = append(all, m)
				}
			}
		}
	}
	aimed := func(m *miss) bool { return m.guard != nil && c.needs(m.refused) }
	if slices.ContainsFunc(all, aimed) { // the others are attempts at other tuples of the relation
		all = slices.DeleteFunc(all, func(m *miss) bool { return m.guard != nil && !aimed(m) })
	}
	for _, m := range all {
		if passed[keyOf(at(t.run.Fact(m.fact), 0))] || t.repeatsCause(m, all) || t.superseded(m, all) {
			continue
		}
		i := slices.IndexFunc(list, func(known *miss) bool {
			return known.guard.key() == m.guard.key() && t.run.Args(known.fact)[0] == t.run.Args(m.fact)[0]
		})
		switch {
		case i < 0:
			list = append(list, m)
		case t.disturbed(list[i].time):
			list[i] = m
		}
	}
	return list
}

// superseded reports whether a miss precedes all faults, and its rule fails again after them. The run
// without faults has the early miss too, so only the later one explains a lack of progress.
func (t *teller) superseded(m *miss, all []*miss) bool {
	early := !slices.ContainsFunc(t.run.Scenario, func(f failure.Fault) bool { return f.Time < m.time })
	return t.progress() && early && t.disturbed(m.time) && slices.ContainsFunc(all, func(later *miss) bool {
		return !t.disturbed(later.time) && later.guard != nil && covers(later.head, m.head)
	})
}

// repeatsCause reports whether a miss only repeats a selected message that was not refused.
func (t *teller) repeatsCause(m *miss, all []*miss) bool {
	return slices.ContainsFunc(t.story.Steps, func(s *Step) bool {
		return s.Kind == Message && !s.Lost() && s.Arrives < m.trigger.Tuple.Time && covers(s.Tuple, m.trigger.Tuple) &&
			!slices.ContainsFunc(all, func(other *miss) bool { return other.trigger == s || other.trigger.Trigger == s })
	})
}

// arrivalsAt returns the messages of a relation that nodes of a cone's pattern read at a time.
func (t *teller) arrivalsAt(c *cone, relation datalog.RelID, time int) (list []eval.FactID) {
	pattern := datalog.Fact{Relation: relation, Time: time}
	pattern.Args = make([]datalog.Value, t.program.Relations[relation].Arity())
	if !t.sent[c.pattern.Relation] {
		pattern.Args[0] = c.pattern.Args[0]
	}
	for _, f := range t.find(pattern) {
		if t.triggerOf(f) != nil && !t.crashedBefore(t.run.Args(f)[0].Text(), c.pattern.Time+1) {
			list = append(list, f)
		}
	}
	return list
}

// triggerOf returns the message, handling or input that delivers a fact in the fact's round, or nil.
func (t *teller) triggerOf(f eval.FactID) *Step {
	for _, c := range t.expand(f).causes {
		current := c.Kind == Handle || c.Kind == Message && c.Arrives == t.run.Time(f) ||
			c.Kind == Input && c.Time == t.run.Time(f)
		if current && covers(c.Tuple, t.run.Fact(f)) { // not a contribution to an aggregate
			return c.Step
		}
	}
	return nil
}

// advance follows a fact through a cone. Unless it passes, it returns the furthest point reached.
func (t *teller) advance(c *cone, f eval.FactID, seen map[eval.FactID]bool) (furthest *miss, passes bool) {
	seen[f] = true
	var refused []binding
	for _, b := range t.readers(c.rules, f, 2) {
		writes := slices.Contains(c.writers, b.rule)
		head, _ := t.source(b.group())
		switch {
		case writes && !agree(head.Args, t.keyPattern(c.pattern).Args):
		case b.failed != nil:
			refused = append(refused, b)
		case writes && t.changes(b):
			return nil, true
		case writes:
			furthest = &miss{head: head}
		default:
			for _, view := range t.find(b.group()) {
				if seen[view] || t.stored[head.Relation] && t.isSource(b.rule.Head.Relation) && !t.changes(b) {
					continue
				}
				m, passes := t.advance(c, view, seen)
				if passes {
					return nil, true
				}
				if furthest == nil {
					furthest = m
				}
			}
		}
	}
	slices.SortStableFunc(refused, closerFirst)
	if slices.ContainsFunc(refused, func(b binding) bool { return c.needs(b.head()) }) {
		refused = slices.DeleteFunc(refused, func(b binding) bool { return !c.needs(b.head()) })
	}
	for _, b := range refused {
		head, ok := t.source(b.group())
		g := t.rootGuard(b, b.failed[0], 0)
		if furthest == nil && ok && t.possible(b) && g != nil && !t.awaitsEvent(g) {
			furthest = &miss{guard: g, head: head, refused: b.head()}
		}
	}
	return furthest, false
}

func agree(a, b []datalog.Value) bool {
	return slices.EqualFunc(a, b, func(v, w datalog.Value) bool { return isAny(v) || isAny(w) || v == w })
}

// readers returns the attempts of some rules that read a fact.
func (t *teller) readers(rules []*datalog.Rule, f eval.FactID, failures int) (list []binding) {
	for _, rule := range rules {
		for _, l := range rule.Body {
			if l.Kind != datalog.Positive || l.Atom.Relation != t.run.Relation(f) || l.Atom.At > 0 {
				continue
			}
			start := binding{rule: rule, time: t.run.Time(f), vars: make([]datalog.Value, len(rule.Vars))}
			if bind(l.Atom.Args, t.run.Args(f), start.vars) {
				list = append(list, t.attempts(start, failures)...)
			}
		}
	}
	return list
}

// changes reports whether a firing sends a message or changes what is stored.
func (t *teller) changes(b binding) bool {
	head, ok := t.source(b.group())
	switch {
	case !ok || !t.stored[head.Relation] || b.rule.Timing == datalog.Asynchronous:
		return true
	case b.time == t.run.EOT() && !t.deletes(b.rule) && !t.has(at(head, b.time)):
		return true // the write would take effect after the run
	case t.purpose(b.rule.Head.Relation) == datalog.DeleteHelper:
		return t.has(head) && !t.has(at(head, b.time+1))
	case b.rule.Timing == datalog.Inductive:
		return t.has(head) && (b.rule.Aggregates() || !t.has(at(head, b.time)) || !t.carries(head.Relation))
	}
	return t.has(head) && !t.has(at(head, b.time-1)) || t.has(at(head, b.time+1)) && !t.has(head)
}

// carries reports whether a relation keeps its tuples by itself. Otherwise even a write of an old tuple
// has an effect.
func (t *teller) carries(id datalog.RelID) bool {
	return t.program.Relations[id].Key != nil || slices.ContainsFunc(t.rules[id], func(r *datalog.Rule) bool {
		return r.Timing == datalog.Inductive && t.copied(r) >= 0
	})
}

// competes reports whether a firing writes an old value while another one writes the same key.
func (t *teller) competes(b binding) bool {
	head, ok := t.source(b.group())
	return ok && t.program.Relations[head.Relation].Key != nil && len(t.find(t.keyPattern(head))) > 1
}

// hasEffect reports whether a fact contributes to a message or to a change of any stored relation.
// It errs toward true, because "ignores" must never be printed for a message that has an effect.
func (t *teller) hasEffect(f eval.FactID, seen map[eval.FactID]bool) bool {
	seen[f] = true
	relation := t.run.Relation(f)
	for i := range t.program.Rules {
		rule := &t.program.Rules[i]
		if t.observer[rule.Head.Relation] && !t.stored[rule.Head.Relation] && rule.Timing == datalog.Deductive {
			continue
		}
		for _, b := range t.readers([]*datalog.Rule{rule}, f, 0) {
			served := t.served[rule.Head.Relation]
			if rule.Timing != datalog.Deductive || served != datalog.NoRelation && t.stored[served] {
				if t.changes(b) || t.competes(b) {
					return true
				}
				continue
			}
			for _, view := range t.find(b.group()) {
				if !seen[view] && t.hasEffect(view, seen) {
					return true
				}
			}
		}
		for j, l := range rule.Body { // the fact can also keep a rule from firing
			if l.Kind != datalog.Negative || l.Atom.Relation != relation {
				continue
			}
			start := binding{rule: rule, time: t.run.Time(f), vars: make([]datalog.Value, len(rule.Vars))}
			if bind(l.Atom.Args, t.run.Args(f), start.vars) &&
				slices.ContainsFunc(t.attempts(start, 1), func(b binding) bool { return slices.Contains(b.failed, j) }) {
				return true
			}
		}
	}
	return t.stored[relation] && !t.has(at(t.run.Fact(f), t.run.Time(f)-1))
}

// report selects the step for a miss. It returns nil if there is nothing true to say.
func (t *teller) report(m *miss) *Step {
	if m == nil {
		return nil
	}
	counts := m.guard != nil && m.guard.Counted != datalog.NoRelation // it counts, but is not enough
	ignored := !counts && !t.hasEffect(m.fact, map[eval.FactID]bool{})
	if !ignored && (m.guard == nil || t.inVain(m.guard, m.head) || t.isRoutine(m)) {
		return nil
	}
	m.ignored = ignored
	return t.refusal(t.run.Args(m.fact)[0].Text(), m.head, m.guard, m)
}

// isRoutine reports whether a message of a stuck run only takes another branch, before any fault.
// The run without faults does the same, and the obstacle ends with the round, so nothing waits for it.
func (t *teller) isRoutine(m *miss) bool {
	faults := slices.DeleteFunc(slices.Clone(t.run.Scenario), func(f failure.Fault) bool { return f.Kind == failure.Input })
	early := len(faults) > 0 && !slices.ContainsFunc(faults, func(f failure.Fault) bool { return f.Time <= m.time })
	if !t.progress() || !early || m.guard.Kind != datalog.Negative || !t.isView(m.guard.Tuple.Relation) {
		return false
	}
	return slices.Contains(t.withPremises(t.find(m.guard.Tuple)), m.fact)
}

// repeats returns the later rounds, up to the violation, for which the whole description of a refusal
// is true: the same message arrives, and the same guard fails with the same values.
func (t *teller) repeats(s *Step) (times []int) {
	for time := s.Time + 1; time <= t.story.Violated.Time && !t.crashedBefore(s.Node, time); time++ {
		again := t.find(at(s.Trigger.Tuple, time))
		if again == nil || t.triggerOf(again[0]) == nil || s.Ignored && t.hasEffect(again[0], map[eval.FactID]bool{}) {
			continue
		}
		if !slices.ContainsFunc(s.guards(), func(g *Guard) bool { return !t.failsAgain(s, g, time-s.Time) }) {
			times = append(times, time)
		}
	}
	return times
}

// failsAgain reports whether a guard of a refusal fails in the same way some rounds later.
func (t *teller) failsAgain(s *Step, g *Guard, rounds int) bool {
	head := g.attempt.group()
	start, _ := t.forHead(g.attempt.rule, at(head, head.Time+rounds), false)
	return slices.ContainsFunc(t.attempts(start, maxFailures), func(b binding) bool {
		return t.location(b) == t.location(g.attempt) && slices.ContainsFunc(b.failed, func(literal int) bool {
			later := t.guard(b, literal)
			if later.key() != g.key() {
				return false
			}
			later.Keeps = g.Keeps
			words := Prose{Story: t.story}
			unnamed := s.Ignored && s.mirrored // its label does not have the tuple
			return words.obstacle(later, "") == words.obstacle(g, "") &&
				(unnamed || t.inVain(later, at(s.Tuple, s.Tuple.Time+rounds)) == t.inVain(g, s.Tuple))
		})
	})
}

// standsFor reports whether a refusal includes the arrival that another one refuses.
func (s *Step) standsFor(other *Step) bool {
	return s.Trigger != nil && other.Trigger != nil && (s.Trigger == other.Trigger ||
		covers(s.Trigger.Tuple, other.Trigger.Tuple) && slices.Contains(s.Repeats, other.Time))
}

// inVain reports whether the write or deletion that a guard prevents happens anyway.
func (t *teller) inVain(g *Guard, head datalog.Fact) bool {
	if g.Keeps {
		return !t.has(at(head, g.attempt.time)) || !t.has(at(head, g.attempt.time+1))
	}
	return t.derives(head, g.attempt)
}

// derives reports whether the node of a failed attempt derives or sends a pattern in another way.
func (t *teller) derives(head datalog.Fact, attempt binding) bool {
	if t.sent[head.Relation] && t.sentAt(t.location(attempt), at(head, attempt.time)) != nil {
		return true
	}
	return t.has(head)
}

// waitsInTurn reports whether two nodes refuse because each holds another tuple, as in a deadlock.
func waitsInTurn(a, b *Guard) bool {
	return a.Kind == datalog.Negative && a.Tuple.Args[0] != b.Tuple.Args[0] &&
		!slices.Equal(a.Tuple.Args[1:], b.Tuple.Args[1:])
}

// refusal selects a step for a guard, or for a message without effect if the guard is nil.
func (t *teller) refusal(node string, head datalog.Fact, g *Guard, m *miss) *Step {
	s := &Step{Kind: Refusal, Node: node, Tuple: head, Guard: g, essential: true}
	r := &reads{}
	if m != nil {
		s.Time, s.Trigger, s.Ignored = m.time, m.trigger, m.ignored
		r.add(Cause{Step: m.trigger})
	}
	if g != nil {
		s.Time, s.Others = g.attempt.time, t.alternatives(g)
		r.merge(t.guardReads(g), Cause{})
	}
	if m != nil {
		s.Repeats = t.repeats(s)
	}
	for _, known := range t.story.Steps {
		if known.Kind == Refusal && !known.passing &&
			(g != nil && known.Guard.key() == g.key() && !waitsInTurn(known.Guard, g) ||
				known.standsFor(s) || s.standsFor(known)) {
			return nil // one example of a guard is enough
		}
	}
	t.refusals++
	if t.refusals > maxRefusals {
		return nil
	}
	if m != nil {
		m.trigger.essential = true
	}
	s.basis = func() *reads { return r }
	return t.include(s)
}

// lastEvent returns the last round with a fault or an optional input, or 0.
func (h *history) lastEvent() (time int) {
	for _, f := range h.run.Scenario {
		time = max(time, f.Time, f.Until)
	}
	return time
}

// disturbed reports whether a fault or an optional input acts in a round or later. A node that returns
// in that round already works normally.
func (h *history) disturbed(time int) bool {
	return slices.ContainsFunc(h.run.Scenario, func(f failure.Fault) bool { return time <= f.Time || time < f.Until })
}

package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

const (
	maxWaits = 60 // the questions that explain one stuck run
	maxNotes = 6  // the guards that are listed without being shown
)

// wait is a question about a stuck run: why a stored tuple or a view keeps holding, or why nothing
// comes to match a pattern. The time of the fact is that of the violation.
type wait struct {
	datalog.Fact
	holds bool
}

// waitSearch follows a wait from the rules that would end it to the premises that they lack, breadth
// first. It selects the guards that refuse, and the steps that make them refuse.
type waitSearch struct {
	*teller
	end   int // the time of the violation
	waits []wait
	notes int
}

// explainWait selects what a run without progress waits for.
func (t *teller) explainWait() {
	if !t.progress() {
		return
	}
	w := &waitSearch{teller: t, end: t.story.Violated.Time}
	absence := slices.ContainsFunc(t.story.Conflict, func(c Claim) bool { return !c.Holds })
	// If something is missing, the tuples that hold are only the precondition, and need not end.
	for _, c := range t.story.Conflict {
		if !c.Holds || t.story.Transient != nil || !absence && t.story.Shortfall == nil {
			w.push(c.Fact, c.Holds)
		}
	}
	if g := t.story.Shortfall; g != nil {
		w.pushOperands(g)
	}
	for _, s := range t.story.Steps {
		if s.Kind == Refusal && s.Guard != nil {
			w.pursue(s.Guard, s.Trigger)
		}
	}
	for i := 0; i < min(len(w.waits), maxWaits) && t.ctx.Err() == nil; i++ {
		if next := w.waits[i]; next.holds {
			w.whyStays(next.Fact)
		} else {
			w.whyAbsent(next.Fact)
		}
	}
	t.addLoops()
}

// push adds a new wait, unless no rule can end it: it is about configuration or a crashed node.
func (w *waitSearch) push(f datalog.Fact, holds bool) {
	known := slices.ContainsFunc(w.waits, func(k wait) bool { return k.holds == holds && covers(k.Fact, f) })
	if !known && !w.constant[f.Relation] && !w.program.BuiltIn(f.Relation) && f.Relation != w.paused &&
		!w.crashedBefore(w.nodeOf(f), w.end+1) {
		w.waits = append(w.waits, wait{at(f, w.end), holds})
	}
}

// show selects a step on which the wait rests, unless it advances a timer that runs on.
func (w *waitSearch) show(s *Step) {
	if s != nil && (!w.isTick(s) || w.has(at(s.Tuple, w.end))) {
		w.link(&w.story.Violated.Causes, Cause{Step: s, Absence: true})
		s.essential = true
	}
}

// whyStays asks for the changes that would end a tuple.
func (w *waitSearch) whyStays(tuple datalog.Fact) {
	found := w.find(tuple)
	if found == nil {
		return
	}
	if w.stored[tuple.Relation] {
		w.tryRules(w.deleters(tuple.Relation), tuple)
		for _, ending := range w.endings(tuple) {
			w.push(ending, false)
		}
		if w.program.Relations[tuple.Relation].Key != nil {
			rules := slices.DeleteFunc(w.writers(tuple.Relation), func(r *datalog.Rule) bool {
				return w.onlyWrites(r, tuple)
			})
			w.tryRules(rules, w.keyPattern(tuple))
		}
		return
	}
	if d := w.derive(found[0]); d != nil && d.rule.Timing == datalog.Deductive {
		for _, b := range d.winners {
			for _, p := range b.premises {
				w.push(w.run.Fact(p), true)
			}
			for _, pattern := range b.negated() {
				if w.isSource(pattern.Relation) {
					w.push(pattern, false)
				}
			}
		}
	}
}

// onlyWrites reports whether a rule can give the key of a tuple no other value.
func (s *schema) onlyWrites(r *datalog.Rule, tuple datalog.Fact) bool {
	key := s.keyPattern(tuple)
	for i, column := range s.headColumns(r, len(tuple.Args)) {
		if isAny(key.Args[i]) && (column.Term.Kind != datalog.Constant || column.Term.Value != tuple.Args[i]) {
			return false
		}
	}
	return true
}

func (w *waitSearch) whyAbsent(pattern datalog.Fact) {
	if r := pattern.Relation; w.stored[r] || w.sent[r] {
		w.tryRules(w.writers(r), pattern)
	} else {
		w.tryRules(w.rules[r], pattern)
	}
}

// tryRules explains why some rules do not derive a pattern, at each node that could run them.
func (w *waitSearch) tryRules(rules []*datalog.Rule, pattern datalog.Fact) {
	for _, rule := range rules {
		start, unifies := w.forHead(rule, pattern, false)
		if !unifies {
			continue
		}
		for _, node := range w.run.Nodes() {
			b := start
			b.vars = slices.Clone(start.vars)
			if rule.Location == nil {
				w.try(b)
				break
			}
			here := bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, b.vars)
			if here && !w.crashedBefore(node, w.end+1) {
				w.try(b)
			}
		}
	}
}

// try explains a rule by the last round in which its events occur, and asks why they do not recur.
func (w *waitSearch) try(start binding) {
	final, possible := w.closest(start, start.time)
	for time := start.time; time >= 1; time-- {
		b, ok := w.closest(start, time)
		if !ok || w.awaited(b) >= 0 {
			continue
		}
		trigger, _ := w.triggerIn(b)
		if b.failed != nil {
			w.refuse(w.firstOfStreak(start, b))
		} else if trigger != nil && w.deletes(b.rule) { // it comes too early, or a write undoes it
			w.showWithEffects(trigger)
		}
		if trigger != nil && w.period(trigger) > 0 { // the event does recur, so the run does not wait for it
			return
		}
		break
	}
	if possible && w.awaited(final) >= 0 {
		w.push(final.atom(w.awaited(final)), false)
		w.note(final, w.guard(final, w.awaited(final)))
	}
}

// closest returns the attempt of a round that has its events, if any, and fails at the fewest literals.
func (w *waitSearch) closest(start binding, time int) (best binding, found bool) {
	start.time = time
	cost := func(b binding) int {
		if w.awaited(b) >= 0 {
			return maxFailures + len(b.failed)
		}
		return len(b.failed)
	}
	for _, b := range w.attempts(start, maxFailures) {
		if (!found || cost(b) < cost(best)) && (w.possible(b) || w.misrouted(b)) &&
			!w.isPaused(w.location(b), time) {
			best, found = b, true
		}
	}
	return best, found
}

// misrouted reports whether a message keeps a node busy although configuration rules out an attempt.
func (w *waitSearch) misrouted(b binding) bool {
	if len(b.failed) != 1 || b.rule.Body[b.failed[0]].Kind == datalog.Comparison {
		return false
	}
	trigger, f := w.triggerIn(b)
	return trigger != nil && w.period(trigger) > 1 && w.hasEffect(f, map[eval.FactID]bool{})
}

// awaited returns a literal that fails because no message or input occurs in the round, or -1.
func (w *waitSearch) awaited(b binding) int {
	for _, i := range b.failed {
		l := b.rule.Body[i]
		if l.Kind == datalog.Positive && w.isMomentary(l.Atom.Relation) {
			return i
		}
	}
	return -1
}

// isMomentary reports whether a relation holds only in rounds with a message, an input or a restart.
func (s *schema) isMomentary(r datalog.RelID) bool {
	if s.isView(r) {
		return !slices.ContainsFunc(s.rules[r], func(rule *datalog.Rule) bool { return !s.needsEvent(rule) })
	}
	return s.isEvent(r) && !s.stored[r] || r == s.program.Boot || s.purpose(r) == datalog.OccursHelper || s.purpose(r).OfTimer()
}

// triggerIn returns the message or input that an attempt reads, with its fact, or nil.
func (w *waitSearch) triggerIn(b binding) (*Step, eval.FactID) {
	for _, f := range w.withPremises(b.premises) {
		if r := w.run.Relation(f); w.isEvent(r) && !w.stored[r] && w.run.Time(f) == b.time {
			if s := w.triggerOf(f); s != nil {
				return s, f
			}
		}
	}
	return nil, 0
}

// firstOfStreak goes back from a failed attempt to the first that has failed in the same way since.
// A round in which the obstacle is gone ends the streak even if no message arrives in it: the attempts
// before that round were only early.
func (w *waitSearch) firstOfStreak(start, last binding) binding {
	first, g := last, w.rootGuard(last, last.failed[0], 0)
	lasting := g != nil && g.Kind != datalog.Comparison && !w.isMomentary(g.Tuple.Relation)
	for time := last.time - 1; time >= 1; time-- {
		if lasting && w.has(at(g.Tuple, time)) != w.has(g.Tuple) {
			break
		}
		b, ok := w.closest(start, time)
		if !ok || w.awaited(b) >= 0 {
			continue
		}
		head, _ := w.source(b.group())
		if !slices.Equal(b.failed, last.failed) || w.derives(head, b) != w.deletes(b.rule) ||
			!w.sameObstacle(b, last) {
			break
		}
		first = b
	}
	return first
}

// sameObstacle reports whether two attempts fail at the same guard, with the same tuple or count.
func (w *waitSearch) sameObstacle(a, b binding) bool {
	g, h := w.rootGuard(a, a.failed[0], 0), w.rootGuard(b, b.failed[0], 0)
	if g == nil || h == nil {
		return g == h
	}
	return g.key() == h.key() && slices.Equal(g.Tuple.Args, h.Tuple.Args) &&
		(g.Counted == datalog.NoRelation || slices.Equal(g.variables, h.variables))
}

// standsOut reports whether a guard is worth a remark although it refuses no message. A premise that has
// never held is only a link to the next wait, and one with another value is clear from that change.
func (w *waitSearch) standsOut(b binding, g *Guard) bool {
	removed := slices.ContainsFunc(w.guardReads(g).causes, func(c Cause) bool { return c.Kind == Loss })
	return len(b.failed) == 1 && (g.Kind != datalog.Positive || removed) &&
		(w.story.Transient != nil || b.rule.Timing == datalog.Asynchronous)
}

// note records a guard for the complete list of steps, without showing it.
func (w *waitSearch) note(b binding, g *Guard) {
	if g == nil || w.notes == maxNotes || w.isBystander(b, g) {
		return
	}
	g.Keeps = w.deletes(b.rule)
	head, ok := w.source(b.group())
	known := func(s *Step) bool {
		return s.Kind == Refusal && s.Guard.key() == g.key() && s.Node == w.location(b)
	}
	if ok && !slices.ContainsFunc(w.story.Steps, known) && w.location(b) != "" && !w.inVain(g, head) {
		w.notes++
		w.includeAlone(&Step{
			Kind: Refusal, Node: w.location(b), Time: b.time, Tuple: head, Guard: g, Hidden: true, passing: true,
		})
	}
}

// isBystander reports whether a node could send a message, but has never had a premise for it.
func (w *waitSearch) isBystander(b binding, g *Guard) bool {
	if b.rule.Timing != datalog.Asynchronous || g.Kind != datalog.Positive {
		return false
	}
	_, held := w.lastHeld(g.Tuple)
	return !held && w.withPremises(b.premises) == nil
}

// refuse selects the guard of an attempt that has all its events, and asks why it keeps failing.
func (w *waitSearch) refuse(b binding) {
	trigger, fact := w.triggerIn(b)
	literal := b.failed[0]
	g := w.rootGuard(b, literal, 0)
	head, ok := w.source(b.group())
	if kind := b.rule.Body[literal].Kind; kind != datalog.Comparison {
		w.pushUnlessOver(b.atom(literal), kind == datalog.Negative)
	}
	if g == nil {
		return
	}
	g.Keeps = w.deletes(b.rule)
	switch {
	case !ok || w.location(b) == "" || w.inVain(g, head) ||
		w.observer[b.rule.Head.Relation] && !w.stored[head.Relation]:
	case (trigger == nil || trigger.Kind == Input) && !w.standsOut(b, g):
		w.note(b, g)
	case trigger != nil:
		w.show(w.report(&miss{fact: fact, trigger: trigger, time: b.time, guard: g, head: head}))
	default:
		w.show(w.refusal(w.location(b), head, g, nil))
	}
	w.pursue(g, trigger)
}

// pursue selects the steps that make a guard fail, and asks why nothing undoes them. If the guard
// refuses a message, it also asks why the sender does not change that message.
func (w *waitSearch) pursue(g *Guard, trigger *Step) {
	for _, c := range w.guardReads(g).causes {
		if c.IsChange() && (c.selected || len(g.attempt.failed) == 1) && !c.weak &&
			g.Counted == datalog.NoRelation {
			w.show(c.Step)
		}
	}
	if trigger != nil && trigger.essential && trigger.Kind != Input && g.Counted == datalog.NoRelation {
		w.showWithEffects(trigger)
		for _, c := range cmp.Or(trigger.Trigger, trigger).Causes {
			if c.Kind == Gain && !w.isTick(c.Step) {
				w.push(c.Tuple, true)
			}
		}
	}
	if g.Kind == datalog.Comparison {
		w.pushOperands(g)
	} else {
		w.pushUnlessOver(g.Tuple, g.Kind == datalog.Negative)
	}
}

// pushUnlessOver asks about an obstacle that is still there at the end.
func (w *waitSearch) pushUnlessOver(f datalog.Fact, holds bool) {
	if w.has(at(f, w.end)) == holds {
		w.push(f, holds)
	}
}

// showWithEffects selects an event that does not end the wait, and what its receiver does instead.
func (w *waitSearch) showWithEffects(event *Step) {
	w.show(event)
	for _, s := range w.stepsAt(cmp.Or(event.To, event.Node), event.readable()) {
		if slices.ContainsFunc(w.readsOf(s).causes, func(c Cause) bool { return c.Step == event && !c.weak }) {
			w.show(s)
		}
	}
}

// pushOperands asks why the sides of a comparison stay as they are.
func (w *waitSearch) pushOperands(g *Guard) {
	if g.Counted != datalog.NoRelation {
		w.push(g.counted, false)
		for _, f := range w.find(g.counted) {
			w.push(w.run.Fact(f), true)
		}
		return
	}
	for _, f := range g.operands {
		w.push(w.run.Fact(f), true)
	}
}

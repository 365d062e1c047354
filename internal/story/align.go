package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// alignment makes the selections of a violating run (side 0) and a fixed run (side 1) comparable.
// A reader takes each step that only one panel has for a difference between the runs.
type alignment struct {
	*comparison
	tellers [2]*teller
	all     [2][]*Step // the messages and changes of each run
	changed bool
}

// Align prepares a story with a [Decision] to be drawn beside the fixed run. It applies the story's
// edit to that run too, and adds steps until, at each level, both have every drawn step that both
// runs take.
func (s *Story) Align() {
	fixed := s.Decision.Fixed
	a := &alignment{comparison: compare(s.teller.history, fixed.teller.history)}
	a.tellers = [2]*teller{s.teller, fixed.teller}
	for side, t := range a.tellers {
		a.all[side] = append(t.allChanges(), t.messages...)
	}
	a.addOutcome()
	fixed.Apply(a.editOfFix())
	a.addStart()
	a.addRemarks()
	for a.changed = true; a.changed && s.teller.ctx.Err() == nil; {
		a.changed = false
		for side, t := range a.tellers {
			t.findEndings()
			for _, step := range t.story.Drawn(unreached) {
				a.match(side, step)
			}
		}
		a.addEndings()
	}
	for _, t := range a.tellers {
		t.sort()
	}
}

// editOfFix translates the author's edit. A marked step reaches the fixed run as any drawn step does.
func (a *alignment) editOfFix() Edit {
	e := a.tellers[0].story.edit
	e.Mark = nil
	if e.State != nil {
		shown := e.State
		e.State = []datalog.RelID{}
		for _, r := range shown {
			if same := a.relation[0][r]; same != datalog.NoRelation {
				e.State = append(e.State, same)
			}
		}
	}
	return e
}

// inFix translates a pattern of the violating run, and reports whether the fixed program has its relation.
func (a *alignment) inFix(f datalog.Fact) (datalog.Fact, bool) {
	f.Relation = a.relation[0][f.Relation]
	return f, f.Relation != datalog.NoRelation
}

// addOutcome selects the changes by which the fixed run escapes the conflict: it gains a tuple that is
// missing, or removes one that holds.
func (a *alignment) addOutcome() {
	t := a.tellers[1]
	for _, claim := range a.tellers[0].story.Conflict {
		pattern, comparable := a.inFix(claim.Fact)
		if !comparable || t.has(pattern) == claim.Holds || t.isEvent(pattern.Relation) && !t.stored[pattern.Relation] {
			continue
		}
		var s *Step
		if !claim.Holds {
			s = t.gain(t.find(pattern)[0])
		} else if f, held := t.lastHeld(pattern); held && t.stored[pattern.Relation] {
			s = t.loss(f)
		}
		if s != nil && s.Node != "" && !s.Initial() {
			a.show(1, s, OnChain)
			s.Chain = true
		}
	}
}

// addStart gives the fixed run the initial state that the story lists, as far as it has it.
func (a *alignment) addStart() {
	bug := a.tellers[0].story
	for _, s := range bug.Steps {
		if !bug.startsWith(s) {
			continue
		}
		if twin := a.twin(a.tellers, 0, s); twin != nil && !twin.selected {
			a.tellers[1].includeAlone(twin)
			twin.Hidden = true
		}
	}
}

// show draws a step from some level on.
func (a *alignment) show(side int, s *Step, level int) {
	t := a.tellers[side]
	if t.story.levelOf(s) > max(level, OnChain) {
		t.includeAlone(s)
		s.Hidden, s.Level, a.changed = false, max(level, OnChain), true
	}
}

// levelOf returns the lowest level at which [Story.Drawn] has a step, or more than unreached.
func (s *Story) levelOf(step *Step) int {
	level := unreached + 1
	if step.selected && !step.Hidden {
		level = step.Level
	}
	if from, ends := s.endings[step]; ends {
		level = min(level, from)
	}
	return level
}

// match draws a step in the other run too: in the same round or, failing that, in the nearest one.
func (a *alignment) match(side int, s *Step) {
	other, level := a.tellers[1-side], a.tellers[side].story.levelOf(s)
	same := a.sameRound(side, s)
	if same == nil {
		same = a.moved(side, s)
		a.explainRemoval(side, s, level)
	} else {
		a.copyDetails(side, s, same)
	}
	if same != nil && same.Node != "" && same.Time <= other.story.Violated.Time && !other.repeatsLoss(same) {
		a.show(1-side, same, level)
	}
}

// explainRemoval draws the messages on which only the fixed run removes a tuple in some round, and the
// insertion by which the violating run keeps it. The removal would otherwise seem to have no cause.
func (a *alignment) explainRemoval(side int, s *Step, level int) {
	if side == 0 || s.Kind != Loss {
		return
	}
	showMessages := func(side int, step *Step) {
		for _, event := range a.tellers[side].readsOf(step).eventsAt(step.Time) {
			if event.Kind == Message && !a.tellers[side].story.hides(event) {
				a.show(side, event, level)
			}
		}
	}
	showMessages(1, s)
	bug, kept := a.tellers[0], at(s.Tuple, s.Time)
	kept.Relation = a.relation[1][kept.Relation]
	if kept.Relation == datalog.NoRelation || s.Time >= bug.story.Violated.Time {
		return
	}
	for _, f := range bug.find(kept) {
		if remark := bug.override(bug.gain(f), s.Time); remark != nil && !bug.story.hides(remark) {
			a.show(0, remark, level)
			showMessages(0, remark)
		}
	}
}

// repeatsLoss reports whether a step is a message for which the label of an earlier one stands.
func (t *teller) repeatsLoss(s *Step) bool { return s.Kind == Message && t.repeated(s) }

// sameRound is [comparison.twin], also for the steps that change nothing.
func (a *alignment) sameRound(side int, s *Step) *Step {
	if s.Kind != Handle && !s.Discarded {
		return a.twin(a.tellers, side, s)
	}
	other, tuple := a.tellers[1-side], s.Tuple
	tuple.Relation = a.relation[side][tuple.Relation]
	if tuple.Relation == datalog.NoRelation {
		return nil
	}
	if s.Discarded {
		return other.lostWrite(tuple)
	}
	for _, f := range other.find(tuple) {
		if handling := other.triggerOf(f); handling != nil && handling.Kind == Handle {
			return handling
		}
	}
	return nil
}

// lostWrite returns the step in which an outage discards the write of a tuple, or nil.
func (t *teller) lostWrite(tuple datalog.Fact) *Step {
	if t.restart(tuple) == nil || t.has(tuple) || t.has(at(tuple, tuple.Time-1)) {
		return nil
	}
	for _, rule := range t.writers(tuple.Relation) {
		start, unifies := t.forHead(rule, tuple, false)
		if !unifies || rule.Timing != datalog.Inductive || rule.Aggregates() {
			continue
		}
		for _, b := range t.attempts(start, 0) {
			if written, ok := t.source(b.head()); ok && covers(tuple, written) {
				return t.discarded(tuple, b)
			}
		}
	}
	return nil
}

// copyDetails gives a step the parts of its twin's label that are true for it too.
func (a *alignment) copyDetails(side int, from, to *Step) {
	t := a.tellers[1-side]
	if to.IsChange() && (to.Node == "" || t.program.Relations[to.Tuple.Relation].Ghost) {
		to.Node = from.Node // see explainPresence
	}
	if to.Kind == Message && to.Causes == nil { // they place it among the changes of its round
		to.Causes = t.readsOf(to).causes
	}
	if from.Period > 0 && t.period(to) == from.Period {
		to.Period = from.Period
	}
	if !to.Lost() || to.Repeats != nil {
		return
	}
	for _, time := range from.Repeats {
		if m := t.sentAt(to.Node, at(to.Tuple, time)); m != nil && m.Delivery.Lost && !m.selected {
			to.Repeats = append(to.Repeats, time)
		}
	}
}

// moved returns the message or change that the other run has in another round instead, or nil. It
// prefers one that is drawn anyway, and then the nearest.
func (a *alignment) moved(side int, s *Step) *Step {
	if s.Kind != Message && !s.IsChange() || s.Discarded {
		return nil
	}
	other, tuple := a.tellers[1-side].story, s.Tuple
	tuple.Relation = a.relation[side][tuple.Relation]
	var candidates []*Step
	for _, c := range a.all[1-side] {
		equal := c.Kind == s.Kind && c.Node == s.Node && covers(tuple, c.Tuple)
		if !equal || c.Initial() || c.received || other.hides(c) {
			continue
		}
		if c.Time > s.Time || !a.hasTwin(a.tellers, 1-side, c) { // an earlier one in both runs replaces nothing
			candidates = append(candidates, c)
		}
	}
	if candidates == nil {
		return nil
	}
	distance := func(c *Step) int { return max(c.Time-s.Time, s.Time-c.Time) }
	return slices.MinFunc(candidates, func(c, d *Step) int {
		return cmp.Or(other.levelOf(c)-other.levelOf(d), distance(c)-distance(d))
	})
}

// addEndings draws the removal of a drawn tuple if only the fixed run has it, and the panel goes on
// after it. No cause selects that run's steps, so later ones would seem to ignore the tuple.
func (a *alignment) addEndings() {
	t := a.tellers[1]
	drawn := t.story.Drawn(unreached)
	for _, s := range drawn {
		if s.Kind != Gain {
			continue
		}
		end := t.ending(s)
		if end != nil && end.Kind == Loss && end.Time <= drawn[len(drawn)-1].Time && !t.story.hides(end) &&
			!t.crashedBefore(end.Node, end.Time) && !a.hasTwin(a.tellers, 1, end) {
			a.show(1, end, t.story.levelOf(s))
		}
	}
}

// addRemarks repeats the story's remarks that are true for the fixed run too.
func (a *alignment) addRemarks() {
	bug := a.tellers[0].story
	for _, s := range bug.Shown(unreached) {
		if !s.IsRemark() {
			continue
		}
		tuple, comparable := a.inFix(s.Tuple)
		twin := &Step{Kind: s.Kind, Node: s.Node, Time: s.Time, Tuple: tuple, Ignored: s.Ignored, mirrored: true}
		if s.Trigger != nil {
			twin.Trigger = a.sameRound(0, s.Trigger)
		}
		if !comparable || (s.Trigger == nil) != (twin.Trigger == nil) {
			continue
		}
		if s.Kind == Refusal && a.refusesToo(s, twin) || s.Kind == Still && a.keepsToo(s, twin) {
			a.show(1, twin, s.Level)
		}
	}
}

// keepsToo completes the twin of a Still, and reports whether the fixed run uses or keeps the tuple too.
func (a *alignment) keepsToo(s, twin *Step) bool {
	t := a.tellers[1]
	switch {
	case !t.has(twin.Tuple):
		return false
	case s.Overrides:
		_, deleted := t.deletion(twin.Tuple)
		twin.Overrides = true
		return deleted && t.has(at(twin.Tuple, s.Time+1))
	case s.Trigger != nil:
		return t.has(at(twin.Tuple, s.Time+1))
	}
	return slices.ContainsFunc(a.tellers[0].story.Steps, func(user *Step) bool {
		uses := slices.ContainsFunc(user.Causes, func(c Cause) bool { return c.Step == s })
		return uses && user.Time == s.Time && a.hasTwin(a.tellers, 0, user)
	})
}

// refusesToo completes the twin of a Refusal, and reports whether the fixed run has the same one.
func (a *alignment) refusesToo(s, twin *Step) bool {
	t := a.tellers[1]
	if s.Ignored {
		message := t.find(at(twin.Trigger.Tuple, s.Time))
		if message == nil || t.hasEffect(message[0], map[eval.FactID]bool{}) {
			return false
		}
	}
	if s.Guard != nil {
		twin.Guard = a.sameGuard(s.Guard)
		if twin.Guard == nil || !s.Ignored && t.inVain(twin.Guard, twin.Tuple) {
			return false
		}
	}
	if twin.Trigger != nil {
		twin.Repeats = t.repeats(twin)
	}
	return true
}

// sameGuard returns the guard at which the same rule of the fixed program fails in the same way, or nil.
func (a *alignment) sameGuard(g *Guard) *Guard {
	bug, t := a.tellers[0], a.tellers[1]
	source := bug.program.FormatRule(g.attempt.rule)
	for i := range t.program.Rules {
		rule := &t.program.Rules[i]
		if t.program.FormatRule(rule) != source || len(rule.Vars) != len(g.attempt.vars) {
			continue
		}
		start := binding{rule: rule, time: g.attempt.time, vars: slices.Clone(g.attempt.vars)}
		for _, b := range t.attempts(start, maxFailures) {
			if !slices.Equal(b.failed, g.attempt.failed) {
				continue
			}
			same := t.guard(b, g.literal)
			if same != nil && (Prose{Story: t.story}).obstacle(same, "") == (Prose{Story: bug.story}).obstacle(g, "") {
				same.Keeps = g.Keeps
				return same
			}
		}
	}
	return nil
}

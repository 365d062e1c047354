package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// maxComparisons limits the runs with which a story compares its own.
const maxComparisons = 60

// connectFaults adds every fault and input to the derivation, and links it to the step that it affects.
// A goal gets only the inputs that it needs.
func (t *teller) connectFaults() {
	var scenario failure.Scenario
	for _, f := range t.run.Scenario {
		if t.isUnoffered(f) {
			t.story.Redundant = append(t.story.Redundant, f)
		} else {
			scenario = append(scenario, f)
		}
	}
	comparisons := 0
	for _, f := range scenario {
		read := t.stepFor(f) != nil
		if read && f.Kind == failure.Input {
			continue
		}
		comparisons++
		without := slices.DeleteFunc(slices.Clone(scenario), func(g failure.Fault) bool { return g == f })
		if comparisons <= maxComparisons && !t.traceFault(f, without, read) {
			scenario = without // leaving it out from now on exposes the faults that it masks
			t.story.Redundant = append(t.story.Redundant, f)
		}
		unrelated := t.story.Outcome != nil && f.Kind == failure.Input && slices.Contains(t.story.Redundant, f)
		if t.stepFor(f) == nil && !unrelated {
			t.include(t.defaultStep(f))
		}
	}
	for _, s := range t.story.Steps {
		erased := s.Kind == Loss && slices.ContainsFunc(s.Causes, func(c Cause) bool { return c.Kind == Fault })
		if erased {
			t.linkGain(s)
		}
		s.essential = s.essential || s.Faults != nil || erased
	}
}

// traceFault finds the effects of a fault by a run without it, and connects the fault unless a
// derivation reads it. It reports false if that run has the violation too.
func (t *teller) traceFault(f failure.Fault, without failure.Scenario, read bool) bool {
	other, err := t.run.Evaluator.Run(t.ctx, t.run.Spec, without)
	if err != nil { // a scenario that is not admissible, or exceeds a limit, leaves the effect unknown
		return true
	}
	c := compare(t.history, newHistory(t.ctx, other, t.schema))
	start := c.ofViolation(t.story.Violated)
	if start == nil {
		return false
	}
	t.story.Effects[f] = c.effects(start)
	if !read || f.Kind == failure.Outage { // a derivation may read the restart, but not what it erases
		t.connect(c, start, f, nil)
		t.connectOld(c, f)
	}
	return true
}

// stepFor returns a selected step that stands for a fault or input, or nil.
func (t *teller) stepFor(f failure.Fault) *Step {
	if s := t.events[f]; s != nil {
		if !s.selected {
			return nil
		}
		return s
	}
	for _, s := range t.story.Steps {
		if slices.Contains(s.Faults, f) {
			return s
		}
	}
	return nil
}

// isUnoffered reports whether the scenario names an option of a may, fault or choose rule, or of a queue,
// that its node does not have in that round. Such an entry is not a step of the run.
func (t *teller) isUnoffered(f failure.Fault) bool {
	in, ok := t.program.InputOf(f)
	if !ok || f.Kind != failure.Input && f.Kind != failure.Declared || t.program.Relations[in.Relation].Choice == nil {
		return false
	}
	choice := t.program.Relations[in.Relation].Choice
	find := func(name string) []eval.FactID {
		r, _ := t.program.Lookup(name)
		return t.find(datalog.Fact{Relation: r, Args: in.Args, Time: f.Time})
	}
	if !choice.Optional {
		return find(choice.Options) == nil || choice.Taken != "" && find(choice.Taken) == nil
	}
	// The options of a may rule do not tell: a pause keeps the rule from firing, and a search omits them.
	supplied := find(t.program.Relations[in.Relation].Name)
	return supplied == nil || !slices.ContainsFunc(t.readers(t.readersOf[in.Relation], supplied[0], 0), func(b binding) bool {
		return slices.Contains(b.premises, supplied[0])
	})
}

// defaultStep returns a step for a fault: its own, or the first message that it affects.
func (t *teller) defaultStep(f failure.Fault) *Step {
	if s := t.events[f]; s != nil {
		return s
	}
	for _, m := range t.messages {
		if slices.Contains(m.Faults, f) {
			return m
		}
	}
	s := &Step{Kind: Fault, Node: f.Location(), Time: f.Time, Faults: []failure.Fault{f}}
	s.Tuple.Relation = datalog.NoRelation
	if t.nodes[s.Node] == 0 {
		s.Node = ""
	}
	t.events[f] = s
	return s
}

// connectOld links a fault to the old tuples that would have been replaced without it.
func (t *teller) connectOld(c *comparison, f failure.Fault) {
	for _, s := range slices.Clone(t.story.Steps) {
		if s.Kind != Still || len(s.Causes) > 1 {
			continue
		}
		if start := c.trace(0, t.find(s.Tuple)[0]); start != nil {
			t.connect(c, start, f, s)
		}
	}
}

// connection walks a trail from an effect to its fault, and links the steps that it passes.
type connection struct {
	teller *teller
	*comparison
	affected *Step    // the last step reached; nil at the violation
	causes   *[]Cause // those of the affected step
	absence  bool     // the trail has passed a fact of the other run since then
}

// connect selects the steps of the run on a trail to a fault, from a step or from the violation.
func (t *teller) connect(c *comparison, start *trail, f failure.Fault, from *Step) {
	k := &connection{teller: t, comparison: c, affected: from, causes: &t.story.Violated.Causes}
	if from != nil {
		k.causes = &from.Causes
	}
	for link := start; link != nil; link = link.next {
		fact := c.sides[link.side].run.Fact(link.fact)
		for i, claim := range t.story.Conflict {
			if k.affected == nil && claim.Time == fact.Time && covers(claim.Fact, fact) {
				k.causes = &t.story.Conflict[i].Causes
			}
		}
		if link.side == 0 {
			k.passOwn(link, fact)
		} else {
			k.passOther(link, fact)
		}
	}
	k.finish(start.end(), f)
}

// reach makes a step the next cause, unless that would link forward in time or close a cycle.
func (k *connection) reach(s *Step) {
	if s == nil || s == k.affected || k.affected != nil && (s.Time > k.affected.Time || dependsOn(s, k.affected)) {
		return
	}
	k.teller.link(k.causes, Cause{Step: s, Absence: k.absence})
	k.affected, k.causes, k.absence = s, &s.Causes, false
}

// passOwn reaches the steps for a fact that only the violating run has.
func (k *connection) passOwn(link *trail, fact datalog.Fact) {
	if k.teller.stored[fact.Relation] || k.teller.steps[stepKey{Gain, keyOf(fact)}] != nil {
		s := k.teller.gain(link.fact)
		if found, _ := k.across(0, s.Tuple); found == nil {
			k.reach(s)
		} else if k.affected != nil && fact.Time == k.affected.Time { // the other run has replaced it by now
			k.reach(k.teller.still(s, k.affected))
		}
	}
	if link.binding.rule != nil && link.binding.rule.Timing == datalog.Asynchronous {
		k.reach(k.teller.delivery(link.binding, fact.Time))
	}
}

// passOther reaches the step that removes a stored fact which the other run keeps, or that the
// violating run takes instead of storing it.
func (k *connection) passOther(link *trail, fact datalog.Fact) {
	if k.affected != nil && !k.absence && !k.teller.isTick(k.affected) {
		k.affected.essential = true
	}
	k.absence = true
	waits := k.teller.purpose(fact.Relation) == datalog.BacklogHelper
	tuple, _ := k.teller.source(fact)
	if waits && k.teller.restart(tuple) != nil && !k.teller.has(at(tuple, tuple.Time-1)) {
		if waiting, ok := k.ownBinding(link.end()); ok && waiting.time == fact.Time-1 {
			k.reach(k.teller.discarded(tuple, waiting))
		}
	}
	if !k.teller.stored[fact.Relation] || k.teller.crashedBefore(k.teller.nodeOf(fact), fact.Time) {
		return
	}
	var s *Step
	if before := k.teller.find(at(fact, fact.Time-1)); before != nil {
		s = k.teller.loss(before[0])
	} else if write, ok := k.ownBinding(link.end()); ok && k.teller.restart(fact) != nil && write.time == fact.Time-1 {
		s = k.teller.discarded(fact, write)
	} else if _, removed := k.teller.changed(fact); removed != nil && !k.sides[1].has(at(fact, fact.Time-1)) {
		s = k.teller.loss(k.teller.find(removed[0])[0])
	}
	if s != nil && (s.Discarded || !k.teller.isTick(s)) {
		k.reach(s)
		s.essential = true
	}
}

// ownBinding translates the binding at the end of a trail into the violating run, which has all its
// premises.
func (k *connection) ownBinding(end *trail) (binding, bool) {
	b := end.binding
	b.premises = nil
	for _, p := range end.binding.premises {
		found := k.teller.find(k.sides[end.side].run.Fact(p))
		if found == nil {
			return b, false
		}
		b.premises = append(b.premises, found[0])
	}
	return b, b.rule != nil
}

// finish reaches the step of the fault. If a crash keeps a node from answering, it also selects the
// request.
func (k *connection) finish(end *trail, f failure.Fault) {
	if b := end.binding; b.rule != nil && b.rule.Timing == datalog.Asynchronous {
		tuple, _ := k.teller.source(at(b.head(), b.time))
		if m := k.teller.sentAt(k.teller.location(b), tuple); m != nil && slices.Contains(m.Faults, f) {
			k.reach(m)
		} else if m == nil && end.side == 1 {
			k.addRequests(b)
		}
	}
	s := k.teller.stepFor(f)
	if s == nil {
		s = k.teller.defaultStep(f)
	}
	k.reach(s)
	if !s.selected {
		k.teller.link(&k.teller.story.Violated.Causes, Cause{Step: s, Absence: true})
	}
}

func (k *connection) addRequests(answer binding) {
	for _, p := range answer.premises {
		found, _ := k.across(1, k.sides[1].run.Fact(p))
		for _, f := range found {
			for _, c := range k.teller.read(f).causes {
				if c.Kind == Message && c.Arrives == answer.time && (k.affected == nil || c.Time <= k.affected.Time) {
					k.teller.link(k.causes, Cause{Step: c.Step, Absence: true})
					c.essential = true
				}
			}
		}
	}
}

// dependsOn reports whether a step is a direct or indirect effect of another of the same round.
func dependsOn(s, cause *Step) bool {
	seen := map[*Step]bool{}
	var visit func(*Step) bool
	visit = func(s *Step) bool {
		if s == cause || seen[s] || s.Time < cause.Time {
			return s == cause
		}
		seen[s] = true
		return slices.ContainsFunc(s.Causes, func(c Cause) bool { return visit(c.Step) })
	}
	return visit(s)
}

// still returns the remark that a step uses an old tuple, or nil if the tuple is new or a counter.
func (t *teller) still(stored, user *Step) *Step {
	tuple := at(stored.Tuple, user.Time)
	if user.Kind == Still || stored.Node != user.Node || tuple.Time <= stored.Tuple.Time || !t.has(tuple) ||
		stored.received || t.isTick(stored) {
		return nil
	}
	for _, known := range t.story.Steps { // one remark per tuple
		if known.Kind == Still && covers(known.Tuple, tuple) && known.Time <= user.Time {
			return known
		}
	}
	s, fresh := t.step(Still, tuple)
	s.essential = true
	if fresh {
		s.basis = func() *reads { return &reads{causes: []Cause{{Step: stored}}} }
	}
	return s
}

package story

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// The slice of a cause keeps whole handlers, so that a text can follow each value. A figure needs less: the
// steps that lead to the violation, and those of their effects that a reader would miss.

// Closure returns the story whose slice has only those steps. It returns nil for a run without a violation, and for
// a stuck run without a deciding step. The flaw of that is often a message without effect, to which no cause leads.
func (s *Story) Closure() *Story {
	if s.Outcome != nil || s.Violated.Relation == datalog.NoRelation || (s.builder.progress() && s.Decision == nil) {
		return nil
	}
	c := s.fork()
	if c.builder.progress() { // the deciding step shows why the run is stuck
		c.Waits = slices.DeleteFunc(slices.Clone(c.Waits), func(wait *Step) bool { return !c.IsKept(wait) })
		c.withholders = nil
	}
	c.closure = c.ancestors()
	maps.Copy(c.closure, c.withCauses(c.refusedWrites()))
	c.addEffects()
	c.addRemainder()
	maps.DeleteFunc(c.closure, func(step *Step, _ bool) bool {
		return step.IsChange() && c.Index.Program.Relations[step.Tuple.Relation].Ghost && !step.Conflict && !c.IsKept(step)
	})
	changed := c.changedState()
	c.State = slices.DeleteFunc(slices.Clone(c.State), func(r datalog.RelID) bool {
		changesAt := func(node string) bool { return changed[state{node: node, relation: r}] }
		return !c.Requested(r) && !slices.ContainsFunc(c.Run.Nodes(), changesAt)
	})
	c.builder.fold(c.closedMoments())
	return c
}

// fork returns a story with the same steps, whose slice and looks can change without affecting this one.
func (s *Story) fork() *Story {
	c, b := new(*s), new(*s.builder)
	c.builder, b.story = b, c
	c.looks = map[*Step]*Look{}
	for step, look := range s.looks {
		c.looks[step] = new(*look)
	}
	return c
}

// IsClosure reports whether [Story.Closure] has returned the story.
func (s *Story) IsClosure() bool { return s.closure != nil }

// ancestors returns the conflict, the faults and the steps that every figure has, with all their causes.
func (s *Story) ancestors() map[*Step]bool {
	work := slices.Clone(s.LastChanges)
	for _, c := range slices.Concat(s.Roots(), s.renewals()) {
		work = append(work, c.Step)
	}
	for _, step := range s.All() {
		if step.essential || s.IsKept(step) || (step.selected && step.Faults != nil) {
			work = append(work, step)
		}
	}
	return s.withCauses(work)
}

// withCauses returns some steps and, transitively, their causes. It omits the waits that the story does not show.
func (s *Story) withCauses(work []*Step) map[*Step]bool {
	found := map[*Step]bool{}
	for ; len(work) > 0; work = work[1:] {
		step := work[0]
		if step == nil || found[step] || s.IsGuess(step) || (step.Refusal().Lasting && !slices.Contains(s.Waits, step)) {
			continue
		}
		found[step] = true
		s.Index.resolve(step)
		work = append(work, step.Trigger, step.Message().original)
		for _, c := range step.Causes {
			work = append(work, c.Step)
		}
	}
	return found
}

// renewals returns the steps by which the views of the conflict hold in its round. They may have begun by others.
func (s *Story) renewals() (causes []Cause) {
	for _, c := range s.Conflict {
		if found := s.Index.Find(c.Fact); c.Holds && found != nil && s.Index.IsView(c.Relation) && !s.builder.progress() {
			causes = append(causes, s.Index.expand(found[0]).causes...)
		}
	}
	return causes
}

// refusedWrites returns the refusals without which a step of the closure might not have happened: the last one of
// each relation whose absence that step reads. No cause leads to them, because the tuple has never held.
func (s *Story) refusedWrites() []*Step {
	var refusals []*Step
	for _, m := range s.Slice {
		for _, step := range m.Steps {
			if step.Kind == Refusal && step.Guard != nil && !step.Guard.Keeps && s.Index.Stored[step.Tuple.Relation] {
				refusals = append(refusals, step)
			}
		}
	}
	last := map[state]*Step{}
	for _, refusal := range refusals {
		readsAbsence := func(step *Step) bool {
			return s.closure[step] && step.Node == refusal.Node && step.Time > refusal.Time &&
				!s.Index.Has(facts.At(refusal.Tuple, step.Time)) && s.Index.negates(step, refusal.Tuple.Relation)
		}
		if slices.ContainsFunc(s.Steps, readsAbsence) {
			last[state{node: refusal.Node, relation: refusal.Tuple.Relation}] = refusal
		}
	}
	return slices.Collect(maps.Values(last))
}

// negates reports whether the rules of a step have a negated premise that depends on a relation within the round.
func (x *Index) negates(step *Step, relation datalog.RelID) bool {
	var negated []datalog.RelID
	for _, f := range x.readsOf(step).firings.List() {
		for _, pattern := range f.bindings[0].Negated() {
			negated = append(negated, pattern.Relation)
		}
	}
	isView := func(r *datalog.Rule, _ *datalog.Literal) bool { return x.IsView(r.Head.Relation) }
	return negated != nil && x.Program.Cone(negated, isView)[relation]
}

// changedState returns the relations that the closure changes, at each node.
func (s *Story) changedState() map[state]bool {
	changed := map[state]bool{}
	for step := range s.closure {
		if step.IsChange() && !step.isStart() {
			changed[state{node: step.Node, relation: step.Tuple.Relation}] = true
		}
	}
	return changed
}

// addEffects adds the steps that a reader expects after those of the closure, if it has all their causes.
func (s *Story) addEffects() {
	changed := s.changedState()
	isMissing := func(c Cause) bool { return !s.closure[c.Step] && !c.isStart() && !c.weak }
	for _, step := range s.All() {
		if step.inRun && !slices.ContainsFunc(step.Causes, isMissing) && s.isExpected(step, changed) {
			s.closure[step] = true
		}
	}
}

// isExpected reports whether a step is a lost message that its link never delivers, a change of a relation of the
// conflict, or a write that an event prompts in some changed state.
func (s *Story) isExpected(step *Step, changed map[state]bool) bool {
	r := step.Tuple.Relation
	switch {
	case step.Lost():
		isReaction := slices.ContainsFunc(step.Causes, func(c Cause) bool { return c.Kind != Fault && !c.isStart() })
		return isReaction && !slices.ContainsFunc(s.Index.byRelation[r], func(m *Step) bool {
			return m.sameChannel(step) && !m.Lost() && m.Time < s.Violated.Time
		})
	case !step.IsChange():
		return false
	case slices.ContainsFunc(s.Conflict, func(c Claim) bool { return c.Relation == r }):
		return step.ErasedBy() == nil
	}
	return step.Kind == Gain && changed[state{node: step.Node, relation: r}] &&
		slices.ContainsFunc(step.Causes, func(c Cause) bool { return c.isEventAt(step.Time) })
}

// addRemainder adds the other messages and changes of the slice if they are so few that the note on their omission
// would take as much room, and only make a reader wonder.
func (s *Story) addRemainder() {
	const fewSteps = 2
	var others []*Step
	for _, m := range s.Slice {
		for _, step := range m.Steps {
			if !s.closure[step] && (step.Kind == Message || step.IsChange()) {
				others = append(others, step)
			}
		}
	}
	if len(others) <= fewSteps && s.Omitted == 0 {
		maps.Copy(s.closure, s.withCauses(others))
	}
}

// isEventAt reports whether a cause makes its node, or its receiver, act in a round.
func (c Cause) isEventAt(time int) bool {
	return c.bringsMessageAt(time) || (c.Time == time && (c.Kind == Input || c.Kind == Timeout || c.Kind == Fault))
}

// closedMoments returns the parts of the moments that the closure has.
func (s *Story) closedMoments() []*Moment {
	var moments []*Moment
	for _, m := range s.Moments {
		part := *m
		part.Steps, part.Received = slices.Clone(m.Steps), slices.Clone(m.Received)
		moments = append(moments, &part)
	}
	isOutside := func(step *Step) bool { return !s.closure[step] }
	moments = s.builder.withWithholders(moments)
	for _, m := range moments {
		m.Steps, m.Received = slices.DeleteFunc(m.Steps, isOutside), slices.DeleteFunc(m.Received, isOutside)
	}
	return slices.DeleteFunc(moments, func(m *Moment) bool {
		receives := len(m.Received) > 0 && m.Time < s.Violated.Time
		return len(m.Steps) == 0 && !receives && !m.Restarts
	})
}

// SkipsOld reports whether a closure lacks the write of the tuple that a Gain replaces.
func (s *Story) SkipsOld(gain *Step) bool {
	held := s.Index.Find(*gain.Change().Old)
	if s.closure == nil || held == nil {
		return false
	}
	write := s.Index.gain(held[0])
	return !write.isStart() && !s.closure[write]
}

// Lacking returns the nodes that lack a tuple of the conflict of a closure. They may have no step in it.
func (s *Story) Lacking() (nodes []string) {
	for _, c := range s.Conflict {
		if s.closure != nil && !c.Holds && !facts.IsAny(c.Args[0]) {
			nodes = append(nodes, s.Index.NodeOf(c.Fact))
		}
	}
	return nodes
}

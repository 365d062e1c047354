package story

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/facts"
)

// comparisonWork limits the runs with which a story compares its own.
const comparisonWork = 2 * meter.Second

// connectFaults adds every fault and input to the derivation, and links it to the step that it affects.
// A goal gets only the inputs that it needs.
func (b *builder) connectFaults() {
	var scenario failure.Scenario
	for _, f := range b.Run.Scenario {
		if b.IsUnoffered(f) {
			b.story.Redundant = append(b.story.Redundant, f)
		} else {
			scenario = append(scenario, f)
		}
	}
	var spent meter.Work
	counted := meter.Counting(b.ctx, &spent)
	for _, f := range scenario {
		read := b.stepFor(f) != nil
		if read && f.Kind == failure.Input {
			continue
		}
		compares := spent < comparisonWork
		without := slices.DeleteFunc(slices.Clone(scenario), func(g failure.Fault) bool { return g == f })
		if compares && !b.traceFault(counted, f, without, read) {
			scenario = without // leaving it out from now on exposes the faults that it masks
			b.story.Redundant = append(b.story.Redundant, f)
		}
		unrelated := b.story.Outcome != nil && f.Kind == failure.Input && slices.Contains(b.story.Redundant, f)
		if b.stepFor(f) == nil && !unrelated {
			b.include(b.defaultStep(f))
			if !compares {
				b.includeAffected(f)
			}
		}
	}
	for _, s := range b.story.Steps {
		erased := s.Kind == Loss && slices.ContainsFunc(s.Causes, func(c Cause) bool { return c.Kind == Fault })
		if erased {
			b.linkGain(s)
		}
		s.essential = s.essential || s.Faults != nil || erased
	}
}

// includeAffected adds every message that a fault affects. Without a comparison, any of them
// may be the one that matters.
func (b *builder) includeAffected(f failure.Fault) {
	for _, m := range b.Messages {
		if slices.Contains(m.Faults, f) {
			b.include(m)
		}
	}
}

// traceFault finds the effects of a fault by a run without it, and connects the fault unless a
// derivation reads it. It reports false if that run has the violation too.
func (b *builder) traceFault(ctx context.Context, f failure.Fault, without failure.Scenario, read bool) bool {
	other, err := b.Run.Evaluator.Run(ctx, b.Run.Spec, without)
	if err != nil { // a scenario that is not admissible, or exceeds a limit, leaves the effect unknown
		return true
	}
	c := compare(b.History, facts.NewHistory(b.ctx, other, b.Schema))
	b.connectWaits(c, f)
	start := c.ofViolation(b.story.Violated)
	if start == nil {
		needed := b.mayRecover(without)
		if needed && b.stepFor(f) == nil { // its effect shows only after EOT
			b.link(&b.story.Violated.Causes, Cause{Step: b.defaultStep(f), Absence: true})
		}
		return needed
	}
	b.story.Effects[f] = c.effects(start)
	if !read || f.Kind == failure.Outage { // a derivation may read the restart, but not what it erases
		b.connect(c, start, f, nil)
		b.connectOld(c, f)
	}
	return true
}

// stepFor returns a selected step that stands for a fault or input, or nil.
func (b *builder) stepFor(f failure.Fault) *Step {
	if s := b.events[f]; s != nil {
		if !s.selected {
			return nil
		}
		return s
	}
	for _, s := range b.story.Steps {
		if slices.Contains(s.Faults, f) {
			return s
		}
	}
	return nil
}

// defaultStep returns a step for a fault: its own, or the first message that it affects.
func (x *Index) defaultStep(f failure.Fault) *Step {
	if s := x.events[f]; s != nil {
		return s
	}
	for _, m := range x.Messages {
		if slices.Contains(m.Faults, f) {
			return m
		}
	}
	s := faultStep(f)
	if x.Nodes[s.Node] == 0 {
		s.Node = ""
	}
	x.events[f] = s
	return s
}

// connectOld links a fault to the old tuples that would have been replaced without it.
func (b *builder) connectOld(c *comparison, f failure.Fault) {
	for _, s := range slices.Clone(b.story.Steps) {
		if s.Kind != Still || len(s.Causes) > 1 {
			continue
		}
		if start := c.Trace(ownRun, b.Find(s.Tuple)[0]); start != nil {
			b.connect(c, start, f, s)
		}
	}
}

// connection walks a trail from an effect to its fault, and links the steps that it passes.
type connection struct {
	builder *builder
	*comparison
	affected *Step          // the last step reached; nil at the violation
	causes   *[]Cause       // those of the affected step
	absence  bool           // the trail has passed a fact of the other run since then
	path     []*facts.Trail // the last fact of the story's run, and those of the other run since then
}

// connect selects the steps of the run on a trail to a fault, from a step or from the violation.
func (b *builder) connect(c *comparison, start *facts.Trail, f failure.Fault, from *Step) {
	k := &connection{builder: b, comparison: c, affected: from, causes: &b.story.Violated.Causes}
	if from != nil {
		k.causes = &from.Causes
	}
	for link := start; link != nil; link = link.Next {
		fact := c.Sides[link.Side].Run.Fact(link.Fact)
		for i, claim := range b.story.Conflict {
			if k.affected == nil && claim.Time == fact.Time && facts.Covers(claim.Fact, fact) {
				k.causes = &b.story.Conflict[i].Causes
			}
		}
		if link.Side == ownRun {
			k.passOwn(link, fact)
			k.path = []*facts.Trail{link}
		} else {
			if k.path != nil {
				k.path = append(k.path, link)
			}
			k.passOther(link, fact)
		}
	}
	k.finish(start.End(), f)
}

// reach makes a step the next cause, unless that would link forward in time or close a cycle.
func (k *connection) reach(s *Step) {
	if s == nil || s == k.affected || (k.affected != nil && (s.Time > k.affected.Time || dependsOn(s, k.affected))) {
		return
	}
	for _, lack := range k.lacksOn(k.path, s) {
		k.builder.link(k.causes, Cause{Step: lack, Absence: true})
		k.causes = &lack.Causes
	}
	k.builder.link(k.causes, Cause{Step: s, Absence: k.absence})
	k.affected, k.causes = s, &s.Causes
	k.absence = false
	k.path = nil
}

// passOwn reaches the steps for a fact that only the violating run has.
func (k *connection) passOwn(link *facts.Trail, fact datalog.Fact) {
	if k.builder.Stored[fact.Relation] || k.builder.steps[stepKey{Gain, facts.KeyOf(fact)}] != nil {
		s := k.builder.gain(link.Fact)
		if found, _ := k.Across(ownRun, s.Tuple); found == nil {
			k.reach(s)
		} else if k.affected != nil && fact.Time == k.affected.Time { // the other run has replaced it by now
			k.reach(k.builder.still(s, k.affected))
		}
	}
	if link.Binding.Rule != nil && link.Binding.Rule.Timing == datalog.Asynchronous {
		k.reach(k.builder.delivery(link.Binding, fact.Time))
	}
}

// passOther reaches the step that removes a stored fact which the other run keeps, or that the
// violating run takes instead of storing it.
func (k *connection) passOther(link *facts.Trail, fact datalog.Fact) {
	if k.affected != nil && !k.absence && !k.builder.isTick(k.affected) {
		k.affected.essential = true
	}
	k.absence = true
	waits := k.builder.Purpose(fact.Relation) == datalog.BacklogHelper
	tuple, _ := k.builder.Source(fact)
	if waits && k.builder.restart(tuple) != nil && !k.builder.Has(facts.At(tuple, tuple.Time-1)) {
		if waiting, ok := k.ownBinding(link.End()); ok && waiting.Time == fact.Time-1 {
			k.reach(k.builder.discarded(tuple, waiting))
		}
	}
	if !k.builder.Stored[fact.Relation] || k.builder.CrashedBefore(k.builder.NodeOf(fact), fact.Time) {
		return
	}
	var s *Step
	if before := k.builder.Find(facts.At(fact, fact.Time-1)); before != nil {
		s = k.builder.loss(before[0])
	} else if write, ok := k.ownBinding(link.End()); ok &&
		k.builder.restart(fact) != nil && write.Time == fact.Time-1 {
		s = k.builder.discarded(fact, write)
	} else if _, removed := k.builder.Changed(fact); removed != nil &&
		!k.Sides[otherRun].Has(facts.At(fact, fact.Time-1)) {
		s = k.builder.loss(k.builder.Find(removed[0])[0])
	}
	if s != nil && (s.Change().Discarded || !k.builder.isTick(s)) {
		k.reach(s)
		s.essential = true
	}
}

// ownBinding translates the binding at the end of a trail into the violating run, which has all its
// premises.
func (k *connection) ownBinding(end *facts.Trail) (facts.Binding, bool) {
	b := end.Binding
	b.Premises = nil
	for _, p := range end.Binding.Premises {
		found := k.builder.Find(k.Sides[end.Side].Run.Fact(p))
		if found == nil {
			return b, false
		}
		b.Premises = append(b.Premises, found[0])
	}
	return b, b.Rule != nil
}

// finish reaches the step of the fault. If a crash keeps a node from answering, it also selects the
// request.
func (k *connection) finish(end *facts.Trail, f failure.Fault) {
	if b := end.Binding; b.Rule != nil && b.Rule.Timing == datalog.Asynchronous {
		tuple, _ := k.builder.Source(facts.At(b.Head(), b.Time))
		if m := k.builder.sentAt(k.builder.Location(b), tuple); m != nil && slices.Contains(m.Faults, f) {
			k.reach(m)
		} else if m == nil && end.Side == otherRun {
			k.addRequests(b)
		}
	}
	s := k.builder.stepFor(f)
	if s == nil {
		s = k.builder.defaultStep(f)
	}
	k.reach(s)
	if !s.selected {
		k.builder.link(&k.builder.story.Violated.Causes, Cause{Step: s, Absence: true})
	}
}

func (k *connection) addRequests(answer facts.Binding) {
	for _, p := range answer.Premises {
		found, _ := k.Across(otherRun, k.Sides[otherRun].Run.Fact(p))
		for _, f := range found {
			for _, c := range k.builder.read(f).causes {
				if c.Kind == Message && c.Message().Arrives == answer.Time &&
					(k.affected == nil || c.Time <= k.affected.Time) {
					k.builder.link(k.causes, Cause{Step: c.Step, Absence: true})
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
func (b *builder) still(stored, user *Step) *Step {
	tuple := facts.At(stored.Tuple, user.Time)
	if user.Kind == Still || stored.Node != user.Node || tuple.Time <= stored.Tuple.Time || !b.Has(tuple) ||
		stored.Change().OnArrival || b.isTick(stored) {
		return nil
	}
	for _, known := range b.story.Steps { // one remark per tuple
		if known.Kind == Still && facts.Covers(known.Tuple, tuple) && known.Time <= user.Time {
			return known
		}
	}
	s, fresh := b.step(Still, tuple)
	s.essential = true
	if fresh {
		causes := []Cause{{Step: stored}}
		if refused := b.refusedUpdate(stored, user.Time); refused != nil {
			refused.essential = true
			causes = append(causes, Cause{Step: refused, Absence: true})
		}
		s.basis = func() *reads { return &reads{causes: causes} }
	}
	return s
}

// refusedUpdate returns the last step before a time in which a guard keeps a stored tuple from being replaced, or nil.
func (b *builder) refusedUpdate(stored *Step, before int) *Step {
	key := b.KeyPattern(stored.Tuple)
	for _, s := range slices.Backward(b.setbacks[key.Relation]) {
		between := stored.Time < s.Time && s.Time < before
		replaces := facts.Agree(s.Tuple.Args, key.Args) && !facts.Agree(s.Tuple.Args, stored.Tuple.Args)
		if s.Kind == Refusal && between && replaces {
			return s
		}
	}
	return nil
}

package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// findConflict finds the tuples of the protocol, present or absent, that violate the invariant.
func (t *builder) findConflict() {
	violated := t.story.Violated
	seen := map[eval.FactID]bool{}
	switch declared := t.Program.TransientNamed(t.Program.Relations[violated.Relation].Name); {
	case declared != nil && violated.Holds:
		t.story.Transient = declared
		t.unfoldWait(t.Find(violated.Fact)[0], seen)
	case violated.Holds && t.Program.LinearizableOf(violated.Fact) != nil:
		t.findOrderConflict(t.Program.LinearizableOf(violated.Fact))
	case violated.Relation == t.Program.Never:
		for _, f := range t.Find(violated.Fact) {
			t.unfold(f, seen)
		}
	case violated.Relation == t.Program.Post && !violated.Holds:
		t.unfoldPost(violated.Fact, seen)
	}
	if t.story.Conflict == nil && t.story.Shortfall == nil {
		t.story.Conflict = []Claim{violated}
	}
}

func (t *builder) claim(f datalog.Fact, holds bool) {
	known := slices.ContainsFunc(t.story.Conflict, func(c Claim) bool { return c.Equal(f) })
	if !known && t.IsSource(f.Relation) {
		t.story.Conflict = append(t.story.Conflict, Claim{Fact: f, Holds: holds})
	}
}

// progress reports whether the violation is that something does not happen.
func (t *builder) progress() bool { return !t.story.Violated.Holds || t.story.Transient != nil }

// unfoldWait adds a tuple that holds for too long to the conflict. If rules derive it in every round,
// it adds their premises too, present or absent.
func (t *builder) unfoldWait(f eval.FactID, seen map[eval.FactID]bool) {
	fact := t.Run.Fact(f)
	if fact.Relation == t.Program.Crash {
		t.unfold(f, seen)
	}
	if seen[f] || (t.Constant[fact.Relation] && fact.Relation != t.story.Violated.Relation) ||
		t.Program.BuiltIn(fact.Relation) {
		return
	}
	seen[f] = true
	d := t.Derive(f)
	t.claim(fact, true)
	if d == nil || d.Rule.Timing != datalog.Deductive || t.Stored[fact.Relation] {
		return
	}
	for _, b := range d.Winners {
		for _, p := range b.Premises {
			t.unfoldWait(p, seen)
		}
		for _, pattern := range b.Negated() {
			if !t.Constant[pattern.Relation] && !t.Program.BuiltIn(pattern.Relation) {
				t.claim(pattern, false)
			}
		}
	}
}

// unfoldPost explains a missing tuple of post by its closest attempt.
func (t *builder) unfoldPost(post datalog.Fact, seen map[eval.FactID]bool) {
	attempts := t.FailedAttempts(t.Rules[post.Relation], post)
	// A rule with a variable in place of a name also matches the tuples of other invariants.
	slices.SortStableFunc(attempts, func(a, b facts.Binding) int { return constants(b.Rule) - constants(a.Rule) })
	if attempts == nil || t.Stored[post.Relation] {
		t.unfoldPre(post, seen)
		t.claim(post, false)
		return
	}
	best := attempts[0]
	for _, pattern := range best.Negated() {
		if found := t.Find(pattern); found != nil && t.ofInvariant(found[0]) {
			t.unfold(found[0], seen) // such as "two nodes disagree", which needs no precondition
			return
		}
	}
	t.unfoldPre(post, seen)
	for _, p := range best.Premises {
		t.unfold(p, seen)
	}
	t.story.Invariant = best.Rule
	for _, i := range best.Failed {
		switch guard := t.Guard(best, i); {
		case guard != nil && guard.Counted != datalog.NoRelation:
			t.story.Shortfall = guard
			for _, c := range t.guardReads(guard).causes {
				t.link(&t.story.Violated.Causes, c)
			}
		case best.Rule.Body[i].Kind == datalog.Positive:
			t.claim(best.Atom(i), false)
		case best.Rule.Body[i].Kind == datalog.Negative:
			t.unfold(t.Find(best.Atom(i))[0], seen)
		}
	}
}

func (t *builder) unfoldPre(post datalog.Fact, seen map[eval.FactID]bool) {
	for _, f := range t.Find(datalog.Fact{Relation: t.Program.Pre, Args: post.Args, Time: post.Time}) {
		t.unfold(f, seen)
	}
}

func constants(r *datalog.Rule) (n int) {
	for _, column := range r.Head.Args {
		if column.Term.Kind == datalog.Constant {
			n++
		}
	}
	return n
}

// ofInvariant reports whether a fact is part of the invariant's own computation, not of a node.
func (t *builder) ofInvariant(f eval.FactID) bool {
	fact, d := t.Run.Fact(f), t.Derive(f)
	switch {
	case d == nil || d.Rule.Timing != datalog.Deductive || t.Stored[fact.Relation]:
		return false
	case !t.IsSource(fact.Relation), fact.Relation == t.Program.Never, fact.Relation == t.Program.Pre:
		return true
	case t.story.Outcome != nil && (fact.Relation == t.Program.Post || fact.Relation == t.Program.Sometimes()):
		return true
	case !t.Observer[fact.Relation] || t.Constant[fact.Relation]:
		return false
	}
	return t.NodeOf(fact) == "" || t.ReadsRemote(d.Rule)
}

// unfold adds a fact to the conflict or, if it is part of the invariant, its premises.
func (t *builder) unfold(f eval.FactID, seen map[eval.FactID]bool) {
	if seen[f] {
		return
	}
	seen[f] = true
	if !t.ofInvariant(f) {
		if fact := t.Run.Fact(f); fact.Relation == t.Program.Crash {
			t.link(&t.story.Violated.Causes, Cause{Step: t.observedFailure(fact)})
			t.story.Crashes = append(t.story.Crashes, fact)
		} else if !t.Constant[fact.Relation] && fact.Relation != t.Program.Now {
			t.claim(fact, true)
		}
		return
	}
	if rule := t.Derive(f).Rule; t.IsSource(rule.Head.Relation) {
		t.story.Invariant = rule
	}
	for _, b := range t.Derive(f).Winners {
		for _, p := range b.Premises {
			t.unfold(p, seen)
		}
		for _, pattern := range b.Negated() {
			if _, held := t.LastHeld(pattern); held || !t.Constant[pattern.Relation] {
				t.claim(pattern, false)
			}
		}
	}
}

// explainConflict adds the causes of each claim to the derivation, those that hold first.
func (t *builder) explainConflict() {
	conflict := t.story.Conflict
	for i := range conflict {
		if c := &conflict[i]; c.Holds {
			t.explainPresence(c)
		}
	}
	for i := range conflict {
		if c := &conflict[i]; !c.Holds {
			t.explainAbsence(c)
		}
	}
}

// explainAbsence adds the step that removed a missing tuple, and the one that stored the tuple in its place.
func (t *builder) explainAbsence(c *Claim) {
	var steps []*Step
	if f, held := t.LastHeld(c.Fact); held && (t.Stored[c.Relation] || t.IsView(c.Relation)) {
		if s := t.loss(f); s != nil && (t.Stored[c.Relation] || len(t.readsOf(s).causes) > 0) {
			s.Conflict, steps = true, append(steps, s)
		}
	}
	if other, ok := t.Instead(c.Fact); ok && t.Stored[c.Relation] && !t.Constant[c.Relation] {
		steps = append(steps, t.gain(other))
	}
	for _, s := range steps {
		t.link(&c.Causes, Cause{Step: s})
		s.essential = true
		if s.Kind == Loss {
			t.linkGain(s)
		}
	}
}

// linkRemarks adds the remarks about the tuples of the derivation to it.
func (t *builder) linkRemarks() {
	for i := range t.story.Conflict {
		c := &t.story.Conflict[i]
		for _, s := range slices.Concat(t.refusalsOf(c.Fact), t.refusedWrite(*c)) {
			s = t.firstLike(s)
			s.essential = true
			t.link(&c.Causes, Cause{Step: s, Absence: true})
		}
	}
	for _, m := range t.story.Moments {
		for _, s := range m.Steps {
			if s.Kind != Still || t.story.look(s).Into != nil {
				continue
			}
			kept := t.gain(t.Find(s.Tuple)[0])
			overridesChain := (kept.Chain && s.Still().Overrides) || (s.Still().Rival != nil &&
				s.Still().Rival.Chain)
			if kept.Conflict || overridesChain || t.sustainsConflict(kept) {
				s.essential = true
				t.link(&t.story.Violated.Causes, Cause{Step: s})
			}
		}
	}
}

// sustainsConflict reports whether a view of the conflict reads nothing but a stored tuple.
func (t *builder) sustainsConflict(stored *Step) bool {
	return slices.ContainsFunc(t.story.Roots(), func(c Cause) bool {
		return c.Conflict && t.IsView(c.Tuple.Relation) && len(c.Causes) == 1 && c.Causes[0].Step == stored
	})
}

// refusalsOf returns the last refusal of each node at each guard that keeps a pattern from changing.
func (t *builder) refusalsOf(pattern datalog.Fact) (list []*Step) {
	holds := t.Has(facts.At(pattern, t.story.Violated.Time))
	keyed := t.Program.Relations[pattern.Relation].Key != nil
	if keyed {
		pattern = t.KeyPattern(pattern)
	}
	for _, s := range slices.Backward(t.setbacks[pattern.Relation]) {
		if s.Kind != Refusal || !facts.Agree(s.Tuple.Args, pattern.Args) {
			continue
		}
		if (s.Guard.Keeps == holds || keyed) && refusalAt(list, s.Node, s.Guard) == nil {
			list = append(list, s)
		}
	}
	return list
}

// refusedWrite returns the last refusal whose guard keeps a missing tuple from being stored, if any.
// It may name a view that the write needs, or another head of the rule. A stuck run has waits instead.
func (t *builder) refusedWrite(c Claim) []*Step {
	if c.Holds || !t.Stored[c.Relation] || t.progress() {
		return nil
	}
	for _, m := range slices.Backward(t.story.Moments) {
		for _, s := range m.Steps {
			refuses := s.Kind == Refusal && s.Guard != nil
			if refuses && slices.ContainsFunc(t.WriteGuards(c.Fact, s.Node, s.Time), s.failsAt) {
				return []*Step{s}
			}
		}
	}
	return nil
}

func (t *builder) explainPresence(c *Claim) {
	f := t.Find(c.Fact)[0]
	// A message that waits, or follows an equal one, is no change of its relation.
	message := t.Sent[c.Relation] && !t.Stored[c.Relation] && t.triggerOf(f) != nil &&
		(t.Program.QueueOf(c.Relation) != nil || t.Has(facts.At(c.Fact, c.Time-1)))
	if message {
		t.link(&c.Causes, Cause{Step: t.receipt(f)})
		return
	}
	if t.Input[c.Relation] || t.Program.BuiltIn(c.Relation) {
		for _, cause := range t.read(f).causes {
			t.link(&c.Causes, cause)
		}
		return
	}
	gain := t.gain
	if t.story.Violated.Relation == t.Program.Never && t.isReaction(f) {
		gain = t.gainAt // the reaction to an earlier, equal event did no harm
	}
	s := gain(f)
	t.link(&c.Causes, Cause{Step: s})
	s.Conflict, s.essential = true, true
	counts := slices.DeleteFunc(slices.Clone(t.readsOf(s).counts), s.Tuple.Equal)
	if slices.ContainsFunc(counts, func(count datalog.Fact) bool { return !t.Constant[count.Relation] }) {
		s.Change().Counts = counts
	}
	t.locate(s)
	if s.Change().Old != nil {
		t.link(&s.Causes, Cause{Step: t.gain(t.Find(*s.Change().Old)[0]), weak: true})
	}
}

// locate moves the change of a ghost, or of a tuple of no node, to the step that it records.
func (x *Index) locate(s *Step) {
	recorded := slices.IndexFunc(s.Causes, func(c Cause) bool { return c.Tuple.Time >= s.Time && c.Node != "" })
	if recorded >= 0 && (s.Node == "" || x.Program.Relations[s.Tuple.Relation].Ghost) {
		s.Node = cmp.Or(s.Causes[recorded].To, s.Causes[recorded].Node)
	}
}

// linkGain selects the step that stored the tuple which another step loses.
func (t *builder) linkGain(loss *Step) {
	if held := t.Find(facts.At(loss.Tuple, loss.Tuple.Time-1)); held != nil && t.Stored[loss.Tuple.Relation] {
		t.link(&loss.Causes, Cause{Step: t.gain(held[0]), weak: true})
	}
}

// isReaction reports whether a fact is a view that a message or an input of its own round derives.
func (t *builder) isReaction(f eval.FactID) bool {
	return t.IsView(t.Run.Relation(f)) && slices.ContainsFunc(t.expand(f).causes, func(c Cause) bool {
		arrives := c.Kind == Message && c.Message().Arrives == t.Run.Time(f)
		occurs := (c.Kind == Handle || c.Kind == Input) && c.Time == t.Run.Time(f)
		return (arrives || occurs) && !c.weak && !c.Absence
	})
}

package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// findConflict finds the tuples of the protocol, present or absent, that violate the invariant.
func (b *builder) findConflict() {
	violated := b.story.Violated
	seen := map[eval.FactID]bool{}
	switch declared := b.Program.TransientNamed(b.Program.Relations[violated.Relation].Name); {
	case declared != nil && violated.Holds:
		b.story.Transient = declared
		b.unfoldWait(b.Find(violated.Fact)[0], seen)
	case violated.Holds && b.Program.LinearizableOf(violated.Fact) != nil:
		b.findOrderConflict(b.Program.LinearizableOf(violated.Fact))
	case violated.Relation == b.Program.Never:
		for _, f := range b.Find(violated.Fact) {
			b.unfold(f, seen)
		}
	case violated.Relation == b.Program.Post && !violated.Holds:
		b.unfoldPost(violated.Fact, seen)
	}
	if b.story.Conflict == nil && b.story.Shortfall == nil {
		b.story.Conflict = []Claim{violated}
	}
}

func (b *builder) claim(f datalog.Fact, holds bool) {
	known := slices.ContainsFunc(b.story.Conflict, func(c Claim) bool { return c.Equal(f) })
	if !known && b.IsSource(f.Relation) {
		b.story.Conflict = append(b.story.Conflict, Claim{Fact: f, Holds: holds})
	}
}

// progress reports whether the violation is that something does not happen.
func (b *builder) progress() bool { return !b.story.Violated.Holds || b.story.Transient != nil }

// unfoldWait adds a tuple that holds for too long to the conflict. If rules derive it in every round,
// it adds their premises too, present or absent.
func (b *builder) unfoldWait(f eval.FactID, seen map[eval.FactID]bool) {
	fact := b.Run.Fact(f)
	if fact.Relation == b.Program.Crash {
		b.unfold(f, seen)
	}
	if seen[f] || (b.Constant[fact.Relation] && fact.Relation != b.story.Violated.Relation) ||
		b.Program.BuiltIn(fact.Relation) {
		return
	}
	seen[f] = true
	d := b.Derive(f)
	b.claim(fact, true)
	if d == nil || d.Rule.Timing != datalog.Deductive || b.Stored[fact.Relation] {
		return
	}
	for _, binding := range d.Winners {
		for _, p := range binding.Premises {
			b.unfoldWait(p, seen)
		}
		for _, pattern := range binding.Negated() {
			if !b.Constant[pattern.Relation] && !b.Program.BuiltIn(pattern.Relation) {
				b.claim(pattern, false)
			}
		}
	}
}

// unfoldPost explains a missing tuple of post by its closest attempt.
func (b *builder) unfoldPost(post datalog.Fact, seen map[eval.FactID]bool) {
	attempts := b.FailedAttempts(b.Rules[post.Relation], post)
	// A rule with a variable in place of a name also matches the tuples of other invariants.
	slices.SortStableFunc(attempts, func(p, q facts.Binding) int { return constants(q.Rule) - constants(p.Rule) })
	if attempts == nil || b.Stored[post.Relation] {
		b.unfoldPre(post, seen)
		b.claim(post, false)
		return
	}
	best := attempts[0]
	for _, pattern := range best.Negated() {
		if found := b.Find(pattern); found != nil && b.ofInvariant(found[0]) {
			b.unfold(found[0], seen) // such as "two nodes disagree", which needs no precondition
			return
		}
	}
	b.unfoldPre(post, seen)
	for _, p := range best.Premises {
		b.unfold(p, seen)
	}
	b.story.Invariant = best.Rule
	for _, i := range best.Failed {
		switch guard := b.Guard(best, i); {
		case guard != nil && guard.Counted != datalog.NoRelation:
			b.story.Shortfall = guard
			for _, c := range b.guardReads(guard).causes {
				b.link(&b.story.Violated.Causes, c)
			}
		case best.Rule.Body[i].Kind == datalog.Positive:
			b.claim(best.Atom(i), false)
		case best.Rule.Body[i].Kind == datalog.Negative:
			b.unfold(b.Find(best.Atom(i))[0], seen)
		}
	}
}

func (b *builder) unfoldPre(post datalog.Fact, seen map[eval.FactID]bool) {
	for _, f := range b.Find(datalog.Fact{Relation: b.Program.Pre, Args: post.Args, Time: post.Time}) {
		b.unfold(f, seen)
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
func (b *builder) ofInvariant(f eval.FactID) bool {
	fact, d := b.Run.Fact(f), b.Derive(f)
	switch {
	case d == nil || d.Rule.Timing != datalog.Deductive || b.Stored[fact.Relation]:
		return false
	case !b.IsSource(fact.Relation), fact.Relation == b.Program.Never, fact.Relation == b.Program.Pre:
		return true
	case b.story.Outcome != nil && (fact.Relation == b.Program.Post || fact.Relation == b.Program.Sometimes()):
		return true
	case !b.Observer[fact.Relation] || b.Constant[fact.Relation]:
		return false
	}
	return b.NodeOf(fact) == "" || b.ReadsRemote(d.Rule)
}

// unfold adds a fact to the conflict or, if it is part of the invariant, its premises.
func (b *builder) unfold(f eval.FactID, seen map[eval.FactID]bool) {
	if seen[f] {
		return
	}
	seen[f] = true
	if !b.ofInvariant(f) {
		if fact := b.Run.Fact(f); fact.Relation == b.Program.Crash {
			b.link(&b.story.Violated.Causes, Cause{Step: b.observedFailure(fact)})
			b.story.Crashes = append(b.story.Crashes, fact)
		} else if !b.Constant[fact.Relation] && fact.Relation != b.Program.Now {
			b.claim(fact, true)
		}
		return
	}
	if rule := b.Derive(f).Rule; b.IsSource(rule.Head.Relation) {
		b.story.Invariant = rule
	}
	winners := b.Derive(f).Winners
	if b.story.Outcome != nil {
		winners = b.oldestFiring(f)
	}
	for _, binding := range winners {
		for _, p := range binding.Premises {
			b.unfold(p, seen)
		}
		for _, pattern := range binding.Negated() {
			if _, held := b.LastHeld(pattern); held || !b.Constant[pattern.Relation] {
				b.claim(pattern, false)
			}
		}
	}
}

// explainConflict adds the causes of each claim to the derivation, those that hold first.
func (b *builder) explainConflict() {
	conflict := b.story.Conflict
	for i := range conflict {
		if c := &conflict[i]; c.Holds {
			b.explainPresence(c)
		}
	}
	for i := range conflict {
		if c := &conflict[i]; !c.Holds {
			b.explainAbsence(c)
		}
	}
}

// explainAbsence adds the step that removed a missing tuple, and the one that stored the tuple in its place.
func (b *builder) explainAbsence(c *Claim) {
	var steps []*Step
	if f, held := b.LastHeld(c.Fact); held && (b.Stored[c.Relation] || b.IsView(c.Relation)) {
		if s := b.loss(f); s != nil && (b.Stored[c.Relation] || len(b.readsOf(s).causes) > 0 || b.expires(s)) {
			s.Conflict, steps = true, append(steps, s)
		}
	}
	if other, ok := b.Instead(c.Fact); ok && b.Stored[c.Relation] && !b.Constant[c.Relation] {
		steps = append(steps, b.gain(other))
	}
	for _, s := range steps {
		b.link(&c.Causes, Cause{Step: s})
		s.essential = true
		if s.Kind == Loss {
			b.linkGain(s)
		}
	}
}

// expires reports whether a view ends because a clock passes a bound, and then makes that comparison the guard
// of its Loss. No other step would show the reading of the clock.
func (x *Index) expires(loss *Step) bool {
	g := x.WhyNot(loss.Tuple)
	if loss.Kind != Loss || g == nil || g.Kind != datalog.Comparison || x.IsMomentary(loss.Tuple.Relation) {
		return false
	}
	loss.Guard = g
	return true
}

// linkRemarks adds the remarks about the tuples of the derivation to it.
func (b *builder) linkRemarks() {
	for i := range b.story.Conflict {
		c := &b.story.Conflict[i]
		for _, s := range b.refusalsOf(c.Fact) {
			s = b.firstLike(s)
			s.essential = true
			b.link(&c.Causes, Cause{Step: s, Absence: true})
		}
	}
	for _, m := range b.story.Moments {
		for _, s := range m.Steps {
			if s.Kind != Still || b.story.look(s).Into != nil {
				continue
			}
			kept := b.gain(b.Find(s.Tuple)[0])
			overridesChain := (kept.Chain && s.Still().Overrides) || (s.Still().Rival != nil &&
				s.Still().Rival.Chain)
			matters := kept.Conflict || overridesChain || b.sustainsConflict(kept)
			if s.Still().Merges {
				matters = b.losesWrite(s, m)
			}
			if matters {
				s.essential = true
				b.link(&b.story.Violated.Causes, Cause{Step: s})
			}
		}
	}
}

// sustainsConflict reports whether a view of the conflict reads nothing but a stored tuple.
func (b *builder) sustainsConflict(stored *Step) bool {
	return slices.ContainsFunc(b.story.Roots(), func(c Cause) bool {
		return c.Conflict && b.IsView(c.Tuple.Relation) && len(c.Causes) == 1 && c.Causes[0].Step == stored
	})
}

// refusalsOf returns the last refusal of each node at each guard that keeps a pattern from changing.
func (b *builder) refusalsOf(pattern datalog.Fact) (list []*Step) {
	holds := b.Has(facts.At(pattern, b.story.Violated.Time))
	keyed := b.Program.Relations[pattern.Relation].Key != nil
	if keyed {
		pattern = b.KeyPattern(pattern)
	}
	for _, s := range slices.Backward(b.setbacks[pattern.Relation]) {
		if s.Kind != Refusal || !facts.Agree(s.Tuple.Args, pattern.Args) {
			continue
		}
		if (s.Guard.Keeps == holds || keyed) && refusalAt(list, s.Node, s.Guard) == nil {
			list = append(list, s)
		}
	}
	return list
}

// findWithholding lets a guard on configuration count as a refusal if it alone keeps a node from storing a
// missing tuple of the conflict. Any other such guard only selects the rules of a role.
func (b *builder) findWithholding() {
	withholding := map[facts.TupleAt]bool{}
	b.Reconfigured = func(datalog.Fact) bool { return true }
	for _, c := range b.story.Conflict {
		node := b.NodeOf(c.Fact)
		if c.Holds || !b.Stored[c.Relation] || node == "" {
			continue
		}
		for time := 1; time < c.Time && b.ctx.Err() == nil; time++ {
			for _, g := range b.WriteGuards(c.Fact, node, time) {
				if g.Kind != datalog.Comparison && b.Constant[g.Tuple.Relation] {
					withholding[facts.KeyOf(g.Attempt.Atom(g.Literal))] = true
				}
			}
		}
	}
	b.Reconfigured = func(f datalog.Fact) bool { return withholding[facts.KeyOf(f)] }
}

func (b *builder) explainPresence(c *Claim) {
	f := b.Find(c.Fact)[0]
	// A message that waits, or follows an equal one, is no change of its relation.
	message := b.Sent[c.Relation] && !b.Stored[c.Relation] && b.triggerOf(f) != nil &&
		(b.Program.QueueOf(c.Relation) != nil || b.Has(facts.At(c.Fact, c.Time-1)))
	if message {
		b.link(&c.Causes, Cause{Step: b.receipt(f)})
		return
	}
	if b.Input[c.Relation] || b.Program.BuiltIn(c.Relation) {
		for _, cause := range b.read(f).causes {
			b.link(&c.Causes, cause)
		}
		return
	}
	gain := b.gain
	if b.story.Violated.Relation == b.Program.Never && b.isReaction(f) {
		gain = b.gainAt // the reaction to an earlier, equal event did no harm
	}
	s := gain(f)
	b.link(&c.Causes, Cause{Step: s})
	s.Conflict, s.essential = true, true
	counts := slices.DeleteFunc(slices.Clone(b.readsOf(s).counts), s.Tuple.Equal)
	if slices.ContainsFunc(counts, func(count datalog.Fact) bool { return !b.Constant[count.Relation] }) {
		EditDetail[ChangeDetail](s).Counts = counts
	}
	b.locate(s)
	if s.Change().Old != nil {
		b.link(&s.Causes, Cause{Step: b.gain(b.Find(*s.Change().Old)[0]), weak: true})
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
func (b *builder) linkGain(loss *Step) {
	if held := b.Find(facts.At(loss.Tuple, loss.Tuple.Time-1)); held != nil && b.Stored[loss.Tuple.Relation] {
		b.link(&loss.Causes, Cause{Step: b.gain(held[0]), weak: true})
	}
}

// isReaction reports whether a fact is a view that a message or an input of its own round derives.
func (b *builder) isReaction(f eval.FactID) bool {
	return b.IsView(b.Run.Relation(f)) && slices.ContainsFunc(b.expand(f).causes, func(c Cause) bool {
		arrives := c.Kind == Message && c.Message().Arrives == b.Run.Time(f)
		occurs := (c.Kind == Handle || c.Kind == Input) && c.Time == b.Run.Time(f)
		return (arrives || occurs) && !c.weak && !c.Absence
	})
}

package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// findConflict finds the tuples of the protocol, present or absent, that violate the invariant.
func (t *teller) findConflict() {
	violated := t.story.Violated
	seen := map[eval.FactID]bool{}
	switch violated.Relation {
	case t.program.Never:
		for _, f := range t.find(violated.Fact) {
			t.unfold(f, seen)
		}
	case t.program.Post:
		t.unfoldPost(violated.Fact, seen)
	}
	if t.story.Conflict == nil && t.story.Shortfall == nil {
		t.story.Conflict = []Claim{violated}
	}
}

func (t *teller) claim(f datalog.Fact, holds bool) {
	known := slices.ContainsFunc(t.story.Conflict, func(c Claim) bool { return c.Equal(f) })
	if !known && t.isSource(f.Relation) {
		t.story.Conflict = append(t.story.Conflict, Claim{Fact: f, Holds: holds})
	}
}

// unfoldPost explains a missing tuple of post by its closest attempt.
func (t *teller) unfoldPost(post datalog.Fact, seen map[eval.FactID]bool) {
	attempts := t.failedAttempts(t.rules[post.Relation], post)
	// A rule with a variable in place of a name also matches the tuples of other invariants.
	slices.SortStableFunc(attempts, func(a, b binding) int { return constants(b.rule) - constants(a.rule) })
	if attempts == nil || t.stored[post.Relation] {
		t.unfoldPre(post, seen)
		t.claim(post, false)
		return
	}
	best := attempts[0]
	for _, pattern := range best.negated() {
		if found := t.find(pattern); found != nil && t.ofInvariant(found[0]) {
			t.unfold(found[0], seen) // such as "two nodes disagree", which needs no precondition
			return
		}
	}
	t.unfoldPre(post, seen)
	for _, p := range best.premises {
		t.unfold(p, seen)
	}
	for _, i := range best.failed {
		switch guard := t.guard(best, i); {
		case guard != nil && guard.Counted != datalog.NoRelation:
			t.story.Shortfall = guard
			for _, c := range t.moreOf(guard, 0) {
				t.link(&t.story.Violated.Causes, c)
			}
		case best.rule.Body[i].Kind == datalog.Positive:
			t.claim(best.atom(i), false)
		case best.rule.Body[i].Kind == datalog.Negative:
			t.unfold(t.find(best.atom(i))[0], seen)
		}
	}
}

func (t *teller) unfoldPre(post datalog.Fact, seen map[eval.FactID]bool) {
	for _, f := range t.find(datalog.Fact{Relation: t.program.Pre, Args: post.Args, Time: post.Time}) {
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
func (t *teller) ofInvariant(f eval.FactID) bool {
	fact, d := t.run.Fact(f), t.derive(f)
	switch {
	case d == nil || d.rule.Timing != datalog.Deductive || t.stored[fact.Relation]:
		return false
	case !t.isSource(fact.Relation), fact.Relation == t.program.Never, fact.Relation == t.program.Pre:
		return true
	case !t.observer[fact.Relation] || t.constant[fact.Relation]:
		return false
	}
	remote := func(p eval.FactID) bool {
		return !t.constant[t.run.Relation(p)] && t.run.Args(p)[0] != fact.Args[0]
	}
	return t.nodeOf(fact) == "" || slices.ContainsFunc(d.winners[0].premises, remote)
}

// unfold adds a fact to the conflict or, if it is part of the invariant, its premises.
func (t *teller) unfold(f eval.FactID, seen map[eval.FactID]bool) {
	if seen[f] {
		return
	}
	seen[f] = true
	if !t.ofInvariant(f) {
		if fact := t.run.Fact(f); fact.Relation == t.program.Crash {
			t.link(&t.story.Violated.Causes, Cause{Step: t.observedFailure(fact)})
			t.story.Crashed = append(t.story.Crashed, fact.Args[1].Text())
		} else if !t.constant[fact.Relation] && fact.Relation != t.program.Now {
			t.claim(fact, true)
		}
		return
	}
	for _, b := range t.derive(f).winners {
		for _, p := range b.premises {
			t.unfold(p, seen)
		}
		for _, pattern := range b.negated() {
			if _, held := t.lastHeld(pattern); held || !t.constant[pattern.Relation] {
				t.claim(pattern, false)
			}
		}
	}
}

// explainConflict selects the causes of each claim, those that hold first.
func (t *teller) explainConflict() {
	conflict := t.story.Conflict
	for i := range conflict {
		if c := &conflict[i]; c.Holds {
			t.explainPresence(c)
		}
	}
	for i := range conflict {
		c := &conflict[i]
		if c.Holds {
			continue
		}
		for _, cause := range t.lack(c.Fact, 0) {
			t.link(&c.Causes, cause)
			cause.essential = true
			removes := cause.Kind == Loss && covers(c.Fact, cause.Tuple) || cause.Old != nil && covers(c.Fact, *cause.Old)
			cause.Conflict = cause.Conflict || removes
			if removes && cause.Kind == Loss {
				t.linkGain(cause.Step)
			}
		}
	}
	for i := range conflict {
		if c := &conflict[i]; c.Holds && t.stored[c.Relation] && len(c.Causes) == 1 {
			for _, cause := range t.unchanged(c.Causes[0].Step, c.Time, true) {
				t.link(&c.Causes, cause)
			}
		}
	}
}

func (t *teller) explainPresence(c *Claim) {
	f := t.find(c.Fact)[0]
	if t.input[c.Relation] || t.program.BuiltIn(c.Relation) {
		for _, cause := range t.read(f).causes {
			t.link(&c.Causes, cause)
		}
		return
	}
	s := t.gain(f)
	t.link(&c.Causes, Cause{Step: s})
	s.Conflict, s.essential = true, true
	counts := slices.DeleteFunc(slices.Clone(t.readsOf(s).counts), s.Tuple.Equal)
	if slices.ContainsFunc(counts, func(count datalog.Fact) bool { return !t.constant[count.Relation] }) {
		s.Counts = counts
	}
	for _, cause := range s.Causes { // a tuple of no node belongs to the step that it records
		if s.Node == "" && cause.Tuple.Time >= s.Time {
			s.Node = cmp.Or(cause.To, cause.Node)
		}
	}
	if s.Old != nil {
		t.link(&s.Causes, Cause{Step: t.gain(t.find(*s.Old)[0]), weak: true})
	}
}

// linkGain selects the step that stored the tuple which another step loses.
func (t *teller) linkGain(loss *Step) {
	if held := t.find(at(loss.Tuple, loss.Tuple.Time-1)); held != nil && t.stored[loss.Tuple.Relation] {
		t.link(&loss.Causes, Cause{Step: t.gain(held[0]), weak: true})
	}
}

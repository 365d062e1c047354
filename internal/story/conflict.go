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
	switch declared := t.program.TransientNamed(t.program.Relations[violated.Relation].Name); {
	case declared != nil && violated.Holds:
		t.story.Transient = declared
		t.unfoldWait(t.find(violated.Fact)[0], seen)
	case violated.Holds && t.program.LinearizableOf(violated.Fact) != nil:
		t.findOrderConflict(t.program.LinearizableOf(violated.Fact))
	case violated.Relation == t.program.Never:
		for _, f := range t.find(violated.Fact) {
			t.unfold(f, seen)
		}
	case violated.Relation == t.program.Post && !violated.Holds:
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

// progress reports whether the violation is that something does not happen.
func (t *teller) progress() bool { return !t.story.Violated.Holds || t.story.Transient != nil }

// unfoldWait adds a tuple that holds for too long to the conflict. If rules derive it in every round,
// it adds the stored tuples and the absences on which they rest.
func (t *teller) unfoldWait(f eval.FactID, seen map[eval.FactID]bool) {
	fact := t.run.Fact(f)
	if seen[f] || t.constant[fact.Relation] && fact.Relation != t.story.Violated.Relation || t.program.BuiltIn(fact.Relation) {
		return
	}
	seen[f] = true
	d := t.derive(f)
	view := d != nil && d.rule.Timing == datalog.Deductive && !t.stored[fact.Relation]
	if !view || fact.Relation == t.story.Violated.Relation {
		t.claim(fact, true)
	}
	if !view {
		return
	}
	for _, b := range d.winners {
		for _, p := range b.premises {
			t.unfoldWait(p, seen)
		}
		for _, pattern := range b.negated() {
			if !t.constant[pattern.Relation] && !t.program.BuiltIn(pattern.Relation) {
				t.claim(pattern, false)
			}
		}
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
	t.story.Invariant = best.rule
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
	case t.story.Outcome != nil && (fact.Relation == t.program.Post || fact.Relation == t.program.Sometimes()):
		return true
	case !t.observer[fact.Relation] || t.constant[fact.Relation]:
		return false
	}
	here := d.rule.Head.Args[0].Term.Format(d.rule.Vars)
	remote := func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !t.constant[l.Atom.Relation] && l.Atom.Args[0].Format(d.rule.Vars) != here
	}
	return t.nodeOf(fact) == "" || slices.ContainsFunc(d.rule.Body, remote)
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
			t.story.Crashes = append(t.story.Crashes, fact)
		} else if !t.constant[fact.Relation] && fact.Relation != t.program.Now {
			t.claim(fact, true)
		}
		return
	}
	if rule := t.derive(f).rule; t.isSource(rule.Head.Relation) {
		t.story.Invariant = rule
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
		if c := &conflict[i]; c.Holds && t.stored[c.Relation] && !t.onlyGrows(c.Relation) && len(c.Causes) == 1 {
			for _, cause := range t.unchanged(c.Causes[0].Step, c.Time, true) {
				t.link(&c.Causes, cause)
			}
		}
	}
	for i := range conflict {
		if c := &conflict[i]; c.Holds {
			for _, stored := range t.read(t.find(c.Fact)[0]).causes {
				t.link(&c.Causes, Cause{Step: t.survival(stored.Step, c.Time)})
			}
		}
	}
}

// survival returns the remark that a message could have removed a stored tuple before some time,
// but a rule that reads both keeps it. It returns nil if there is no such message.
func (t *teller) survival(stored *Step, until int) *Step {
	if stored.Kind != Gain || !t.stored[stored.Tuple.Relation] || t.isEvent(stored.Tuple.Relation) {
		return nil
	}
	for time := stored.Tuple.Time; time < until; time++ {
		for _, f := range t.find(at(stored.Tuple, time+1)) {
			r := t.expand(f)
			arrives := func(c Cause) bool { return c.Kind == Message && c.Arrives == time && !c.Absence }
			i := slices.IndexFunc(r.causes, arrives)
			if i < 0 || !slices.ContainsFunc(r.causes, func(c Cause) bool { return c.Step == stored }) {
				continue
			}
			s, _ := t.step(Still, at(stored.Tuple, time))
			s.Trigger, s.essential = r.causes[i].Step, true
			s.Trigger.essential = true
			s.basis = func() *reads { return r }
			return s
		}
	}
	return nil
}

func (t *teller) explainPresence(c *Claim) {
	f := t.find(c.Fact)[0]
	// A message that waits, or follows an equal one, is no change of its relation.
	message := t.sent[c.Relation] && !t.stored[c.Relation] && t.triggerOf(f) != nil &&
		(t.program.QueueOf(c.Relation) != nil || t.has(at(c.Fact, c.Time-1)))
	if message {
		t.link(&c.Causes, Cause{Step: t.receipt(f)})
		return
	}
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
	// A ghost, or a tuple of no node, belongs to the step that it records.
	recorded := slices.IndexFunc(s.Causes, func(c Cause) bool { return c.Tuple.Time >= s.Time && c.Node != "" })
	if recorded >= 0 && (s.Node == "" || t.program.Relations[c.Relation].Ghost) {
		s.Node = cmp.Or(s.Causes[recorded].To, s.Causes[recorded].Node)
	}
	if s.Old != nil {
		t.link(&s.Causes, Cause{Step: t.gain(t.find(*s.Old)[0]), weak: true})
	}
	if t.stored[c.Relation] || t.story.Outcome != nil {
		return
	}
	for _, f := range t.readsOf(s).firings {
		for _, pattern := range f.bindings[0].negated() {
			t.link(&s.Causes, Cause{Step: t.nearMiss(pattern), Absence: true})
		}
	}
}

// nearMiss returns the refusal of a negated view that only one comparison keeps from holding, or nil.
func (t *teller) nearMiss(pattern datalog.Fact) *Step {
	if !t.isSource(pattern.Relation) || !t.isView(pattern.Relation) {
		return nil
	}
	for _, b := range t.failedAttempts(t.rules[pattern.Relation], pattern) {
		g := t.guard(b, b.failed[0])
		if len(b.failed) == 1 && g != nil && g.Kind == datalog.Comparison && t.location(b) != "" {
			return t.refusal(t.location(b), b.group(), g, nil)
		}
	}
	return nil
}

// linkGain selects the step that stored the tuple which another step loses.
func (t *teller) linkGain(loss *Step) {
	if held := t.find(at(loss.Tuple, loss.Tuple.Time-1)); held != nil && t.stored[loss.Tuple.Relation] {
		t.link(&loss.Causes, Cause{Step: t.gain(held[0]), weak: true})
	}
}

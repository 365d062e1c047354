package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// A step can be wrong because its guard, a negated premise, was never derived. Most guards are
// absent for good reason, so a summary shows only a rule that had an input for the guard and
// rejected it, or that derived a similar tuple.

const (
	maxGuards   = 64
	guardLevels = 3 // rules between a guard and the step that explains it
)

// noteGuards remembers the negated premises of a firing that contributes to an event.
func (s *summarizer) noteGuards(e *event, in instantiation) {
	for i := range in.rule.Body {
		if l := &in.rule.Body[i]; l.Kind == datalog.Negative && l.Atom.At == 0 && !s.generated(*l) {
			s.guards = append(s.guards, lead{atomAt(&l.Atom, in.vars, in.Time), e})
		}
	}
}

// explainGuards records why guards were absent, latest first.
func (s *summarizer) explainGuards() {
	guards, known := slices.Clone(s.guards), len(s.events)
	slices.SortStableFunc(guards, func(a, b lead) int { return b.pattern.Time - a.pattern.Time })
	for _, g := range guards[:min(len(guards), maxGuards)] {
		if _, held := s.lastHeld(g.pattern); !held {
			why := s.unwritten(g.pattern, guardLevels)
			g.event.causes = append(g.event.causes, why)
			if why != nil && g.event.Conflicting { // this guard alone would have prevented the conflict
				s.misses = append(s.misses, why.causes...)
			}
		}
	}
	for _, e := range s.events[known:] {
		e.aside = true
	}
}

// unwritten records what the rules for an absent pattern did instead, without their history.
// It skips rules that already have a step.
func (s *summarizer) unwritten(pattern datalog.Fact, levels int) *event {
	if levels == 0 || s.static[pattern.Relation] || s.preventedByFault(pattern) || s.ctx.Err() != nil {
		return nil
	}
	all := join()
	for _, rule := range s.writers(pattern.Relation) {
		goal := pattern
		goal.Relation = rule.Head.Relation
		if s.mentions(rule) {
			continue
		}
		if e := s.similarWrite(rule, goal); e != nil {
			all.causes = append(all.causes, e)
			continue
		}
		a := s.closestAttempt(rule, goal)
		if a == nil || len(a.failures) > len(a.missing()) && len(a.failures) > 1 {
			continue
		}
		before := len(s.events)
		e := s.attemptEvent(*a)
		for _, missing := range a.missing() {
			e.causes = append(e.causes, s.unwritten(missing, levels-1))
		}
		if len(s.events) > before || len(a.failures) == 1 && (s.triggered(*a) || s.transposed(*a)) {
			s.describeFailures(e, *a)
			all.causes = append(all.causes, s.record(e))
		}
	}
	return all
}

// writers lists the rules that add tuples to a source relation.
func (s *summarizer) writers(r datalog.RelID) (list []*datalog.Rule) {
	for i := range s.program.Rules {
		rule := &s.program.Rules[i]
		head := rule.Head.Relation
		if (head == r || s.purpose(head) == datalog.StoredHelper && s.source(head) == r) &&
			!persists(rule) && !s.relays(rule) {
			list = append(list, rule)
		}
	}
	return list
}

// firstChance is the earliest time at which a new tuple could have lasted until a pattern's time.
func (s *summarizer) firstChance(pattern datalog.Fact) int {
	if s.state[s.source(pattern.Relation)] {
		return 1
	}
	return pattern.Time
}

// closestAttempt finds the latest of a rule's attempts with the most premises satisfied.
func (s *summarizer) closestAttempt(rule *datalog.Rule, goal datalog.Fact) (best *attempt) {
	score := func(a attempt) int { return len(s.satisfied(a)) - len(a.failures) }
	for t := goal.Time; t >= s.firstChance(goal) && s.steps < 3*maxMissSteps; t-- {
		attempts := s.candidateAttempts(rule, atTime(goal, t))
		if len(attempts) == 0 {
			attempts = s.failedAttempts(rule, atTime(goal, t))
		}
		for _, a := range attempts {
			if (best == nil || score(a) > score(*best) || score(a) == score(*best) && s.transposed(a)) &&
				!s.derives(rule, s.head(a)) {
				best = &a
			}
		}
	}
	return best
}

// triggered reports whether an attempt has all its positive premises, or one that is an event.
func (s *summarizer) triggered(a attempt) bool {
	return slices.ContainsFunc(s.satisfied(a), func(f eval.FactID) bool {
		return len(a.missing()) == 0 || !s.state[s.run.Fact(f).Relation] && !s.unchanged(f)
	})
}

// transposed reports whether a missing premise holds with its columns in another order.
func (s *summarizer) transposed(a attempt) bool {
	return slices.ContainsFunc(a.missing(), func(pattern datalog.Fact) bool {
		return !s.program.BuiltIn(pattern.Relation) &&
			slices.ContainsFunc(s.run.At(pattern.Relation, pattern.Time), func(f eval.FactID) bool {
				return !s.nodes[locationOf(pattern)] && unmatched(pattern, s.run.Fact(f)) == 0
			})
	})
}

// similarWrite records a tuple of a rule that misses a pattern by one round, by one number or by
// the order of its columns.
func (s *summarizer) similarWrite(rule *datalog.Rule, pattern datalog.Fact) *event {
	last := pattern.Time
	if rule.Timing == datalog.Inductive && !slices.ContainsFunc(s.rulesOf(pattern.Relation), persists) {
		last++ // except for a latch, which is always set after the step that it guards
	}
	for t := min(last, s.run.EOT()); t >= max(2, s.firstChance(pattern)); t-- {
		for _, id := range s.run.At(pattern.Relation, t) {
			f := s.run.Fact(id)
			if n := unmatched(pattern, f); n > 1 || n == 1 && locationOf(f) != locationOf(pattern) {
				continue
			}
			if d, ok := s.derive(id); ok && d.rule.ID == rule.ID {
				in := s.deciding(d)[0]
				e := s.firingEvent(s.run, in)
				e.Tuple = f
				return s.record(e)
			}
		}
	}
	return nil
}

// unmatched counts the values of a pattern that a tuple has in no column. A string counts twice.
func unmatched(pattern, f datalog.Fact) (n int) {
	rest := slices.Clone(f.Args)
	for _, v := range pattern.Args {
		switch i := slices.Index(rest, v); {
		case v == datalog.Value{}:
		case i >= 0:
			rest = slices.Delete(rest, i, i+1)
		case v.Type() == datalog.Text:
			n += 2
		default:
			n++
		}
	}
	return n
}

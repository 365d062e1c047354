package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// A rule with a gross mistake, such as swapped arguments, has no near miss. So that a summary
// does not stop at a missing tuple, it shows what such a rule does instead.

// lead is a missing pattern, and the event that collects its explanation.
type lead struct {
	pattern datalog.Fact
	event   *event
}

// followLeads gives a step to each unmentioned rule for a missing tuple that no fault explains.
func (s *summarizer) followLeads() {
	tried := map[int]bool{}
	for i := 0; i < len(s.leads) && s.ctx.Err() == nil; i++ {
		l := s.leads[i]
		if s.preventedByFault(l.pattern) {
			continue
		}
		deadEnd := !s.holdsLater(l.pattern) && !slices.ContainsFunc(s.events, func(e *event) bool {
			return e.Kind == StepBlocked && covers(l.pattern, e.Tuple)
		})
		for _, rule := range s.rulesOf(l.pattern.Relation) {
			mentioned := slices.ContainsFunc(s.events, func(e *event) bool { return e.Rule == rule.ID })
			start, unifies := unify(rule, l.pattern.Args)
			if mentioned && !deadEnd || tried[rule.ID] || persists(rule) || !unifies || contradicts(rule, start.vars) {
				continue
			}
			tried[rule.ID] = true
			instead := s.firstUse(rule)
			if l.event.causes = append(l.event.causes, instead); instead == nil || deadEnd {
				l.event.causes = append(l.event.causes, s.bestAttempt(rule, l.pattern))
			}
		}
	}
}

func (s *summarizer) preventedByFault(pattern datalog.Fact) bool {
	return slices.ContainsFunc(s.events, func(e *event) bool {
		return slices.ContainsFunc(e.Effects, func(c Claim) bool { return !c.Holds && covers(pattern, c.Fact) })
	})
}

// firstUse records the first tuple that a rule derives.
func (s *summarizer) firstUse(rule *datalog.Rule) *event {
	for t := 1; t <= s.horizon; t++ {
		for _, f := range s.run.At(rule.Head.Relation, t) {
			if d, ok := s.derive(f); ok && d.rule.ID == rule.ID && !s.relays(rule) {
				return s.derived(s.run.Fact(f), d)
			}
		}
	}
	return nil
}

// bestAttempt records a rule's closest attempt at a pattern, however implausible.
func (s *summarizer) bestAttempt(rule *datalog.Rule, pattern datalog.Fact) *event {
	var best *attempt
	score := func(a attempt) int { return len(s.satisfied(a)) - len(a.failures) }
	for t := 1; t <= s.horizon && s.steps < 2*maxMissSteps; t++ {
		for _, a := range s.failedAttempts(rule, atTime(pattern, t)) {
			if (best == nil || score(a) >= score(*best)) && !s.derives(rule, s.head(a)) {
				best = &a
			}
		}
	}
	if best == nil {
		return nil
	}
	return s.blockedStep(*best)
}

// misplaced records a tuple of a relation that is located at something other than a node.
func (s *summarizer) misplaced(r datalog.RelID) *event {
	for _, f := range s.run.At(r, s.horizon) {
		if s.state[r] && !s.program.Relations[r].Ghost && !s.nodes[locationOf(s.run.Fact(f))] {
			return s.gained(f)
		}
	}
	return nil
}

// unrevoked records why the negated premises of a view never became true, so that it still holds.
func (s *summarizer) unrevoked(f eval.FactID) *event {
	all := join()
	if d, ok := s.derive(f); ok && d.row == nil && d.rule.Timing == datalog.Deductive {
		for i := range d.rule.Body {
			if l := &d.rule.Body[i]; l.Kind == datalog.Negative && s.state[l.Atom.Relation] && l.Atom.At == 0 {
				all.causes = append(all.causes, s.underived(atomAt(&l.Atom, d.firings[0].vars, s.run.Time(f))))
			}
		}
	}
	return all
}

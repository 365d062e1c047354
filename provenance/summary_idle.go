package provenance

import (
	"slices"

	"molly/datalog"
)

// A fault explains why one path to a tuple failed, but not why the protocol did not recover.
// The recovery rules are outside the lineage of both the faulty and the fault-free run.

// maxIdle bounds the steps for rules that never fire.
const maxIdle = 2

// explainStall records the rules that could have supplied the absent tuples of the conflict.
func (s *summarizer) explainStall() {
	rules := s.suppliers()
	if s.long || len(rules) == 0 {
		return
	}
	known := len(s.events)
	for _, e := range s.events {
		for _, rule := range rules {
			if e.Kind == StepLost && rule.Head.Relation == e.Tuple.Relation && !s.mentions(rule) {
				s.misses = append(s.misses, s.similarWrite(rule, atTime(e.Tuple, s.horizon)))
			}
		}
	}
	idle := 0
	for _, rule := range rules {
		if idle == maxIdle || s.mentions(rule) || s.ctx.Err() != nil {
			continue
		}
		if s.fires(rule) {
			s.misses = append(s.misses, s.misplaced(rule.Head.Relation))
		} else if a := s.rejection(rule); a != nil {
			e := s.attemptEvent(*a)
			s.describeFailures(e, *a)
			s.misses = append(s.misses, s.record(e))
			idle++
		}
	}
	for _, e := range s.events[known:] {
		e.aside = true
	}
}

// suppliers lists the rules on which the absent tuples of the conflict depend positively,
// nearest first.
func (s *summarizer) suppliers() (rules []*datalog.Rule) {
	var needed []datalog.RelID
	need := func(r datalog.RelID) {
		if !s.static[r] && !slices.Contains(needed, r) {
			needed = append(needed, r)
		}
	}
	for _, c := range s.out.Conflict {
		if !c.Holds {
			need(c.Relation)
		}
	}
	for i := 0; i < len(needed); i++ {
		for _, rule := range s.writers(needed[i]) {
			rules = append(rules, rule)
			for _, l := range rule.Body {
				if l.Kind == datalog.Positive {
					need(l.Atom.Relation)
				}
			}
		}
	}
	return rules
}

// mentions reports whether a source rule has a step so far.
func (s *summarizer) mentions(rule *datalog.Rule) bool {
	return slices.ContainsFunc(s.events, func(e *event) bool { return s.out.Position(e.Step) == rule.Pos })
}

// anyHead is the pattern that matches every tuple of a rule's relation.
func anyHead(rule *datalog.Rule, time int) datalog.Fact {
	return datalog.Fact{Relation: rule.Head.Relation, Args: make([]datalog.Value, len(rule.Head.Args)), Time: time}
}

// fires reports whether a rule derives any tuple up to the violation.
func (s *summarizer) fires(rule *datalog.Rule) bool {
	for t := 1; t <= s.horizon; t++ {
		if s.derives(rule, anyHead(rule, t)) {
			return true
		}
	}
	return false
}

// rejection finds the latest attempt in which a rule has a new input and fails in one premise.
func (s *summarizer) rejection(rule *datalog.Rule) *attempt {
	for t := s.horizon; t >= 1 && s.steps < 4*maxMissSteps; t-- {
		for _, a := range s.failedAttempts(rule, anyHead(rule, t)) {
			if len(a.failures) == 1 && s.triggered(a) && !slices.ContainsFunc(a.missing(), s.preventedByFault) {
				return &a
			}
		}
	}
	return nil
}

package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// conflict finds the protocol's tuples behind a violation and records their history.
func (s *summarizer) conflict(violated datalog.Fact) {
	switch violated.Relation {
	case s.program.Never:
		for _, f := range s.find(violated) {
			s.unfold(f)
		}
	case s.program.Post:
		s.postcondition(violated)
	}
	if len(s.out.Conflict) == 0 {
		s.claim(Claim{violated, len(s.find(violated)) > 0})
	}
	for _, c := range s.out.Conflict {
		var e *event
		if c.Holds {
			e = s.gained(s.find(c.Fact)[0])
		} else {
			e = s.expired(c.Fact)
		}
		if e != nil {
			e.Conflicting = e.Kind != StepFault
			s.roots = append(s.roots, e)
		}
	}
}

func (s *summarizer) claim(c Claim) {
	known := slices.ContainsFunc(s.out.Conflict, func(other Claim) bool { return other.Equal(c.Fact) })
	if !known && s.purpose(c.Relation) == "" {
		s.out.Conflict = append(s.out.Conflict, c)
	}
}

// postcondition finds the conflict behind a missing tuple of post.
func (s *summarizer) postcondition(post datalog.Fact) {
	var best *attempt
	for _, rule := range s.rulesOf(post.Relation) {
		for _, a := range s.failedAttempts(rule, post) {
			if rule.Timing == datalog.Deductive && (best == nil || len(a.failures) < len(best.failures)) {
				best = &a
			}
		}
	}
	if best != nil {
		for _, f := range s.blockers(*best) {
			if s.partOfInvariant(f) { // such as "two nodes disagree", which needs no precondition
				s.unfold(f)
				return
			}
		}
	}
	for _, f := range s.find(datalog.Fact{Relation: s.program.Pre, Args: post.Args, Time: post.Time}) {
		s.unfold(f)
	}
	if best == nil || s.state[post.Relation] {
		s.claim(Claim{post, len(s.find(post)) > 0})
		return
	}
	for _, f := range s.satisfied(*best) {
		s.unfold(f)
	}
	for _, f := range s.blockers(*best) {
		s.claim(Claim{s.run.Fact(f), true})
	}
	for _, pattern := range best.missing() {
		s.claim(Claim{pattern, false})
	}
	s.out.Invariant = best.rule.ID
}

// partOfInvariant reports whether a fact is the invariant's own, as opposed to a node's state.
// That includes helper relations that look at several nodes.
func (s *summarizer) partOfInvariant(f eval.FactID) bool {
	fact := s.run.Fact(f)
	d, ok := s.derive(f)
	switch {
	case !ok || d.row != nil || d.rule.Timing != datalog.Deductive || s.program.Relations[fact.Relation].Ghost:
		return false
	case fact.Relation == s.program.Never || fact.Relation == s.program.Pre:
		return true
	case !s.watched[fact.Relation] || s.static[fact.Relation]:
		return false
	}
	return !s.nodes[locationOf(fact)] || slices.ContainsFunc(d.rule.Body, func(l datalog.Literal) bool {
		return len(l.Atom.Args) > 0 &&
			l.Atom.Args[0].Format(d.rule.Vars) != d.rule.Head.Args[0].Term.Format(d.rule.Vars)
	})
}

// unfold adds a fact to the conflict, or its premises if it is part of the invariant.
func (s *summarizer) unfold(f eval.FactID) {
	if s.unfolded[f] {
		return
	}
	s.unfolded[f] = true
	if !s.partOfInvariant(f) {
		if fact := s.run.Fact(f); !s.static[fact.Relation] && fact.Relation != s.program.Now {
			s.claim(Claim{fact, true})
		}
		return
	}
	d, _ := s.derive(f)
	in := d.firings[0]
	s.out.Invariant = in.Rule
	for _, p := range in.Premises {
		s.unfold(p)
	}
	for i := range in.rule.Body {
		if l := &in.rule.Body[i]; l.Kind == datalog.Negative && l.Atom.At <= in.Time {
			pattern := atomAt(&l.Atom, in.vars, in.Time)
			if _, held := s.lastHeld(pattern); held || !s.static[pattern.Relation] {
				s.claim(Claim{pattern, false})
			}
		}
	}
}

package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// conflict finds the protocol tuples that together violate the invariant, and records their causes.
func (s *slicer) conflict(violated datalog.Fact) {
	switch violated.Relation {
	case s.program.Never:
		for _, f := range s.find(violated) {
			s.unfold(f)
		}
	case s.program.Post:
		s.postcondition(violated)
	}
	if len(s.out.Conflict) == 0 {
		s.claim(Claim{violated, s.has(violated)})
	}
	for _, c := range s.out.Conflict {
		var e *event
		if c.Holds {
			f := s.find(c.Fact)[0]
			if e = s.gained(f); e != nil && !covers(c.Fact, e.Tuple) {
				first := c.Fact // the exact value of a counter matters here
				for s.has(atTime(first, first.Time-1)) && first.Time > 1 {
					first.Time--
				}
				if d, ok := s.derive(s.find(first)[0]); ok {
					e = s.derived(first, d)
				}
			}
		} else {
			e = s.missing(c.Fact)
			loss := s.ended(c.Fact)
			e.causes = append(e.causes, loss)
			// Follow the tuple's disappearance back to the state change that caused it, which every
			// explanation must show.
			for loss != nil && loss.Kind == StepExpired && (loss.View || loss.ReplacedBy != nil) && len(loss.causes) > 1 {
				loss = loss.causes[len(loss.causes)-1]
			}
			if loss != nil {
				loss.guard = true
			}
		}
		if e != nil {
			e.Conflicting = e.Kind != StepFault
			s.roots = append(s.roots, e)
		}
	}
}

func (s *slicer) claim(c Claim) {
	known := slices.ContainsFunc(s.out.Conflict, func(other Claim) bool { return other.Equal(c.Fact) })
	if !known && s.purpose(c.Relation) == "" {
		s.out.Conflict = append(s.out.Conflict, c)
	}
}

// postcondition finds the tuples, present or absent, that explain why a tuple of post is missing.
func (s *slicer) postcondition(post datalog.Fact) {
	var best *attempt
	for _, rule := range s.rulesOf(post.Relation) {
		for _, a := range s.failedAttempts(rule, post, nil) {
			if rule.Timing == datalog.Deductive && (best == nil || s.comparePosts(a, *best) < 0) {
				best = &a
			}
		}
	}
	if best != nil {
		for _, f := range s.blockers(*best) {
			if s.partOfInvariant(f) { // a negated helper such as "two nodes disagree" explains the violation alone
				s.unfold(f)
				return
			}
		}
	}
	for _, f := range s.find(datalog.Fact{Relation: s.program.Pre, Args: post.Args, Time: post.Time}) {
		s.unfold(f)
	}
	if best == nil || s.state[post.Relation] {
		s.claim(Claim{post, s.has(post)})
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

// comparePosts orders the failed derivations of a tuple of post. A rule for another invariant can
// match the tuple if its head has a variable instead of the invariant's name, so rules that take a
// name for a node come last, and rules whose heads have more constants first.
func (s *slicer) comparePosts(a, b attempt) int {
	located := func(a attempt) bool {
		at := location(a.rule, a.vars, datalog.Value{})
		return at == datalog.Value{} || s.isNode(at) || len(s.satisfied(a)) > 0
	}
	constants := func(a attempt) (n int) {
		for _, t := range a.rule.Head.Args {
			if t.Term.Kind == datalog.Constant {
				n++
			}
		}
		return n
	}
	return cmp.Or(trueFirst(located(a), located(b)), constants(b)-constants(a), len(a.failures)-len(b.failures))
}

// partOfInvariant reports whether a fact belongs to the invariant instead of a node's state. That
// includes helper relations that read several nodes.
func (s *slicer) partOfInvariant(f eval.FactID) bool {
	fact := s.run.Fact(f)
	d, ok := s.derive(f)
	switch {
	case !ok || d.row != nil || d.rule.Timing != datalog.Deductive || s.program.Relations[fact.Relation].Ghost:
		return false
	case fact.Relation == s.program.Never || fact.Relation == s.program.Pre:
		return true
	case !s.observerOnly[fact.Relation] || s.static[fact.Relation]:
		return false
	}
	return !s.nodes[locationOf(fact)] || slices.ContainsFunc(d.rule.Body, func(l datalog.Literal) bool {
		return len(l.Atom.Args) > 0 &&
			l.Atom.Args[0].Format(d.rule.Vars) != d.rule.Head.Args[0].Term.Format(d.rule.Vars)
	})
}

// unfold adds a fact to Summary.Conflict. If the fact belongs to the invariant's own rules or to a
// generated relation, it recursively adds the fact's premises instead.
func (s *slicer) unfold(f eval.FactID) {
	if s.unfolded[f] {
		return
	}
	s.unfolded[f] = true
	d, derived := s.derive(f)
	helper := derived && s.purpose(s.run.Relation(f)) != "" && d.rule.Timing == datalog.Deductive
	if !helper && !s.partOfInvariant(f) {
		if fact := s.run.Fact(f); !s.static[fact.Relation] && fact.Relation != s.program.Now {
			s.claim(Claim{fact, true})
			s.lostBinding(fact)
		}
		return
	}
	in := d.firings[0]
	if !helper {
		s.out.Invariant = in.Rule
	}
	for _, in := range s.deciding(d) {
		for _, p := range in.Premises {
			s.unfold(p)
		}
	}
	s.lostBinding(s.run.Fact(f))
	for i := range in.rule.Body {
		if l := &in.rule.Body[i]; l.Kind == datalog.Negative && l.Atom.At <= in.Time {
			pattern := atomAt(&l.Atom, in.vars, in.Time)
			if _, held := s.lastHeld(pattern); held || !s.static[pattern.Relation] {
				s.claim(Claim{pattern, false})
				s.lostBinding(pattern)
			}
		}
	}
}

// lostBinding explains why a count shrank: it adds to the conflict the last tuple that the count
// once included and no longer does.
func (s *slicer) lostBinding(count datalog.Fact) {
	for _, rule := range s.rulesOf(count.Relation) {
		counts := slices.ContainsFunc(rule.Head.Args, func(t datalog.HeadTerm) bool { return t.Aggregate == datalog.Count })
		for t := count.Time - 1; counts && rule.Timing == datalog.Deductive && t >= max(1, count.Time-maxStallRounds); t-- {
			earlier, _ := s.group(rule, t, count.Args)
			for _, in := range earlier.firings {
				if list := s.obstacles(s.run, in, count.Time); len(list) == 1 && !list[0].Holds &&
					s.state[list[0].Relation] && list[0].weakness < 2 {
					s.claim(list[0].Claim)
					return
				}
			}
		}
	}
}

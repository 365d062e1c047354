package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// explainMissing records why no rule supplied the absent tuples of the conflict.
func (s *summarizer) explainMissing() {
	for _, c := range s.out.Conflict {
		switch {
		case c.Holds:
			s.misses = append(s.misses, s.misplaced(c.Relation))
		case s.long && s.run.Scenario.Size() > 0: // what happened matters more than what did not
			s.misses = append(s.misses, s.unwritten(c.Fact, guardLevels))
		default:
			s.misses = append(s.misses, s.underived(c.Fact))
		}
	}
	s.followLeads()
}

// join combines causes. The result is not a step.
func join(causes ...*event) *event { return &event{causes: causes} }

// underived records why a pattern has no match.
func (s *summarizer) underived(pattern datalog.Fact) *event {
	if f, ok := s.otherValue(pattern); ok {
		return join(s.gained(f), s.stalled(f))
	}
	if e := s.expired(pattern); e != nil {
		return e
	}
	all := join()
	if !s.holdsLater(pattern) {
		all = s.blockedRules(pattern)
	}
	if f, ok := s.counter(pattern); ok {
		all.causes = append(all.causes, s.gained(f))
	}
	all.causes = append(all.causes, s.misplaced(pattern.Relation))
	s.leads = append(s.leads, lead{pattern, all})
	return all
}

// stalled records why an aggregate neither gained nor lost a binding.
func (s *summarizer) stalled(f eval.FactID) *event {
	d, ok := s.derive(f)
	if !ok || d.row == nil {
		return nil
	}
	group, _ := unify(d.rule, s.run.Args(f))
	for i := range d.rule.Body {
		if l := &d.rule.Body[i]; l.Kind == datalog.Positive && !s.static[l.Atom.Relation] {
			more := s.blockedRules(atomAt(&l.Atom, group.vars, d.row.Time))
			return join(more, s.unrevoked(s.deciding(d)[0].Premises[0]))
		}
	}
	return nil
}

// head is the attempt's goal, narrowed by its binding.
func (s *summarizer) head(a attempt) datalog.Fact {
	head := a.goal
	head.Args = groupOf(a.rule, s.message(a.rule, a.vars))
	for i, v := range a.goal.Args {
		head.Args[i] = cmp.Or(v, head.Args[i])
	}
	return head
}

// derives reports whether a rule derives a match of a pattern.
func (s *summarizer) derives(rule *datalog.Rule, pattern datalog.Fact) bool {
	return slices.ContainsFunc(s.find(pattern), func(f eval.FactID) bool {
		return rule.Aggregates() || slices.ContainsFunc(slices.Collect(s.run.FiringsOf(f)),
			func(id eval.FiringID) bool { return s.run.Firing(id).Rule == rule.ID })
	})
}

// superfluous reports whether an attempt adds nothing: it repeats a recorded step, its rule came
// closer at another time, or the rule already did its work.
func (s *summarizer) superfluous(a attempt, misses []attempt) bool {
	head, reported := s.head(a), s.blamed[a.site()]
	overlaps := func(f datalog.Fact) bool { return covers(f, head) || covers(head, f) }
	closer := func(b attempt) bool { return b.rule == a.rule && len(b.failures) < len(a.failures) }
	spent := func(premise datalog.Fact) bool {
		_, held := s.lastHeld(premise)
		return held && len(s.find(head)) > 0
	}
	return len(reported) == maxPerSite || slices.ContainsFunc(reported, overlaps) ||
		slices.ContainsFunc(misses, closer) || slices.ContainsFunc(a.missing(), spent) || s.derives(a.rule, head)
}

// blockedRules records the nearest misses of a pattern, at its own time if possible.
func (s *summarizer) blockedRules(pattern datalog.Fact) *event {
	misses := slices.Clone(s.nearestMisses(pattern))
	for t := 1; t <= s.horizon && len(s.find(pattern)) == 0; t++ {
		for _, a := range s.nearestMisses(atTime(pattern, t)) {
			if len(a.failures) == 1 && !slices.ContainsFunc(misses, func(b attempt) bool { return b.rule == a.rule }) {
				misses = append(misses, a)
			}
		}
	}
	all := join()
	for _, a := range misses {
		if s.superfluous(a, misses) {
			continue
		}
		s.blamed[a.site()] = append(s.blamed[a.site()], s.head(a))
		e := s.blockedStep(a)
		if a.rule.Timing != datalog.Asynchronous {
			all.Node = e.Node
		}
		all.causes = append(all.causes, e)
	}
	return all
}

// attemptEvent starts an event at the node and time of an attempt.
func (s *summarizer) attemptEvent(a attempt) *event {
	e := s.newEvent(StepBlocked, s.head(a))
	e.Time = a.time
	if a.rule.Timing == datalog.Asynchronous {
		e.Node = ""
	}
	if at := s.locate(a); s.isNode(at) {
		e.Node = at.Text()
	}
	return e
}

// locate returns the location of an attempt. If the attempt failed before binding it, that is the
// only location at which one of its premises ever holds, or the zero value.
func (s *summarizer) locate(a attempt) datalog.Value {
	at := location(a.rule, a.vars, datalog.Value{})
	if at.Type() != datalog.Unknown || a.rule.Location == nil {
		return at
	}
	for _, l := range a.rule.Body {
		if l.Kind != datalog.Positive || l.Atom.Args[0] != *a.rule.Location {
			continue
		}
		pattern, places := atomAt(&l.Atom, a.vars, a.time), map[datalog.Value]bool{}
		for _, t := range s.timesOf(pattern) {
			for _, f := range s.find(atTime(pattern, t)) {
				at = s.run.Args(f)[0]
				places[at] = true
			}
		}
		if len(places) == 1 {
			return at
		}
	}
	return datalog.Value{}
}

// blockedStep records an attempt, and why its premises fail.
func (s *summarizer) blockedStep(a attempt) *event {
	e := s.attemptEvent(a)
	s.blame(e, a, s.underived)
	if a.failures[0].kind == False {
		for _, f := range s.satisfied(a) {
			e.causes = append(e.causes, s.stalled(f))
		}
	}
	for _, cause := range e.causes { // a rule runs where its premises are
		if e.Node == "" && cause != nil {
			e.Node = cause.Node
			if cause.Kind == StepSent || len(cause.Faults) > 0 {
				e.Node = locationOf(cause.Tuple)
			}
		}
	}
	for _, f := range s.satisfied(a) { // why a fault-free run makes no later attempt
		if later := atTime(s.run.Fact(f), s.horizon); s.run.Scenario.Size() == 0 && len(s.find(later)) == 0 {
			e.causes = append(e.causes, s.expired(later))
		}
	}
	return s.record(e)
}

// blame attaches a failed attempt to an event. absent explains the attempt's missing premises.
func (s *summarizer) blame(e *event, a attempt, absent func(datalog.Fact) *event) {
	s.describeFailures(e, a)
	for _, f := range slices.Concat(s.blockers(a), s.satisfied(a)) {
		e.causes = append(e.causes, s.gained(f))
	}
	for _, pattern := range a.missing() {
		e.causes = append(e.causes, absent(pattern))
	}
}

func (s *summarizer) describeFailures(e *event, a attempt) {
	e.Rule = a.rule.ID
	if a.rule.Timing == datalog.Asynchronous {
		for _, end := range []datalog.Value{s.locate(a), s.head(a).Args[0]} {
			if end.Type() != datalog.Unknown && !s.isNode(end) { // no premise would help
				e.Premises = append(e.Premises, end.String()+" to be a node")
				return
			}
		}
	}
	for _, f := range a.failures {
		text := f.text
		if f.kind == Missing || f.kind == Holds || f.premise < len(a.rule.Body) && s.generated(a.rule.Body[f.premise]) {
			text = s.literalText(a.rule, a.vars, f.premise)
		}
		if f.kind == Missing && s.holdsLater(atomAt(&a.rule.Body[f.premise].Atom, a.vars, a.time)) {
			text += " (too late)"
		}
		e.Premises = append(e.Premises, text)
	}
}

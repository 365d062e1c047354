package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// attempt is a failed derivation of a goal.
type attempt struct {
	failedDerivation
	rule *datalog.Rule
	goal datalog.Fact
	time int
}

// failedAttempts lists the derivations of a goal by a rule that fail in the rule's body. Those
// that fail only by a fault are left to attributeFaults. bind, if not nil, restricts the binding.
func (s *slicer) failedAttempts(rule *datalog.Rule, goal datalog.Fact, bind func(*assignment) bool) (list []attempt) {
	time := goal.Time - headTime(rule, 0)
	start, unifies := unify(rule, goal.Args)
	if !unifies || time < 1 || bind != nil && !bind(&start) || contradicts(rule, start.vars) {
		return nil
	}
	q := s.newSearch(rule, time, goal.Time)
	q.extend(start)
	s.steps += q.tried + 1
	for _, d := range q.failed[:min(len(q.failed), maxShown)] {
		if d.failures[len(d.failures)-1].premise < len(rule.Body) {
			list = append(list, attempt{d, rule, goal, time})
		}
	}
	return list
}

func (a attempt) atom(premise int) datalog.Fact {
	return atomAt(&a.rule.Body[premise].Atom, a.vars, a.time)
}

// missing lists the positive premises that nothing matches.
func (a attempt) missing() (list []datalog.Fact) {
	for _, f := range a.failures {
		if f.kind == Missing {
			list = append(list, a.atom(f.premise))
		}
	}
	return list
}

// blockers lists a fact for each negated premise that fails.
func (s *slicer) blockers(a attempt) (list []eval.FactID) {
	for _, f := range a.failures {
		if f.kind == Holds {
			list = append(list, s.find(a.atom(f.premise))[0])
		}
	}
	return list
}

// satisfied lists a fact for each positive premise that matches.
func (s *slicer) satisfied(a attempt) (list []eval.FactID) {
	for i, l := range a.rule.Body {
		if l.Kind == datalog.Positive {
			found := s.find(a.atom(i))
			list = append(list, found[:min(len(found), 1)]...)
		}
	}
	return list
}

// blocked records a failed derivation as an event, with the tuples that the node has instead of
// the missing premises. It returns nil if another rule or binding derives the tuple.
func (s *slicer) blocked(a attempt, levels int) *event {
	head := a.goal
	head.Args = groupOf(a.rule, s.message(a.rule, a.vars))
	for i, v := range a.goal.Args {
		if v != (datalog.Value{}) {
			head.Args[i] = v
		}
	}
	e := s.newEvent(StepBlocked, head)
	if s.has(e.Tuple) {
		return nil
	}
	e.Time, e.Rule = a.time, a.rule.ID
	if at := location(a.rule, a.vars, datalog.Value{}); s.isNode(at) {
		e.Node = at.Text()
	} else if a.rule.Timing == datalog.Asynchronous {
		e.Node = ""
	}
	for _, f := range s.satisfied(a) {
		s.addRead(e, f)
	}
	for _, pattern := range a.missing() {
		if f, ok := s.otherValue(pattern); ok {
			s.addRead(e, f)
		}
	}
	s.addObstacles(e, a, func(pattern datalog.Fact) *event { return s.lacking(pattern, levels-1) })
	return s.record(e)
}

// addObstacles adds the failing premises of an attempt to an event.
func (s *slicer) addObstacles(e *event, a attempt, absent func(datalog.Fact) *event) {
	e.Rule = a.rule.ID
	for _, f := range a.failures {
		text := f.text
		switch f.kind {
		case Missing:
			text = s.literalText(a.rule, a.vars, f.premise)
			e.causes = append(e.causes, absent(a.atom(f.premise)))
			s.addObstacle(e, Claim{a.atom(f.premise), false})
		case Holds:
			blocker := s.find(a.atom(f.premise))[0]
			text = s.literalText(a.rule, a.vars, f.premise)
			e.causes = append(e.causes, s.gained(blocker))
			s.addObstacle(e, Claim{s.run.Fact(blocker), true})
			if by := s.gained(blocker); by != nil && s.purpose(s.run.Relation(blocker)) == datalog.DeleteHelper {
				for _, r := range by.reads {
					if r.Relation != e.Tuple.Relation && r.from != nil {
						s.addObstacle(e, Claim{r.Fact, true})
					}
				}
			}
		default:
			if l := a.rule.Body[f.premise]; l.Kind == datalog.Comparison && s.comparesCount(a.rule, l) {
				text = "count " + text
			}
			e.tests = append(e.tests, text)
		}
		e.Premises = append(e.Premises, text)
	}
}

func (s *slicer) addObstacle(e *event, c Claim) {
	if s.purpose(c.Relation) == "" {
		e.obstacles = append(e.obstacles, c)
	}
}

// lacking explains an absent pattern by the node's current state: the tuple has expired, or a
// premise of its rule fails. It returns nil if neither applies.
func (s *slicer) lacking(pattern datalog.Fact, levels int) *event {
	if _, ok := s.otherValue(pattern); ok {
		return nil
	}
	if s.state[pattern.Relation] || levels <= 0 {
		return s.ended(pattern)
	}
	for _, rule := range s.rulesOf(pattern.Relation) {
		for _, a := range s.failedAttempts(rule, pattern, nil) {
			if rule.Timing == datalog.Deductive && len(a.missing()) == 0 {
				return s.blocked(a, levels)
			}
		}
	}
	return nil
}

// nearMiss records a deductive rule that would derive a negated premise if one comparison did not
// fail. Had it fired, it would have disabled the rule with that negated premise.
func (s *slicer) nearMiss(pattern datalog.Fact) *event {
	if s.static[pattern.Relation] || s.purpose(pattern.Relation) != "" || s.steps > maxStallSteps {
		return nil
	}
	for _, rule := range s.rulesOf(pattern.Relation) {
		for _, a := range s.failedAttempts(rule, pattern, nil) {
			first := a.failures[0]
			if rule.Timing == datalog.Deductive && len(a.failures) == 1 && first.kind == False &&
				rule.Body[first.premise].Op != datalog.NotEqual {
				return s.blocked(a, 0)
			}
		}
	}
	return nil
}

// otherValue finds the fact that holds instead of an absent pattern because an aggregate or a
// counter has a different value.
func (s *slicer) otherValue(pattern datalog.Fact) (eval.FactID, bool) {
	for _, rule := range s.rulesOf(pattern.Relation) {
		if !rule.Aggregates() {
			continue
		}
		if f, ok := s.actualAggregate(rule, pattern.Time-headTime(rule, 0), pattern.Args); ok {
			return f, true
		}
	}
	if other := s.find(withoutNumbers(pattern)); len(other) == 1 && s.state[pattern.Relation] && len(s.timesOf(pattern)) == 0 {
		return other[0], true
	}
	return 0, false
}

// timesOf lists the times at which a pattern has a match. Caching avoids quadratic time.
func (s *slicer) timesOf(pattern datalog.Fact) []int {
	key := s.out.tuple(pattern)
	times, known := s.times[key]
	for t := 1; !known && t <= s.run.EOT() && s.ctx.Err() == nil; t++ {
		if s.has(atTime(pattern, t)) {
			times = append(times, t)
		}
	}
	s.times[key] = times
	return times
}

// lastHeld finds the latest earlier fact that matches an absent pattern.
func (s *slicer) lastHeld(pattern datalog.Fact) (eval.FactID, bool) {
	times := s.timesOf(pattern)
	i, holds := slices.BinarySearch(times, min(pattern.Time, s.run.EOT()))
	if i == 0 || holds {
		return 0, false
	}
	return s.find(atTime(pattern, times[i-1]))[0], true
}

// ended records when and why an absent tuple stopped holding. It returns nil if the tuple never
// held, or if it is a message or an input, which lasts one round in any case.
func (s *slicer) ended(pattern datalog.Fact) *event {
	f, held := s.lastHeld(pattern)
	if !held || s.program.BuiltIn(pattern.Relation) || s.purpose(pattern.Relation) == datalog.KeptHelper {
		return nil
	}
	d, derived := s.derive(f)
	last := s.run.Fact(f)
	if !s.state[last.Relation] && last.Time > 1 && !derived || !s.kept[last.Relation] && s.sent(last.Relation) {
		return nil
	}
	gone := atTime(last, last.Time+1)
	key := s.program.FormatFact(gone)
	if known, ok := s.byKey[key]; ok {
		return known
	}
	e := s.newEvent(StepExpired, gone)
	s.byKey[key] = nil
	defer func() { s.byKey[key] = e }()
	e.causes, e.View = []*event{s.gained(f)}, derived && !e.State
	if outage, down := s.run.Scenario.OutageAt(e.Node, e.Time); down && e.State && !e.internal && s.volatile(last.Relation) {
		e.erasedBy = s.fault(outage)
		return e
	}
	if next, ok := s.counterpart(last, gone.Time); ok && (s.kept[last.Relation] || derived && d.row != nil) {
		e.ReplacedBy, e.causes = new(s.run.Fact(next)), append(e.causes, s.gained(next))
		return e
	}
	// The best reason is a persistence rule whose condition fails.
	for _, rule := range s.rulesOf(last.Relation) {
		for _, a := range s.failedAttempts(rule, gone, nil) {
			if rule.Timing == datalog.Inductive && len(a.missing()) == 0 || persists(rule) && !s.isStorageRule(rule) {
				e.Time = a.time
				s.addObstacles(e, a, s.ended)
				return e
			}
		}
	}
	if !derived || s.isStorageRule(d.rule) {
		return e
	}
	in := s.deciding(d)[0]
	obstacles := s.obstacles(s.run, in, in.Time+1)
	if len(obstacles) == 0 {
		return e
	}
	o := obstacles[0]
	if e.Rule = in.Rule; o.Relation == last.Relation && !o.Holds { // the rule needs another value of the same relation, as when a counter runs out
		return e
	}
	e.Premises = []string{s.literalText(in.rule, in.vars, o.literal)}
	if s.addObstacle(e, o.Claim); o.Holds {
		e.causes = append(e.causes, s.gained(s.find(o.Fact)[0]))
	} else {
		e.causes = append(e.causes, s.ended(o.Fact))
	}
	return e
}

// volatile reports whether an outage erases a relation.
func (s *slicer) volatile(r datalog.RelID) bool {
	return !slices.Contains(s.program.Stable, r) && !s.program.Relations[r].Ghost
}

// missing records that a later step, or the invariant, depends on the absence of a pattern.
func (s *slicer) missing(pattern datalog.Fact) *event {
	return s.record(s.newEvent(StepMissing, pattern))
}

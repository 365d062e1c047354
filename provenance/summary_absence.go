package provenance

import (
	"fmt"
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
func (s *slicer) failedAttempts(rule *datalog.Rule, goal datalog.Fact, bind func(*assignment) bool) []attempt {
	start, unifies := unify(rule, goal.Args)
	if !unifies || bind != nil && !bind(&start) || contradicts(rule, start.vars) {
		return nil
	}
	return s.attemptsFrom(rule, goal, start)
}

// attemptsFrom is failedAttempts for the extensions of a binding.
func (s *slicer) attemptsFrom(rule *datalog.Rule, goal datalog.Fact, start assignment) (list []attempt) {
	time := goal.Time - headTime(rule, 0)
	if time < 1 {
		return nil
	}
	q := s.newSearch(rule, time, goal.Time)
	q.extend(start)
	s.steps += q.tried + 1
	for _, d := range q.failed[:min(len(q.failed), maxShown)] {
		if d.failures[len(d.failures)-1].premise < len(rule.Body) && !s.wrongCase(rule, d) {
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
	if s.purpose(head.Relation) == datalog.DeleteHelper {
		served, _ := s.program.Lookup(s.program.SourceName(head.Relation))
		if kept := s.find(datalog.Fact{Relation: served, Args: head.Args, Time: a.time + 1}); len(kept) > 0 {
			e = s.newEvent(StepKept, s.run.Fact(kept[0]))
		}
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
	for _, f := range s.blockers(a) { // a derived tuple means little without its premises
		if by := s.gained(f); by != nil && by.View && !by.internal {
			for _, r := range by.reads {
				if fact := atTime(r.Fact, a.time); s.has(fact) {
					e.reads = append(e.reads, read{Fact: fact, from: r.from})
				}
			}
		}
	}
	s.addObstacles(e, a, func(pattern datalog.Fact) *event { return s.lacking(pattern, levels-1) })
	// If only generated premises fail, the reason is a fault, which has its own step.
	e.internal = e.internal || e.obstacles == nil && e.tests == nil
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
			s.addHelperObstacles(e, blocker)
			if e.Kind == StepExpired {
				s.addRead(e, blocker)
			}
		default:
			t := test{source: text, ground: text}
			if l := a.rule.Body[f.premise]; l.Kind == datalog.Comparison {
				t = s.testOf(a.rule, a.vars, l, a.time)
			}
			text = t.ground
			e.addTest(t)
		}
		if slices.Contains(e.Premises, text) {
			continue
		}
		e.Premises = append(e.Premises, text)
	}
}

// addHelperObstacles names the source tuples behind a blocking tuple of a generated relation.
func (s *slicer) addHelperObstacles(e *event, blocker eval.FactID) {
	var winners []eval.FactID
	switch s.purpose(s.run.Relation(blocker)) {
	case datalog.RejectedHelper, datalog.BeatenHelper:
		winners = s.find(s.rivals(e.Tuple, blocker))
	case datalog.UpdateHelper, datalog.WriteHelper:
		winners = s.find(s.keyPattern(e.Tuple))
	case datalog.DeleteHelper:
		d, _ := s.derive(blocker)
		for _, p := range d.firings[0].Premises {
			if r := s.run.Relation(p); r != e.Tuple.Relation && !s.static[r] && r != s.program.Now {
				s.addObstacle(e, Claim{s.run.Fact(p), true})
			}
		}
	}
	if len(winners) > 0 {
		s.addObstacle(e, Claim{s.run.Fact(winners[0]), true})
	}
}

// rivals returns the pattern of the tuples that agree with a rejected tuple wherever the option that
// is preferred to it does.
func (s *slicer) rivals(rejected datalog.Fact, blocker eval.FactID) datalog.Fact {
	rejected.Args = slices.Clone(rejected.Args)
	d, derived := s.derive(blocker)
	if !derived {
		return rejected
	}
	for _, p := range d.firings[0].Premises {
		args := s.run.Args(p)
		extra := len(args) - len(rejected.Args)
		for column := 0; extra >= 0 && column < len(rejected.Args); column++ {
			if args[extra+column] != rejected.Args[column] {
				rejected.Args[column] = datalog.Value{}
			}
		}
	}
	return rejected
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
// fail, or if the node had not lost one tuple. Had it fired, it would have disabled the rule with
// that negated premise.
func (s *slicer) nearMiss(pattern datalog.Fact) *event {
	if s.static[pattern.Relation] || s.purpose(pattern.Relation) != "" || s.steps > maxStallSteps {
		return nil
	}
	for _, rule := range s.rulesOf(pattern.Relation) {
		for _, a := range s.failedAttempts(rule, pattern, nil) {
			if rule.Timing == datalog.Deductive && len(a.failures) == 1 && s.isNear(a) {
				return s.blocked(a, 0)
			}
		}
	}
	return nil
}

func (s *slicer) isNear(a attempt) bool {
	switch f := a.failures[0]; f.kind {
	case False:
		return a.rule.Body[f.premise].Op != datalog.NotEqual && !s.comparesWithItself(a)
	case Missing:
		pattern := a.atom(f.premise)
		if !s.kept[pattern.Relation] {
			return false
		}
		loss := s.ended(pattern)
		return loss != nil && loss.fromEvent
	}
	return false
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
	key := fmt.Sprint(pattern.Relation, s.out.tuple(pattern)) // helper relations can share a name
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
	if !held || s.program.BuiltIn(pattern.Relation) || s.purpose(pattern.Relation) == datalog.KeptHelper ||
		s.program.Relations[pattern.Relation].Envelope > 0 || s.purpose(pattern.Relation).OrdersQueue() {
		return nil
	}
	d, derived := s.derive(f)
	last := s.run.Fact(f)
	initial := !derived && last.Time == 1 && len(s.factsOf(last.Relation, last.Args)) > 0
	if !s.state[last.Relation] && !derived && !initial || !s.kept[last.Relation] && s.sent(last.Relation) {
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
	e.Rule = in.Rule
	if o.Relation == last.Relation && !o.Holds { // the rule needs another value of the same relation, as when a counter runs out
		return e
	}
	e.Premises = []string{s.literalText(in.rule, in.vars, o.literal)}
	s.addObstacle(e, o.Claim)
	if o.Holds {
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

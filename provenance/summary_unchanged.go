package provenance

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// A slice relies on tuples that stay present, or absent, for several rounds. Many bugs are an event
// that should have changed such a tuple and did not. The search below goes back from each tuple to
// the rules that could change it, and records those that an event triggered but another premise
// blocked.

const (
	maxRejections    = 3 // the most blocked rules that are added to a slice
	maxRejectionHops = 5 // the most deductive rules between an event and the tuple
	maxReliances     = 60
	// decisiveReliance is the causal distance (see rank) up to which every explanation shows why a
	// tuple does not change.
	decisiveReliance = 1.5
)

// reliance is a tuple or pattern whose presence or absence a step needs from one time to another.
type reliance struct {
	Claim        // at the time at which the step reads it
	since    int // the first time at which the claim is true
	reader   *event
	distance float64
}

// rejection is a rule that an event triggers and that would have ended a reliance, had it fired.
type rejection struct {
	attempt
	on reliance
}

type rejectionSearch struct {
	*slicer
	inSlice map[*event]bool
	seen    map[string]bool
	found   []rejection
}

// explainUnchanged adds the most relevant rejections to the slice, which must be ranked.
func (s *slicer) explainUnchanged(events []*event) {
	q := &rejectionSearch{slicer: s, inSlice: map[*event]bool{}, seen: map[string]bool{}}
	type use struct {
		rule datalog.Position
		node string
	}
	shown := map[use]bool{}
	for _, e := range events {
		q.inSlice[e] = true
		if e.Kind == StepBlocked && e.guard {
			shown[use{s.out.Position(e.Step), e.Node}] = true
		}
	}
	s.steps = 0
	for _, r := range s.reliances(events) {
		for t := max(r.since, r.Time-maxStallRounds); t <= r.Time && s.steps < maxStallSteps && s.ctx.Err() == nil; t++ {
			for _, goal := range q.changes(r, t) {
				q.search(r, goal, t, maxRejectionHops)
			}
		}
	}
	var rules []datalog.Position
	for _, r := range q.found {
		if len(rules) == maxRejections || rules != nil && r.on.distance > decisiveReliance {
			break
		}
		if slices.Contains(rules, r.rule.Pos) || shown[use{r.rule.Pos, locationOf(r.on.Fact)}] {
			continue
		}
		e := s.guardAt(r.attempt)
		if e == nil {
			continue
		}
		e.guard = r.on.distance <= decisiveReliance
		rules, s.roots = append(rules, r.rule.Pos), append(s.roots, e)
		if reader := r.on.reader; e.Time <= reader.Time && !e.follows(reader) {
			reader.nearMisses = append(reader.nearMisses, e)
		}
	}
}

// reliances lists the tuples that the events need for more than one round, most relevant first.
func (s *slicer) reliances(events []*event) (list []reliance) {
	type key struct {
		tuple string
		since int
	}
	index := map[key]int{}
	var add func(c Claim, reader *event, hops int)
	add = func(c Claim, reader *event, hops int) {
		r := reliance{c, 1, reader, reader.distance + 0.25*float64(hops)}
		if c.Holds {
			from := s.gained(s.find(c.Fact)[0])
			if from != nil && from.View && hops < maxRejectionHops {
				for _, premise := range from.reads {
					if fact := atTime(premise.Fact, c.Time); s.has(fact) {
						add(Claim{fact, true}, reader, hops+1)
					}
				}
			}
			if from == nil || !s.state[c.Relation] || !covers(c.Fact, from.Tuple) {
				return
			}
			r.since = from.Tuple.Time
		} else if last, held := s.lastHeld(c.Fact); held {
			r.since = s.run.Time(last) + 1
		}
		// The faults explain an absence while they last. The question is why nothing repairs it.
		if times := s.timesOf(c.Fact); !s.out.Violated.Holds && (times == nil || times[len(times)-1] < c.Time) {
			r.since, r.Time = max(r.since, s.settledAt()), s.horizon
		} else if !c.Holds && reader.restarts() > 0 {
			r.since, r.Time = reader.restarts(), min(reader.restarts()+1, s.horizon)
		} else if !c.Holds && reader.Kind != StepMissing {
			return
		}
		if !s.state[c.Relation] || r.since >= r.Time {
			return
		}
		k := key{s.out.tuple(c.Fact), r.since}
		if i, known := index[k]; !known {
			index[k], list = len(list), append(list, r)
		} else if old := &list[i]; r.Time > old.Time {
			old.Claim, old.reader = r.Claim, r.reader
		}
	}
	nearest := slices.Clone(events)
	slices.SortStableFunc(nearest, func(a, b *event) int { return cmp.Compare(a.distance, b.distance) })
	for _, e := range nearest {
		if len(list) >= maxReliances {
			break
		}
		for _, c := range s.out.Conflict {
			if e.Conflicting && c.Holds && covers(c.Fact, e.Tuple) {
				add(c, e, 0)
			}
		}
		if e.Kind == StepMissing {
			add(Claim{e.Tuple, false}, e, 0)
		}
		for _, c := range slices.Concat(e.obstacles, e.Effects) {
			add(c, e, 1)
		}
		for _, premise := range e.reads {
			add(Claim{premise.Fact, true}, e, 1)
		}
	}
	slices.SortStableFunc(list, func(a, b reliance) int { return cmp.Compare(a.distance, b.distance) })
	return list
}

// changes lists the patterns whose derivation in round t would end a reliance.
func (q *rejectionSearch) changes(r reliance, t int) (goals []datalog.Fact) {
	if !r.Holds {
		return []datalog.Fact{r.Fact}
	}
	next := q.find(atTime(r.Fact, t+1))
	if t == r.Time || len(next) == 0 {
		return nil
	}
	if q.program.Relations[r.Relation].Key != nil {
		goals = append(goals, q.keyPattern(r.Fact))
	}
	for _, in := range q.keepingFirings(next[0]) {
		for _, pattern := range in.negated() {
			if purpose := q.purpose(pattern.Relation); purpose == "" || purpose == datalog.DeleteHelper {
				goals = append(goals, pattern)
			}
		}
	}
	return goals
}

// keepingFirings lists the firing that brings a fact into its round, and the deductive firings
// between it and the same tuple in the previous round.
func (s *slicer) keepingFirings(f eval.FactID) (list []instantiation) {
	tuple, _ := s.inSource(s.run.Fact(f))
	before := s.find(atTime(tuple, tuple.Time-1))
	var visit func(eval.FactID, int)
	visit = func(f eval.FactID, levels int) {
		d, derived := s.derive(f)
		if !derived || d.row != nil || len(before) == 0 || f == before[0] || !s.reads(d, before[0], levels) {
			return
		}
		list = append(list, d.firings[0])
		for _, p := range d.firings[0].Premises {
			if levels > 0 {
				visit(p, levels-1)
			}
		}
	}
	visit(f, keepingLevels)
	return list
}

// search looks for the triggered rules that fail to derive a goal in round t. If a rule has no
// trigger, the search continues with its missing premises.
func (q *rejectionSearch) search(on reliance, goal datalog.Fact, t, hops int) {
	key := fmt.Sprint(goal.Relation, goal.Args, t)
	if q.seen[key] || q.static[goal.Relation] || q.program.BuiltIn(goal.Relation) {
		return
	}
	q.seen[key] = true
	for _, rule := range q.writers(goal.Relation) {
		head := datalog.Fact{Relation: rule.Head.Relation, Args: goal.Args, Time: headTime(rule, t)}
		if rule.Timing == datalog.Asynchronous || head.Time > on.Time || q.observerOnly[goal.Relation] && !q.state[goal.Relation] {
			continue
		}
		// A rule that initializes a tuple at a restart is meant to leave a surviving value alone.
		if _, down := q.run.Scenario.OutageAt(locationOf(on.Fact), t-1); down && on.Holds && q.readsBoot(rule) {
			continue
		}
		if a, ok := q.triggered(rule, head, t); ok {
			q.found = append(q.found, rejection{a, on})
			continue
		}
		for _, a := range q.failedAttempts(rule, head, nil) {
			for _, pattern := range a.missing() {
				if hops > 0 && !q.state[pattern.Relation] && q.purpose(pattern.Relation) == "" {
					q.search(on, pattern, t, hops-1)
				}
			}
		}
	}
}

func (s *slicer) readsBoot(rule *datalog.Rule) bool {
	return slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && s.program.SourceName(l.Atom.Relation) == "boot"
	})
}

// triggered finds a derivation of a goal that uses a new event and fails only at a guard.
func (q *rejectionSearch) triggered(rule *datalog.Rule, goal datalog.Fact, t int) (attempt, bool) {
	start, unifies := unify(rule, goal.Args)
	for i := range rule.Body {
		l := &rule.Body[i]
		if !unifies || l.Kind != datalog.Positive || l.Atom.At > 0 {
			continue
		}
		for _, f := range q.find(atomAt(&l.Atom, start.vars, t)) {
			bound := start.clone()
			if !q.isNews(f) || !bound.match(&l.Atom, q.run.Args(f), i) {
				continue
			}
			for _, a := range q.attemptsFrom(rule, goal, bound) {
				if len(a.failures) == 1 && q.isGuard(a, q.gained(f).prompted(t)) && !q.comparesWithItself(a) && !q.handles(a, f) {
					return a, true
				}
			}
		}
	}
	return attempt{}, false
}

// isGuard reports whether the failing premise of a derivation tests the node's state. Other
// premises select the rule's events or nodes, or wait for another message.
func (q *rejectionSearch) isGuard(a attempt, arrival bool) bool {
	switch l := a.rule.Body[a.failures[0].premise]; l.Kind {
	case datalog.Comparison:
		op := q.sourceComparison(a.rule, l).op
		quorum := slices.ContainsFunc(q.satisfied(a), func(f eval.FactID) bool { return q.countedNodes(f) != nil })
		return op != datalog.Equal && op != datalog.NotEqual && !quorum
	case datalog.Negative:
		return !q.static[l.Atom.Relation] && q.purpose(l.Atom.Relation) != datalog.RejectedHelper
	default:
		return arrival && !q.static[l.Atom.Relation] && !q.sent(l.Atom.Relation)
	}
}

// isNews reports whether a fact is an event that the previous round lacked: a message, an input, a
// tuple derived from one, or a derived tuple of the slice.
func (q *rejectionSearch) isNews(f eval.FactID) bool {
	fact := q.run.Fact(f)
	if q.has(atTime(fact, fact.Time-1)) || !q.live(locationOf(fact), fact.Time) {
		return false
	}
	e := q.gained(f)
	return e != nil && (e.prompted(fact.Time) || e.View && e.Time == fact.Time && e.Time > 1 && q.inSlice[e])
}

// restarts returns the time at which the node restarts if the event is an outage, and otherwise 0.
func (e *event) restarts() int {
	if e.Kind == StepFault && e.Faults[0].Kind == failure.Outage {
		return e.Faults[0].Until
	}
	return 0
}

// prompted reports whether an event is a message, input or restart of a round, or is derived from
// one by deductive rules.
func (e *event) prompted(time int) bool {
	switch {
	case e == nil:
		return false
	case e.IsMessage():
		return e.Tuple.Time == time || !e.State
	case e.Kind == StepInput, e.Kind == StepFact && time > 1, e.Kind == StepFault && e.Tuple.Relation != datalog.NoRelation:
		return e.Time == time
	case e.Kind == StepFault:
		return e.restarts() == time
	}
	return e.Kind == StepDerived && e.Tuple.Time == time && e.Time == time && e.fromEvent
}

// comparesWithItself reports whether two premises of a failed derivation read the same tuple, as
// when a rule looks for a larger value.
func (s *slicer) comparesWithItself(a attempt) bool {
	facts := slices.Sorted(slices.Values(s.satisfied(a)))
	return len(slices.Compact(slices.Clone(facts))) < len(facts)
}

// survival returns the event by which an arrival keeps a tuple that would otherwise not be carried
// over. It returns the tuple's previous event if no arrival is involved, or if the same rules have
// already kept it.
func (s *slicer) survival(f eval.FactID, d derivation, previous *event) *event {
	if previous == nil || s.carries(d.rule) || d.rule.Timing != datalog.Inductive || s.kept[s.run.Relation(f)] {
		return previous
	}
	var rules []int
	arrival := false
	for _, in := range s.keepingFirings(f) {
		rules = append(rules, in.Rule)
		arrival = arrival || slices.ContainsFunc(in.Premises, func(p eval.FactID) bool {
			from := s.gained(p)
			return from != previous && from != nil && !from.View && from.prompted(in.Time)
		})
	}
	signature := fmt.Sprint(rules)
	if !arrival || slices.Contains(previous.survived, signature) {
		return previous
	}
	e := s.derived(s.run.Fact(f), d)
	e.Keeps, e.guard, e.survived = true, true, append(slices.Clip(previous.survived), signature)
	return e
}

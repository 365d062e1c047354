package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// A timer is one step, its timeout. The story does not look into the rules that count its rounds.

// Period returns the rounds after which a timer without `after` repeats a step. It is 0 for the first
// firing of such a timer, which its body triggers, and for any other step.
func (x *Index) Period(s *Step) int { return x.readsOf(s).period }

// Periodic returns the timers with `every` that fire in a step, even for the first time. It leaves out those
// whose period is a single round, and those whose period is a variable unless the step shows its value.
func (x *Index) Periodic(s *Step) (list []datalog.Timer) {
	fired := x.readsOf(s).timers
	if s.Kind == Timeout {
		fired = []datalog.RelID{s.Timeout().Timer}
	}
	if fired == nil {
		return nil
	}
	for _, timer := range x.Program.Timers() {
		if timer.Every == 0 && len(fired) == 1 {
			timer.Every = x.Period(s)
		}
		if timer.Every > 1 && slices.Contains(fired, timer.Timeout) {
			list = append(list, timer)
		}
	}
	return list
}

// timeout returns what the premise that stands for a timer reads. That is no step if the rule fires as soon
// as its body holds, as a periodic one does, or if the timer belongs to an invariant.
func (x *Index) timeout(f eval.FactID) *reads {
	r, fact := &reads{}, x.Run.Fact(f)
	if x.Program.Relations[fact.Relation].Ghost {
		return r
	}
	e := x.expiryOf(fact)
	if x.StartsAtOnce(fact.Relation) {
		r.period, r.timers = e.waited, []datalog.RelID{fact.Relation}
		return r
	}
	if e.waited == 0 {
		return r
	}
	// The timers of one rule that a node starts together, such as one for each receiver, share a step.
	s, fresh := x.step(Timeout, datalog.Fact{
		Relation: fact.Relation, Args: []datalog.Value{fact.Args[0], datalog.Int(int64(e.waited))}, Time: e.time,
	})
	if fresh {
		s.Tuple = datalog.Fact{Relation: datalog.NoRelation, Time: e.time}
		armed := x.Find(facts.At(x.Program.Armed(fact), e.start))[0]
		*EditDetail[TimeoutDetail](s) = TimeoutDetail{
			Waited: e.waited, Timer: fact.Relation, Derives: x.derivedOn(e, fact.Relation), Awaited: x.awaitedBy(armed),
		}
		s.basis = func() *reads { return &reads{causes: x.read(armed).causes} }
	}
	r.add(Cause{Step: s})
	return r
}

// awaitedBy returns the relations of the messages that would restart a running timer.
func (x *Index) awaitedBy(armed eval.FactID) (relations []datalog.RelID) {
	d := x.Derive(armed)
	if d == nil {
		return nil
	}
	for _, absent := range d.Winners[0].Negated() {
		if r := absent.Relation; x.Sent[r] && !x.Stored[r] && !slices.Contains(relations, r) {
			relations = append(relations, r)
		}
	}
	return relations
}

// expiry is one run of a timer, from the round start to the round time.
type expiry struct {
	node        string
	start, time int
	waited      int // the rounds in between in which the node is not paused
}

// expiryOf returns the run that leads to the tuple of an expired timer.
func (x *Index) expiryOf(fact datalog.Fact) expiry {
	e, armed := expiry{node: x.NodeOf(fact), time: fact.Time}, x.Program.Armed(fact)
	for x.Has(facts.At(fact, e.time-1)) { // without every, it stays expired
		e.time--
	}
	e.start = e.time
	for x.Has(facts.At(armed, e.start-1)) && (e.waited == 0 || !x.Has(facts.At(fact, e.start))) {
		e.start--
		if !x.IsPaused(e.node, e.start) {
			e.waited++
		}
	}
	for x.IsPaused(e.node, e.time) && e.time < fact.Time {
		e.time++
	}
	return e
}

// derivedOn returns the views that the timers of a rule derive when they expire together.
func (x *Index) derivedOn(e expiry, timer datalog.RelID) (views []datalog.Fact) {
	for _, f := range x.TuplesAt(timer, e.time) {
		fact := x.Run.Fact(f)
		if x.NodeOf(fact) != e.node {
			continue
		}
		if other := x.expiryOf(fact); other.time == e.time && other.waited == e.waited {
			views = append(views, x.ViewsFrom(f)...)
		}
	}
	slices.SortFunc(views, datalog.Fact.Compare)
	return slices.CompactFunc(views, datalog.Fact.Equal)
}

// followsTimeout reports whether a step is what a node does when a timer expires.
func (s *Step) followsTimeout() bool {
	return slices.ContainsFunc(s.Causes, func(c Cause) bool { return c.Kind == Timeout && c.Time == s.Time })
}

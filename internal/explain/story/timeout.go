package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// A timer is one step, its timeout. The story does not look into the rules that count its rounds.

// timeout returns what the premise that stands for a timer reads. That is nothing if the rule fires as soon
// as its body holds, as a periodic one does, or if the timer belongs to an invariant.
func (x *Index) timeout(f eval.FactID) *reads {
	r, fact := &reads{}, x.Run.Fact(f)
	if x.Program.Relations[fact.Relation].Ghost || x.StartsAtOnce(fact.Relation) {
		return r
	}
	node, armed := x.NodeOf(fact), x.Program.Armed(fact)
	for x.Has(facts.At(fact, fact.Time-1)) { // without every, it stays expired
		fact.Time--
	}
	start, waited := fact.Time, 0
	for x.Has(facts.At(armed, start-1)) && (waited == 0 || !x.Has(facts.At(fact, start))) {
		start--
		if !x.IsPaused(node, start) {
			waited++
		}
	}
	for x.IsPaused(node, fact.Time) && fact.Time < x.Run.Time(f) {
		fact.Time++
	}
	if waited == 0 {
		return r
	}
	// Timers that a node starts together, such as one for each receiver, share a step.
	s, fresh := x.step(Timeout,
		datalog.Fact{Args: []datalog.Value{fact.Args[0], datalog.Int(int64(waited))}, Time: fact.Time})
	if fresh {
		s.Tuple = datalog.Fact{Relation: datalog.NoRelation, Time: fact.Time}
		EditDetail[TimeoutDetail](s).Waited = waited
		s.basis = func() *reads { return &reads{causes: x.read(x.Find(facts.At(armed, start))[0]).causes} }
	}
	r.add(Cause{Step: s})
	return r
}

// followsTimeout reports whether a step is what a node does when a timer expires.
func (s *Step) followsTimeout() bool {
	return slices.ContainsFunc(s.Causes, func(c Cause) bool { return c.Kind == Timeout && c.Time == s.Time })
}

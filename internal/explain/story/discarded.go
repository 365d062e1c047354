package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/facts"
)

// A write in the round before an outage never holds, so only its rule shows it. It is one step, a Loss, which
// also stands for the loss of the value that it replaces. An outage thus forgets one value of each key.

// undoneWrite is a tuple that an outage drops before it takes effect, with the binding that derives it.
type undoneWrite struct {
	tuple   datalog.Fact
	binding facts.Binding
}

// discardedBy returns the writes and the waiting messages that an outage drops before they take effect.
func (x *Index) discardedBy(outage failure.Fault) (list []*Step) {
	for _, w := range x.undoneWrites(outage, datalog.NoRelation) {
		list = append(list, x.discarded(w.tuple, w.binding))
	}
	return list
}

// undoneWrites returns those of one source relation, or of all for NoRelation.
func (x *Index) undoneWrites(outage failure.Fault, only datalog.RelID) (list []undoneWrite) {
	for id, served := range x.Served {
		backlog := x.Purpose(datalog.RelID(id)) == datalog.BacklogHelper
		isWanted := served != datalog.NoRelation && (only == datalog.NoRelation || served == only)
		if !isWanted || (!backlog && (!x.Stored[served] || x.Stable[served])) {
			continue
		}
		for _, rule := range x.Rules[id] {
			if rule.Timing != datalog.Inductive || rule.Aggregates() ||
				(!backlog && (x.Copied(rule) >= 0 || !slices.Contains(x.Writers(served), rule))) {
				continue
			}
			for _, b := range x.Attempts(facts.NewBinding(rule, outage.Time-1), 0) {
				tuple, _ := x.Source(b.Head())
				if x.NodeOf(tuple) == outage.Node && !x.Has(tuple) && !x.Has(facts.At(tuple, b.Time)) {
					list = append(list, undoneWrite{tuple, b})
				}
			}
		}
	}
	all := slices.Clone(list)
	return slices.DeleteFunc(list, func(w undoneWrite) bool { return x.isOutbid(w.tuple, all) })
}

// isOutbid reports whether a stored maximum or minimum would ignore a write even without the outage.
func (x *Index) isOutbid(tuple datalog.Fact, writes []undoneWrite) bool {
	extreme := x.Program.Relations[tuple.Relation].Extreme
	if extreme != datalog.Max && extreme != datalog.Min {
		return false
	}
	key := x.KeyPattern(tuple)
	wins := func(rival datalog.Fact) bool {
		order := slices.CompareFunc(rival.Args, tuple.Args, datalog.Value.Compare)
		return facts.Covers(key, rival) && order != 0 && (order > 0) == (extreme == datalog.Max)
	}
	if old := x.previousValue(tuple); old != nil && wins(*old) {
		if _, deleted := x.Deletion(*old); !deleted {
			return true
		}
	}
	return slices.ContainsFunc(writes, func(w undoneWrite) bool { return wins(w.tuple) })
}

// previousValue returns the only tuple that has the key of another in the round before, or nil.
func (x *Index) previousValue(tuple datalog.Fact) *datalog.Fact {
	if x.Program.Relations[tuple.Relation].Key == nil {
		return nil
	}
	if held := x.Find(facts.At(x.KeyPattern(tuple), tuple.Time-1)); len(held) == 1 {
		return new(x.Run.Fact(held[0]))
	}
	return nil
}

// discardedSuccessor returns the step for an undone write that replaces a tuple which no longer holds, or nil.
func (x *Index) discardedSuccessor(gone datalog.Fact) *Step {
	outage, down := x.Run.Scenario.OutageAt(x.NodeOf(gone), gone.Time)
	if !down || outage.Time != gone.Time || x.previousValue(gone) == nil {
		return nil
	}
	for _, w := range x.undoneWrites(outage, gone.Relation) {
		if facts.Covers(x.KeyPattern(gone), w.tuple) {
			return x.discarded(w.tuple, w.binding)
		}
	}
	return nil
}

// discarded returns the step for a write that an outage in the next round undoes.
func (x *Index) discarded(fact datalog.Fact, write facts.Binding) *Step {
	s, _ := x.step(Loss, fact)
	detail := EditDetail[ChangeDetail](s)
	detail.Discarded = true
	if old := x.previousValue(fact); old != nil && !x.Has(facts.At(*old, fact.Time)) {
		detail.Old = old
	}
	s.basis = func() *reads {
		r := x.restart(fact)
		x.readBinding(r, write)
		x.noteFiring(r, write.Head(), []facts.Binding{write})
		return r
	}
	return s
}

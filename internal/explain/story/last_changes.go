package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
	"molly/internal/explain/waits"
)

// findLastChanges finds where a stuck run went wrong. Such a run stays in one state, so these steps are the
// last changes of the tuples that it keeps reading, whether they are present or absent.
//
// The conflict and the guards of the confirmed waits read the blocking state. The other premises of those
// rules, the rules that send the loop's messages, and the closest attempts read more. Much of that is timers,
// so only the state that never changes again counts.
func (b *builder) findLastChanges(attempts []waits.Wait) {
	s := b.story
	blocking, other := &reads{}, &reads{}
	for _, c := range s.Conflict {
		blocking.merge(&reads{causes: c.Causes}, Cause{})
	}
	for _, wait := range s.Waits {
		if wait.Refusal().Wait.Test.Confirms() {
			blocking.merge(b.blockingReads(wait.Guard), Cause{})
			b.readBinding(other, wait.Guard.Attempt)
		}
	}
	for _, w := range attempts {
		for _, literal := range w.Guard.Attempt.Failed {
			if g := b.Guard(w.Guard.Attempt, literal); g != nil {
				other.merge(b.blockingReads(g), Cause{})
			}
		}
	}
	for _, m := range b.Messages {
		if m.Time >= s.Violated.Time-s.Stuck.Period && slices.ContainsFunc(s.Stuck.Messages, m.IsTurnOf) {
			other.merge(b.readsOf(m), Cause{})
		}
	}
	settled := slices.DeleteFunc(b.withRivals(b.writesIn(other)), b.changesAgain)
	s.LastChanges = slices.Concat(b.withRivals(b.writesIn(blocking)), settled)
	b.sortSteps(s.LastChanges)
	s.LastChanges = slices.Compact(s.LastChanges)
}

// changesAgain reports whether the key of a change gets another value after the end of the run.
func (b *builder) changesAgain(change *Step) bool {
	return b.story.Stuck.Changes(facts.At(b.KeyPattern(change.Tuple), b.story.Violated.Time))
}

// IsTurnOf reports whether a step sends a message of the loop.
func (s *Step) IsTurnOf(m waits.Message) bool {
	return s.Node == m.From && facts.Covers(m.Tuple, s.Tuple)
}

// blockingReads returns the steps by which a guard fails, and the removals of the tuples that its count lacks.
func (x *Index) blockingReads(g *facts.Guard) *reads {
	r := x.guardReads(g)
	if g.Counted != datalog.NoRelation && g.NeedsMore() {
		r.merge(x.lapsed(g.Count.Source), Cause{Absence: true})
	}
	return r
}

// writesIn returns the changes of stored state among some reads.
func (x *Index) writesIn(r *reads) (list []*Step) {
	for _, c := range r.causes {
		if c.IsChange() && !c.weak && x.Stored[c.Tuple.Relation] {
			list = append(list, c.Step)
		}
	}
	return list
}

// withRivals adds to some changes the writes of the other values that their keys have in the end, at any
// live node. If two nodes disagree, either of them may have gone wrong.
func (b *builder) withRivals(changes []*Step) []*Step {
	end, list := b.story.Violated.Time, slices.Clone(changes)
	for _, change := range changes {
		if b.Program.Relations[change.Tuple.Relation].Key == nil {
			continue
		}
		for _, f := range b.Find(facts.At(facts.Unlocated(b.KeyPattern(change.Tuple)), end)) {
			rival := b.Run.Fact(f)
			agrees := change.Kind == Gain && facts.Covers(facts.Unlocated(change.Tuple), rival)
			cycles := rival.Args[0] == change.Tuple.Args[0] && b.changesAgain(change)
			if !agrees && !cycles && !b.CrashedBefore(b.NodeOf(rival), end+1) {
				list = append(list, b.gain(f))
			}
		}
	}
	return list
}

// showsLastChange reports whether a step is a last change that the cause and the chart must have.
func (s *Story) showsLastChange(step *Step) bool {
	return slices.Contains(s.LastChanges, step) && !s.MayBeUnsafe()
}

package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/waits"
	"molly/internal/facts"
)

// findLastChanges finds where a stuck run went wrong. Such a run stays in one state, so these steps are the
// last changes of the tuples that it keeps reading, whether they are present or absent.
//
// The conflict and the guards of the confirmed waits read the blocking state. The other premises of those
// rules, the rules that send the loop's messages, the closest attempts, and the guards that have closed a
// way to the goal read more. Much of that is timers, so only the state that never changes again counts.
func (b *builder) findLastChanges(attempts, closed []waits.Wait) {
	s := b.story
	blocking, other := &reads{}, &reads{}
	for _, c := range s.Conflict {
		blocking.merge(&reads{causes: c.Causes}, Cause{})
	}
	for _, wait := range s.Waits {
		if wait.Refusal().Wait.Test.Confirms() {
			blocking.merge(b.blockingReads(wait.Guard), Cause{})
			blocking.merge(b.crossingReads(wait), Cause{})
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
	for _, w := range closed {
		other.merge(b.guardReads(w.Guard), Cause{})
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

// findLastRemovals adds the removals by which a fault or input leaves the run stuck: the run without it keeps
// the tuple, and needs it to recover. No wait has to read such a tuple, because a retry can end the wait too.
func (b *builder) findLastRemovals() {
	s := b.story
	if s.Stuck == nil {
		return
	}
	for _, f := range b.Run.Scenario {
		for _, effect := range s.Effects[f] {
			before := b.Find(facts.At(effect.Fact, effect.Time-1))
			if effect.Holds || !b.Stored[effect.Relation] || before == nil {
				continue
			}
			if loss := b.loss(before[0]); loss != nil && loss.Kind == Loss && !b.changesAgain(loss) {
				s.LastChanges = append(s.LastChanges, loss)
			}
		}
	}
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
	if g.IsMissing() { // a view can end for one reason, and stay away for another
		if inner := x.WhyNot(g.Tuple); inner != nil {
			r.merge(x.guardReads(inner), Cause{})
		}
	}
	return r
}

// crossingReads returns the steps by which the comparison of a wait fails for the first time. Its values may
// keep growing afterwards, so their last changes decide nothing. A value in a message comes from its sender's state.
func (b *builder) crossingReads(wait *Step) *reads {
	r := &reads{}
	if wait.Guard.Kind != datalog.Comparison {
		return r
	}
	compared := b.guardReads(b.firstFailure(wait))
	r.merge(compared, Cause{})
	for _, c := range compared.causes {
		if c.Kind == Message && !c.weak {
			r.merge(b.readsOf(c.Step), Cause{})
		}
	}
	return r
}

// firstFailure returns the guard of a wait in the first round in which it alone prevents the step. It looks
// back only to the last time that the step succeeded.
func (b *builder) firstFailure(wait *Step) *facts.Guard {
	first, rule := wait.Guard, wait.Guard.Attempt.Rule
	for want := first.Attempt.Head(); want.Time > 1 && b.ctx.Err() == nil; {
		want.Time--
		if b.Has(want) {
			break
		}
		for _, attempt := range b.FailedAttemptsAt(wait.Node, rule, want) {
			if slices.Equal(attempt.Failed, []int{wait.Guard.Literal}) {
				first = cmp.Or(b.Guard(attempt, wait.Guard.Literal), first)
			}
		}
	}
	return first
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

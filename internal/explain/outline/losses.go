package outline

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// maxReruns limits the lost messages that an outline tests. Beyond it, a fault names all of its own.
const maxReruns = 40

// addLosses gives each milestone the lost messages of the broadcast that it receives. Of the other
// messages that are lost or come too late, the outline gets those that matter:
//
//	7  a,b  vote(slot 1): y; on accept(slot 1, y) from b, which is lost to c
//	Lost: prepare b→a at 2
func (b *builder) addLosses() {
	for _, lost := range b.index.Messages {
		if !lost.Message().Delivery.Lost || b.Story.Hides(lost) || b.hasTimelyCopy(lost) {
			continue
		}
		isSibling := func(s *story.Step) bool { return b.isSameBroadcast(s, lost) && !isLate(s) }
		for _, m := range b.Milestones {
			receives := len(m.Messages) > 0 && every(m.Messages, isSibling)
			if receives && !slices.Contains(m.Nodes, lost.To) && !b.isCited(lost) {
				m.Lost = append(m.Lost, lost)
				b.citer[lost] = m
			}
		}
	}
	b.Lost = b.losses()
}

func (b *builder) losses() (list []*story.Step) {
	candidates := filter(b.index.Messages, func(m *story.Step) bool {
		misses := m.Lost() || (m.Delayed() && !m.Message().Delivery.Copy)
		return misses && m.Time < b.Story.Violated.Time && !b.isPart(m) && !b.isRedundant(m)
	})
	reruns := 0
	for _, f := range b.Story.Run.Scenario {
		hit := filter(candidates, func(m *story.Step) bool { return slices.Contains(m.Faults, f) })
		if f.Kind == failure.Omission {
			if len(hit) > 1 && reruns+len(hit) <= maxReruns {
				reruns += len(hit)
				hit = b.decisive(f, hit)
			}
		} else {
			hit = filter(hit, (*story.Step).InDerivation)
		}
		list = appendNew(list, hit...)
	}
	slices.SortStableFunc(list, inOrder)
	return filter(list, func(m *story.Step) bool {
		return !b.Story.Hides(m) && !b.isCited(m) && b.owner[m] == nil && !b.hasTimelyCopy(m)
	})
}

// hasTimelyCopy reports whether an asynchronous network also delivers a message on time.
func (b *builder) hasTimelyCopy(m *story.Step) bool {
	return slices.ContainsFunc(b.index.Messages, func(other *story.Step) bool {
		onTime := !other.Lost() && other.Message().Delivery.Time == m.Time+1
		return onTime && other.Node == m.Node && facts.Covers(m.Tuple, other.Tuple)
	})
}

// isRedundant reports whether the violation needs none of the faults and inputs of a step.
func (b *builder) isRedundant(s *story.Step) bool {
	unneeded := func(f failure.Fault) bool { return slices.Contains(b.Story.Redundant, f) }
	return len(s.Faults) > 0 && every(s.Faults, unneeded)
}

// decisive returns those messages of an omission whose arrival alone prevents the violation. If there
// are none, or a rerun fails, it returns all.
func (b *builder) decisive(omission failure.Fault, lost []*story.Step) []*story.Step {
	ctx, run := b.Story.Context(), b.Story.Run
	others := filter(run.Scenario, func(f failure.Fault) bool { return f != omission })
	repaired, err := run.Evaluator.Run(ctx, run.Spec, others)
	if err != nil {
		return lost
	}
	var found []*story.Step
	for _, arrives := range lost {
		rerun, err := repaired.Restricted(ctx, func(m eval.Message) bool {
			return every(lost, func(s *story.Step) bool { return s == arrives || !b.isMessage(s, m) })
		})
		if err != nil {
			return lost
		}
		if !b.violates(rerun) {
			found = append(found, arrives)
		}
	}
	if found == nil {
		return lost
	}
	return found
}

func (b *builder) isMessage(s *story.Step, m eval.Message) bool {
	tuple, _ := b.index.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
	return m.Sent == s.Time && m.From.Text() == s.Node && facts.Covers(s.Tuple, tuple)
}

// violates reports whether another run has the violation of the story.
func (b *builder) violates(run *eval.Run) bool {
	violated := b.Story.Violated
	if b.Story.Stuck == nil {
		return everHolds(run, violated.Fact)
	}
	_, holds := run.Find(violated.Relation, violated.Time, violated.Args)
	return holds == violated.Holds
}

// everHolds ignores the time of a tuple, because a message that only postpones it is harmless.
func everHolds(run *eval.Run, tuple datalog.Fact) bool {
	for time := 1; time <= run.EOT(); time++ {
		if _, holds := run.Find(tuple.Relation, time, tuple.Args); holds {
			return true
		}
	}
	return false
}

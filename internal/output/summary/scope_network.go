package summary

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// networkAssumptions states what a pass assumes about an asynchronous network and about queues.
func (s *Scope) networkAssumptions(program *datalog.Program, spec failure.Spec) {
	s.promptMessages(program, spec)
	s.equalSpeeds(spec)
	s.queueAssumptions(program, spec)
}

const anySpeedHint = " For nodes of any speed, add --pauses any."

// equalSpeeds states that an asynchronous network does not make the nodes asynchronous.
func (s *Scope) equalSpeeds(spec failure.Spec) {
	if spec.Async && spec.Pauses != failure.Unlimited {
		s.addAssumption(phrase{Text: "no node falls behind unless it is paused.", advice: anySpeedHint})
	}
}

// promptMessages qualifies the claim that an asynchronous network delays any message.
func (s *Scope) promptMessages(program *datalog.Program, spec failure.Spec) {
	toSelf := func(r datalog.Rule) bool {
		if r.Timing != datalog.Asynchronous {
			return false
		}
		from, to := *r.Location, r.Head.Args[0].Term
		return from.Kind != datalog.Constant || to.Kind != datalog.Constant || from.Value == to.Value
	}
	if spec.Async && slices.ContainsFunc(program.Rules, toSelf) {
		unless := ""
		if spec.PausesHoldMessages() && !spec.Legacy {
			unless = ", unless a pause holds it"
		}
		s.assume("a message from a node to itself%s arrives in the next round%s.", selfMessage(program), unless)
	}
	if spec.Pauses > 0 && !spec.PausesHoldMessages() {
		s.assume("messages leave before their sender pauses, so a later outage cannot lose them.")
	}
}

// selfMessage names a message that a rule always sends to its own node, as an aside, or returns "".
func selfMessage(program *datalog.Program) string {
	for _, r := range program.WithoutFaults().Rules {
		if r.Timing == datalog.Asynchronous && *r.Location == r.Head.Args[0].Term {
			return ", such as " + program.SourceName(r.Head.Relation) + ","
		}
	}
	return ""
}

// queueAssumptions states what a pass assumes about queues.
func (s *Scope) queueAssumptions(program *datalog.Program, spec failure.Spec) {
	if program.Queues == nil {
		return
	}
	if !spec.Reliable {
		s.assume("a retransmission merges with a copy that still waits in a queue.")
	}
	hasProgress := program.Transients != nil || program.HasInvariant() || program.JudgesPersistence()
	if hasProgress && program.Starving() != datalog.NoRelation {
		s.Assumed = append(s.Assumed, "from EFF on, no queue starves a message.")
		s.Add(AssumedRow, "for progress: once faults stop, no queue starves a message.")
	}
}

package story

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/explain/facts"
)

// Kind is the kind of a [Step]. Within a round, a node's steps are in this order.
type Kind uint8

// The kinds of steps.
const (
	Fault   Kind = iota // a fault of a node; a fault of a link belongs to its Message
	Input               // an optional input, a choice, or a fact for one time
	Timeout             // a timer expires; the step has no Tuple
	Handle              // the node takes Tuple from its queue, after a wait or out of order
	Still               // the node uses Tuple, which it stored long ago, or keeps it on a Trigger
	Prepare             // the node derives the message Tuple, and a pause begins before it leaves
	Refusal             // Guard keeps the node from deriving Tuple, or Trigger has no effect
	Loss                // Tuple held in the previous round, and no longer does
	Gain                // Tuple did not hold in the previous round, and now does
	Message
)

// Step is one thing that a node does, or fails to do, in one round.
type Step struct {
	Kind Kind
	Node string
	Time int
	// Tuple is in a source relation. Its time is when it holds, or for a Loss first does not,
	// which is the round after Time if an @next rule makes the change.
	Tuple datalog.Fact
	// Faults are the entries of the scenario that the step stands for, including inputs.
	Faults []failure.Fault

	Old    *datalog.Fact  // of a Gain: the tuple that it replaces
	Counts []datalog.Fact // of a conflicting Gain: the counts that its rule reads
	Before []datalog.Fact // of a Handle: the messages that keep waiting

	Waited int // of a Timeout: the rounds that the node has counted
	// Discarded is set for a Loss of a tuple that the node writes just before an outage, or that
	// waits in its queue, and that therefore never holds.
	Discarded bool

	// Overrides is set for a Still whose tuple a rule deletes, while another inserts it again.
	Overrides bool
	// Rival is set in addition if no rule deletes the tuple, but this Gain would have replaced it.
	Rival *Step

	// Of a Message. Arrives is when the receiver can read it, which a pause postpones.
	To       string
	Delivery failure.Delivery
	Arrives  int
	Unread   bool // the receiver is paused, and goes down at Arrives instead of resuming

	// Of a Refusal. Trigger is the message that is refused, if any. Ignored is set if it has no
	// effect at all. Guard is nil if its rules fire but change nothing. Others are the comparisons
	// that fail in other rules for the tuple. A Loss has the Guard that fails to keep its tuple.
	Trigger *Step
	Guard   *facts.Guard
	Others  []*facts.Guard
	Ignored bool

	// Lasting is set for a Refusal of [Story.Waits]. Underway is a message that its guard lacks, and that
	// is still in transit or in a queue, or nil.
	Lasting  bool
	Underway *Step
	// Awaits are the next steps in the chain of a wait. Unlike Causes, they can form a cycle.
	Awaits []*Step

	// Redundancy is set by [Story.Assess] for a message that leads to a goal, if it is known.
	Redundancy *Redundancy

	Causes   []Cause
	Level    int
	Chain    bool // it supplies a value of the conflict
	Conflict bool // it makes a claim of the conflict true

	// Of a Gain.
	OnArrival bool // it only stores a message of the same relation
	Defaulted bool // its tuple is the default value of a keyed relation
	Restored  bool // an outage brings its old tuple back from the disk

	basis     func() *reads // computes what the step reads; nil if nothing
	reads     *reads
	selected  bool  // it is in Story.Steps
	inRun     bool  // it is in a moment, or is a wait
	absorbed  bool  // of an Input: the message that it makes its node send stands for it
	overtakes bool  // of a Handle: see leftBehind
	essential bool  // it gets the level Essential
	ballot    bool  // a Gain that only records a message, with its sender, for a count
	passedOn  bool  // a Gain of a value that a chain carries into a message or another relation
	original  *Step // of a duplicate
}

// Cause is a dependency on an earlier step, or on one of the same round.
type Cause struct {
	*Step
	// Absence is set if the dependency passes through a tuple that does not hold.
	Absence bool

	weak bool // the cause is background, such as a value that lost to a maximum
}

// phase orders the steps of a round by kind, and changes by when they take effect. A conflicting
// change comes after those on which it may depend.
func (s *Step) phase() int {
	const perKind = 4
	if s.Kind == Refusal && !s.Ignored { // it may read the changes of its round
		return perKind*int(Message) - 1
	}
	if s.Rival != nil { // it follows every change
		return perKind*int(Message) - 1
	}
	if !s.IsChange() {
		return perKind * int(s.Kind)
	}
	phase := perKind*int(Loss) + 2*(s.Tuple.Time-s.Time)
	if s.Conflict {
		phase++
	}
	return phase
}

// Lost reports whether the step is a message that its receiver cannot read during the run.
func (s *Step) Lost() bool { return s.Kind == Message && (!s.Delivery.Arrived() || s.Unread) }

// Late reports whether the step is a message that is delayed or buffered.
func (s *Step) Late() bool { return s.Kind == Message && s.Arrives > s.Time+1 }

// Delayed reports whether the step is a message that the network does not deliver in the next round.
func (s *Step) Delayed() bool { return s.Kind == Message && s.Delivery.Time > s.Time+1 }

// Buffered reports whether the step is a message that arrives at a paused node, and waits there.
func (s *Step) Buffered() bool { return s.Kind == Message && s.Arrives > s.Delivery.Time }

// IsChange reports whether the step changes stored state or a conflicting tuple.
func (s *Step) IsChange() bool { return s.Kind == Gain || s.Kind == Loss }

// IsRemark reports whether the step explains why something does not change, or changes late.
func (s *Step) IsRemark() bool { return s.Kind == Still || s.Kind == Prepare || s.Kind == Refusal }

// Initial reports whether the step only gives a node its first state. A replacement in round 1 is
// already a step of the protocol.
func (s *Step) Initial() bool {
	return s.Kind == Gain && s.Time == 1 && s.Old == nil && !slices.ContainsFunc(s.Causes, func(c Cause) bool {
		return c.Kind != Gain || len(c.Causes) > 0
	})
}

// InDerivation reports whether a step is among [Story.Steps].
func (s *Step) InDerivation() bool { return s.selected }

// DiesWithSender reports whether a step is a message that its sender's crash loses.
func (s *Step) DiesWithSender() bool {
	f := s.Delivery.Taken
	return s.Kind == Message && s.Delivery.Lost && f.Kind == failure.Crash && f.Node == s.Node && f.Time == s.Time
}

// Claims returns the tuples whose presence or absence the description of a step states.
func (s *Step) Claims() (list []Claim) {
	if s.IsChange() || s.Kind == Still || s.Kind == Handle {
		list = append(list, Claim{Fact: s.Tuple, Holds: s.Kind != Loss})
	}
	if s.Old != nil {
		list = append(list, Claim{Fact: facts.At(*s.Old, s.Tuple.Time)})
	}
	for _, g := range s.guards() {
		if g.Kind != datalog.Comparison && g.Option == nil {
			list = append(list, Claim{Fact: g.Tuple, Holds: g.Kind == datalog.Negative})
		}
	}
	return list
}

// IsNotable reports whether a step is a Handle that says more than that a message is read.
func (s *Step) IsNotable() bool { return s.Kind == Handle && (s.Before != nil || s.Faults != nil) }

// IsChosen reports whether a message stands for the input that makes its sender send it.
func (s *Step) IsChosen() bool {
	return slices.ContainsFunc(s.Faults, func(f failure.Fault) bool { return f.Kind == failure.Input })
}

// Deletes reports whether an Input is that of a `may delete` rule.
func (s *Step) Deletes() bool {
	return s.Faults != nil && strings.HasPrefix(s.Faults[0].Node, "delete ")
}

// ErasedBy returns the outage that causes a Loss, or nil.
func (s *Step) ErasedBy() *Step {
	for _, c := range s.Causes {
		if s.Kind == Loss && c.Kind == Fault && c.Faults[0].Kind == failure.Outage &&
			c.Node == s.Node && c.Time == s.Time {
			return c.Step
		}
	}
	return nil
}

func (s *Step) guards() []*facts.Guard {
	if s.Guard == nil {
		return nil
	}
	return append([]*facts.Guard{s.Guard}, s.Others...)
}

// Subject returns the tuple that the text about a step names. For an ignored message, that is not the
// tuple that it fails to derive.
func (s *Step) Subject() datalog.Fact {
	if s.Ignored {
		return s.Trigger.Tuple
	}
	return s.Tuple
}

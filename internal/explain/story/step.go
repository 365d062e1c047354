package story

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/facts"
)

// Step is one thing that a node does, or fails to do, in one round. It has the fields that several
// kinds share. Each kind has its own in a detail, such as [Step.Message].
type Step struct {
	Kind Kind
	Node string
	Time int
	// Tuple is in a source relation. Its time is when it holds, or for a Loss first does not,
	// which is the round after Time if an @next rule makes the change.
	Tuple datalog.Fact
	// Faults are the entries of the scenario that the step stands for, including inputs.
	Faults []failure.Fault

	To string // the receiver of a Message, Prepare or Lack
	// Trigger is the message or input to which a Handle, Still or Refusal reacts, if any.
	Trigger *Step
	// Guard is the premise that fails in a Refusal, or that fails to keep the tuple of a Loss. It is nil
	// if the rules of a Refusal fire but change nothing.
	Guard *facts.Guard

	detail any // see newStep

	Causes   []Cause
	Level    int
	Chain    bool // it supplies a value of the conflict
	Conflict bool // it makes a claim of the conflict true

	basis     func() *reads // computes what the step reads; nil if nothing
	reads     *reads
	selected  bool // it is in Story.Steps
	inRun     bool // it is in a moment, or is a wait or a withholder
	essential bool // it gets the level Essential
}

// Cause is a dependency on an earlier step, or on one of the same round.
type Cause struct {
	*Step
	// Absence is set if the dependency passes through a tuple that does not hold.
	Absence bool

	weak   bool // the cause is background, such as a value that lost to a maximum
	renews bool // it only maintains a view that has held from the start
	votes  bool // an aggregate reads its message
}

// phase orders the steps of a round by kind, and changes by when they take effect. A conflicting
// change comes after those on which it may depend.
func (s *Step) phase() int {
	const perKind = 4
	if s.Kind == Refusal && !s.Refusal().Ignored { // it may read the changes of its round
		return perKind*int(Message) - 1
	}
	if s.Still().Rival != nil { // it follows every change
		return perKind*int(Message) - 1
	}
	if !s.IsChange() {
		return perKind * int(s.Kind)
	}
	if s.Change().Defaulted && s.Tuple.Time == s.Time && s.Time > 1 { // a node restarts with it
		return perKind*int(Fault) + 1
	}
	phase := perKind*int(Loss) + 2*(s.Tuple.Time-s.Time)
	if s.Conflict {
		phase++
	}
	return phase
}

// Lost reports whether the step is a message that its receiver cannot read during the run.
func (s *Step) Lost() bool {
	return s.Kind == Message && (!s.Message().Delivery.Arrived() || s.Message().Unread)
}

// Late reports whether the step is a message that is delayed or buffered.
func (s *Step) Late() bool { return s.Kind == Message && s.Message().Arrives > s.Time+1 }

// Delayed reports whether the step is a message that the network does not deliver in the next round.
func (s *Step) Delayed() bool { return s.Kind == Message && s.Message().Delivery.Time > s.Time+1 }

// Buffered reports whether the step is a message that arrives at a paused node, and waits there.
func (s *Step) Buffered() bool {
	return s.Kind == Message && s.Message().Arrives > s.Message().Delivery.Time
}

// IsChange reports whether the step changes stored state or a conflicting tuple.
func (s *Step) IsChange() bool { return s.Kind == Gain || s.Kind == Loss }

// IsRemark reports whether the step explains why something does not change, or changes late.
func (s *Step) IsRemark() bool {
	return s.Kind == Still || s.Kind == Lack || s.Kind == Prepare || s.Kind == Refusal
}

// Initial reports whether the step only gives a node its first state. A replacement in round 1 is
// already a step of the protocol.
func (s *Step) Initial() bool {
	isEvent := func(c Cause) bool { return c.Kind != Gain || len(c.Causes) > 0 }
	return s.Kind == Gain && s.Time == 1 && s.Change().Old == nil && !slices.ContainsFunc(s.Causes, isEvent)
}

// InDerivation reports whether a step is among [Story.Steps].
func (s *Step) InDerivation() bool { return s.selected }

// DiesWithSender reports whether a step is a message that its sender's crash loses.
func (s *Step) DiesWithSender() bool {
	f := s.Message().Delivery.Taken
	return s.Message().Delivery.Lost && f.Kind == failure.Crash && f.Node == s.Node && f.Time == s.Time
}

// Claims returns the tuples whose presence or absence the description of a step states.
func (s *Step) Claims() (list []Claim) {
	if s.IsChange() || s.Kind == Still || s.Kind == Handle {
		list = append(list, Claim{Fact: s.Tuple, Holds: s.Kind != Loss})
	}
	if s.Change().Old != nil {
		list = append(list, Claim{Fact: facts.At(*s.Change().Old, s.Tuple.Time)})
	}
	for _, g := range s.guards() {
		if g.Kind != datalog.Comparison && g.Option == nil {
			list = append(list, Claim{Fact: g.Tuple, Holds: g.Kind == datalog.Negative})
		}
		if g.Actual != nil {
			list = append(list, Claim{Fact: *g.Actual, Holds: true})
		}
	}
	return list
}

// IsNotable reports whether a step is a Handle that says more than that a message is read.
func (s *Step) IsNotable() bool {
	return s.Kind == Handle && (s.Handle().Before != nil || s.Faults != nil)
}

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
	return append([]*facts.Guard{s.Guard}, s.Refusal().Others...)
}

// Subject returns the tuple that the text about a step names. For an ignored message, that is not the
// tuple that it fails to derive.
func (s *Step) Subject() datalog.Fact {
	if s.Refusal().Ignored {
		return s.Trigger.Tuple
	}
	return s.Tuple
}

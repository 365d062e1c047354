package story

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/waits"
	"molly/internal/facts"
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
	Lack                // because of a fault, the node lacks Tuple, or does not send it To another
	Prepare             // the node derives the message Tuple, and a pause begins before it leaves
	Refusal             // Guard keeps the node from deriving Tuple, or Trigger has no effect
	Loss                // Tuple held in the previous round, and no longer does
	Gain                // Tuple did not hold in the previous round, and now does
	Message
)

// InputDetail describes an Input.
type InputDetail struct {
	absorbed bool // the message that it makes its node send stands for it
}

// TimeoutDetail describes a Timeout.
type TimeoutDetail struct {
	Waited int // the rounds that the node has counted
	// Timer is the helper that expires. Its source name is that of the head of the timer's rule.
	Timer datalog.RelID
	// Derives has the views that the rule derives at once. A stored tuple or a message has its own step.
	Derives []datalog.Fact
	// Awaited are the messages whose absence the rule tests, such as heartbeats.
	Awaited []datalog.RelID
}

// HandleDetail describes a Handle.
type HandleDetail struct {
	Before []datalog.Fact // the messages that keep waiting

	overtakes bool // see leftBehind
}

// StillDetail describes a Still.
type StillDetail struct {
	// Overrides is set if a rule deletes the tuple, while another inserts it again.
	Overrides bool
	// Rival is set in addition if no rule deletes the tuple, but this Gain would have replaced it.
	Rival *Step
	// Merges is set if the Trigger makes a rule write the tuple, which the node already has.
	Merges bool
	// Renews is set if the tuple stays only because a rule writes it again. Only a [Decision] has such a step.
	Renews bool
}

// LackDetail describes a Lack.
type LackDetail struct {
	// Negated is the view that needs the tuple, and whose absence lets a rule fire, or nil.
	Negated *datalog.Fact
}

// RefusalDetail describes a Refusal.
type RefusalDetail struct {
	Others  []*facts.Guard // the premises that fail in other rules for the tuple
	Ignored bool           // the Trigger has no effect at all
	// Withholds is set if a rerun confirms that a guard keeps a tuple absent on which the conflict depends.
	Withholds *waits.Withheld

	// Lasting is set for a step of [Story.Waits]. Only those have the fields below.
	Lasting bool
	// Underway is a message that the guard lacks, and that is still in transit or in a queue, or nil.
	Underway *Step
	On       *Step      // the message that the rule reads, or nil
	AtEnd    bool       // the state that the step names is that of the last round
	Wait     waits.Wait // with its evidence
}

// ChangeDetail describes a Gain or a Loss.
type ChangeDetail struct {
	// Discarded is set for a Loss of a tuple that the node writes just before an outage, or that
	// waits in its queue, and that therefore never holds. Such a write can have Old. Only a Gain has the other fields.
	Discarded bool

	Old       *datalog.Fact  // the tuple that it replaces
	Counts    []datalog.Fact // if it is in the conflict, the counts that its rule reads
	OnArrival bool           // it only stores a message of the same relation
	Defaulted bool           // its tuple is the default value of a keyed relation
	Restored  bool           // an outage brings its old tuple back from the disk
	// Unstored is set if no @next rule writes or keeps the tuple, although its relation is stored.
	Unstored bool
	Given    bool // no rule derives the tuple, because the program states it

	ballot   bool // it only records a message, with its sender, for a count
	passedOn bool // a chain carries its value into a message or another relation
}

// MessageDetail describes a Message.
type MessageDetail struct {
	Delivery failure.Delivery
	Arrives  int  // when the receiver can read it, which a pause postpones
	Unread   bool // the receiver is paused, and goes down at Arrives instead of resuming
	// Redundancy is set by [Story.Assess] if the message leads to a goal, and it is known.
	Redundancy *Redundancy

	sent     eval.Message
	original *Step // of a duplicate
}

// newStep returns a step with the empty detail of its kind.
func newStep(kind Kind, node string, time int, tuple datalog.Fact) *Step {
	s := &Step{Kind: kind, Node: node, Time: time, Tuple: tuple}
	switch kind {
	case Input:
		s.detail = &InputDetail{}
	case Timeout:
		s.detail = &TimeoutDetail{}
	case Handle:
		s.detail = &HandleDetail{}
	case Still:
		s.detail = &StillDetail{}
	case Lack:
		s.detail = &LackDetail{}
	case Refusal:
		s.detail = &RefusalDetail{}
	case Gain, Loss:
		s.detail = &ChangeDetail{}
	case Message:
		s.detail = &MessageDetail{}
	case Fault, Prepare: // the common fields describe them
	}
	return s
}

// detailOf returns a copy of a step's detail. For a step of another kind, it returns the zero value,
// so that a test of one field need not test the kind first.
func detailOf[T any](s *Step) (zero T) {
	if detail, ok := s.detail.(*T); ok {
		return *detail
	}
	return zero
}

// EditDetail returns a step's detail for writing. It panics for a step of another kind.
func EditDetail[T any](s *Step) *T { return s.detail.(*T) }

func (s *Step) input() InputDetail { return detailOf[InputDetail](s) }

// Timeout returns the detail of a Timeout, or a zero value.
func (s *Step) Timeout() TimeoutDetail { return detailOf[TimeoutDetail](s) }

// Handle returns the detail of a Handle, or a zero value.
func (s *Step) Handle() HandleDetail { return detailOf[HandleDetail](s) }

// Still returns the detail of a Still, or a zero value.
func (s *Step) Still() StillDetail { return detailOf[StillDetail](s) }

// Lack returns the detail of a Lack, or a zero value.
func (s *Step) Lack() LackDetail { return detailOf[LackDetail](s) }

// Refusal returns the detail of a Refusal, or a zero value.
func (s *Step) Refusal() RefusalDetail { return detailOf[RefusalDetail](s) }

// Change returns the detail of a Gain or a Loss, or a zero value.
func (s *Step) Change() ChangeDetail { return detailOf[ChangeDetail](s) }

// Message returns the detail of a Message, or a zero value.
func (s *Step) Message() MessageDetail { return detailOf[MessageDetail](s) }

package serial

import (
	"math"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// This file defines the network of a system. It holds letters: messages with their origin. It never loses
// one, because a lost message is like one that is never received.
//
// Invariant: the network has at least the letters that the run can still deliver, and a letter that is
// [System.Due] only if the run has it too.

// Supports returns an error unless sequences of moves cover the messages of a program under a failure model.
func Supports(p *datalog.Program, spec failure.Spec) error {
	if err := shortcut.Steps.Supports(p, spec); err != nil {
		return err // it comes first, because no other network would help
	}
	switch {
	case !spec.Async:
		return obstacle.Synchronous.New()
	case spec.Reliable && spec.Twice:
		return obstacle.ReliableTwice.New()
	case spec.FIFO && !spec.Reliable:
		return obstacle.UnreliableFIFO.New()
	case spec.FIFO && spec.Restarts > 0:
		return obstacle.FIFORestarts.New()
	}
	return nil
}

// Pooled reports whether the network can deliver an old message again.
func (s *System) Pooled() bool { return !s.Spec.Reliable }

// Anyone is the origin of a letter whose sender does not matter.
const Anyone = -1

// Origin returns the sender of a message, or [Anyone] so that more states are equal.
func (s *System) Origin(from, to int) int {
	// A node's messages to itself are never duplicated, and do not outlast its outage.
	ownDiffers := s.Pooled() || s.Spec.Restarts > 0
	// A reliable network must deliver a message unless its sender crashes.
	senderDecides := s.Progress && !s.Pooled()
	if s.Spec.FIFO || senderDecides || (from == to && ownDiffers) {
		return from
	}
	return Anyone
}

// Stays reports whether a letter remains in the network after a step has received it.
func (s *System) Stays(origin int) bool {
	return s.Pooled() && origin == Anyone && s.Waived != Duplicates
}

// MaxCopies returns the number of equal letters that the network tells apart.
func (s *System) MaxCopies(origin int) int {
	switch {
	case !s.Pooled():
		return math.MaxInt
	case origin != Anyone && s.Spec.PausesHoldMessages():
		return 2 // the copies in a queue merge, and so do those that a pause holds
	}
	return 1
}

// Merges reports whether a step can take several equal letters of a relation at once. Safety does not need
// such a step, because the other letters may as well stay.
func (s *System) Merges(message datalog.RelID) bool {
	keptApart := s.Queue[message] != 0 && !s.Pooled() && !s.Spec.PausesHoldMessages()
	return s.Progress && !keptApart && s.Waived != MergedCopies
}

// Prompt reports whether a message from a node to itself counts as arrived at its next step. Without FIFO
// links a queued one need not, because covering more sequences then takes fewer states.
func (s *System) Prompt(message datalog.RelID) bool {
	mayWait := !s.Spec.FIFO && s.Queue[message] != 0
	return (!s.Spec.PausesHoldMessages() && !mayWait) || s.Waived == LateSelfMessages
}

// Due reports whether no fault can have lost a letter, so that every fair run receives it.
func (s *System) Due(origin, to int, crashed NodeSet) bool {
	lossless := s.Spec.Reliable && s.Spec.NoLoss && s.Spec.Restarts == 0
	return origin == to || (lossless && !crashed.Has(origin)) || s.Waived == LostMessages
}

// CountsBacklog reports whether a search must keep even the messages that can never have an effect. A reliable
// network would let them pile up in a queue, and recovery could then take any time.
func (s *System) CountsBacklog() bool {
	return s.Progress && !s.Pooled() && s.Waived != BoundedBacklog
}

package serial

// This file reduces the recovery time to paths of rounds between the states of a system for progress.
//
// If [System.CountsRounds], a state has exactly the messages of its run, and each of them arrives by EFF. Every
// later round is then calm: each node takes a step without a fault, which receives every unqueued letter, and one of
// each queue that has any. The messages of those steps arrive in the next round. A calm round is a sequence of moves,
// so it leads to another state.
//
// The round at EFF is calm too, except that its steps may leave the letters for which [System.MayBeHeld]
// reports true. So K rounds are enough to recover if, on every path of rounds from any state,
//
//   - no tuple of Transients or SharedTransients holds in all of the first K + 1 rounds, and
//   - UnmetPost is empty in every round after the first K.
//
// That is an upper bound. No run need reach the first state at EFF, or take the messages of a queue in that order.

// CountsRounds reports whether every message arrives by EFF, so that the states determine a recovery time.
func (s *System) CountsRounds() bool { return s.Progress && s.punctual }

// MayBeHeld reports whether a pause of its sender can keep a letter until EFF, so that it arrives a round later.
func (s *System) MayBeHeld(origin int) bool {
	return s.Spec.PausesHoldMessages() && s.Spec.Pausable.Has(s.Nodes[origin]) && s.Waived != HeldMessages
}

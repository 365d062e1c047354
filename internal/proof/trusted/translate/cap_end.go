package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// A cap on a whole run could hide a livelock that raises the counter. So a proof of a recovery time applies its
// caps only until the faults stop. From then on the values are enumerated like those of any counter, and such a
// livelock escapes. The never invariants lose nothing, because a run that obeys the caps is also one whose faults
// stop at its end.
//
// A transient relation without a bound is measured only from EFF. Without caps that misses no wait, because every
// later time is an EFF of the same run. A cap that ended at EFF would exclude those later times, and with them each
// wait that begins beyond the cap. So the faults and the caps of such a system can stop before EFF.

// FaultsStopped names the variable of a system whose faults can stop before EFF.
const FaultsStopped = "[faults have stopped]"

// StopsBeforeEFF reports whether the end of the faults and EFF are separate choices.
func (m *Model) StopsBeforeEFF() bool {
	unbounded := func(t datalog.Transient) bool { return !t.Bounded }
	return m.CapsUntilEFF && slices.ContainsFunc(m.Program.Transients, unbounded)
}

// stopFaults defines when the faults stop: at EFF, or earlier in a round in which no node is down.
func (s *System) stopFaults(allUp circuit.Lit) {
	s.stopped, s.stoppedEarlier = s.Calm[0], s.Calm[1]
	if s.StopsBeforeEFF() {
		name := s.about(FaultsStopped, "stopped")
		early := s.Circuit.And(s.input(NodeInput, "faults stop before EFF"), allUp)
		s.stopped, s.stoppedEarlier = s.Ever(name, s.Circuit.Or(early, s.Calm[0])), s.Get(name)
	}
}

// capsLifted returns the condition that the caps do not apply to this round.
func (s *System) capsLifted() circuit.Lit {
	if s.CapsUntilEFF {
		return s.stopped
	}
	return circuit.False
}

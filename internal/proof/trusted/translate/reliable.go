package translate

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// A reliable asynchronous network has three events for a message. Lose delays the copy that is sent
// now, Arrive delivers one delayed copy, and Hold, here, delivers all of them. Only the first is a
// fault. A witness combines them into the delays that a bounded run has.

// release encodes the arrivals of a message's delayed copies. Those that remain arrive at EFF.
func (s *System) release(env *eval.Environment, in datalog.Input) {
	one := s.input(LinkInput, s.RequestName(in))
	all := s.Circuit.Or(s.stopped, s.input(LinkInput, s.RequestName(in)+" with all its copies"))
	env.Inputs = append(env.Inputs,
		eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: s.Circuit.Or(one, all)},
		eval.Conditional{Relation: s.Program.Flush(in.Relation), Args: in.Args, Lit: all})
	s.Events = append(s.Events, Event{in.Fault, one}, Event{failure.HoldMessage(in.Fault.Node, 0, 0), all})
}

// keepEffectiveDelays limits the event that delays a message to the rounds in which it is sent.
func (s *System) keepEffectiveDelays() {
	for i, e := range s.Events {
		if !s.Spec.Reliable || e.Fault.Kind != failure.Lose {
			continue
		}
		sent, known := s.Exists[s.InputIndex[s.RequestName(datalog.Input{Fault: e.Fault})]]
		if !known {
			sent = circuit.False
		}
		s.Events[i].Lit = s.Circuit.And(e.Lit, sent)
	}
}

// checkReliable rejects a limit that would count held-up messages as faults, and a message with several
// pools, whose arrivals the events cannot separate.
func (m *Model) checkReliable() error {
	if m.Spec.Reliable && m.Spec.FIFO && m.Spec.MaxFaults > 0 {
		return obstacle.CountedDelays.New()
	}
	for _, r := range m.Program.Relations {
		if !m.Spec.Reliable || r.Purpose != datalog.ArriveHelper || r.Choice == nil {
			continue
		}
		if options, _ := m.Program.Lookup(r.Choice.Options); m.Program.Relations[options].Purpose != datalog.PoolHelper {
			return obstacle.ReliableAggregate.In(r.For)
		}
	}
	return nil
}

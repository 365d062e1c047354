package prove

import (
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// A reliable asynchronous network has three events for a message. Lose delays the copy that is sent
// now, Arrive delivers one delayed copy, and Hold, here, delivers all of them. Only the first is a
// fault. A witness combines them into the delays that a bounded run has.

// release encodes the arrivals of a message's delayed copies. Those that remain arrive at EFF.
func (s *system) release(env *eval.Environment, in datalog.Input) {
	one := s.input(linkInput, s.requestName(in))
	all := s.Circuit.Or(s.stopped, s.input(linkInput, s.requestName(in)+" with all its copies"))
	env.Inputs = append(env.Inputs,
		eval.Conditional{Relation: in.Relation, Args: in.Args, Lit: s.Circuit.Or(one, all)},
		eval.Conditional{Relation: s.program.Flush(in.Relation), Args: in.Args, Lit: all})
	s.events = append(s.events, event{in.Fault, one}, event{failure.HoldMessage(in.Fault.Node, 0, 0), all})
}

// keepEffectiveDelays limits the event that delays a message to the rounds in which it is sent.
func (s *system) keepEffectiveDelays() {
	for i, e := range s.events {
		if !s.Spec.Reliable || e.fault.Kind != failure.Lose {
			continue
		}
		sent, known := s.exists[s.inputIndex[s.requestName(datalog.Input{Fault: e.fault})]]
		if !known {
			sent = circuit.False
		}
		s.events[i].lit = s.Circuit.And(e.lit, sent)
	}
}

// delays replaces the events of a reliable network, in the order of their times, by faults. The result
// is not exact if the events can describe a run that no scenario has.
func delays(events []failure.Fault) (faults []failure.Fault, exact bool) {
	exact = true
	sent := map[string][]int{} // by message: the times of its delayed copies
	for _, f := range events {
		if !f.Kind.OfMessage() {
			faults = append(faults, f)
			exact = exact && !f.Kind.OfLink() // a delay of no rounds evades the faults of the link
			continue
		}
		if f.Kind == failure.Lose {
			sent[f.Node] = append(sent[f.Node], f.Time)
			continue
		}
		earlier, _ := slices.BinarySearch(sent[f.Node], f.Time)
		exact = exact && earlier <= datalog.ExactCopies
		if f.Kind == failure.Arrive {
			earlier = min(earlier, 1)
		}
		for _, time := range sent[f.Node][:earlier] {
			if rounds := f.Time - time - 1; rounds > 0 {
				faults = append(faults, failure.HoldMessage(f.Node, time, rounds))
			}
		}
		sent[f.Node] = sent[f.Node][earlier:]
	}
	return faults, exact
}

// checkReliable rejects a limit that would count held-up messages as faults, and a message with several
// pools, whose arrivals the events cannot separate.
func (m *model) checkReliable() error {
	if m.Spec.Reliable && m.Spec.FIFO && m.Spec.MaxFaults > 0 {
		return unsupported("prove does not count the delays of async=reliable with fifo: remove the limit with --faults 0")
	}
	for _, r := range m.program.Relations {
		if !m.Spec.Reliable || r.Purpose != datalog.ArriveHelper || r.Choice == nil {
			continue
		}
		if options, _ := m.program.Lookup(r.Choice.Options); m.program.Relations[options].Purpose != datalog.PoolHelper {
			return unsupported("%s has several @async rules, of which one aggregates; prove does not model that with async=reliable", r.For)
		}
	}
	return nil
}

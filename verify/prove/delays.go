package prove

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/search/ic3"
)

// The circuit holds and releases the messages of a reliable network one round at a time.
// A scenario states their delays.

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

// transitDelays returns the faults that delay the messages with stamps as a trace does.
func (s *system) transitDelays(trace ic3.Trace) (faults []failure.Fault) {
	sim, removed := s.machine.Simulate(), s.removedValues(trace)
	sent := map[string][]int{} // by message: the times at which its copies in transit left
	for i, step := range trace {
		now := i + 1
		sim.Apply(step)
		stays := map[string]map[int64]bool{} // by message and departure
		for _, t := range s.Passengers {
			if !sim.Holds(t.Lit) {
				continue
			}
			args := s.absoluteArgs(t.Relation, t.Args, removed[i])
			name := s.Program.MessageName(t.Relation, args[0], args[1:])
			if stays[name] == nil {
				stays[name] = map[int64]bool{}
			}
			stays[name][t.Departure()] = sim.Holds(t.Stays)
		}
		for _, name := range slices.Sorted(maps.Keys(stays)) {
			times := append(sent[name], now-1) // only the last copy can be new
			sent[name] = nil
			for j, departure := range slices.Sorted(maps.Keys(stays[name])) {
				if time := times[min(j, len(times)-1)]; stays[name][departure] {
					sent[name] = append(sent[name], time)
				} else if time < now-1 {
					faults = append(faults, failure.HoldMessage(name, time, now-1-time))
				}
			}
		}
		sim.Advance()
	}
	return faults
}

package prove

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify/prove/internal/ic3"
)

// A message with a stamp (stamps.go) is in transit as a tuple of its own. In each round before EFF, an
// input decides whether it stays there.

// passenger is a tuple that can be in transit at the start of a round.
type passenger struct {
	eval.Conditional
	stays circuit.Lit
}

// departure returns the rank of the round in which the message left its sender.
func (t passenger) departure() int64 { return t.Args[len(t.Args)-1].Number() }

// freeTransit reports whether a delay costs nothing and evades no other fault. All messages then go
// through transit before EFF, which spares the states that differ only in the route of a punctual one.
func (m *model) freeTransit() bool {
	return m.Spec.MaxFaults == 0 && m.Spec.NoLoss && m.Spec.Delay == 0 && !m.Spec.Twice
}

// holdInTransit supplies the inputs that keep messages in transit.
func (s *system) holdInTransit(env *eval.Environment) {
	c, p := s.Circuit, s.program
	for _, v := range s.variables {
		if v.tuple != nil && p.Relations[v.tuple.Relation].Purpose == datalog.TransitHelper {
			t := passenger{Conditional: *v.tuple}
			t.Lit = s.get(v.name)
			s.passengers = append(s.passengers, t)
		}
	}
	slices.SortStableFunc(s.passengers, func(a, b passenger) int { return cmp.Compare(a.departure(), b.departure()) })
	// Equal copies are interchangeable, so they too can arrive in order. A pause can make several of them
	// leave together, and such groups are not interchangeable.
	inOrder := s.Spec.FIFO || (s.freeTransit() && s.Spec.Pauses == 0)
	held := map[string][][]circuit.Lit{} // by link or message, and by departure
	for i, t := range s.passengers {
		k := p.StampsOf(t.Relation, t.Args)
		line := p.MessageName(t.Relation, k.Sender, k.Message)
		own := s.input(linkInput, fmt.Sprint("hold ", line, " at ", t.departure()))
		if s.Spec.FIFO {
			line = s.channel(t.Relation, k)
		}
		if held[line] == nil {
			held[line] = make([][]circuit.Lit, s.capacity+1)
		}
		behind := c.Or(slices.Concat(held[line][:t.departure()]...)...)
		if inOrder {
			held[line][t.departure()] = append(held[line][t.departure()], c.And(t.Lit, own))
		}
		s.passengers[i].stays = c.And(t.Lit, s.stopped.Not(), c.Or(own, behind))
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: p.HoldInput(t.Relation), Args: t.Args, Lit: s.passengers[i].stays})
	}
}

// transitDelays returns the faults that delay the messages with stamps as a trace does.
func (s *system) transitDelays(trace ic3.Trace) (faults []failure.Fault) {
	sim, removed := s.Simulate(), s.removedValues(trace)
	sent := map[string][]int{} // by message: the times at which its copies in transit left
	for i, step := range trace {
		now := i + 1
		sim.Apply(step)
		stays := map[string]map[int64]bool{} // by message and departure
		for _, t := range s.passengers {
			if !sim.Holds(t.Lit) {
				continue
			}
			args := s.absoluteArgs(t.Relation, t.Args, removed[i])
			name := s.program.MessageName(t.Relation, args[0], args[1:])
			if stays[name] == nil {
				stays[name] = map[int64]bool{}
			}
			stays[name][t.departure()] = sim.Holds(t.stays)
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

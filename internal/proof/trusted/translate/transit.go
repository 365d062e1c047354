package translate

import (
	"cmp"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// A message with a stamp (stamps.go) is in transit as a tuple of its own. In each round before EFF, an
// input decides whether it stays there.

// Passenger is a tuple that can be in transit at the start of a round.
type Passenger struct {
	eval.Conditional
	Stays circuit.Lit
}

// Departure returns the rank of the round in which the message left its sender.
func (t Passenger) Departure() int64 { return t.Args[len(t.Args)-1].Number() }

// freeTransit reports whether a delay costs nothing and evades no other fault. All messages then go
// through transit before EFF, which spares the states that differ only in the route of a punctual one.
func (m *Model) freeTransit() bool {
	return m.Spec.MaxFaults == 0 && m.Spec.NoLoss && m.Spec.Delay == 0 && !m.Spec.Twice
}

// holdInTransit supplies the inputs that keep messages in transit.
func (s *System) holdInTransit(env *eval.Environment) {
	c, p := s.Circuit, s.Program
	for _, v := range s.Variables {
		if v.Tuple != nil && p.Relations[v.Tuple.Relation].Purpose == datalog.TransitHelper {
			t := Passenger{Conditional: *v.Tuple}
			t.Lit = s.Get(v.Name)
			s.Passengers = append(s.Passengers, t)
		}
	}
	slices.SortStableFunc(s.Passengers, func(a, b Passenger) int { return cmp.Compare(a.Departure(), b.Departure()) })
	// Equal copies are interchangeable, so they too can arrive in order. A pause can make several of them
	// leave together, and such groups are not interchangeable.
	inOrder := s.Spec.FIFO || (s.freeTransit() && s.Spec.Pauses == 0)
	held := map[string][][]circuit.Lit{} // by link or message, and by departure
	for i, t := range s.Passengers {
		k := p.StampsOf(t.Relation, t.Args)
		line := p.MessageName(t.Relation, k.Sender, k.Message)
		own := s.input(LinkInput, fmt.Sprint("hold ", line, " at ", t.Departure()))
		if s.Spec.FIFO {
			line = s.channel(t.Relation, k)
		}
		if held[line] == nil {
			held[line] = make([][]circuit.Lit, s.Capacity+1)
		}
		behind := c.Or(slices.Concat(held[line][:t.Departure()]...)...)
		if inOrder {
			held[line][t.Departure()] = append(held[line][t.Departure()], c.And(t.Lit, own))
		}
		s.Passengers[i].Stays = c.And(t.Lit, s.stopped.Not(), c.Or(own, behind))
		env.Inputs = append(env.Inputs, eval.Conditional{Relation: p.HoldInput(t.Relation), Args: t.Args, Lit: s.Passengers[i].Stays})
	}
}

package translate

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// On a reliable asynchronous network, stamps order the messages of a FIFO link and separate the copies
// in a queue. Only their order within one channel matters, so each round replaces them by their ranks.
// The number of ranks is the capacity. Like the values of a counter it is guessed, and an execution
// that needs more escapes.

// InFlight is the name of the cap on the sendings that a FIFO link, or a queue for one message, holds.
const InFlight = "in-flight"

// RanksStamps reports whether the state has stamps, which package datalog describes.
func (m *Model) RanksStamps() bool {
	return (m.Spec.Reliable && m.Spec.FIFO) || m.Program.KeepsCopies(m.Spec)
}

// channel names the messages whose stamps rules can compare: those of a link, or else the copies of one.
func (m *Model) channel(r datalog.RelID, k datalog.Stamps) string {
	p := m.Program
	enclosing := func(d datalog.Part) bool { return p.SourceName(d.Header) == p.SourceName(r) }
	if m.Spec.FIFO || p.PartOf(r) != nil || slices.ContainsFunc(p.Parts, enclosing) {
		return fmt.Sprint(k.Sender, "->", k.Message[0])
	}
	return p.MessageName(r, k.Sender, k.Message)
}

// ChannelStamps describes the stamps of one channel in a next state.
type ChannelStamps struct {
	tuples   map[int64][]circuit.Lit // by stamp
	ranks    map[int64][]circuit.Lit // by stamp: the conditions that 0, 1, … smaller stamps are in use
	Messages []StampedMessage
}

// StampedMessage is the condition that a channel holds a message of a source relation under a stamp.
type StampedMessage struct {
	Relation string
	Stamp    int64
	Lit      circuit.Lit
}

// stampColumn is a column of a tuple that holds a stamp of a channel.
type stampColumn struct {
	index int
	of    *ChannelStamps
}

// leavesLater reports whether a column is the departure of a message that a pause can hold back.
// Departures then have ranks of their own, because one message would otherwise take two of the channel's.
func (m *Model) leavesLater(id datalog.RelID, column int) bool {
	r := &m.Program.Relations[id]
	return m.Spec.PausesHoldMessages() && r.Purpose == datalog.TransitHelper && column == r.Arity()-1
}

// rankStamps replaces the stamps in a next state by their ranks.
func (s *System) rankStamps(next []eval.Conditional) (ranked []eval.Conditional) {
	if !s.RanksStamps() {
		return next
	}
	channels := map[string]*ChannelStamps{}
	columns := make([][]stampColumn, len(next))
	for i, f := range next {
		k := s.Program.StampsOf(f.Relation, f.Args)
		for _, column := range k.Columns {
			name, stamp := s.channel(f.Relation, k), f.Args[column].Number()
			if s.leavesLater(f.Relation, column) {
				name += " leaves"
			}
			if channels[name] == nil {
				channels[name] = &ChannelStamps{tuples: map[int64][]circuit.Lit{}, ranks: map[int64][]circuit.Lit{}}
			}
			of := channels[name]
			of.tuples[stamp] = append(of.tuples[stamp], f.Lit)
			of.Messages = append(of.Messages, StampedMessage{s.Program.SourceName(f.Relation), stamp, f.Lit})
			columns[i] = append(columns[i], stampColumn{column, of})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(channels)) {
		s.countStamps(channels[name])
	}
	for i, f := range next {
		ranked = s.appendRanked(ranked, f, columns[i])
	}
	return eval.Unite(s.Circuit, ranked)
}

// countStamps computes the ranks of a channel, and excludes the executions that exceed the capacity.
func (s *System) countStamps(k *ChannelStamps) {
	c := s.Circuit
	used := &budget{atLeast: slices.Repeat([]circuit.Lit{circuit.False}, s.Capacity+2)}
	used.atLeast[0] = circuit.True
	for _, stamp := range slices.Sorted(maps.Keys(k.tuples)) {
		for n := range s.Capacity {
			k.ranks[stamp] = append(k.ranks[stamp], c.And(used.atLeast[n], used.atLeast[n+1].Not()))
		}
		s.spend(c.Or(k.tuples[stamp]...), used)
	}
	if overflows := used.atLeast[s.Capacity+1]; int64(s.Capacity) == s.Caps[InFlight] {
		s.Enabled = c.And(s.Enabled, overflows.Not())
	} else {
		s.Escapes = append(s.Escapes, Escape{Lit: c.And(overflows, s.Enabled), Channel: k})
	}
}

// appendRanked appends a tuple once for each rank that the stamps in some of its columns can have.
func (s *System) appendRanked(list []eval.Conditional, f eval.Conditional, columns []stampColumn) []eval.Conditional {
	if len(columns) == 0 || f.Lit == circuit.False {
		return append(list, f)
	}
	stamp, k := f.Args[columns[0].index], columns[0].of
	for smaller, lit := range k.ranks[stamp.Number()] {
		ranked := f
		ranked.Args, ranked.Lit = slices.Clone(f.Args), s.Circuit.And(f.Lit, lit)
		var others []stampColumn
		for _, column := range columns {
			if column.of == k && f.Args[column.index] == stamp {
				ranked.Args[column.index] = datalog.Int(int64(smaller + 1))
			} else {
				others = append(others, column)
			}
		}
		list = s.appendRanked(list, ranked, others)
	}
	return list
}

func (m *Model) checkInFlight() error {
	switch n, capped := m.Caps[InFlight]; {
	case !capped:
	case !m.RanksStamps():
		return fmt.Errorf("cannot cap %s: that needs async=reliable, with fifo or a queue", InFlight)
	case n < 1 || n > MaxTime:
		return fmt.Errorf("the cap %s is %d: it must be between 1 and %d", InFlight, n, MaxTime)
	}
	return nil
}

package prove

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
)

// On a reliable asynchronous network, stamps order the messages of a FIFO link and separate the copies
// in a queue. Only their order within one channel matters, so each round replaces them by their ranks.
// The number of ranks is the capacity. Like the values of a counter it is guessed, and an execution
// that needs more escapes.

// InFlight is the name of the cap on the sendings that a FIFO link, or a queue for one message, holds.
const InFlight = "in-flight"

// ranksStamps reports whether the state has stamps; see [datalog.FreshStamp].
func (m *model) ranksStamps() bool {
	return (m.Spec.Reliable && m.Spec.FIFO) || m.program.KeepsCopies(m.Spec)
}

// channel names the messages whose stamps rules can compare: those of a link, or else the copies of one.
func (m *model) channel(r datalog.RelID, k datalog.Stamps) string {
	p := m.program
	enclosing := func(d datalog.Part) bool { return p.SourceName(d.Header) == p.SourceName(r) }
	if m.Spec.FIFO || p.PartOf(r) != nil || slices.ContainsFunc(p.Parts, enclosing) {
		return fmt.Sprint(k.Sender, "->", k.Message[0])
	}
	return p.MessageName(r, k.Sender, k.Message)
}

// channelStamps describes the stamps of one channel in a next state.
type channelStamps struct {
	tuples   map[int64][]circuit.Lit // by stamp
	ranks    map[int64][]circuit.Lit // by stamp: the conditions that 0, 1, … smaller stamps are in use
	messages []stampedMessage
}

// stampedMessage is the condition that a channel holds a message of a source relation under a stamp.
type stampedMessage struct {
	relation string
	stamp    int64
	lit      circuit.Lit
}

// fullest returns the relation whose messages have the most stamps in a state, and so have piled up.
func (k *channelStamps) fullest(holds func(circuit.Lit) bool) string {
	stamps := map[string][]int64{}
	fullest := k.messages[0].relation
	for _, m := range k.messages {
		if holds(m.lit) && !slices.Contains(stamps[m.relation], m.stamp) {
			stamps[m.relation] = append(stamps[m.relation], m.stamp)
		}
		if len(stamps[m.relation]) > len(stamps[fullest]) {
			fullest = m.relation
		}
	}
	return fullest
}

// stampColumn is a column of a tuple that holds a stamp of a channel.
type stampColumn struct {
	index int
	of    *channelStamps
}

// leavesLater reports whether a column is the departure of a message that a pause can hold back.
// Departures then have ranks of their own, because one message would otherwise take two of the channel's.
func (m *model) leavesLater(id datalog.RelID, column int) bool {
	r := &m.program.Relations[id]
	return m.Spec.PausesHoldMessages() && r.Purpose == datalog.TransitHelper && column == r.Arity()-1
}

// rankStamps replaces the stamps in a next state by their ranks.
func (s *system) rankStamps(next []eval.Conditional) (ranked []eval.Conditional) {
	if !s.ranksStamps() {
		return next
	}
	channels := map[string]*channelStamps{}
	columns := make([][]stampColumn, len(next))
	for i, f := range next {
		k := s.program.StampsOf(f.Relation, f.Args)
		for _, column := range k.Columns {
			name, stamp := s.channel(f.Relation, k), f.Args[column].Number()
			if s.leavesLater(f.Relation, column) {
				name += " leaves"
			}
			if channels[name] == nil {
				channels[name] = &channelStamps{tuples: map[int64][]circuit.Lit{}, ranks: map[int64][]circuit.Lit{}}
			}
			of := channels[name]
			of.tuples[stamp] = append(of.tuples[stamp], f.Lit)
			of.messages = append(of.messages, stampedMessage{s.program.SourceName(f.Relation), stamp, f.Lit})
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
func (s *system) countStamps(k *channelStamps) {
	c := s.Circuit
	used := &budget{atLeast: slices.Repeat([]circuit.Lit{circuit.False}, s.capacity+2)}
	used.atLeast[0] = circuit.True
	for _, stamp := range slices.Sorted(maps.Keys(k.tuples)) {
		for n := range s.capacity {
			k.ranks[stamp] = append(k.ranks[stamp], c.And(used.atLeast[n], used.atLeast[n+1].Not()))
		}
		s.spend(c.Or(k.tuples[stamp]...), used)
	}
	if overflows := used.atLeast[s.capacity+1]; int64(s.capacity) == s.Caps[InFlight] {
		s.Enabled = c.And(s.Enabled, overflows.Not())
	} else {
		s.escapes = append(s.escapes, escape{lit: c.And(overflows, s.Enabled), channel: k})
	}
}

// appendRanked appends a tuple once for each rank that the stamps in some of its columns can have.
func (s *system) appendRanked(list []eval.Conditional, f eval.Conditional, columns []stampColumn) []eval.Conditional {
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

// widenChannels raises the capacity, because the messages of a relation have exceeded it.
func (m *model) widenChannels(relation string) error {
	// A place in a channel can hold any message, so it costs far more than a value of a counter.
	limit := (cmp.Or(m.MaxValues, DefaultMaxValues) + 1) / 2
	if m.capacity < max(limit, int(m.Caps[InFlight])) {
		m.capacity++
		return nil
	}
	err := unsupported("more than %d messages can be in flight on a link that carries %s, and their number may grow without bound",
		m.capacity, relation)
	err.Growing, err.Cap = []string{relation}, InFlight
	for _, k := range m.counters {
		// A counter that has grown with the messages would need a cap anyway, and that often limits them too.
		if len(k.values) > m.capacity && !slices.ContainsFunc(k.columns, m.capped) {
			err.Cap = cmp.Or(m.growing(k.spread(), "").Cap, InFlight)
			break
		}
	}
	return err
}

func (m *model) checkInFlight() error {
	switch n, capped := m.Caps[InFlight]; {
	case !capped:
	case !m.ranksStamps():
		return fmt.Errorf("cannot cap %s: that needs async=reliable, with fifo or a queue", InFlight)
	case n < 1 || n > maxTime:
		return fmt.Errorf("the cap %s is %d: it must be between 1 and %d", InFlight, n, maxTime)
	}
	return nil
}

package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// This file defines messages with parts. The state records each part together with its header: the tuple of a
// part ends with the header's own columns, which the part does not share. A header arrives with exactly the
// parts that were ever recorded for it.
//
// Those are the parts with which that copy of the header was sent, unless a round had an error (part_errors.go):
//
//   - If no part is orphaned or contested, each part of a round has one header in that round. It travels with
//     that header on every network, and is recorded for no other.
//   - If no part is added or removed, each sending of a header has the parts of its first one. By induction over
//     the rounds, the recorded parts of a header are then those of each of its copies.
//
// The errors are violations, so a proof excludes them.
//
// With loose parts, the tuple of a part has none of the header's own columns. The argument is the same, but all
// headers that agree in the shared columns count as one. That is necessary if a part can meet the header of
// another step, because it would then belong to both. A pause that holds messages lets them leave together. On a
// lossy asynchronous network, they can enter a queue together.

// HasLooseParts reports whether the state records the parts of a declaration without their headers.
func (m *Model) HasLooseParts(d *datalog.Part) bool {
	return m.LooseParts || m.Spec.PausesHoldMessages() || m.Program.PairsOnArrival(d, m.Spec)
}

// tiedColumns returns the columns of a header with which the tuples of its parts end.
func (m *Model) tiedColumns(d *datalog.Part) (columns []int) {
	if m.HasLooseParts(d) {
		return nil
	}
	for i, shared := range d.Shared {
		if shared < 0 {
			columns = append(columns, i)
		}
	}
	return columns
}

// TiesParts reports whether the tuples of some part have columns of its header.
func (m *Model) TiesParts() bool {
	return slices.ContainsFunc(m.Program.Parts, func(d datalog.Part) bool { return m.tiedColumns(&d) != nil })
}

// TiedTypes returns the types of the columns that follow the sender in a tuple of the kind Sent.
func (m *Model) TiedTypes(message datalog.RelID) (types []datalog.Type) {
	if d := m.Program.PartOf(message); d != nil {
		for _, column := range m.tiedColumns(d) {
			types = append(types, m.Program.Relations[d.Header].Types[column])
		}
	}
	return types
}

// enclosed returns the tuple that records a part for a header. Further columns of the part are ignored.
func (m *Model) enclosed(d *datalog.Part, part, header Tuple) Tuple {
	args := append(m.Payload(part), m.Sender(part))
	for _, column := range m.tiedColumns(d) {
		args = append(args, header.Args[column])
	}
	return Tuple{Sent, part.Relation, args}
}

// addressOfHeader returns a key for the sender and the shared columns of a header.
func (m *Model) addressOfHeader(d *datalog.Part, header Tuple) string {
	address := Tuple{Args: []datalog.Value{m.Sender(header)}}
	for column, shared := range d.Shared {
		if shared >= 0 {
			address.Args = append(address.Args, header.Args[column])
		}
	}
	return address.Key()
}

// addressOfPart returns the key of [Model.addressOfHeader] for the headers that match a part.
func (m *Model) addressOfPart(d *datalog.Part, part Tuple) string {
	address := Tuple{Args: []datalog.Value{m.Sender(part)}}
	for _, shared := range d.Shared {
		if shared >= 0 {
			address.Args = append(address.Args, part.Args[shared])
		}
	}
	return address.Key()
}

// eachPart lists the latches of the parts, each with those of the headers that it is recorded for.
func (b *builder) eachPart(yield func(d *datalog.Part, part int, headers []int)) {
	m := b.m
	for i := range m.Program.Parts {
		d, matching := &m.Program.Parts[i], map[string][]int{}
		for h, header := range m.Universe {
			if header.Kind.IsMessage() && header.Relation == d.Header {
				address := m.addressOfHeader(d, header)
				matching[address] = append(matching[address], h)
			}
		}
		for latch, part := range m.Universe {
			if part.Kind != Sent || part.Relation != d.Relation {
				continue
			}
			isOther := func(h int) bool { return !slices.Equal(m.enclosed(d, part, m.Universe[h]).Args, part.Args) }
			yield(d, latch, slices.DeleteFunc(slices.Clone(matching[m.addressOfPart(d, part)]), isOther))
		}
	}
}

// receiveParts takes the condition that each message arrives.
func (b *builder) receiveParts(arrives []circuit.Lit) {
	b.eachPart(func(_ *datalog.Part, i int, headers []int) {
		var carried []circuit.Lit
		for _, h := range headers {
			carried = append(carried, arrives[h])
		}
		part := b.m.Universe[i]
		b.give(part.Relation, b.m.Payload(part), b.Circuit.And(b.Latches[i].Lit, b.Circuit.Or(carried...)))
	})
}

// sendParts records each part of the round for the headers of that round that match it.
func (b *builder) sendParts() {
	m, c := b.m, b.Circuit
	for i := range m.Program.Parts {
		d, matching := &m.Program.Parts[i], map[string][]conditional{}
		for _, header := range b.sendingsOf(d.Header) {
			address := m.addressOfHeader(d, header.Tuple)
			matching[address] = append(matching[address], header)
			b.leaves[header.Key()] = header.lit
		}
		counts := map[string]tally{}
		for _, part := range b.sendingsOf(d.Relation) {
			address := m.addressOfPart(d, part.Tuple)
			headers := matching[address]
			if counts[address] == nil {
				counts[address] = b.countHeaders(headers)
			}
			b.checkHeaders(d, part, counts[address])
			if m.tiedColumns(d) == nil { // it is recorded like any other message
				b.leaves[part.Key()] = part.lit
				continue
			}
			for _, header := range headers {
				enclosed, together := m.enclosed(d, part.Tuple, header.Tuple), c.And(part.lit, header.lit)
				b.set(enclosed, together)
				b.leaves[enclosed.Key()] = c.Or(b.leaving(enclosed), together)
			}
		}
	}
	b.eachPart(b.checkHistory)
}

// sendingsOf lists the messages of a relation that the round sends. Each occurs once, even if several rules send it.
func (b *builder) sendingsOf(id datalog.RelID) (list []conditional) {
	index := map[string]int{}
	for _, s := range b.sending {
		if s.Relation != id {
			continue
		}
		key := s.Key()
		if i, known := index[key]; known {
			list[i].lit = b.Circuit.Or(list[i].lit, s.lit)
		} else {
			index[key] = len(list)
			list = append(list, s)
		}
	}
	return list
}

// leaving returns the condition that the round sends a header, or records a part.
func (b *builder) leaving(message Tuple) circuit.Lit {
	if when, known := b.leaves[message.Key()]; known {
		return when
	}
	return circuit.False
}

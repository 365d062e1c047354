package sentset

import (
	"context"

	"molly/circuit"
	"molly/datalog"
	"molly/internal/base/meter"
)

// A header arrives with every matching part that its sender has ever sent. That is the message
// which was sent only if a header identifies its parts, so that is a property to prove.

// eachPart lists the parts in the universe, each with the latches of its possible headers.
func (b *builder) eachPart(yield func(part int, headers []int)) {
	m := b.m
	messages := map[datalog.RelID][]int{}
	for i, t := range m.Universe {
		if t.Kind.IsMessage() {
			messages[t.Relation] = append(messages[t.Relation], i)
		}
	}
	for _, d := range m.Program.Parts {
		for _, i := range messages[d.Relation] {
			var headers []int
			for _, h := range messages[d.Header] {
				sameSender := b.Latches[h].Owner == b.Latches[i].Owner
				if sameSender && d.Matches(m.Universe[h].Args, m.Universe[i].Args) {
					headers = append(headers, h)
				}
			}
			yield(i, headers)
		}
	}
}

// receiveParts takes the condition that each message arrives.
func (b *builder) receiveParts(arrives []circuit.Lit) {
	b.eachPart(func(i int, headers []int) {
		var carried []circuit.Lit
		for _, h := range headers {
			carried = append(carried, arrives[h])
		}
		part := b.m.Universe[i]
		b.give(part.Relation, b.m.Payload(part), b.Circuit.And(b.Latches[i].Lit, b.Circuit.Or(carried...)))
	})
}

// checkParts forbids each error of parts. The tuples outside the universe are forbidden anyway.
func (b *builder) checkParts(ctx context.Context) {
	if b.m.Program.Parts == nil {
		return
	}
	c, rules := b.Circuit, map[int][]circuit.Lit{}
	for _, s := range b.sending {
		if i, known := b.m.index[s.Key()]; known {
			rules[i] = append(rules[i], s.lit)
		}
	}
	escaping := b.escapingMessages()
	b.eachPart(func(i int, headers []int) {
		sends, sent := c.Or(rules[i]...), b.Latches[i].Lit
		var errors []circuit.Lit
		leaving, rivals := newTally(1), newTally(2)
		for _, h := range headers {
			if b.m.Universe[h].Kind != Sent {
				continue
			}
			sendsHeader, sentHeader := c.Or(rules[h]...), b.Latches[h].Lit
			removed, added := c.And(sendsHeader, sent, sends.Not()), c.And(sentHeader, sends, sent.Not())
			errors = append(errors, removed, added)
			leaving.add(c, sendsHeader)
			if b.m.Spec.PausesHoldMessages() { // the headers of different steps can leave together
				sendsHeader = c.Or(sendsHeader, sentHeader)
			}
			rivals.add(c, sendsHeader)
		}
		orphaned, contested := c.And(sends, leaving[1].Not()), c.And(sends, rivals[2])
		// A header that is new to the universe, or above a cap, must not make its parts look orphaned.
		regular := c.And(b.Allowed[b.Latches[i].Owner], b.newHeader(ctx, b.m.Universe[i], escaping).Not())
		b.forbid(c.And(c.Or(append(errors, orphaned, contested)...), regular))
	})
}

// origin identifies the messages of one relation from one node.
type origin struct {
	relation datalog.RelID
	sender   int
}

// escapingMessages indexes the sent tuples outside the universe, of which a growing system has very many.
func (b *builder) escapingMessages() map[origin][]Escape {
	escaping := map[origin][]Escape{}
	for _, e := range b.Escapes {
		if e.Kind == Sent {
			from := origin{e.Relation, e.Owner}
			escaping[from] = append(escaping[from], e)
		}
	}
	return escaping
}

// newHeader returns the condition that a header of a part escapes.
func (b *builder) newHeader(ctx context.Context, part Tuple, escaping map[origin][]Escape) circuit.Lit {
	d := b.m.Program.PartOf(part.Relation)
	candidates := escaping[origin{d.Header, b.m.Owner(part)}]
	meter.Charge(ctx, meter.Work(len(candidates)/4)) // a comparison is cheaper than a step of the solver
	var escapes []circuit.Lit
	for _, e := range candidates {
		if d.Matches(e.Args, part.Args) {
			escapes = append(escapes, e.Lit)
		}
	}
	return b.Circuit.Or(escapes...)
}

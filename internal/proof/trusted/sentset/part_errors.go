package sentset

import (
	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// This file forbids the rounds after which a header would not identify its parts. It does so on every network,
// although only some report those errors.

// PartProblem is a kind of [PartError].
type PartProblem int

// The problems of a part.
const (
	Orphaned  PartProblem = iota // it is sent without a header
	Contested                    // it matches two headers that leave together
	Changed                      // its header is sent both with and without it
)

// PartError is the condition that a round has an error of a part. The system forbids each of them.
type PartError struct {
	Part    *datalog.Part
	Problem PartProblem
	Lit     circuit.Lit

	sender int
}

func (b *builder) addPartError(d *datalog.Part, part Tuple, problem PartProblem, when circuit.Lit) {
	if when != circuit.False {
		b.PartErrors = append(b.PartErrors, PartError{d, problem, when, b.m.Owner(part)})
	}
}

// countHeaders counts those of some headers that the round sends, up to two.
func (b *builder) countHeaders(headers []conditional) tally {
	sent := newTally(2)
	for _, header := range headers {
		sent.add(b.Circuit, header.lit)
	}
	return sent
}

// checkHeaders requires one header for a part of the round, given the count of those that match it.
func (b *builder) checkHeaders(d *datalog.Part, part conditional, sent tally) {
	c := b.Circuit
	b.addPartError(d, part.Tuple, Orphaned, c.And(part.lit, sent[1].Not()))
	b.addPartError(d, part.Tuple, Contested, c.And(part.lit, sent[2]))
}

// checkHistory compares the round with the earlier ones, given the latches of a part and of its headers. The
// tuples outside the universe are forbidden anyway.
func (b *builder) checkHistory(d *datalog.Part, latch int, headers []int) {
	c, part := b.Circuit, b.m.Universe[latch]
	sends, sent := b.leaving(part), b.Latches[latch].Lit
	var changes []circuit.Lit
	rivals := newTally(2)
	for _, h := range headers {
		if b.m.Universe[h].Kind != Sent {
			continue
		}
		sendsHeader, sentHeader := b.leaving(b.m.Universe[h]), b.Latches[h].Lit
		removed, added := c.And(sendsHeader, sent, sends.Not()), c.And(sentHeader, sends, sent.Not())
		changes = append(changes, removed, added)
		if b.m.Spec.PausesHoldMessages() { // the headers of different steps can leave together
			rivals.add(c, c.Or(sendsHeader, sentHeader))
		}
	}
	b.addPartError(d, part, Changed, c.Or(changes...))
	b.addPartError(d, part, Contested, c.And(sends, rivals[2]))
}

// forbidPartErrors turns the errors into one violation. A header above a cap is not sent, which must not make its
// parts look orphaned.
func (b *builder) forbidPartErrors() {
	var errors []circuit.Lit
	for i := range b.PartErrors {
		e := &b.PartErrors[i]
		e.Lit = b.Circuit.And(e.Lit, b.Allowed[e.sender])
		errors = append(errors, e.Lit)
	}
	b.forbid(b.Circuit.Or(errors...))
}

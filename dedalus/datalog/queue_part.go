package datalog

import (
	"fmt"
	"slices"

	"molly/failure"
)

// PairsOnArrival reports whether a queue gives a header all matching parts that arrive with it from its sender,
// even those of another round. The envelopes of an asynchronous network usually lack the send time.
func (p *Program) PairsOnArrival(d *Part, spec failure.Spec) bool {
	return spec.Async && p.isQueued(d.Header) && !p.queueMode(spec).stamped
}

// parcel holds the terms and helpers for the parts of a queued header. The envelope of a waiting part
// ends with its header, except for the receiver.
type parcel struct {
	enclosure
	enclosed, backlog, waiting RelID
}

func (c *parcel) in(helper RelID, time Term) Literal {
	return holds(helper, slices.Concat(enveloped(c.part, time), c.header[1:])...)
}

func (c *parcel) headerIn(helper RelID, time Term) Literal {
	return holds(helper, enveloped(c.header, time)...)
}

// waitWithHeader lets the parts Y of a header H wait with it. For an envelope E:
//
//	r.enclosed(Y, E, H) :- r.arrived(Y, E), h.arrived(H, E);
//	r.waiting(Y, E, H) :- r.enclosed(Y, E, H) or r.backlog(Y, E, H);
//	r.backlog(Y, E, H)@next :- r.waiting(Y, E, H), h.deferred(H, E);
//	r(Y) :- r.waiting(Y, E, H), notin h.deferred(H, E);
//
// Invariant: a part waits exactly as long as its header, so a rule never sees half a message.
// A part that arrives without a header does not wait.
func (q *queueing) waitWithHeader(b *inbox) {
	for i := range q.w.Parts {
		d := &q.w.Parts[i]
		if d.Header != b.relation {
			continue
		}
		arrived, _ := q.divert(d.Relation)
		envelope := slices.Concat([]Type{Text, Integer}, q.w.Relations[d.Header].Types[1:])
		c := &parcel{enclosure: q.w.enclosure(d)}
		c.enclosed = q.named(d.Relation, "enclosed", ArrivedHelper, envelope...)
		c.backlog = q.named(d.Relation, "backlog", BacklogHelper, envelope...)
		c.waiting = q.named(d.Relation, "waiting", WaitingHelper, envelope...)

		arrives := holds(arrived, enveloped(c.part, stamp)...)
		waits, deferred := c.in(c.waiting, stamp), c.headerIn(b.deferred, stamp)
		q.add(Deductive, c.in(c.enclosed, stamp), arrives, c.headerIn(b.arrived, stamp))
		q.enter(b, c.header, c.in(c.enclosed, stamp), func(time Term) Literal { return c.in(c.waiting, time) })
		q.add(Deductive, waits, c.in(c.backlog, stamp))
		q.add(Inductive, c.in(c.backlog, stamp), waits, deferred)
		q.add(Deductive, holds(d.Relation, c.part...), waits, not(deferred))
		q.add(Deductive, holds(d.Relation, c.part...), arrives, not(holds(b.arrived, enveloped(c.anyHeader(d), stamp)...)))
		q.rejectMixedParts(b, d, c)
		if q.inOrder(b) && !q.copies {
			q.separateVersions(b, d, c)
		}
	}
}

// rejectMixedParts aborts a run in which a header merges with a copy that has other parts. The
// node would handle the union of their parts, which is a message that nobody sent.
func (q *queueing) rejectMixedParts(b *inbox, d *Part, c *parcel) {
	premises, possible := q.unordered(b)
	if !possible {
		return
	}
	mixed := c.in(q.named(d.Relation, "mixed", MixedHelper, q.w.Relations[c.waiting].Types[len(c.part):]...), unstamped)
	for _, body := range [][]Literal{
		{c.headerIn(b.arrived, stamp), c.in(c.waiting, unstamped), not(c.in(c.enclosed, stamp))},
		{c.in(c.enclosed, stamp), c.headerIn(b.backlog, unstamped), not(c.in(c.backlog, unstamped))},
	} {
		r := q.add(Deductive, mixed, append(body, premises...)...)
		r.Aborts, r.Pos = true, d.Pos
	}
}

// mixedReason describes an instance of a rule of [queueing.rejectMixedParts], given its head.
func (p *Program) mixedReason(d *Part, head []Value, time int) string {
	columns := p.Relations[d.Relation].Arity()
	header := FormatTuple(p.Relations[d.Header].Name, append(head[:1:1], head[columns+2:]...))
	return fmt.Sprintf("%s does not identify its parts: at time %d it waits twice from %s, with and without %s",
		header, time, head[columns].Text(), FormatTuple(p.Relations[d.Relation].Name, head[:columns]))
}

// separateVersions keeps a header on a FIFO link from merging with a copy that has other parts.
func (q *queueing) separateVersions(b *inbox, d *Part, c *parcel) {
	present := q.named(d.Relation, "present", PresentHelper, q.w.Relations[c.waiting].Types[len(c.part):]...)
	gap, earlier := q.shared("gap", sender, stamp, barrier), compare(barrier, Less, stamp)
	q.add(Deductive, c.in(present, stamp), c.in(c.backlog, stamp), compare(stamp, Greater, unstamped))
	q.add(Deductive, c.in(present, stamp), q.original(c.in(c.enclosed, stamp))...)
	q.add(Deductive, gap, c.headerIn(b.arrived, stamp), c.in(present, barrier), earlier, not(c.in(c.enclosed, stamp)))
	olderCopy := c.headerIn(q.marking(b, PresentHelper), barrier)
	q.add(Deductive, gap, c.in(c.enclosed, stamp), olderCopy, earlier, not(c.in(present, barrier)))
}

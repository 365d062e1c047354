package datalog

import (
	"fmt"
	"slices"
)

// Part declares that the tuples of one message relation travel inside those of another. In an
// asynchronous network, a part has no faults of its own: it arrives whenever its header does.
type Part struct {
	Relation, Header RelID
	// Shared has, for each column of the header, the column of the part that equals it, or -1.
	Shared []int
	Pos    Position
}

// Matches reports whether a header agrees with a part in their shared columns.
func (d *Part) Matches(header, part []Value) bool {
	for i, column := range d.Shared {
		if column >= 0 && header[i] != part[column] {
			return false
		}
	}
	return true
}

// PartOf returns the declaration that makes a relation a part, or nil. The relation can be a helper.
func (p *Program) PartOf(r RelID) *Part {
	for i, d := range p.Parts {
		if p.Relations[d.Relation].Name == p.SourceName(r) {
			return &p.Parts[i]
		}
	}
	return nil
}

// Leaving returns the relation of the headers that are sent in a round, each after its sender. The
// program must come from [Program.WithFaults] for an asynchronous network.
func (p *Program) Leaving(d *Part) RelID { return p.findHelper(d.Header, LeavingHelper) }

func (p *Program) findHelper(of RelID, purpose Purpose) RelID {
	return RelID(slices.IndexFunc(p.Relations, func(h Relation) bool { return h.For == p.Relations[of].Name && h.Purpose == purpose }))
}

func (p Purpose) ofParts() bool { return p.traits().ofParts }

// parts adds the rules that match parts with their headers, and that abort a run in which a header
// does not identify its parts. For a sender S, a header H and a part X:
//
//	h.leaving(S, H) :- the body of each @async rule for h;  // likewise for p
//	p.enclosed(S, H, X) :- p.leaving(S, X), h.leaving(S, H);
//	h.history(S, H)@next :- h.leaving(S, H), S != receiver;  // a persistent ghost; likewise for p.enclosed
func (w *rewriter) parts() {
	var headers []RelID
	for i := range w.Parts {
		d := &w.Parts[i]
		w.source = fmt.Sprintf("%s is a part of %s", w.Relations[d.Relation].Name, w.Relations[d.Header].Name)
		if !slices.Contains(headers, d.Header) {
			headers = append(headers, d.Header)
			w.remember(d.Header, w.leaving(d.Header))
		}
		leaving := w.leaving(d.Relation)
		e := w.enclosure(d)
		enclosed := w.partHelper(d.Relation, EnclosedHelper, d.Header, d.Relation)
		w.add(Deductive, holds(enclosed, e.all()...), holds(leaving, e.withPart()...), holds(w.Leaving(d), e.withHeader()...))
		w.remember(d.Relation, enclosed)
		w.checkParts(d)
	}
}

// WithoutPartChecks removes the rules that [Program.WithFaults] adds for parts, for runtimes in which
// a message contains its parts.
func (p *Program) WithoutPartChecks() *Program {
	if !p.rewritten.parts {
		return p
	}
	q := *p
	q.Stable = slices.Clone(p.Stable)
	q.Rules = slices.DeleteFunc(slices.Clone(p.Rules), func(r Rule) bool { return p.Relations[r.Head.Relation].Purpose.ofParts() })
	return (&rewriter{Program: &q}).finish()
}

// enclosure holds the variables of a sender, a header and its part.
type enclosure struct{ sender, header, part []Term }

func (w *rewriter) enclosure(d *Part) enclosure {
	e := enclosure{part: w.tuple(d.Relation)}
	e.sender = []Term{variableTerm(len(e.part))}
	e.header = e.headerVariables(d, len(e.part)+1)
	return e
}

// headerVariables returns a header of the part. The variables of its own columns begin at first.
func (e enclosure) headerVariables(d *Part, first int) (list []Term) {
	for i, column := range d.Shared {
		if column < 0 {
			list = append(list, variableTerm(first+i))
		} else {
			list = append(list, e.part[column])
		}
	}
	return list
}

// anyHeader returns a pattern for the headers that match the part.
func (e enclosure) anyHeader(d *Part) []Term {
	pattern := slices.Clone(e.header)
	for i, column := range d.Shared {
		if column < 0 {
			pattern[i] = wildcardTerm
		}
	}
	return pattern
}

func (e enclosure) all() []Term        { return slices.Concat(e.sender, e.header, e.part) }
func (e enclosure) withHeader() []Term { return slices.Concat(e.sender, e.header) }
func (e enclosure) withPart() []Term   { return slices.Concat(e.sender, e.part) }

// partHelper returns a helper with a sender and the columns of some relations. An earlier call of
// [Program.WithFaults] may have added it.
func (w *rewriter) partHelper(of RelID, purpose Purpose, columnsOf ...RelID) RelID {
	if id := w.findHelper(of, purpose); id != NoRelation {
		return id
	}
	types := []Type{Text}
	for _, r := range columnsOf {
		types = append(types, w.Relations[r].Types...)
	}
	return w.helper(of, purpose, types...)
}

func (w *rewriter) leaving(message RelID) RelID {
	leaving := w.partHelper(message, LeavingHelper, message)
	for _, r := range w.Rules {
		if r.Timing == Asynchronous && w.SourceName(r.Head.Relation) == w.Relations[message].Name {
			w.Rules = append(w.Rules, w.recordSending(r, leaving))
		}
	}
	return leaving
}

// remember keeps the tuples of a helper in the history of a message. Messages to oneself are
// reliable, so they need none.
func (w *rewriter) remember(message, sent RelID) {
	history := w.findHelper(message, HistoryHelper)
	if history == NoRelation {
		history = w.helper(message, HistoryHelper, w.Relations[sent].Types...)
		w.Relations[history].Ghost = true
	}
	x := w.tuple(sent)
	w.add(Inductive, holds(history, x...), holds(sent, x...), compare(x[0], NotEqual, x[1]))
	w.add(Inductive, holds(history, x...), holds(history, x...))
}

// checkParts adds the rules that abort. They are inductive, because nothing is sent at EOT.
func (w *rewriter) checkParts(d *Part) {
	e, h, p := w.enclosure(d), d.Header, d.Relation
	abort := func(reason RelID, args []Term, body ...Literal) {
		w.Relations[reason].Ghost = true
		r := w.rule(Inductive, holds(reason, args...), body...)
		r.Aborts, r.Pos = true, d.Pos
		w.Rules = append(w.Rules, r)
	}
	enclosed, history := holds(w.findHelper(p, EnclosedHelper), e.all()...), holds(w.findHelper(p, HistoryHelper), e.all()...)
	anyHeader, rival := e, e
	anyHeader.header, rival.header = e.anyHeader(d), e.headerVariables(d, len(e.all()))
	for i, column := range d.Shared {
		if column < 0 {
			abort(w.partHelper(p, ContestedHelper, h, h, p), slices.Concat(e.withHeader(), rival.header, e.part),
				enclosed, holds(w.Leaving(d), rival.withHeader()...), compare(e.header[i], Less, rival.header[i]))
		}
	}
	abort(w.partHelper(p, OrphanedHelper, p), e.withPart(),
		holds(w.findHelper(p, LeavingHelper), e.withPart()...), not(holds(w.Leaving(d), anyHeader.withHeader()...)))
	abort(w.partHelper(p, AddedHelper, h, p), e.all(), enclosed, holds(w.findHelper(h, HistoryHelper), e.withHeader()...), not(history))
	abort(w.partHelper(p, RemovedHelper, h, p), e.all(), history, holds(w.Leaving(d), e.withHeader()...), not(enclosed))
}

// AbortReason describes the error that an instance of an aborting rule detects, given its head.
func (p *Program) AbortReason(r *Rule, head []Value, time int) string {
	if a := p.Relations[r.Head.Relation].Abort; a != nil {
		return a.reason(head, time)
	}
	d := p.PartOf(r.Head.Relation)
	if p.Relations[r.Head.Relation].Purpose == MixedHelper {
		return p.mixedReason(d, head, time)
	}
	sender, width := head[0].Text(), len(d.Shared)
	header := func(i int) string { return FormatTuple(p.Relations[d.Header].Name, head[1+i*width:][:width]) }
	part := FormatTuple(p.Relations[d.Relation].Name, head[len(head)-p.Relations[d.Relation].Arity():])
	const different = "%s does not identify its parts: %s sends it %s %s at time %d, but sent it %s that part earlier"
	// Only the errors of parts remain.
	//exhaustive:ignore
	switch p.Relations[r.Head.Relation].Purpose {
	case OrphanedHelper:
		return fmt.Sprintf("%s has no header: %s sends it at time %d without a matching %s", part, sender, time, p.Relations[d.Header].Name)
	case ContestedHelper:
		return fmt.Sprintf("%s has two headers: %s sends it at time %d with both %s and %s", part, sender, time, header(0), header(1))
	case AddedHelper:
		return fmt.Sprintf(different, header(0), sender, "with", part, time, "without")
	}
	return fmt.Sprintf(different, header(0), sender, "without", part, time, "with")
}

// AbortFix suggests how to fix the error that an aborting rule detects.
func (p *Program) AbortFix(r *Rule) string {
	if a := p.Relations[r.Head.Relation].Abort; a != nil {
		return a.Fix
	}
	// Only the errors of parts remain.
	//exhaustive:ignore
	switch p.Relations[r.Head.Relation].Purpose {
	case OrphanedHelper:
		return OrphanedFix
	case ContestedHelper:
		return ContestedFix
	}
	return ResentFix
}

// OrphanedFix is the [Program.AbortFix] for a part without a header.
const OrphanedFix = "send a part only in a round in which its header is sent, with the same values in the shared columns"

// ResentFix is the [Program.AbortFix] for a header that is sent again with other parts.
const ResentFix = "send each header only once, or add a column that identifies its contents, such as a version"

// ContestedFix is the [Program.AbortFix] for a part that matches two headers of one round.
const ContestedFix = "give the part the columns that distinguish the headers, and share them in the declaration"

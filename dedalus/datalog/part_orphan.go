package datalog

import (
	"maps"
	"slices"

	"molly/failure"
)

// SeparableParts lists the part declarations for which a rule may send a part without its header. It omits
// those of an asynchronous network, in which that is an error.
func (p *Program) SeparableParts(spec failure.Spec) (list []*Part) {
	if spec.Async {
		return nil
	}
	source := p.WithoutFaults()
	for i := range p.Parts {
		d := &p.Parts[i]
		headers := source.sendersOf(d.Header)
		separable := func(part *Rule) bool {
			return !slices.ContainsFunc(headers, func(header *Rule) bool { return d.accompanies(header, part) })
		}
		if slices.ContainsFunc(source.sendersOf(d.Relation), separable) {
			list = append(list, d)
		}
	}
	return list
}

func (p *Program) sendersOf(message RelID) (list []*Rule) {
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing == Asynchronous && p.SourceName(r.Head.Relation) == p.Relations[message].Name {
			list = append(list, r)
		}
	}
	return list
}

// accompanies reports whether one rule evidently sends a header for each part of another, because its
// premises are among those of the other rule.
func (d *Part) accompanies(header, part *Rule) bool {
	s := renaming{}
	for i, column := range d.Shared {
		if column >= 0 && !s.match(header.Head.Args[i].Term, part.Head.Args[column].Term, false) {
			return false
		}
	}
	attempts := maxRenamings
	return s.match(*header.Location, *part.Location, false) && s.embeds(header.Body, part.Body, &attempts)
}

// maxRenamings limits the backtracking of [renaming.embeds], which is exponential in the worst case.
const maxRenamings = 1000

// renaming maps the variables of one rule to terms of another.
type renaming map[VarID]Term

// match extends s so that it maps t to u. If loose is set, a wildcard matches any term.
func (s renaming) match(t, u Term, loose bool) bool {
	switch t.Kind {
	case Wildcard:
		return loose || u.Kind == Wildcard
	case Variable:
		if known, ok := s[t.Var]; ok {
			return known.Kind != Wildcard && known.same(u)
		}
		s[t.Var] = u
		return loose || u.Kind != Wildcard
	case Expression:
		return u.Kind == Expression && t.Op == u.Op && s.match(*t.Left, *u.Left, false) && s.match(*t.Right, *u.Right, false)
	}
	return t == u
}

// embeds reports whether some extension of s maps each premise to one of the given ones.
func (s renaming) embeds(premises, given []Literal, attempts *int) bool {
	if len(premises) == 0 {
		return true
	}
	l := premises[0]
	for _, other := range given {
		sameAtom := l.Atom.Relation == other.Atom.Relation && l.Atom.At == other.Atom.At
		if l.Kind != other.Kind || l.Op != other.Op || !sameAtom || *attempts == 0 {
			continue
		}
		*attempts--
		extended := maps.Clone(s)
		matches := func(t, u Term) bool { return extended.match(t, u, l.Kind == Positive) }
		if slices.EqualFunc(l.terms(), other.terms(), matches) && extended.embeds(premises[1:], given, attempts) {
			return true
		}
	}
	return false
}

// OrphanedPart fires in the round after a part is sent without its header. The premise of the violation has the sender,
// followed by the part.
func OrphanedPart(d *Part) Probe {
	return func(x *probing) {
		orphaned := x.detector("orphaned.part", append([]Type{Text}, x.w.Relations[d.Relation].Types...)...)
		header, part, e := x.sent(d.Header), x.sent(d.Relation), x.w.enclosure(d)
		anyHeader := slices.Concat(e.sender, e.anyHeader(d))
		x.w.add(Inductive, holds(orphaned, e.withPart()...), holds(part, e.withPart()...), not(holds(header, anyHeader...)))
	}
}

// sent adds a relation with the sender and the columns of each message that is sent in this round. A [LeavingHelper]
// would not do, because [Program.WithFaults] removes its rules.
func (x *probing) sent(message RelID) RelID {
	w := x.w
	sent := w.relation(Relation{Name: "sent.message", Types: append([]Type{Text}, w.Relations[message].Types...)})
	for _, r := range w.sendersOf(message) {
		w.Rules = append(w.Rules, w.recordSending(*r, sent))
	}
	return sent
}

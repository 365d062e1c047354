package datalog

import "slices"

// A restart erases the tuples of a relation in memory. This file finds the waits that do not end wrongly by that.

// DefaultContinues reports whether the default of a stored relation satisfies every premise by which a view reads it.
func (p *Program) DefaultContinues(view, stored RelID) bool {
	name := p.SourceName(stored)
	i := slices.IndexFunc(p.Rules, func(r Rule) bool { return p.SourceName(r.Head.Relation) == name && p.IsDefault(&r) })
	if i < 0 {
		return false
	}
	initial := p.Rules[i].Head.terms()
	within := p.Cone([]RelID{view}, func(r *Rule, _ *Literal) bool { return !p.CarriesOver(r.Head.Relation) && r.Timing == Deductive })
	for j := range p.Rules {
		r := &p.Rules[j]
		if !within[r.Head.Relation] || p.SourceName(r.Head.Relation) == name || p.CarriesOver(r.Head.Relation) {
			continue
		}
		for _, l := range r.Body {
			if l.Kind == Positive && l.Atom.Relation == stored && !r.accepts(l.Atom, initial) {
				return false
			}
		}
	}
	return view != stored
}

// accepts reports whether a premise of r matches a tuple at any location, whatever the other premises bind.
func (r *Rule) accepts(premise Atom, tuple []Term) bool {
	for column := 1; column < len(tuple); column++ {
		t, value := premise.Args[column], tuple[column]
		if t.Kind == Wildcard || t == value {
			continue
		}
		if t.Kind != Variable || value.Kind != Constant {
			return false
		}
		uses := 1
		for _, l := range r.Body {
			if l.Kind == Comparison && l.Left == t && l.Right.Kind == Constant && l.Op.Holds(value.Value.Compare(l.Right.Value)) {
				uses++
			}
		}
		if uses < r.Occurrences(t.Var) {
			return false
		}
	}
	return true
}

// OnlyMoves reports whether a node deletes the tuples of a relation only when it sends them on, as with a token. That a
// node gives such a tuple up then does not mean that some work is done.
func (p *Program) OnlyMoves(id RelID) (isDeleted bool) {
	name := p.SourceName(id)
	creates := func(message RelID) bool {
		return p.SourceName(message) == name || slices.ContainsFunc(p.Rules, func(r Rule) bool {
			isWrite := p.SourceName(r.Head.Relation) == name && p.Relations[r.Head.Relation].Purpose != DeleteHelper
			return isWrite && slices.Contains(p.premiseNames(&r), p.SourceName(message))
		})
	}
	for _, deletion := range p.Rules {
		if head := p.Relations[deletion.Head.Relation]; head.Purpose != DeleteHelper || head.For != name {
			continue
		}
		needed := slices.DeleteFunc(p.premiseNames(&deletion), func(premise string) bool { return premise == name })
		if len(needed) == 0 {
			needed = []string{name}
		}
		forwards := func(r Rule) bool {
			premises := p.premiseNames(&r)
			lacks := func(premise string) bool { return !slices.Contains(premises, premise) }
			return r.Timing == Asynchronous && !slices.ContainsFunc(needed, lacks) && creates(r.Head.Relation)
		}
		if !slices.ContainsFunc(p.Rules, forwards) {
			return false
		}
		isDeleted = true
	}
	return isDeleted
}

// premiseNames returns the source names of the positive premises of a rule.
func (p *Program) premiseNames(r *Rule) (names []string) {
	for _, l := range r.Body {
		if l.Kind == Positive {
			names = append(names, p.SourceName(l.Atom.Relation))
		}
	}
	return names
}

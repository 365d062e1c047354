package waiver

import (
	"slices"

	"molly/dedalus/datalog"
)

// Premise identifies a premise of the source in all rules that its clause is rewritten to, such as
// those of its other heads and of its timer.
type Premise struct {
	Pos datalog.Position
	// Column, if not 0, is the only column of a positive atom that is waived. The others supply values.
	Column int

	kind     datalog.LiteralKind
	relation datalog.RelID
}

// PremiseOf returns the whole premise of a literal.
func PremiseOf(l datalog.Literal) Premise {
	if l.Kind == datalog.Comparison {
		return Premise{Pos: l.Pos, kind: l.Kind}
	}
	return Premise{Pos: l.Atom.Pos, kind: l.Kind, relation: l.Atom.Relation}
}

// Is reports whether a literal stands for the premise.
func (p Premise) Is(l datalog.Literal) bool {
	p.Column = 0
	return PremiseOf(l) == p
}

// Relax returns a rule without the premise.
func (p Premise) Relax(r datalog.Rule) datalog.Rule {
	r.Body = slices.Clone(r.Body)
	if p.Column == 0 {
		r.Body = slices.DeleteFunc(r.Body, p.Is)
	}
	for i, l := range r.Body {
		if p.Is(l) {
			r.Body[i].Atom.Args = slices.Clone(l.Atom.Args)
			r.Body[i].Atom.Args[p.Column] = wildcard
		}
	}
	return r
}

// Readers has the rules of a program by their whole premises.
type Readers map[Premise][]*datalog.Rule

// ReadersIn indexes the rules of a program.
func ReadersIn(p *datalog.Program) Readers {
	readers := Readers{}
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			premise := PremiseOf(l)
			readers[premise] = append(readers[premise], &p.Rules[i])
		}
	}
	return readers
}

// Waivable reports whether the other premises of each rule bind its variables and its location.
func (readers Readers) Waivable(p Premise) bool {
	if !p.Pos.IsValid() {
		return false
	}
	whole, safe := p, true
	whole.Column = 0
	for _, rule := range readers[whole] {
		r := p.Relax(*rule)
		bound := r.Bound()
		require := func(v datalog.VarID) { safe = safe && bound[v] }
		r.EachVariable(require)
		if r.Location != nil {
			r.Location.Variables(require)
		}
	}
	return safe
}

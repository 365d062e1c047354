package waiver

import (
	"slices"

	"molly/datalog"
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

// Waivable reports whether the other premises of each rule bind its variables and its location.
func (p Premise) Waivable(program *datalog.Program) bool {
	safe := p.Pos.IsValid()
	for _, r := range program.Rules {
		if !slices.ContainsFunc(r.Body, p.Is) {
			continue
		}
		r = p.Relax(r)
		bound := r.Bound()
		require := func(v datalog.VarID) { safe = safe && bound[v] }
		r.EachVariable(require)
		if r.Location != nil {
			r.Location.Variables(require)
		}
	}
	return safe
}

package warn

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// messagePremise is a premise that reads a header or a part.
type messagePremise struct {
	*syntax.Atom
	negated bool
	scopes  []*syntax.Body // the enclosing bodies, branches and counts, innermost last
	version string         // the variable in the new column, or "" for a wildcard
}

// extendPremises joins each part with its own header. Any other join on the new column would make
// the rule fire less often, and so weaken an invariant. It reports false if a part has several
// possible headers, or if its header is confined to another branch or count.
func (v *versioning) extendPremises(body *syntax.Body, taken map[string]bool) bool {
	premises := v.messagePremises(body, nil)
	for _, part := range premises {
		headers := slices.DeleteFunc(slices.Clone(premises), func(h *messagePremise) bool {
			return h.negated || !v.belongsTo(part.Atom, h.Atom)
		})
		if len(headers) == 0 {
			continue
		}
		headers = slices.DeleteFunc(headers, func(h *messagePremise) bool {
			return !slices.Contains(part.scopes, h.scopes[len(h.scopes)-1])
		})
		if len(headers) != 1 {
			return false
		}
		if headers[0].version == "" {
			headers[0].version = ast.FreshName(taken, "Version")
		}
		part.version = headers[0].version
	}
	for _, p := range premises {
		argument := cmp.Or(p.version, "_")
		if len(p.Args) < v.relationOf(p.Atom).Arity() && cmp.Or(p.Labels...) == nil {
			argument = v.column + ": " + argument
		}
		v.extend([]int{slices.Index(v.Tokens, p.Name)}, argument)
	}
	return true
}

func (v *versioning) messagePremises(b *syntax.Body, outer []*syntax.Body) (list []*messagePremise) {
	scopes := append(slices.Clone(outer), b)
	for _, l := range b.Literals {
		switch a := cmp.Or(l.Atom, l.Negated); {
		case l.Or != nil:
			for _, branch := range l.Or.Branches {
				list = append(list, v.messagePremises(branch.Body, scopes)...)
			}
		case a != nil && slices.Contains(v.names, a.Name.Value):
			list = append(list, &messagePremise{Atom: a, negated: l.Negated != nil, scopes: scopes})
			fallthrough
		default:
			for _, count := range (&syntax.Body{Literals: []*syntax.Literal{l}}).Counts() {
				list = append(list, v.messagePremises(count.Body, scopes)...)
			}
		}
	}
	return list
}

// belongsTo reports whether two atoms are a part and its header, with the same time and the same
// arguments in their shared columns.
func (v *versioning) belongsTo(part, header *syntax.Atom) bool {
	i := slices.IndexFunc(v.program.Parts, func(d datalog.Part) bool {
		return v.program.Relations[d.Relation].Name == part.Name.Value
	})
	if i < 0 || header.Name.Value != v.names[0] || writtenTime(part) != writtenTime(header) {
		return false
	}
	for column, shared := range v.program.Parts[i].Shared {
		if shared >= 0 && !sameArgument(v.argument(header, column), v.argument(part, shared)) {
			return false
		}
	}
	return true
}

func (v *versioning) relationOf(a *syntax.Atom) *datalog.Relation {
	id, _ := v.program.Lookup(a.Name.Value)
	return &v.program.Relations[id]
}

// argument returns an atom's argument for a column, or nil if it is omitted.
func (v *versioning) argument(a *syntax.Atom, column int) *syntax.Expr {
	names := v.relationOf(a).Columns
	for i, label := range a.Labels {
		if (label == nil && i == column) || (label != nil && label.Name.Value == names[column]) {
			return a.Args[i]
		}
	}
	return nil
}

func writtenTime(a *syntax.Atom) string {
	if a.Time == nil {
		return ""
	}
	return a.Time.Word.Value
}

// sameArgument reports whether two arguments are written alike and must have the same value.
func sameArgument(a, b *syntax.Expr) bool {
	if a == nil || b == nil || a.Token.Value == "_" || a.Count != nil || b.Count != nil {
		return false
	}
	return a.Token.Value == b.Token.Value && (a.Minus == nil) == (b.Minus == nil) &&
		(a.Left == nil || (sameArgument(a.Left, b.Left) && sameArgument(a.Right, b.Right)))
}

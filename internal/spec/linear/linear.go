// Package linear writes the terms of a rule as sums. The provers that make times relative use it to
// find out how a rule computes with them.
package linear

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Limit exceeds the magnitude of each constant in a form.
const Limit = 1024

// maxDepth limits the chains of equalities that define a variable.
const maxDepth = 4

// Form is the sum of a constant, of multiples of the variables that atoms bind, and of other terms.
type Form struct {
	Factors  map[datalog.VarID]int64 // none is 0
	Constant int64
	Others   []datalog.Term // the products, quotients and remainders that are not constant
}

// Of returns the form of a term, in which definitions replace their variables. It returns nil if a
// constant is too large, or if the definitions are circular or nested too deeply.
func Of(r *datalog.Rule, term datalog.Term) *Form {
	f := &Form{Factors: map[datalog.VarID]int64{}}
	if !f.add(r, term, 1, nil) {
		return nil
	}
	return f
}

// Difference returns the form of the left side of a comparison minus the right one.
func Difference(r *datalog.Rule, l datalog.Literal) *Form {
	return Of(r, datalog.Term{Kind: datalog.Expression, Op: datalog.Sub, Left: &l.Left, Right: &l.Right})
}

// add adds a multiple of a term. expanding has the variables that are being replaced.
func (f *Form) add(r *datalog.Rule, term datalog.Term, sign int64, expanding []datalog.VarID) (ok bool) {
	if n, isConstant := Constant(r, term); isConstant {
		f.Constant += sign * n
		return -Limit < n && n < Limit
	}
	switch {
	case term.Kind == datalog.Variable:
		return f.addVariable(r, term.Var, sign, expanding)
	case term.Op == datalog.Add:
		return f.add(r, *term.Left, sign, expanding) && f.add(r, *term.Right, sign, expanding)
	case term.Op == datalog.Sub:
		return f.add(r, *term.Left, sign, expanding) && f.add(r, *term.Right, -sign, expanding)
	}
	f.Others = append(f.Others, term)
	return true
}

func (f *Form) addVariable(r *datalog.Rule, v datalog.VarID, sign int64, expanding []datalog.VarID) (ok bool) {
	if list := Definitions(r, v); list != nil {
		finite := !slices.Contains(expanding, v) && len(expanding) <= maxDepth
		return finite && f.add(r, list[0], sign, append(expanding, v))
	}
	f.Factors[v] += sign
	if f.Factors[v] == 0 {
		delete(f.Factors, v)
	}
	return true
}

// Constant returns the value of a term without variables.
func Constant(r *datalog.Rule, term datalog.Term) (int64, bool) {
	v, ok := eval.Compute(term, make([]datalog.Value, len(r.Vars)))
	return v.Number(), ok
}

// Definitions returns the terms that equalities bind a variable to, if no atom binds it.
func Definitions(r *datalog.Rule, v datalog.VarID) (list []datalog.Term) {
	is := func(t datalog.Term) bool { return t.Kind == datalog.Variable && t.Var == v }
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && slices.ContainsFunc(l.Atom.Args, is) {
			return nil
		}
		for _, sides := range [][2]datalog.Term{{l.Left, l.Right}, {l.Right, l.Left}} {
			if l.Kind == datalog.Comparison && l.Op == datalog.Equal && is(sides[0]) {
				list = append(list, sides[1])
			}
		}
	}
	return list
}

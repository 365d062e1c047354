package steady

import (
	"slices"

	"molly/dedalus/datalog"
)

// A comparison is a pair of integer terms whose meeting can change the result of a rule. Besides
// the comparison operators, a rule compares the columns that it joins, a dividend with the next
// multiple of its divisor, and the candidates of a minimum or maximum with the winner.
type comparison struct {
	rule        *datalog.Rule
	left, right datalog.Term
	// atoms bind the variables of both terms. Each integer variable occurs once in them, so that
	// the other comparisons of the rule cannot hide this one.
	atoms []datalog.Atom
	// variables is the number of variables, including those that were added for joined columns.
	variables int
}

// unjoined is a rule whose atoms share only their string variables.
type unjoined struct {
	program   *datalog.Program
	variables int
	atoms     []datalog.Atom
	binder    map[datalog.VarID]int          // the index of the atom that has an integer variable
	defined   map[datalog.VarID]datalog.Term // the variables that an equality binds
	pairs     [][2]datalog.Term
}

// comparisonsOf lists the comparisons of a rule.
func comparisonsOf(p *datalog.Program, r *datalog.Rule) (list []comparison) {
	u := &unjoined{
		program: p, variables: len(r.Vars),
		binder: map[datalog.VarID]int{}, defined: map[datalog.VarID]datalog.Term{},
	}
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			u.addAtom(l.Atom, l.Kind == datalog.Positive)
		}
	}
	u.addOperators(r.Body)
	u.addHead(r.Head)
	for _, pair := range u.pairs {
		left, leftKnown := u.expand(pair[0])
		right, rightKnown := u.expand(pair[1])
		if leftKnown && rightKnown {
			list = append(list, comparison{r, left, right, u.bindersOf(left, right), u.variables})
		}
	}
	return list
}

func (u *unjoined) unbound(t datalog.Term) bool {
	_, inAtom := u.binder[t.Var]
	_, defined := u.defined[t.Var]
	return t.Kind == datalog.Variable && !inAtom && !defined
}

// addAtom gives each joined integer column a new variable, which is compared with its term.
func (u *unjoined) addAtom(a datalog.Atom, binds bool) {
	a.Args = slices.Clone(a.Args)
	for i, t := range a.Args {
		if u.program.Relations[a.Relation].Types[i] != datalog.Integer || t.Kind == datalog.Wildcard {
			continue
		}
		if !binds || !u.unbound(t) {
			a.Args[i] = datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(u.variables)}
			u.variables++
			u.pairs = append(u.pairs, [2]datalog.Term{a.Args[i], t})
			u.addDivisions(t)
		}
		u.binder[a.Args[i].Var] = len(u.atoms)
	}
	u.atoms = append(u.atoms, a)
}

func (u *unjoined) addOperators(body []datalog.Literal) {
	for _, l := range body {
		if l.Kind == datalog.Comparison {
			u.pairs = append(u.pairs, [2]datalog.Term{l.Left, l.Right})
			u.addDivisions(l.Left)
			u.addDivisions(l.Right)
		}
	}
	for known := -1; known < len(u.defined); { // equalities can come in any order
		known = len(u.defined)
		for _, l := range body {
			if l.Kind == datalog.Comparison && l.Op == datalog.Equal {
				u.define(l.Left, l.Right)
				u.define(l.Right, l.Left)
			}
		}
	}
}

func (u *unjoined) define(variable, value datalog.Term) {
	if expanded, known := u.expand(value); known && u.unbound(variable) {
		u.defined[variable.Var] = expanded
	}
}

func (u *unjoined) addHead(h datalog.Head) {
	winner, selects := datalog.Atom{Relation: h.Relation}, false
	for _, a := range h.Args {
		u.addDivisions(a.Term)
		winner.Args = append(winner.Args, a.Term)
		selects = selects || a.Aggregate == datalog.Min || a.Aggregate == datalog.Max
	}
	if selects {
		u.addAtom(winner, false)
	}
}

// addDivisions compares the remainder of each division in a term with the ends of its range.
func (u *unjoined) addDivisions(t datalog.Term) {
	if t.Kind != datalog.Expression {
		return
	}
	u.addDivisions(*t.Left)
	u.addDivisions(*t.Right)
	if t.Op == datalog.Div || t.Op == datalog.Rem {
		t.Op = datalog.Rem
		zero := datalog.Term{Kind: datalog.Constant, Value: datalog.Int(0)}
		u.pairs = append(u.pairs, [2]datalog.Term{t, *t.Right}, [2]datalog.Term{t, zero})
	}
}

// expand writes an integer term over the variables of atoms. It reports false for any other term.
func (u *unjoined) expand(t datalog.Term) (_ datalog.Term, known bool) {
	switch t.Kind {
	case datalog.Variable:
		if value, defined := u.defined[t.Var]; defined {
			return value, true
		}
		return t, !u.unbound(t)
	case datalog.Expression:
		left, leftKnown := u.expand(*t.Left)
		right, rightKnown := u.expand(*t.Right)
		t.Left, t.Right = &left, &right
		return t, leftKnown && rightKnown
	}
	return t, t.Value.Type() == datalog.Integer
}

func (u *unjoined) bindersOf(terms ...datalog.Term) (list []datalog.Atom) {
	needed := make([]bool, len(u.atoms))
	for _, t := range terms {
		t.Variables(func(v datalog.VarID) { needed[u.binder[v]] = true })
	}
	for i, a := range u.atoms {
		if needed[i] {
			list = append(list, a)
		}
	}
	return list
}

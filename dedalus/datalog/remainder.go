package datalog

import "slices"

// This file detects negative remainders. Languages that round the quotient down, such as TLA+ and Python,
// give another result for them.

// SignedRemainders lists the clauses with a remainder whose dividend is not evidently at least 0.
func (p *Program) SignedRemainders() (clauses []Position) {
	source := p.WithoutFaults()
	var columns floors
	for i := range source.Rules {
		r := &source.Rules[i]
		for _, t := range r.remainders() {
			if columns == nil {
				columns = source.columnFloors()
			}
			if columns.variables(r).term(*t.Left) == signed && !slices.Contains(clauses, r.Pos) {
				clauses = append(clauses, r.Pos)
			}
		}
	}
	return clauses
}

// remainders lists the remainders whose sign matters. It does not in a comparison such as X % 2 == 0, or
// for the inner one of (X % N + N) % N.
func (r *Rule) remainders() (list []Term) {
	var visit func(t Term, modulus *Term)
	visit = func(t Term, modulus *Term) {
		if t.Kind != Expression {
			return
		}
		if !t.Op.Divides() {
			visit(*t.Left, modulus)
			visit(*t.Right, modulus)
			return
		}
		visit(*t.Right, nil)
		if t.Op == Div {
			visit(*t.Left, nil)
			return
		}
		visit(*t.Left, t.Right)
		if modulus == nil || !modulus.same(*t.Right) {
			list = append(list, t)
		}
	}
	for _, h := range r.Head.Args {
		visit(h.Term, nil)
	}
	for _, l := range r.Body {
		testsZero := l.Kind == Comparison && (l.Op == Equal || l.Op == NotEqual) &&
			slices.ContainsFunc(l.terms(), integerTerm(0).same)
		for _, t := range l.terms() {
			if testsZero && t.Kind == Expression && t.Op == Rem {
				visit(t, t.Right)
			} else {
				visit(t, nil)
			}
		}
	}
	return list
}

// same reports whether two terms of a rule are written alike.
func (t Term) same(u Term) bool {
	if t.Kind == Expression && u.Kind == Expression {
		return t.Op == u.Op && t.Left.same(*u.Left) && t.Right.same(*u.Right)
	}
	return t == u
}

func (t Term) contains(part Term) bool {
	return t.same(part) || (t.Kind == Expression && (t.Left.contains(part) || t.Right.contains(part)))
}

// NegativeRemainder fires if a clause computes a negative remainder while its other premises hold. The premise of the
// violation has 0, the dividend and the divisor.
func (p *Program) NegativeRemainder(clause Position) Probe {
	return func(x *probing) {
		found := x.detector("negative.remainder", Integer, Integer, Integer)
		for _, r := range p.Rules {
			if r.Pos != clause {
				continue
			}
			for _, t := range r.remainders() {
				if probe, ok := r.negativeRemainder(t, found); ok {
					x.w.Rules = append(x.w.Rules, probe)
				}
			}
		}
	}
}

// negativeRemainder returns a rule that records the operands of a remainder if it is negative. As with an
// overflow, a premise that depends on the remainder cannot exclude it.
func (r Rule) negativeRemainder(t Term, found RelID) (_ Rule, ok bool) {
	bound := r.boundWithout(t)
	depends := func(u Term) bool { return u.contains(t) || !bound.knows(u) }
	if depends(*t.Left) || depends(*t.Right) {
		return r, false
	}
	var body []Literal
	for _, l := range r.Body {
		if l.Kind == Positive {
			l.Atom.Args = slices.Clone(l.Atom.Args)
			for i, column := range l.Atom.Args {
				if depends(column) {
					l.Atom.Args[i] = wildcardTerm
				}
			}
		}
		if !slices.ContainsFunc(l.terms(), depends) {
			body = append(body, l)
		}
	}
	r.Body = append(body, compare(t, Less, integerTerm(0)))
	r.Head, r.Aborts = headOf(found, []Term{integerTerm(0), *t.Left, *t.Right}, r.Head.Pos), false
	if r.Timing != Deductive {
		r.Timing = Inductive // like the rule, it applies neither at EOT nor at a node that is down
	}
	r.guardDivisions() // a premise that was left out may have been a guard
	return r, true
}

// boundWithout marks the variables that have a value without a term.
func (r *Rule) boundWithout(t Term) boundVariables {
	bound := make(boundVariables, len(r.Vars))
	changed := true
	bind := func(u Term) {
		if u.Kind == Variable && !bound[u.Var] {
			bound[u.Var], changed = true, true
		}
	}
	for changed {
		changed = false
		for _, l := range r.Body {
			for i, u := range l.terms() {
				if l.Kind == Positive {
					bind(u)
				} else if l.Kind == Comparison && l.Op == Equal {
					if other := l.terms()[1-i]; bound.knows(other) && !other.contains(t) {
						bind(u)
					}
				}
			}
		}
	}
	return bound
}

package datalog

import "slices"

// DivisionFix suggests how to fix a division by zero.
const DivisionFix = "add a premise that excludes the divisor 0, such as `K != 0`"

// eachTerm calls yield for the columns of the head and the terms of the body.
func (r *Rule) eachTerm(yield func(Term)) {
	for _, h := range r.Head.Args {
		yield(h.Term)
	}
	for _, l := range r.Body {
		for _, t := range l.terms() {
			yield(t)
		}
	}
}

// terms returns the operands of a comparison, or the columns of an atom.
func (l Literal) terms() []Term {
	if l.Kind == Comparison {
		return []Term{l.Left, l.Right}
	}
	return l.Atom.Args
}

// divisors lists the divisors of a rule, except for constants other than 0.
func (r *Rule) divisors() (list []Term) {
	var visit func(Term)
	visit = func(t Term) {
		if t.Kind != Expression {
			return
		}
		visit(*t.Left)
		visit(*t.Right)
		if t.Op.Divides() && (t.Right.Kind != Constant || t.Right.Value == Int(0)) {
			list = append(list, *t.Right)
		}
	}
	r.eachTerm(visit)
	return list
}

// guardDivisions adds the premises that no divisor is 0, and reports whether the rule needed any.
func (r *Rule) guardDivisions() bool {
	divisors := r.divisors()
	for _, divisor := range divisors {
		r.Body = append(slices.Clip(r.Body), compare(divisor, NotEqual, integerTerm(0)))
	}
	return divisors != nil
}

// WithGuardedDivisions returns a program in which a division by zero discards the rule instance, or
// nil if no divisor can be 0.
func (p *Program) WithGuardedDivisions() *Program {
	q, changed := *p, false
	q.Rules = slices.Clone(p.Rules)
	for i := range q.Rules {
		changed = q.Rules[i].guardDivisions() || changed
	}
	if !changed {
		return nil
	}
	return &q
}

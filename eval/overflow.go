package eval

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// Whether a rule overflows must not depend on the join order, yet a join that ends early may skip
// the overflowing expression. So the join only drops such a binding and marks the rule. Once the
// rule's premises are complete, its instances are re-evaluated in Kleene's strong three-valued
// logic ("Introduction to Metamathematics", 1952, §64): for each binding of the positive atoms'
// plain columns, extended by the equalities, a literal is true, false, or unknown if it overflows.
// The overflow is reached in the scenarios in which no literal is false. A division by zero counts
// as an overflow.

// inspectOverflows re-evaluates the rules that were marked as overflowing.
func (m *machine) inspectOverflows() {
	if len(m.overflowed) == 0 {
		return
	}
	for _, r := range m.rules { // not over the map, whose order is random
		if m.overflowed[r] {
			delete(m.overflowed, r)
			m.inspectRule(r)
		}
	}
}

func (m *machine) inspectRule(r *rule) {
	if r.overflowPlan == nil {
		return
	}
	m.reached, m.reachedZero = circuit.False, circuit.False
	m.apply(r.overflowPlan)
	if m.reachedZero != circuit.False {
		m.overflows = append(m.overflows, Overflow{Rule: r.ID, Time: m.now, Lit: m.reachedZero, ByZero: true})
	}
	if m.reached != circuit.False {
		m.overflows = append(m.overflows, Overflow{Rule: r.ID, Time: m.now, Lit: m.reached})
	}
}

// abort records an instance of a rule that detects an error in the program.
func (m *machine) abort(r *rule, head []valueID, lit circuit.Lit) {
	reason := m.program.AbortReason(r.Rule, m.decode(head), cmp.Or(m.present, m.now))
	m.overflows = append(m.overflows, Overflow{Rule: r.ID, Time: m.now, Lit: lit, Reason: reason})
}

// binding holds the variables of one rule instance that is being checked for overflow.
type binding struct {
	m          *machine
	r          *rule
	known      []outcome // by variable: whether it has a value, overflowed or is unassigned
	arithmetic arithmetic
}

// inspect checks one rule instance for overflow, and adds its condition to m.reached or
// m.reachedZero if it overflows. The join has bound only the variables that are direct arguments of
// positive atoms.
func (m *machine) inspect(r *rule) {
	b := &binding{m: m, r: r, known: slices.Repeat([]outcome{unassigned}, len(r.Vars))}
	b.arithmetic = arithmetic{variable: b.variable, limit: m.options.MaxInteger}
	for _, i := range r.positives {
		for _, a := range r.Body[i].Atom.Args {
			if a.Kind == datalog.Variable {
				b.known[a.Var] = defined
			}
		}
	}
	// Bind all computable variables first: a variable overflows only if no equality gives it a
	// value.
	for b.extend(defined) {
	}
	for b.extend(overflow) {
	}
	lits := len(m.lits)
	reached, overflowed := b.evaluate()
	if reached && overflowed && b.located() {
		condition := &m.reached
		if b.arithmetic.byZero {
			condition = &m.reachedZero
		}
		*condition = m.circuit.Or(*condition, m.circuit.And(m.lits...))
	}
	m.lits = m.lits[:lits]
}

// located adds the condition that the rule instance's node is up, and reports whether it can be.
func (b *binding) located() bool {
	if !b.m.outages || b.r.outage.observer {
		return true
	}
	if b.r.outage.premise >= 0 {
		return b.m.require(b.m.isUp(b.m.located(b.r, 0)))
	}
	head, o := b.term(&b.r.Head.Args[0].Term)
	return o != defined || b.m.require(b.m.isUp(head))
}

// extend binds each variable X that has a premise X == e whose e evaluates with the wanted status,
// and reports whether it bound any.
func (b *binding) extend(wanted outcome) bool {
	grown := false
	for i := range b.r.Body {
		l := &b.r.Body[i]
		if l.Kind != datalog.Comparison || l.Op != datalog.Equal {
			continue
		}
		for _, side := range [2][2]*datalog.Term{{&l.Left, &l.Right}, {&l.Right, &l.Left}} {
			if side[0].Kind != datalog.Variable || b.known[side[0].Var] != unassigned {
				continue
			}
			if v, o := b.term(side[1]); o == wanted {
				b.m.slots[side[0].Var] = v
				b.known[side[0].Var] = o
				grown = true
			}
		}
	}
	return grown
}

// term computes a term of the rule as far as its variables are known.
func (b *binding) term(t *datalog.Term) (valueID, outcome) {
	switch t.Kind {
	case datalog.Constant:
		return b.m.values.id(t.Value), defined
	case datalog.Variable:
		return b.m.slots[t.Var], b.known[t.Var]
	case datalog.Wildcard:
		return 0, defined
	}
	n, o := b.arithmetic.number(t)
	if o != defined {
		return 0, o
	}
	return b.m.values.number(n), defined
}

// variable returns a variable's integer value, if known.
func (b *binding) variable(v datalog.VarID) (int64, outcome) {
	if o := b.known[v]; o != defined {
		return 0, o
	}
	return b.m.slotNumber(v)
}

// evaluate evaluates the rule instance's head and premises, and adds the conditions of its negated
// atoms to m.lits. It reports whether the instance can hold, and whether it overflows.
func (b *binding) evaluate() (holds, overflowed bool) {
	m := b.m
	holds = true
	// note records the outcome of a term, and reports whether it has a value. An
	// unassigned term rules out the instance. An overflow only leaves its literal undecided.
	note := func(o outcome) bool {
		overflowed = overflowed || o == overflow
		if o == unassigned {
			holds = false
		}
		return o == defined
	}
	for i := range b.r.Head.Args {
		_, o := b.term(&b.r.Head.Args[i].Term)
		note(o)
	}
	premise := 0
	for i := range b.r.Body {
		l := &b.r.Body[i]
		switch l.Kind {
		case datalog.Comparison:
			x, ox := b.term(&l.Left)
			y, oy := b.term(&l.Right)
			decided := note(ox)
			decided = note(oy) && decided // note must see both sides
			if decided && !l.Op.Holds(m.values.list[x].Compare(m.values.list[y])) {
				holds = false
			}
		case datalog.Positive:
			row := m.row(m.matched[premise])
			premise++
			// The row already matches the atom, except for its computed columns.
			for c := range l.Atom.Args {
				if a := &l.Atom.Args[c]; a.Kind == datalog.Expression {
					if v, o := b.term(a); note(o) && v != row[c] {
						holds = false
					}
				}
			}
		case datalog.Negative:
			var parts []keyPart
			var key []valueID
			decided := true
			for c := range l.Atom.Args {
				a := &l.Atom.Args[c]
				if a.Kind == datalog.Wildcard {
					continue
				}
				v, o := b.term(a)
				decided = note(o) && decided
				parts = append(parts, keyPart{column: c})
				key = append(key, v)
			}
			// An undecided atom adds no condition, so it cannot hide the overflow.
			if decided && holds && !m.refute(int(l.Atom.Relation), l.Atom.At, -1, parts, key) {
				holds = false
			}
		}
	}
	return holds, overflowed
}

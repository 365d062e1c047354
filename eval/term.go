package eval

import "molly/dedalus/datalog"

// expr is a compiled term: constants are interned, and variables are binding slots.
type expr struct {
	kind  datalog.TermKind // Variable, Constant or Expression
	slot  int
	value valueID
	term  *datalog.Term // set only for an Expression
}

func (c *compiler) expr(t datalog.Term) expr {
	e := expr{kind: t.Kind}
	switch t.Kind {
	case datalog.Variable:
		e.slot = int(t.Var)
	case datalog.Constant:
		e.value = c.values.id(t.Value)
	case datalog.Expression:
		e.term = &t
	}
	return e
}

// slotNumber returns the integer value of a variable of the running join.
func (m *machine) slotNumber(v datalog.VarID) (int64, outcome) {
	return m.values.list[m.slots[v]].Number(), defined
}

// term computes e under the current bindings.
func (m *machine) term(e *expr) (valueID, outcome) {
	switch e.kind {
	case datalog.Variable:
		return m.slots[e.slot], defined
	case datalog.Constant:
		return e.value, defined
	}
	n, o := m.arithmetic.number(e.term)
	if o != defined {
		return 0, o
	}
	return m.values.number(n), defined
}

// keyValue evaluates e as part of a lookup key. An integer that is not interned matches no tuple
// and becomes noValue; a join may compute one per pair of facts, too many to intern.
func (m *machine) keyValue(e *expr) (valueID, outcome) {
	if e.kind != datalog.Expression {
		return m.term(e)
	}
	n, o := m.arithmetic.number(e.term)
	if id, met := m.values.knownNumber(n); met {
		return id, o
	}
	return noValue, o
}

// side computes a side of a comparison.
func (m *machine) side(e *expr) (datalog.Value, outcome) {
	switch e.kind {
	case datalog.Variable:
		return m.values.list[m.slots[e.slot]], defined
	case datalog.Constant:
		return m.values.list[e.value], defined
	}
	n, o := m.arithmetic.number(e.term)
	return datalog.Int(n), o
}

// compare decides a comparison under the current bindings.
func (m *machine) compare(s *step) (holds bool, o outcome) {
	a, oa := m.side(&s.left)
	b, ob := m.side(&s.right)
	if o := max(oa, ob); o != defined {
		return false, o
	}
	return s.op.Holds(a.Compare(b)), defined
}

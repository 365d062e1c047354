package naive

import (
	"math/big"

	"molly/dedalus/datalog"
)

// status is the result of evaluating a term.
type status uint8

const (
	unbound status = iota // a variable in it has no value yet
	known                 // it has a value
	poison                // it overflows 64 bits, or divides by zero
)

// binding gives the variables of a rule their values.
type binding []assigned

// assigned is a variable's value and status.
type assigned struct {
	value  datalog.Value
	status status
}

// eval evaluates a term. unbound takes precedence over poison, so the result does
// not depend on operand order.
func (b binding) eval(t datalog.Term) (datalog.Value, status) {
	switch t.Kind {
	case datalog.Constant:
		return t.Value, known
	case datalog.Variable:
		return b[t.Var].value, b[t.Var].status
	case datalog.Wildcard:
		return datalog.Value{}, unbound
	}
	left, ls := b.eval(*t.Left)
	right, rs := b.eval(*t.Right)
	divides := t.Op == datalog.Div || t.Op == datalog.Rem
	switch {
	case ls == unbound || rs == unbound:
		return datalog.Value{}, unbound
	case ls == poison || rs == poison || (divides && right.Number() == 0):
		return datalog.Value{}, poison
	}
	return fits(calculate(t.Op, left.Number(), right.Number()))
}

// calculate applies an operator to integers; the divisor is not zero.
func calculate(op datalog.Operator, left, right int64) *big.Int {
	x, y := big.NewInt(left), big.NewInt(right)
	switch op {
	case datalog.Add:
		return x.Add(x, y)
	case datalog.Sub:
		return x.Sub(x, y)
	case datalog.Mul:
		return x.Mul(x, y)
	case datalog.Div:
		return x.Quo(x, y)
	default:
		return x.Rem(x, y)
	}
}

// fits converts an integer to a value, or to poison if it overflows 64 bits.
func fits(n *big.Int) (datalog.Value, status) {
	if !n.IsInt64() {
		return datalog.Value{}, poison
	}
	return datalog.Int(n.Int64()), known
}

package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/room"
)

// valueID is an interned value: equal values have equal numbers.
type valueID = int32

// noValue is the ID of a value that occurs in no tuple.
const noValue valueID = -1

// values interns the constants of a program, or the values of a run.
type values struct {
	list  []datalog.Value // by ID, including the constants
	ints  map[int64]valueID
	texts map[string]valueID
	// dense replaces ints for the constants from 0 up to its length. It has the ID plus 1, or 0. A large table
	// consists mostly of such numbers, which are much faster to find here.
	dense     []valueID
	constants *values // those that the maps of a run omit; nil for a program
}

// newValues returns a table for a program with some number of facts.
func newValues(facts int) *values {
	return &values{
		list: make([]datalog.Value, 0, facts+facts/8), // a large table usually has a key
		ints: map[int64]valueID{}, texts: map[string]valueID{}, dense: make([]valueID, 2*facts),
	}
}

// extension returns the values of a run, which share the memory of the constants. Those must not change any more.
func (v *values) extension() *values {
	run := newValues(0)
	run.list, run.constants = slices.Clip(v.list), v
	return run
}

func (v *values) id(x datalog.Value) valueID {
	if x.Type() == datalog.Integer {
		return v.number(x.Number())
	}
	id, ok := v.known(x)
	if !ok {
		id = v.add(x)
		v.texts[x.Text()] = id
	}
	return id
}

func (v *values) number(n int64) valueID {
	id, ok := v.knownNumber(n)
	if !ok {
		id = v.add(datalog.Int(n))
		if 0 <= n && n < int64(len(v.dense)) {
			v.dense[n] = id + 1
		} else {
			v.ints[n] = id
		}
	}
	return id
}

func (v *values) add(x datalog.Value) valueID {
	v.list = append(room.For(v.list, 1), x)
	return valueID(len(v.list) - 1)
}

// forget truncates the table to its first n values, which must include the constants.
func (v *values) forget(n int) {
	for _, x := range v.list[n:] {
		if x.Type() == datalog.Integer {
			delete(v.ints, x.Number())
		} else {
			delete(v.texts, x.Text())
		}
	}
	v.list = v.list[:n]
}

// known returns the ID of a value without interning it.
func (v *values) known(x datalog.Value) (id valueID, ok bool) {
	if x.Type() == datalog.Integer {
		return v.knownNumber(x.Number())
	}
	if v.constants != nil {
		id, ok = v.constants.texts[x.Text()]
	}
	if !ok {
		id, ok = v.texts[x.Text()]
	}
	return id, ok
}

func (v *values) knownNumber(n int64) (id valueID, ok bool) {
	if v.constants != nil {
		id, ok = v.constants.knownNumber(n)
	}
	switch {
	case ok:
	case 0 <= n && n < int64(len(v.dense)):
		id, ok = v.dense[n]-1, v.dense[n] > 0
	default:
		id, ok = v.ints[n]
	}
	return id, ok
}

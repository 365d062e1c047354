package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// Agree reports whether some tuple matches the arguments of both patterns.
func Agree(a, b []datalog.Value) bool {
	return slices.EqualFunc(a, b, func(v, w datalog.Value) bool { return IsAny(v) || IsAny(w) || v == w })
}

// Unlocated returns the pattern of a tuple at any node.
func Unlocated(f datalog.Fact) datalog.Fact {
	f.Args = append([]datalog.Value{{}}, f.Args[1:]...)
	return f
}

// TupleAt is a fact as a map key.
type TupleAt struct {
	relation datalog.RelID
	args     string
	time     int
}

// KeyOf returns the map key of a fact.
func KeyOf(f datalog.Fact) TupleAt { return TupleAt{f.Relation, datalog.FormatArgs(f.Args), f.Time} }

// At returns a tuple at another time.
func At(f datalog.Fact, time int) datalog.Fact {
	f.Time = time
	return f
}

// IsAny reports whether a value is the wildcard of a pattern.
func IsAny(v datalog.Value) bool { return v == datalog.Value{} }

// Covers reports whether a pattern matches a tuple at any time.
func Covers(pattern, f datalog.Fact) bool {
	return pattern.Relation == f.Relation &&
		slices.EqualFunc(pattern.Args, f.Args, func(p, v datalog.Value) bool { return IsAny(p) || p == v })
}

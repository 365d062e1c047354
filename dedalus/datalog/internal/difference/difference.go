// Package difference decides conjunctions of integer constraints of the form x − y ≤ c. It keeps
// their transitive closure in a difference-bound matrix (Dill 1989), so an entailment test takes
// constant time.
package difference

import (
	"math"
	"slices"
)

// The limits keep sums along a path far from overflow.
const (
	MaxOffset    = 1 << 50
	MaxVariables = 256
)

const unbounded = math.MaxInt64

// Term is a variable plus a constant. Variable 0 is always zero.
type Term struct {
	Variable int
	Offset   int64 // at most MaxOffset in magnitude
}

// System is a satisfiable set of constraints.
type System struct {
	variables int
	bounds    []int64 // see bound
}

// New returns a system without constraints.
func New() System { return System{variables: 1, bounds: []int64{0}} }

// Clone returns an independent copy.
func (s *System) Clone() System { return System{s.variables, slices.Clone(s.bounds)} }

// Variables returns the number of variables, which callers must keep below MaxVariables.
func (s *System) Variables() int { return s.variables }

// Fresh returns a new, unconstrained variable.
func (s *System) Fresh() Term {
	v := s.variables
	s.variables++
	for range 2*v + 1 {
		s.bounds = append(s.bounds, unbounded)
	}
	*s.bound(v, v) = 0
	return Term{Variable: v}
}

// bound points to the least known upper bound of x − y. The matrix is stored in square shells, so
// a new variable only appends to it.
func (s *System) bound(x, y int) *int64 {
	if x >= y {
		return &s.bounds[x*x+y]
	}
	return &s.bounds[y*y+y+1+x]
}

// AtMost reports whether the constraints imply a ≤ b.
func (s *System) AtMost(a, b Term) bool {
	return *s.bound(a.Variable, b.Variable) <= b.Offset-a.Offset
}

// Less reports whether the constraints imply a < b.
func (s *System) Less(a, b Term) bool { return s.AtMost(Term{a.Variable, a.Offset + 1}, b) }

// Equal reports whether the constraints imply a = b.
func (s *System) Equal(a, b Term) bool { return s.AtMost(a, b) && s.AtMost(b, a) }

// RequireLess adds a < b, unless that contradicts the constraints.
func (s *System) RequireLess(a, b Term) bool {
	return s.RequireAtMost(Term{a.Variable, a.Offset + 1}, b)
}

// RequireAtMost adds a ≤ b, unless that contradicts the constraints.
func (s *System) RequireAtMost(a, b Term) bool {
	if s.Less(b, a) {
		return false
	}
	if s.AtMost(a, b) {
		return true
	}
	for x := range s.variables {
		toA := *s.bound(x, a.Variable)
		if toA == unbounded {
			continue
		}
		for y := range s.variables {
			if fromB := *s.bound(b.Variable, y); fromB != unbounded {
				bound := s.bound(x, y)
				*bound = min(*bound, toA+b.Offset-a.Offset+fromB)
			}
		}
	}
	return true
}

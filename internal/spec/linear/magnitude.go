package linear

import (
	"math"

	"molly/dedalus/datalog"
)

// LastRound bounds the times that a run is assumed to reach.
const LastRound = 1 << 50

// Fits reports whether a term and its subterms cannot overflow, given a bound on the magnitude of each
// variable that an atom binds.
func Fits(r *datalog.Rule, term datalog.Term, bound func(datalog.VarID) float64) bool {
	const rounding = 1 << 20 // exceeds the error of a float of this size
	return magnitude(r, term, bound, len(r.Vars)) < math.MaxInt64-rounding
}

// magnitude follows at most some definitions, because they can be circular.
func magnitude(r *datalog.Rule, term datalog.Term, bound func(datalog.VarID) float64, depth int) float64 {
	switch term.Kind {
	case datalog.Constant:
		return max(math.Abs(float64(term.Value.Number())), 1)
	case datalog.Expression:
		left, right := magnitude(r, *term.Left, bound, depth), magnitude(r, *term.Right, bound, depth)
		if term.Op == datalog.Mul {
			return left * right
		}
		return left + right
	}
	switch definitions := Definitions(r, term.Var); {
	case definitions == nil:
		return bound(term.Var)
	case depth == 0:
		return math.Inf(1)
	default:
		return magnitude(r, definitions[0], bound, depth-1)
	}
}

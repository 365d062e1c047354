package relative

import (
	"maps"
	"math"
	"slices"

	"molly/datalog"
	"molly/internal/spec/linear"
)

// A term with a time could overflow in a late round, although its image never does. So each such term
// must be small if its plain variables are, and a round in which one of those is large is vague.

const (
	lastRound   = 1 << 50
	maxDuration = 1 << 16
)

// eachTimeTerm lists the terms of a normal form that compute with times.
func (r *rule) eachTimeTerm(yield func(datalog.Term)) {
	r.eachTarget(func(term *datalog.Term, _ Column) {
		if r.mentionsTime(*term) {
			yield(*term)
		}
	})
	for _, l := range r.Body {
		if r.comparesTimes(l) {
			yield(l.Left)
			yield(l.Right)
		}
	}
}

func (r *rule) isSmall() (small bool) {
	small = true
	r.eachTimeTerm(func(term datalog.Term) {
		small = small && r.magnitude(term, len(r.Vars)) < math.MaxInt64/2
	})
	return small
}

// magnitude bounds a term and its subterms. It follows at most some definitions, which can be circular.
func (r *rule) magnitude(term datalog.Term, depth int) float64 {
	switch term.Kind {
	case datalog.Constant:
		return max(math.Abs(float64(term.Value.Number())), 1)
	case datalog.Expression:
		left, right := r.magnitude(*term.Left, depth), r.magnitude(*term.Right, depth)
		if term.Op == datalog.Mul {
			return left * right
		}
		return left + right
	}
	switch definitions := linear.Definitions(&r.Rule, term.Var); {
	case r.isTime(term.Var):
		return lastRound
	case definitions == nil:
		return maxDuration
	case depth == 0:
		return math.Inf(1)
	default:
		return r.magnitude(definitions[0], depth-1)
	}
}

// durationChecks returns the rules that derive Vague if a plain variable in such a term can be large.
func (r *rule) durationChecks() (list []datalog.Rule) {
	durations := map[datalog.VarID]bool{}
	r.eachTimeTerm(func(term datalog.Term) {
		r.eachSource(term, func(v datalog.VarID) { durations[v] = !r.isTime(v) })
	})
	columns := map[Column]bool{}
	r.eachArgument(datalog.Positive, func(term *datalog.Term, c Column) {
		if term.Kind == datalog.Variable && durations[term.Var] {
			columns[c] = true
		}
	})
	for _, c := range slices.SortedFunc(maps.Keys(columns), compareColumns) {
		args, names := columnVariables(r.times.program.Relations[c.Relation].Arity())
		for _, large := range []datalog.Literal{
			compare(args[c.Index], datalog.Greater, number(maxDuration)),
			compare(args[c.Index], datalog.Less, number(-maxDuration)),
		} {
			check := datalog.Rule{Head: headOf(r.times.Vague, number(0)), Vars: names, Pos: r.Pos}
			check.Body = []datalog.Literal{holds(c.Relation, args...), large}
			list = append(list, check)
		}
	}
	return list
}

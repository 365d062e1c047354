package relative

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
	"molly/internal/spec/obstacle"
)

// abnormality returns why a rule lacks the form that the argument of this package assumes, or "" if it has that.
func (r *rule) abnormality() obstacle.Kind {
	switch {
	case !r.bindsEachTimeOnce(), !r.targetsAreShifts():
		return obstacle.ComputesWithTimes
	case !r.comparisonsAreRelative():
		return obstacle.ComparesTimes
	}
	return ""
}

// bindsEachTimeOnce reports whether each time in a positive atom is a wildcard, or a variable that no other
// argument of a positive atom has.
func (r *rule) bindsEachTimeOnce() bool {
	normal, bound := true, map[datalog.VarID]bool{}
	r.eachArgument(datalog.Positive, func(term *datalog.Term, c Column) {
		if !r.times.isTime(c) {
			normal = normal && !r.mentionsTime(*term)
			return
		}
		binds := term.Kind == datalog.Variable && r.isTime(term.Var) && r.binders[term.Var] == c
		normal = normal && binds && !bound[term.Var]
		bound[term.Var] = true
	})
	return normal
}

// targetsAreShifts reports whether each time in the head or in a negated atom is one such variable plus a term
// without times, and whether their other arguments have no times.
func (r *rule) targetsAreShifts() bool {
	normal := true
	r.eachTarget(func(term *datalog.Term, c Column) {
		if !r.times.isTime(c) {
			normal = normal && !r.mentionsTime(*term)
			return
		}
		f := linear.Of(&r.Rule, *term)
		if f == nil || !r.isLinear(f) {
			normal = false
			return
		}
		times, weight := r.timesOf(f)
		normal = normal && len(times) == 1 && weight == 1
	})
	return normal
}

// comparisonsAreRelative reports whether adding a number to all times changes the result of no linear comparison.
func (r *rule) comparisonsAreRelative() bool {
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return r.comparesTimes(l) && (linear.Difference(&r.Rule, l) == nil || r.weightOf(l) != 0)
	})
}

package relative

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
)

// A term with a time could overflow in a late round, although its image never does. So each such term
// must fit in an integer if its variables are within some bounds:
//
//   - A plain variable is a duration. A round in which one is large is vague.
//   - A stored time can be as early as the earliest fact. Rules can move it further only in small steps, because
//     a round with a larger step is vague.

const (
	maxDuration = 1 << 16
	maxStep     = 1 << 20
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

// bound limits the magnitude of a variable.
func (r *rule) bound(v datalog.VarID) float64 {
	switch {
	case !r.isTime(v):
		return maxDuration
	case r.times.isClock(r.binders[v]), r.binders[v].Relation == r.times.Origin:
		return linear.LastRound
	}
	return linear.LastRound - float64(r.times.earliest)
}

// isSmall reports whether no term with a time can overflow.
func (r *rule) isSmall() (small bool) {
	small = true
	r.eachTimeTerm(func(term datalog.Term) {
		small = small && (term.Kind != datalog.Expression || linear.Fits(&r.Rule, term, r.bound))
	})
	return small
}

// largeSteps returns the branches in which a rule moves a time by a large step. Only a product can be one.
func (r *rule) largeSteps() (list []branch) {
	for i, h := range r.Head.Args {
		isTime := r.times.isTime(Column{Relation: r.Head.Relation, Index: i})
		if isTime && linear.Of(&r.Rule, h.Term).Others != nil {
			list = append(list,
				when(vague, compare(h.Term, datalog.Greater, number(maxStep))),
				when(vague, compare(h.Term, datalog.Less, number(-maxStep))))
		}
	}
	return list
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

package relative

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
)

// confidence is what the images show about the real instances of some premises.
type confidence int

const (
	certain  confidence = iota // they hold in each one
	doubtful                   // they may hold in some
	vague                      // an image is unknown
)

// branch is one of the alternatives that replace some premises.
type branch struct {
	premises   []datalog.Literal
	confidence confidence
}

func when(c confidence, premises ...datalog.Literal) branch { return branch{premises, c} }

// both returns the branches of a conjunction.
func both(first, second []branch) (list []branch) {
	for _, a := range first {
		for _, b := range second {
			list = append(list, branch{slices.Concat(a.premises, b.premises), max(a.confidence, b.confidence)})
		}
	}
	return list
}

// canBeOld lists the times of a form, except for the readings of clocks.
func (r *rule) canBeOld(f *linear.Form) []datalog.VarID {
	times, _ := r.timesOf(f)
	return slices.DeleteFunc(times, func(v datalog.VarID) bool { return r.times.isClock(r.binders[v]) })
}

func (r *rule) floorOf(v datalog.VarID) int64 {
	floor, _ := r.times.Floor(r.binders[v])
	return floor
}

func (r *rule) isOld(v datalog.VarID) datalog.Literal {
	return compare(variable(v), datalog.LessEqual, number(r.floorOf(v)))
}

func (r *rule) isExact(v datalog.VarID) datalog.Literal {
	return compare(variable(v), datalog.Greater, number(r.floorOf(v)))
}

// comparison returns the branches of a comparison of times. The real value of an old time can be
// any amount below its image. So each old time can move the difference of the two sides any distance in one
// direction, and the comparison is in doubt if that can change its result.
func (r *rule) comparison(l datalog.Literal) (list []branch) {
	f := linear.Difference(&r.Rule, l)
	if !r.isLinear(f) { // such as T % 3 == 0
		return []branch{when(doubtful)}
	}
	sides := func(op datalog.CompareOp) datalog.Literal { return compare(l.Left, op, l.Right) }
	alternatives := []datalog.CompareOp{l.Op}
	if l.Op == datalog.NotEqual {
		alternatives = []datalog.CompareOp{datalog.Less, datalog.Greater}
	}
	for _, op := range alternatives {
		sure := when(certain, sides(op))
		for _, v := range r.canBeOld(f) {
			if direction := -int(f.Factors[v]); !op.Holds(direction) {
				sure.premises = append(sure.premises, r.isExact(v))
			}
		}
		list = append(list, sure)
	}
	for _, v := range r.canBeOld(f) {
		list = append(list, when(doubtful, r.isOld(v), sides(canChange(l.Op, -int(f.Factors[v])))))
	}
	return list
}

// canChange returns the comparison of two sides under which the result of another can change, if their
// difference moves up (a positive direction) or down.
func canChange(op datalog.CompareOp, direction int) datalog.CompareOp {
	leavesEquality := op.Holds(0) != op.Holds(direction)
	switch {
	case direction > 0 && leavesEquality:
		return datalog.LessEqual
	case direction > 0:
		return datalog.Less
	case leavesEquality:
		return datalog.GreaterEqual
	}
	return datalog.Greater
}

// image returns a term for the image of a time under a floor, and the branches that bind it.
func (r *rule) image(term datalog.Term, floor int64) (datalog.Term, []branch) {
	if term.Kind == datalog.Variable && r.isTime(term.Var) && r.floorOf(term.Var) == floor {
		return term, []branch{when(certain)}
	}
	stored, result := r.canBeOld(linear.Of(&r.Rule, term)), r.newVariable()
	above, raised := compare(term, datalog.Greater, number(floor)), compare(result, datalog.Equal, number(floor))
	exact := when(certain, above, compare(result, datalog.Equal, term))
	list := []branch{when(certain, compare(term, datalog.LessEqual, number(floor)), raised)}
	for _, v := range stored {
		exact.premises = append(exact.premises, r.isExact(v))
		list = append(list, when(vague, above, r.isOld(v), raised))
	}
	return result, append(list, exact)
}

// images is like image for all arguments of an atom or a head.
func (r *rule) images(id datalog.RelID, args []datalog.Term) (images []datalog.Term, list []branch) {
	images, list = slices.Clone(args), []branch{when(certain)}
	for i, term := range args {
		if floor, isTime := r.times.Floor(Column{Relation: id, Index: i}); isTime && term.Kind != datalog.Wildcard {
			var binding []branch
			images[i], binding = r.image(term, floor)
			list = both(list, binding)
		}
	}
	return images, list
}

// negation returns the branches of a negated atom. If a relation lacks the image of a tuple, it lacks that
// tuple. If it has an old image, that can belong to another tuple.
func (w *rewriter) negation(r *rule, a datalog.Atom) []branch {
	args, binding := r.images(a.Relation, a.Args)
	list := []branch{when(certain, lacks(a.Relation, args...))}
	if w.comparesImages(a.Relation) {
		return both(binding, list)
	}
	var uncovered []datalog.Literal
	if covered, found := w.covered(r, a); found {
		uncovered = append(uncovered, lacks(covered, args...))
	}
	for i, term := range args {
		if floor, isTime := w.Floor(Column{Relation: a.Relation, Index: i}); isTime && term.Kind != datalog.Wildcard {
			doubt := when(doubtful, holds(a.Relation, args...), compare(term, datalog.LessEqual, number(floor)))
			doubt.premises = append(doubt.premises, uncovered...)
			list = append(list, doubt)
		}
	}
	return both(binding, list)
}

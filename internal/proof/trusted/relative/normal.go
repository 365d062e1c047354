package relative

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
	"molly/internal/spec/obstacle"
)

// This file brings a rule into its normal form, which normal_check.go defines. The steps affect each other, so
// a rule is refused unless their result passes that check.

// rule is a copy of a rule, with the variables that hold times.
type rule struct {
	datalog.Rule
	times   *Times
	binders map[datalog.VarID]Column
	// coverings are the helpers that also get its certain instances; see covered.go.
	coverings []datalog.RelID
}

// newRule finds the variables that only columns of times bind. A variable that also occurs in another
// column is a plain integer, which the rule compares with a time.
func (t *Times) newRule(source *datalog.Rule) *rule {
	r := &rule{Rule: *source, times: t, binders: map[datalog.VarID]Column{}}
	r.Vars, r.Body, r.Head.Args = slices.Clone(r.Vars), slices.Clone(r.Body), slices.Clone(r.Head.Args)
	for i := range r.Body {
		r.Body[i].Atom.Args = slices.Clone(r.Body[i].Atom.Args)
	}
	plain := map[datalog.VarID]bool{}
	r.eachArgument(datalog.Positive, func(term *datalog.Term, c Column) {
		if term.Kind != datalog.Variable {
			return
		}
		plain[term.Var] = plain[term.Var] || !t.isTime(c)
		if _, bound := r.binders[term.Var]; !bound || t.isClock(c) { // a reading is never old
			r.binders[term.Var] = c
		}
	})
	maps.DeleteFunc(r.binders, func(v datalog.VarID, _ Column) bool { return plain[v] })
	return r
}

// eachArgument lets a caller edit the arguments of the atoms of one kind, except for wildcards.
func (r *rule) eachArgument(kind datalog.LiteralKind, edit func(*datalog.Term, Column)) {
	for _, l := range r.Body {
		for i := range l.Atom.Args {
			if l.Kind == kind && l.Atom.Args[i].Kind != datalog.Wildcard {
				edit(&l.Atom.Args[i], Column{Relation: l.Atom.Relation, Index: i})
			}
		}
	}
}

// eachTarget is like eachArgument for the negated atoms and for the head, except for what that counts.
func (r *rule) eachTarget(edit func(*datalog.Term, Column)) {
	r.eachArgument(datalog.Negative, edit)
	for i, h := range r.Head.Args {
		if h.Aggregate != datalog.Count {
			edit(&r.Head.Args[i].Term, Column{Relation: r.Head.Relation, Index: i})
		}
	}
}

// eachSource lists the variables of atoms on which a term depends.
func (r *rule) eachSource(term datalog.Term, yield func(datalog.VarID)) {
	seen := map[datalog.VarID]bool{}
	var visit func(datalog.VarID)
	visit = func(v datalog.VarID) {
		if seen[v] {
			return
		}
		seen[v] = true
		definitions := linear.Definitions(&r.Rule, v)
		if definitions == nil {
			yield(v)
		}
		for _, definition := range definitions {
			definition.Variables(visit)
		}
	}
	term.Variables(visit)
}

func (r *rule) mentionsTime(term datalog.Term) (found bool) {
	r.eachSource(term, func(v datalog.VarID) { found = found || r.isTime(v) })
	return found
}

func (r *rule) comparesTimes(l datalog.Literal) bool {
	return l.Kind == datalog.Comparison && (r.mentionsTime(l.Left) || r.mentionsTime(l.Right))
}

func (r *rule) isTime(v datalog.VarID) bool {
	_, found := r.binders[v]
	return found
}

// isLinear reports whether a form only adds and subtracts times.
func (r *rule) isLinear(f *linear.Form) bool { return !slices.ContainsFunc(f.Others, r.mentionsTime) }

// timesOf returns the times in a linear form, and the sum of their factors.
func (r *rule) timesOf(f *linear.Form) (list []datalog.VarID, weight int64) {
	for _, v := range slices.Sorted(maps.Keys(f.Factors)) {
		if r.isTime(v) {
			list, weight = append(list, v), weight+f.Factors[v]
		}
	}
	return list, weight
}

func (r *rule) newVariable() datalog.Term {
	r.Vars = append(r.Vars, fmt.Sprint("#", len(r.Vars)))
	return variable(datalog.VarID(len(r.Vars) - 1))
}

// normalize returns the normal forms of those rules that have times.
func (t *Times) normalize(ids []int) (list []*rule, _ error) {
	for _, id := range ids {
		r := t.newRule(&t.program.Rules[id])
		reads := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && t.In(l.Atom.Relation) }
		if !t.In(r.Head.Relation) && !slices.ContainsFunc(r.Body, reads) {
			continue
		}
		if slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Atom.At > 0 }) {
			return nil, obstacle.ReadsRound.At(r.Pos)
		}
		r.separateJoins()
		r.anchor()
		if why := cmp.Or(r.abnormality(), r.unfitAggregate()); why != "" {
			return nil, why.At(r.Pos)
		}
		if !r.isSmall() {
			return nil, obstacle.OverflowingTimes.At(r.Pos)
		}
		list = append(list, r)
	}
	return list, nil
}

// separateJoins turns each use of a time in a positive atom, except for its binding, into an equality.
func (r *rule) separateJoins() {
	var equalities []datalog.Literal
	bound := map[datalog.VarID]bool{}
	r.eachArgument(datalog.Positive, func(term *datalog.Term, c Column) {
		binds := term.Kind == datalog.Variable && r.isTime(term.Var) && r.binders[term.Var] == c && !bound[term.Var]
		if binds {
			bound[term.Var] = true
			return
		}
		if !r.times.isTime(c) && !r.mentionsTime(*term) {
			return
		}
		own := r.newVariable()
		if r.times.isTime(c) {
			r.binders[own.Var] = c
		}
		equalities = append(equalities, compare(own, datalog.Equal, *term))
		*term = own
	})
	r.Body = append(r.Body, equalities...)
}

// anchor adds time 0 to the plain integers that stand for times.
func (r *rule) anchor() {
	var zero *datalog.Term
	plusOrigin := func(term datalog.Term) datalog.Term {
		if zero == nil {
			zero = new(r.newVariable())
			r.binders[zero.Var] = Column{Relation: r.times.Origin, Index: 1}
		}
		return apply(term, datalog.Add, *zero)
	}
	r.eachTarget(func(term *datalog.Term, c Column) {
		if f := linear.Of(&r.Rule, *term); r.times.isTime(c) && f != nil && r.isLinear(f) {
			if times, _ := r.timesOf(f); times == nil {
				*term = plusOrigin(*term)
			}
		}
	})
	// An anchored equality no longer defines its variable by a time, which can make a comparison of its multiples
	// linear. So there is a second pass.
	for range 2 {
		for i := range r.Body {
			l := &r.Body[i]
			weight := r.weightOf(*l)
			for ; weight > 0; weight-- {
				l.Right = plusOrigin(l.Right)
			}
			for ; weight < 0; weight++ {
				l.Left = plusOrigin(l.Left)
			}
		}
	}
	if zero != nil {
		r.Body = append(r.Body, holds(r.times.Origin, number(0), *zero))
	}
}

// weightOf returns the sum of the factors of the times in a linear comparison, and 0 for any other premise.
func (r *rule) weightOf(l datalog.Literal) (weight int64) {
	if !r.comparesTimes(l) {
		return 0
	}
	if f := linear.Difference(&r.Rule, l); f != nil && r.isLinear(f) {
		_, weight = r.timesOf(f)
	}
	return weight
}

// unfitAggregate returns why the result of an aggregate does not follow from the images, or "" if all do.
func (r *rule) unfitAggregate() obstacle.Kind {
	aggregates, groupsByTime := 0, false
	for i, h := range r.Head.Args {
		isTime := r.times.isTime(Column{Relation: r.Head.Relation, Index: i})
		switch {
		case h.Aggregate == datalog.NoAggregate:
			groupsByTime = groupsByTime || isTime
		case h.Aggregate == datalog.Sum: // it has a term for each real instance
			return obstacle.SumsWithTimes
		case h.Aggregate == datalog.Count && (isTime || r.mentionsTime(h.Term)):
			return obstacle.CountsTimes
		default:
			aggregates++
		}
	}
	if aggregates > 1 && groupsByTime {
		return obstacle.GroupsByTimes
	}
	return ""
}

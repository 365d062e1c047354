package relative

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/linear"
)

// This file chooses the highest floors that leave few doubts, because each further round of a column multiplies
// its tuples. No proof trusts the choice.

// need asks that the floor of low is at least some rounds below that of high.
type need struct {
	low, high Column
	rounds    int64
}

// present stands for the current round in a need. Its floor is 0.
var present = Column{Relation: datalog.NoRelation}

// chooseFloors grants the needs in order, unless one contradicts those before it. That happens if a rule
// extends a deadline, or compares two times in different ways.
func (t *Times) chooseFloors(rules []*rule, depths map[datalog.RelID]int64) {
	var needs, wishes []need
	for id := range datalog.RelID(len(t.program.Relations)) {
		for i := range t.program.Relations[id].Types {
			if c := (Column{Relation: id, Index: i}); t.isTime(c) {
				needs = append(needs, need{c, present, depths[id]})
			}
		}
	}
	for _, r := range rules {
		forTargets, forNegations := r.targetNeeds()
		forReadings, forPairs := r.comparisonNeeds()
		needs, wishes = slices.Concat(needs, forTargets, forReadings), slices.Concat(wishes, forNegations, forPairs)
	}
	var granted []need
	for _, n := range append(needs, wishes...) {
		n.low, n.high = t.first(n.low), t.first(n.high)
		if !t.isClock(n.low) && t.lower(append(granted, n)) {
			granted = append(granted, n)
		}
	}
}

// lower lowers the floors until they meet some needs. It changes nothing if that does not end.
func (t *Times) lower(needs []need) (met bool) {
	floors := maps.Clone(t.floors)
	for range len(floors) + 1 {
		met = true
		for _, n := range needs {
			if limit := max(floors[n.high]-n.rounds, deepest); floors[n.low] > limit {
				floors[n.low], met = limit, false
			}
		}
		if met {
			t.floors = floors
			return true
		}
	}
	return false
}

// targetNeeds keeps the images in the head and in negated atoms from being vague. A negated atom also
// should not forget a time that its reader still knows.
func (r *rule) targetNeeds() (needs, wishes []need) {
	r.eachTarget(func(term *datalog.Term, c Column) {
		if r.times.isTime(c) {
			f := linear.Of(&r.Rule, *term)
			times, _ := r.timesOf(f)
			needs = append(needs, need{r.binders[times[0]], c, f.Constant + r.durationsIn(f)})
		}
	})
	r.eachArgument(datalog.Negative, func(term *datalog.Term, c Column) {
		if r.times.isTime(c) {
			f := linear.Of(&r.Rule, *term)
			times, _ := r.timesOf(f)
			wishes = append(wishes, need{c, r.binders[times[0]], -f.Constant})
		}
	})
	return needs, wishes
}

// comparisonNeeds lets the comparison of a stored time with a clock have one result for all old values. A
// comparison of two stored times should be in doubt only if both are old.
func (r *rule) comparisonNeeds() (needs, wishes []need) {
	for _, l := range r.Body {
		if !r.comparesTimes(l) {
			continue
		}
		f := linear.Difference(&r.Rule, l)
		stored := r.canBeOld(f)
		if !r.isLinear(f) || len(stored) == 0 {
			continue
		}
		first, sign := r.binders[stored[0]], f.Factors[stored[0]]
		rounds := sign * f.Constant
		if len(stored) > 1 {
			second := r.binders[stored[1]]
			wishes = append(wishes, need{first, second, rounds}, need{second, first, -rounds})
			continue
		}
		if l.Op.Holds(0) != l.Op.Holds(-int(sign)) { // equality differs from all earlier times
			rounds++
		}
		needs = append(needs, need{first, present, rounds + r.durationsIn(f)})
	}
	return needs, wishes
}

// durationsIn estimates the plain variables of a form by the largest constants that their columns can have.
func (r *rule) durationsIn(f *linear.Form) (total int64) {
	terms := slices.Clone(f.Others)
	for v := range f.Factors {
		terms = append(terms, variable(v))
	}
	for _, term := range terms {
		r.eachSource(term, func(v datalog.VarID) {
			if !r.isTime(v) {
				total += r.times.largestValue(&r.Rule, v, map[Column]bool{})
			}
		})
	}
	return total
}

// largestValue follows a variable back through the rules that copy it, to the constants that they state.
func (t *Times) largestValue(r *datalog.Rule, v datalog.VarID, seen map[Column]bool) (largest int64) {
	t.newRule(r).eachArgument(datalog.Positive, func(term *datalog.Term, c Column) {
		if *term != variable(v) || seen[c] {
			return
		}
		seen[c] = true
		for _, f := range slices.Concat(t.program.Facts, t.program.Lasting) {
			if f.Relation == c.Relation {
				largest = max(largest, f.Args[c.Index].Number())
			}
		}
		for i := range t.program.Rules {
			if writer := &t.program.Rules[i]; writer.Head.Relation == c.Relation {
				largest = max(largest, t.largestTerm(writer, writer.Head.Args[c.Index].Term, seen))
			}
		}
	})
	return min(largest, linear.Limit)
}

func (t *Times) largestTerm(r *datalog.Rule, term datalog.Term, seen map[Column]bool) int64 {
	f := linear.Of(r, term)
	if f == nil {
		return 0
	}
	total := f.Constant
	for _, v := range slices.Sorted(maps.Keys(f.Factors)) {
		total += max(f.Factors[v], 0) * t.largestValue(r, v, seen)
	}
	return total
}

package relative

import (
	"slices"

	"molly/dedalus/datalog"
)

// A relation that keeps the max or min of a column has a helper for the values that lose:
//
//	p.beaten(K, V) :- V and W are old or written values of K, V < W;
//	p(K, V)@next :- V is an old or written value of K, notin p.beaten(K, V);
//
// If both values are old, the comparison would be in doubt, and p could lose both. But taking the image
// preserves order, so the image of the winner is the winner of the images. These rules therefore compare the
// images themselves, and p.beaten is the one relation that need not be the image of the real one.
//
// That needs one floor for the relation and its helpers. It fails if the key has a time, which would merge
// several keys, or if several columns are compared.
//
// A value can also lose to a default, which is not stored but derived at each node that is up. If both are old, the
// value that the images keep stands for the default. That is wrong if the default is missing, so the comparison
// is then in doubt.

// extremeColumn returns the one column that a relation, or the relation that it serves, takes the max or min of.
func (t *Times) extremeColumn(id datalog.RelID) (served Column, found bool) {
	p := t.program
	served.Relation, found = p.Lookup(p.SourceName(id))
	if !found {
		return served, false
	}
	r := &p.Relations[served.Relation]
	for slices.Contains(r.Key, served.Index) {
		served.Index++
	}
	sameColumns := slices.Equal(r.Types, p.Relations[id].Types)
	return served, r.Extreme != datalog.NoAggregate && len(r.Key) == r.Arity()-1 && sameColumns
}

// extremeLinks pairs those columns with the same ones of their helpers.
func (t *Times) extremeLinks() (list [][2]Column) {
	candidates := []datalog.Purpose{
		datalog.BeatenHelper, datalog.WriteHelper, datalog.UpdateHelper, datalog.StoredHelper, datalog.CarriedHelper,
	}
	for id := range datalog.RelID(len(t.program.Relations)) {
		if served, found := t.extremeColumn(id); found && slices.Contains(candidates, t.program.Relations[id].Purpose) {
			list = append(list, [2]Column{served, {Relation: id, Index: served.Index}})
		}
	}
	return list
}

// comparesImages reports whether a relation is such a helper for the values that lose.
func (t *Times) comparesImages(id datalog.RelID) bool {
	served, found := t.extremeColumn(id)
	if !found || t.program.Relations[id].Purpose != datalog.BeatenHelper || !t.isTime(served) {
		return false
	}
	for _, index := range t.program.Relations[served.Relation].Key {
		if t.isTime(Column{Relation: id, Index: index}) {
			return false
		}
	}
	return true
}

// contest returns the branches for the comparison in a rule of that helper. One side can be a default, to
// which the normal form has added time 0.
func (r *rule) contest(l datalog.Literal) []branch {
	served, _ := r.times.extremeColumn(r.Head.Relation)
	floor, _ := r.times.Floor(served)
	left, leftBinding := r.image(l.Left, floor)
	right, rightBinding := r.image(l.Right, floor)
	outcomes := []branch{when(certain, compare(left, l.Op, right))}
	if r.readsOrigin(l.Right) {
		bothOld := when(doubtful, compare(left, datalog.LessEqual, number(floor)), compare(right, datalog.Equal, left))
		outcomes = append(outcomes, both([]branch{bothOld}, r.lacksDefault(served.Relation))...)
	}
	return both(both(leftBinding, rightBinding), outcomes)
}

func (r *rule) readsOrigin(term datalog.Term) (found bool) {
	r.eachSource(term, func(v datalog.VarID) {
		found = found || (r.isTime(v) && r.binders[v].Relation == r.times.Origin)
	})
	return found
}

// lacksDefault returns the branches in which a relation may have neither its default nor an earlier value when
// a write takes effect. Either the location is no node that is up, or the round deletes the stored value and the
// node goes down with a relation that outlasts that.
func (r *rule) lacksDefault(served datalog.RelID) []branch {
	p, node := r.times.program, r.Head.Args[0].Term
	list := []branch{when(certain, lacks(p.Member, node, node))}
	survives := p.Relations[served].Ghost || slices.Contains(p.Stable, served)
	writesLater := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && p.Relations[l.Atom.Relation].Purpose == datalog.UpdateHelper
	})
	if !r.times.outages || !survives || !writesLater {
		return list
	}
	for id, helper := range p.Relations {
		if helper.Purpose == datalog.DeleteHelper && helper.For == p.Relations[served].Name {
			list = append(list, when(certain, holds(datalog.RelID(id), node, datalog.Term{Kind: datalog.Wildcard})))
		}
	}
	return list
}

// isContest reports whether a premise is that comparison.
func (r *rule) isContest(l datalog.Literal) bool {
	orders := l.Op == datalog.Less || l.Op == datalog.Greater
	return r.comparesTimes(l) && orders && r.times.comparesImages(r.Head.Relation)
}

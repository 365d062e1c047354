package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// Overdue lists the tuples of a transient relation that violate its declaration if the run ends at
// eot, ordered by time and tuple. The time of each is eot or, if the declaration has a bound, the first round beyond it.
func (r *Run) Overdue(t *datalog.Transient, eot int) (list []datalog.Fact) {
	for _, f := range r.At(t.Overdue, eot) {
		tuple := datalog.Fact{Relation: t.Relation, Args: r.Args(f), Time: eot}
		crashes := func(crash FactID) bool { return r.Args(crash)[1] == tuple.Args[0] }
		if slices.ContainsFunc(r.At(r.program.Crash, eot), crashes) {
			continue
		}
		for t.Bounded && r.holds(t.Overdue, tuple.Time-1, tuple.Args) {
			tuple.Time--
		}
		list = append(list, tuple)
	}
	slices.SortFunc(list, func(a, b datalog.Fact) int {
		if a.Time != b.Time {
			return a.Time - b.Time
		}
		return a.Compare(b)
	})
	return list
}

// Outcomes returns the history at EOT of pre or post, without the tuples that stand for transient relations.
func (r *Run) Outcomes(relation datalog.RelID) []History {
	return slices.DeleteFunc(r.History(relation, r.eot), func(h History) bool {
		return r.program.TransientOf(datalog.Fact{Relation: relation, Args: h.Tuple}) != nil
	})
}

func (r *Run) holds(relation datalog.RelID, time int, args []datalog.Value) bool {
	_, found := r.Find(relation, time, args)
	return found
}

// Unabridged returns the tuples that the rules for a fact would derive with their
// [datalog.Head.Omitted] columns, sorted. An aggregate has the zero Value. The list is empty if the
// rules omit no column.
func (r *Run) Unabridged(f FactID) (list []datalog.Fact) {
	for id := range r.FiringsOf(f) {
		firing := r.Firing(id)
		rule := r.program.Rule(firing.Rule)
		if rule.Head.Omitted == nil || firing.Then != r.Time(f) { // a compact run adds the firings of later rounds
			continue
		}
		vars := make([]datalog.Value, len(rule.Vars))
		for i, literal := range r.rules[firing.Rule].positives {
			for column, value := range r.Args(firing.Premises[i]) {
				if term := rule.Body[literal].Atom.Args[column]; term.Kind == datalog.Variable {
					vars[term.Var] = value
				}
			}
		}
		BindByEqualities(rule, vars)
		tuple := r.Fact(f)
		for _, column := range rule.Head.Omitted {
			var value datalog.Value
			if column.Aggregate == datalog.NoAggregate {
				value, _ = Compute(column.Term, vars)
			}
			tuple.Args = append(tuple.Args, value)
		}
		list = append(list, tuple)
	}
	slices.SortFunc(list, datalog.Fact.Compare)
	return slices.CompactFunc(list, datalog.Fact.Equal)
}

package view

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/cause"
	"molly/viz"
)

// maxCauses limits the automatic marks other than the conflicting tuples.
const maxCauses = 4

// decidingChanges returns the state changes that a cause, which may be nil, blames for a violation.
func (w words) decidingChanges(run *eval.Run, about *cause.Cause) (list []viz.Change) {
	causes := 0
	for _, c := range about.Changes() {
		kind := viz.Added
		if c.Lost && heldSince(run, c.Tuple, c.Time) < c.Time {
			kind = viz.Removed
		} else if c.Missing || c.Lost { // an outage can erase an @next tuple before it first holds
			kind = viz.Missing
		} else {
			c.Time = heldSince(run, c.Tuple, c.Time)
		}
		if run.Program().Relations[c.Tuple.Relation].For != "" || (c.Time == 1 && !c.Conflicting) {
			continue // a generated relation, or initial state
		}
		mark, ok := w.change(run, kind, c.Tuple.Relation, c.Tuple.Args, c.Time)
		if !ok || slices.ContainsFunc(list, sameChange(mark)) || (!c.Conflicting && causes == maxCauses) {
			continue
		}
		mark.Violating = c.Conflicting
		if !c.Conflicting {
			causes++
		}
		list = append(list, mark)
	}
	// Within a round, causes precede the violation.
	rank := map[bool]int{true: 1}
	slices.SortStableFunc(list, func(a, b viz.Change) int {
		return cmp.Or(a.Time-b.Time, rank[a.Violating]-rank[b.Violating], int(b.Kind)-int(a.Kind))
	})
	return list
}

// heldSince returns the start of the interval up to time in which a tuple holds. A cause may name
// a later derivation of a tuple that is derived in every round.
func heldSince(run *eval.Run, tuple datalog.Fact, time int) int {
	same := func(h eval.History) bool { return slices.Equal(h.Tuple, tuple.Args) }
	for time > 1 && slices.ContainsFunc(run.History(tuple.Relation, time-1), same) {
		time--
	}
	return time
}

// relationChanges returns every change of some relations, highlighted as in deciding.
func (w words) relationChanges(run *eval.Run, relations []datalog.RelID, deciding []viz.Change) (list []viz.Change) {
	for _, relation := range slices.Compact(slices.Sorted(slices.Values(relations))) {
		for time := 1; time <= run.EOT(); time++ {
			add := func(kind viz.ChangeKind, tuples [][]datalog.Value) {
				for _, tuple := range tuples {
					if mark, ok := w.change(run, kind, relation, tuple, time); ok {
						i := slices.IndexFunc(deciding, sameChange(mark))
						mark.Violating = i >= 0 && deciding[i].Violating
						list = append(list, mark)
					}
				}
			}
			added, removed := run.Changes(relation, time)
			add(viz.Removed, removed)
			add(viz.Added, added)
		}
	}
	return list
}

// Counterparts returns a run's changes of the tuples that another run marks, for a comparison. A
// conflicting tuple stands for its whole relation at its node.
func Counterparts(run *eval.Run, marked []viz.Change) []viz.Change {
	return words{}.counterparts(run, marked)
}

func (w words) counterparts(run *eval.Run, marked []viz.Change) []viz.Change {
	var relations []datalog.RelID
	for _, m := range marked {
		if id, ok := run.Program().Lookup(m.Relation); ok {
			relations = append(relations, id)
		}
	}
	return slices.DeleteFunc(w.relationChanges(run, relations, nil), func(c viz.Change) bool {
		return !slices.ContainsFunc(marked, func(m viz.Change) bool {
			return m.Node == c.Node &&
				((m.Tuple == c.Tuple && m.Kind == c.Kind) || (m.Violating && m.Relation == c.Relation))
		})
	})
}

func sameChange(a viz.Change) func(viz.Change) bool {
	return func(b viz.Change) bool {
		b.Violating = a.Violating
		return a == b
	}
}

// change labels a tuple without its node. It reports false if the tuple belongs to no node.
func (w words) change(run *eval.Run, kind viz.ChangeKind, r datalog.RelID, tuple []datalog.Value, time int) (viz.Change, bool) {
	at := locationOf(run.Nodes(), tuple)
	if at == noColumn {
		return viz.Change{}, false
	}
	name := run.Program().Relations[r].Name
	w.terse = w.terse || len(tuple) == 1
	return viz.Change{
		Node: tuple[at].Text(), Time: time, Kind: kind, Text: w.tuple(name, tuple, at),
		Relation: name, Tuple: datalog.FormatTuple(name, tuple),
	}, true
}

// decidedAt returns the time from which no message contributes to the violation: that of the last
// conflicting tuple. If the violation involves a missing tuple, all messages until EOT may matter.
func decidedAt(changes []viz.Change, eot int) int {
	last := 0
	for _, c := range changes {
		if c.Violating {
			if c.Kind != viz.Added {
				return eot
			}
			last = max(last, c.Time)
		}
	}
	return cmp.Or(last, eot)
}

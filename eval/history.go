package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// History is a tuple with the times at which it holds, sorted.
type History struct {
	Tuple []datalog.Value
	Times []int
}

// Holds reports whether the tuple holds at a time.
func (h History) Holds(time int) bool {
	_, found := slices.BinarySearch(h.Times, time)
	return found
}

// History lists the tuples that a relation holds at any of the given sorted times, in tuple order. Their
// lists of times can share memory. If rounds share a table, only its changes are read.
func (r *Run) History(relation datalog.RelID, times ...int) (list []History) {
	times = slices.Clone(times)
	tuples := tupleSet{arity: r.program.Relations[relation].Arity()}
	var since []int // by tuple: the index of the time from which it has held, or none
	before := &noTuples
	for i := range len(times) + 1 {
		now, kept := &noTuples, 0
		if i < len(times) {
			now = r.tableAt(relation, times[i])
		}
		if now.extends(before) {
			kept = before.n
		}
		for local := kept; local < before.n; local++ {
			if row := before.row(local); now.find(row) < 0 {
				k := tuples.find(row)
				list[k].add(times[since[k]:i:i])
				since[k] = none
			}
		}
		for local := kept; local < now.n; local++ {
			k, added := tuples.add(now.row(local))
			if added {
				list, since = append(list, History{Tuple: r.decode(now.row(local))}), append(since, none)
			}
			if since[k] == none {
				since[k] = i
			}
		}
		before = now
	}
	slices.SortFunc(list, func(a, b History) int { return datalog.CompareTuples(a.Tuple, b.Tuple) })
	return list
}

// add appends times, and keeps the first list that it gets.
func (h *History) add(times []int) {
	if h.Times == nil {
		h.Times = times
	} else {
		h.Times = append(h.Times, times...)
	}
}

// Kept returns the number of facts with which a relation begins at a time because it has taken over the whole
// table of the previous round, or else 0. Only a compact run does so with tables that can change.
func (r *Run) Kept(relation datalog.RelID, time int) int {
	if before := r.tableAt(relation, time-1); time > 1 && r.tableAt(relation, time).extends(before) {
		return before.n
	}
	return 0
}

// Changes returns the tuples that a relation gained and lost since the previous time, sorted.
func (r *Run) Changes(relation datalog.RelID, time int) (added, gone [][]datalog.Value) {
	before, now := r.tableAt(relation, time-1), r.tableAt(relation, time)
	if time == 1 { // crashes and outages hold at all times, also at 0
		before = &noTuples
	}
	kept := 0
	if now.extends(before) {
		kept = before.n
	}
	extra := func(t, other *table) (list [][]datalog.Value) {
		for local := kept; local < t.n; local++ {
			if other.find(t.row(local)) < 0 {
				list = append(list, r.decode(t.row(local)))
			}
		}
		slices.SortFunc(list, datalog.CompareTuples)
		return list
	}
	return extra(now, before), extra(before, now)
}

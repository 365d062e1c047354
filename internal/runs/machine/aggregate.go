package machine

import (
	"fmt"
	"math/big"
	"slices"

	"molly/dedalus/datalog"
)

// groups splits the bindings of a rule by the columns of its head that are not aggregates. The result
// is valid until the next call.
func (m *Machine) groups(r *rule, bindings *Set) [][][]value {
	rows := m.groupRows[:0]
	for i := range bindings.Len() {
		rows = append(rows, bindings.row(i))
	}
	m.groupRows = rows
	m.setWork += comparedWork * len(rows) * len(r.Head.Args)
	m.grouped = m.grouped[:0]
	order := func(a, b []value) int {
		for i, column := range r.Head.Args {
			if column.Aggregate == datalog.NoAggregate && a[i] != b[i] {
				return int(a[i]) - int(b[i])
			}
		}
		return 0
	}
	slices.SortFunc(rows, order)
	for len(rows) > 0 {
		n := 1
		for n < len(rows) && order(rows[0], rows[n]) == 0 {
			n++
		}
		m.grouped = append(m.grouped, rows[:n])
		rows = rows[n:]
	}
	return m.grouped
}

// aggregate returns the tuples that a rule derives from its bindings.
func (m *Machine) aggregate(r *rule, bindings *Set) *Set {
	key := operation{kind: aggregateOperation, sets: [8]uint32{r.id, bindings.id}}
	slot := m.cache.slot(&key)
	if slot.operation == key {
		return slot.result
	}
	cells := make([]value, 0, 32)
	for _, group := range m.groups(r, bindings) {
		for i := range r.Head.Args {
			cells = append(cells, m.fold(r, i, group))
		}
	}
	result := m.set(len(r.Head.Args), cells)
	if m.err == nil {
		*slot = cached{key, result}
	}
	return result
}

// fold computes one column of the head for a group.
func (m *Machine) fold(r *rule, column int, group [][]value) value {
	function := r.Head.Args[column].Aggregate
	if function == datalog.NoAggregate {
		return group[0][column]
	}
	list := make([]value, 0, 32)
	for _, row := range group {
		list = append(list, row[column])
	}
	switch function {
	case datalog.Min:
		return slices.MinFunc(list, m.compare)
	case datalog.Max:
		return slices.MaxFunc(list, m.compare)
	case datalog.Count:
		slices.Sort(list)
		return value(len(slices.Compact(list)))
	}
	var sum big.Int
	for _, v := range list {
		sum.Add(&sum, big.NewInt(m.get(v).Number()))
	}
	if !sum.IsInt64() {
		m.fail(fmt.Errorf("64-bit integer overflow in the rule at %s", r.Pos.Short()))
	}
	return m.id(datalog.Int(sum.Int64()))
}

// aggregateBounds returns bounds on the result of a rule, given bounds on its bindings.
func (m *Machine) aggregateBounds(r *rule, must, may *Set, ceiling int32) (lower, upper *Set) {
	if may == nil {
		return nil, nil
	}
	low := operation{lowerOperation, ceiling, [8]uint32{r.id, must.key(), may.id}}
	high := operation{upperOperation, ceiling, low.sets}
	if a, b := m.cache.slot(&low), m.cache.slot(&high); a.operation == low && b.operation == high {
		return a.result, b.result
	}
	column := -1
	for i, a := range r.Head.Args {
		if a.Aggregate == datalog.Sum || (a.Aggregate != datalog.NoAggregate && column >= 0) {
			m.fail(errImprecise)
			return nil, nil
		} else if a.Aggregate != datalog.NoAggregate {
			column = i
		}
	}
	var certain, possible []value
	for _, group := range m.groups(r, may) {
		sure := slices.DeleteFunc(slices.Clone(group), func(row []value) bool { return !must.has(row) })
		results := m.possibleResults(r, column, sure, group, value(ceiling))
		for _, v := range results {
			possible = append(possible, group[0]...)
			possible[len(possible)-may.arity+column] = v
		}
		if len(sure) > 0 && len(results) == 1 && results[0] != large {
			certain = append(certain, possible[len(possible)-may.arity:]...)
		}
	}
	lower, upper = m.set(may.arity, certain), m.set(may.arity, possible)
	if m.err == nil {
		*m.cache.slot(&low), *m.cache.slot(&high) = cached{low, lower}, cached{high, upper}
	}
	return lower, upper
}

// possibleResults lists the aggregates of the groups that contain sure and are within all.
func (m *Machine) possibleResults(r *rule, column int, sure, all [][]value, ceiling value) (list []value) {
	function := r.Head.Args[column].Aggregate
	if function == datalog.Count {
		most := value(len(all))
		if slices.ContainsFunc(all, func(row []value) bool { return row[column] == large }) {
			most = ceiling + 1
		}
		if most > maxBound {
			m.fail(errImprecise)
			return nil
		}
		for n := value(max(1, len(sure))); n <= min(most, ceiling); n++ {
			list = append(list, n)
		}
		if most > ceiling {
			list = append(list, large)
		}
		return list
	}
	for _, row := range all {
		v := row[column]
		beats := func(other []value) bool {
			if v == large {
				return function == datalog.Min
			}
			order := m.compare(other[column], v)
			return (order > 0 && function == datalog.Max) || (order < 0 && function == datalog.Min)
		}
		if !slices.ContainsFunc(sure, beats) {
			list = append(list, v)
		}
	}
	return list
}

package datalog

import (
	"maps"
	"slices"
)

// groups collects the possible bindings of an aggregate rule by their other columns.
type groups struct {
	list  [][]member
	index map[string]int
}

// member is a binding. Its head has the aggregated values.
type member struct {
	head []Value
	sure bool
}

func (g *groups) add(r *Rule, values interner, head []Value, sure bool) {
	var key []byte
	for i, a := range r.Head.Args {
		if a.Aggregate == NoAggregate {
			key = values.key(key, head[i:i+1])
		}
	}
	i, known := g.index[string(key)]
	if !known {
		i = len(g.list)
		g.index[string(key)], g.list = i, append(g.list, nil)
	}
	g.list[i] = append(g.list[i], member{slices.Clone(head), sure})
}

// results yields the possible heads of a group. A head is sure if it is the only one and the group is
// never empty.
func (x *possibilities) results(r *Rule, members []member, yield func(head []Value, sure bool)) {
	heads := [][]Value{members[0].head}
	for column, a := range r.Head.Args {
		if a.Aggregate == NoAggregate {
			continue
		}
		var combined [][]Value
		for _, v := range x.outcomes(a.Aggregate, members, column) {
			x.work += storeCost * len(heads)
			if x.exhausted() {
				return
			}
			for _, head := range heads {
				head = slices.Clone(head)
				head[column] = v
				combined = append(combined, head)
			}
		}
		heads = combined
	}
	sure := len(heads) == 1 && slices.ContainsFunc(members, func(m member) bool { return m.sure })
	for _, head := range heads {
		yield(head, sure)
	}
}

// outcomes lists the possible results of one aggregate.
func (x *possibilities) outcomes(aggregate Aggregate, members []member, column int) (list []Value) {
	if aggregate == Sum {
		return x.sums(members, column)
	}
	sure, certain := map[Value]bool{}, 0
	for _, m := range members {
		if v := m.head[column]; !sure[v] {
			sure[v] = m.sure
			if m.sure {
				certain++
			}
		}
	}
	if aggregate == Count {
		for n := max(1, certain); n <= len(sure); n++ {
			list = append(list, Int(int64(n)))
		}
		return list
	}
	list = slices.SortedFunc(maps.Keys(sure), Value.Compare)
	if aggregate == Max {
		slices.Reverse(list)
	}
	if best := slices.IndexFunc(list, func(v Value) bool { return sure[v] }); best >= 0 {
		return list[:best+1]
	}
	return list
}

func (x *possibilities) sums(members []member, column int) (list []Value) {
	sums := []int64{0}
	for _, m := range members {
		x.work += storeCost * len(sums)
		if x.exhausted() {
			return nil
		}
		var next []int64
		if !m.sure {
			next = slices.Clone(sums)
		}
		for _, sum := range sums {
			next = append(next, sum+m.head[column].Number())
		}
		slices.Sort(next)
		sums = slices.Compact(next)
	}
	for _, sum := range sums {
		list = append(list, Int(sum))
	}
	return list
}

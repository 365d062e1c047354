package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/room"
)

// Symbolic aggregates. An aggregate rule's bindings, each with its condition, are grouped by the
// non-aggregate columns. The result depends on which bindings hold, so a group has one row for each
// possible value:
//
//	count   exactly k of the distinct values occur (counter.go)
//	min     this value occurs and no smaller one does; max likewise
//	sum     the reachable sums, computed binding by binding
//
// With several aggregates in a head, each combination of values gets a row. A group has no row in
// scenarios in which none of its bindings holds.

// grouping collects the bindings of the current aggregate rule.
type grouping struct {
	keys     tupleSet
	members  []member
	sizes    []int // the number of bindings in each group
	key, row []valueID
	sorted   []member // the buffers of byGroup
	next     []int
}

// member is one binding: its group, and its value in each aggregate column.
type member struct {
	group   int
	firing  FiringID
	columns int // offset of its values in grouping.row
}

// collect adds a binding of an aggregate rule to the group of its non-aggregate columns.
func (m *machine) collect(r *rule, head []valueID, firing FiringID) {
	g := &m.group
	key := g.key[:0]
	b := member{firing: firing, columns: len(g.row)}
	for c, v := range head {
		if r.Head.Args[c].Aggregate == datalog.NoAggregate {
			key = append(key, v)
		} else {
			g.row = append(g.row, v)
		}
	}
	g.key = key
	g.keys.arity = len(key)
	group, added := g.keys.add(key)
	if added {
		g.sizes = append(g.sizes, 0)
	}
	g.sizes[group]++
	b.group = group
	g.members = append(g.members, b)
}

// aggregate derives the possible result tuples of each group of bindings that the rule's join has
// collected.
func (m *machine) aggregate(r *rule) {
	g := &m.group
	rest := g.byGroup()
	for group, size := range g.sizes {
		if m.err != nil {
			break
		}
		m.deriveGroup(r, g.keys.row(group), rest[:size])
		rest = rest[size:]
	}
	g.keys.reset()
	g.members, g.sizes, g.row = g.members[:0], g.sizes[:0], g.row[:0]
}

// byGroup returns the members sorted by group, and otherwise in their order. It is a counting sort,
// because a comparison sort of millions of bindings takes seconds and cannot be interrupted.
func (g *grouping) byGroup() []member {
	g.next = g.next[:0]
	start := 0
	for _, size := range g.sizes {
		g.next = append(g.next, start)
		start += size
	}
	g.sorted = append(g.sorted[:0], g.members...)
	for _, b := range g.members {
		g.sorted[g.next[b.group]] = b
		g.next[b.group]++
	}
	return g.sorted
}

// choice is a possible value of an aggregate, with its condition.
type choice struct {
	value valueID
	lit   circuit.Lit
}

func (m *machine) deriveGroup(r *rule, key []valueID, members []member) {
	number := int32(len(m.groups))
	first := int32(len(m.bindings))
	for _, b := range members {
		m.bindings = append(room.For(m.bindings, 1), b.firing)
	}
	m.groups = append(room.For(m.groups, 1), groupRecord{
		rule: int32(r.ID), time: int32(m.now), first: first, end: int32(len(m.bindings)),
	})
	var columns [][]choice
	for _, a := range r.Head.Args {
		if a.Aggregate != datalog.NoAggregate {
			columns = append(columns, m.choices(r, a.Aggregate, members, len(columns)))
		}
	}
	time := m.now
	if r.Timing != datalog.Deductive {
		time = m.next
	}
	t := m.table(int(r.Head.Relation), time)
	picked := make([]choice, len(columns))
	var pick func(c int)
	pick = func(c int) {
		if c < len(columns) {
			for _, picked[c] = range columns[c] {
				pick(c + 1)
				if m.err != nil {
					return
				}
			}
			return
		}
		lits := m.lits[:0]
		for _, p := range picked {
			lits = append(lits, p.lit)
		}
		m.lits = lits
		lit := m.circuit.And(lits...)
		m.tick(1)
		if lit == circuit.False || m.err != nil {
			return
		}
		tuple := make([]valueID, 0, len(r.Head.Args))
		k, p := 0, 0
		for _, a := range r.Head.Args {
			if a.Aggregate == datalog.NoAggregate {
				tuple = append(tuple, key[k])
				k++
			} else {
				tuple = append(tuple, picked[p].value)
				p++
			}
		}
		id, _ := m.insert(t, tuple)
		m.rows = append(room.For(m.rows, 1), rowRecord{head: id, group: number, lit: lit, next: m.facts[id].rows})
		m.facts[id].rows = int32(len(m.rows) - 1)
	}
	pick(0)
}

// choices lists the values that one aggregate column of a group can have.
func (m *machine) choices(r *rule, a datalog.Aggregate, members []member, column int) []choice {
	if a == datalog.Sum {
		return m.sums(r, members, column)
	}
	distinct := m.distinct(members, column)
	if a == datalog.Count {
		return m.counts(distinct)
	}
	slices.SortFunc(distinct, func(x, y choice) int {
		c := m.values.list[x.value].Compare(m.values.list[y.value])
		if a == datalog.Max {
			return -c
		}
		return c
	})
	// The values are sorted ascending for min and descending for max, so each is the result if it
	// occurs and no earlier one does.
	none := circuit.True
	var out []choice
	for _, d := range distinct {
		if lit := m.circuit.And(none, d.lit); lit != circuit.False {
			out = append(out, choice{d.value, lit})
		}
		none = m.circuit.And(none, d.lit.Not())
		if none == circuit.False {
			break
		}
	}
	return out
}

// distinct lists an aggregate column's values, each with the condition that a binding has it.
func (m *machine) distinct(members []member, column int) []choice {
	values := tupleSet{arity: 1}
	var lits [][]circuit.Lit // by value; in a run, every binding holds
	for _, b := range members {
		i, added := values.add(m.group.row[b.columns+column:][:1])
		if m.constant {
			continue
		}
		if added {
			lits = append(lits, nil)
		}
		lits[i] = append(lits[i], m.firings[b.firing].lit)
	}
	out := make([]choice, values.n)
	for i, v := range values.cols {
		out[i] = choice{v, circuit.True}
		if !m.constant {
			out[i].lit = m.circuit.Or(lits[i]...)
		}
	}
	return out
}

// counts lists the possible counts. atLeast[j] is the condition that at least j of the uncertain
// values occur.
func (m *machine) counts(distinct []choice) []choice {
	var uncertain []circuit.Lit
	for _, d := range distinct {
		if d.lit != circuit.True {
			uncertain = append(uncertain, d.lit)
		}
	}
	certain := len(distinct) - len(uncertain)
	atLeast := append([]circuit.Lit{circuit.True}, m.unaryCount(uncertain, longestCounter)...)
	if m.err != nil {
		return nil
	}
	var out []choice
	for j := range atLeast {
		exactly := atLeast[j]
		if j+1 < len(atLeast) {
			exactly = m.circuit.And(exactly, atLeast[j+1].Not())
		}
		if certain+j > 0 && exactly != circuit.False {
			out = append(out, choice{m.values.number(int64(certain + j)), exactly})
		}
	}
	return out
}

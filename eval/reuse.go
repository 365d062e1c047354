package eval

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
)

// In a compact run, applying some rules is a function from the tables that they read and write to the
// tables that they write. Each such application remembers its latest arguments and result, and a round with the
// same arguments takes over the result.
//
// Tables only grow, and a fact is created as the last of one table. Wherever it has the same position, it has the
// same predecessors. So the last fact of a table identifies all of its tuples, and comparing the arguments takes no time.

// memo is the latest application of some rules.
type memo struct {
	reads []*datalog.Atom
	heads []int

	key    []FactID // the versions of the arguments; nil before the first application
	result []table  // by head
	fired  int      // the number of its firings
}

func memoOf(rules ...*rule) (o memo) {
	for _, r := range rules {
		o.writes(r.Head.Relation)
		for i := range r.Body {
			if l := &r.Body[i]; l.Kind != datalog.Comparison {
				o.reads = append(o.reads, &l.Atom)
			}
		}
	}
	return o
}

// writes adds a head, unless it is NoRelation.
func (o *memo) writes(id datalog.RelID) {
	if id != datalog.NoRelation && !slices.Contains(o.heads, int(id)) {
		o.heads, o.result = append(o.heads, int(id)), append(o.result, table{})
	}
}

// reuse has the effect of compute, which adds tuples to the heads of o at a time. Those may depend only on
// the tables of o, on the nodes that are down, and on epoch.
func (m *machine) reuse(o *memo, time, epoch int, compute func()) {
	key := m.memoKey(o, time, epoch)
	m.tick(1 + len(key)/16)                                // comparing a version costs far less than a step of a join
	if slices.Equal(key, o.key) && len(m.overflows) == 0 { // an overflow is reported in each round
		m.restore(o, time)
		return
	}
	facts, unchanged := len(m.facts), true
	fired := m.fired()
	compute()
	o.key, o.fired = append(o.key[:0], key...), m.fired()-fired
	for i, head := range o.heads {
		t := m.table(head, time)
		switch {
		case int(t.version()) < facts: // it has no new tuple
		case t.n == o.result[i].n && slices.Equal(t.cols, o.result[i].cols):
			t.borrow(o.result[i]) // the old version lets the readers of the table reuse their results
		default:
			unchanged = false
		}
		o.result[i] = m.share(head, time)
	}
	if unchanged {
		m.facts = m.facts[:facts]
	}
}

// restore gives the heads of o their latest result.
func (m *machine) restore(o *memo, time int) {
	for i, head := range o.heads {
		m.table(head, time).borrow(o.result[i])
	}
	m.compact.spared += o.fired
}

// grown returns the atom whose table has been extended, and its former size, if the arguments of the running
// application differ from those of o in nothing else. Otherwise the atom is nil.
func (m *machine) grown(o *memo) (atom *datalog.Atom, known int) {
	key, changed := m.compact.key, none
	for i := range o.key {
		if key[i] != o.key[i] {
			if changed != none {
				return nil, 0
			}
			changed = i
		}
	}
	read := changed - 1 - len(o.heads)
	if read < 0 || read >= len(o.reads) || o.key[changed] == none {
		return nil, 0
	}
	atom, old := o.reads[read], o.key[changed]
	known = int(m.facts[old].local) + 1
	t := m.tableFor(int(atom.Relation), atom.At)
	if atom.At > 0 || t.n <= known || t.ids[known-1] != old {
		return nil, 0
	}
	return atom, known
}

// memoKey returns the arguments of an application. They are valid until the next call.
func (m *machine) memoKey(o *memo, time, epoch int) []FactID {
	key := append(m.compact.key[:0], FactID(epoch))
	for _, head := range o.heads {
		key = append(key, m.table(head, time).version())
	}
	for _, atom := range o.reads {
		key = append(key, m.tableFor(int(atom.Relation), atom.At).version())
	}
	for _, atom := range o.reads {
		if atom.At > 0 { // in its own round, the table can still grow
			key = append(key, FactID(cmp.Compare(atom.At, m.now)))
		}
	}
	for i := range m.downNow {
		key = append(key, FactID(m.downNow[i]), FactID(m.downNext[i]))
	}
	m.compact.key = key
	return key
}

// version is equal for two tables of a relation only if their tuples are. t may be nil.
func (t *table) version() FactID {
	if t == nil || t.n == 0 {
		return none
	}
	return t.ids[t.n-1]
}

// extends reports whether t is known to begin with the tuples of another table of its relation.
func (t *table) extends(other *table) bool {
	return other.n > 0 && t.n >= other.n && t.ids[other.n-1] == other.version()
}

// share returns a copy of a table that has the same memory, also for the indexes that either builds later.
func (m *machine) share(relation, time int) table {
	t := m.table(relation, time)
	if t.longest == nil && t.n > 0 {
		t.longest = new(t.n)
		t.indexes = append(t.indexes, make([]*index, len(m.indexes[relation])-len(t.indexes))...)
	}
	return *t
}

// borrow gives t the tuples of a result of share.
func (t *table) borrow(shared table) {
	shared.number = t.number
	*t = shared
}

// claim prepares a table that shares its memory for one more tuple. The longest of the copies can append in
// place, because the others ignore the tuples beyond their own. Any other copy needs memory of its own.
func (t *table) claim() {
	if *t.longest == t.n {
		*t.longest++
		return
	}
	t.cols, t.ids = slices.Clone(t.cols), slices.Clone(t.ids)
	t.slots, t.indexes, t.longest = nil, nil, nil
	if t.n > small {
		t.rehash()
	}
}

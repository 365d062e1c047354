package machine

import (
	"math"
	"slices"
	"unsafe"

	"molly/dedalus/datalog"
)

// value is an interned constant. Small natural numbers stand for themselves.
type value int32

const (
	unbound value = math.MinInt32     // a variable without a value, or a wildcard
	large   value = math.MinInt32 + 1 // in upper bounds: some integer above the ceiling
)

// values interns strings and the other integers. Their order depends on earlier calls, so it must
// not affect any result.
type values struct {
	list []datalog.Value
	ids  map[datalog.Value]value
}

func (t *values) id(v datalog.Value) value {
	if n := v.Number(); v.Type() == datalog.Integer && 0 <= n && n <= math.MaxInt32 {
		return value(n)
	}
	id, known := t.ids[v]
	if !known {
		t.list = append(t.list, v)
		id = value(-len(t.list))
		t.ids[v] = id
	}
	return id
}

// get returns the zero Value for unbound and large.
func (t *values) get(v value) datalog.Value {
	switch {
	case v >= 0:
		return datalog.Int(int64(v))
	case v <= large:
		return datalog.Value{}
	}
	return t.list[-v-1]
}

func (t *values) compare(a, b value) int {
	if a >= 0 && b >= 0 {
		return int(a) - int(b)
	}
	return t.get(a).Compare(t.get(b))
}

func (t *values) tuple(row []value) []datalog.Value {
	tuple := make([]datalog.Value, len(row))
	for i, v := range row {
		tuple[i] = t.get(v)
	}
	return tuple
}

// Set is an interned set of tuples, so equal sets of one machine are the same pointer. The empty
// set is nil.
type Set struct {
	id    uint32
	arity int
	size  int
	cells []value // the rows, sorted
}

// Len returns the number of tuples.
func (s *Set) Len() int {
	if s == nil {
		return 0
	}
	return s.size
}

func (s *Set) row(i int) []value { return s.cells[i*s.arity : (i+1)*s.arity] }

// compareAt compares the first columns of the i-th row with a prefix.
func (s *Set) compareAt(i int, prefix []value) int {
	row := s.cells[i*s.arity:]
	for k, v := range prefix {
		if row[k] != v {
			return int(row[k]) - int(v)
		}
	}
	return 0
}

// seek returns the index of the first row from low on that is not less than a prefix.
func (s *Set) seek(low int, prefix []value) int {
	for high := s.Len(); low < high; {
		if middle := (low + high) / 2; s.compareAt(middle, prefix) < 0 {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}

func (s *Set) has(row []value) bool {
	i := s.seek(0, row)
	return i < s.Len() && s.compareAt(i, row) == 0
}

// after returns the index of the next row that differs from the i-th in its first width columns,
// or Len.
func (s *Set) after(i, width int) int {
	switch width {
	case 0:
		return s.size
	case s.arity:
		return i + 1
	}
	prefix := s.row(i)[:width]
	i++
	for i < s.size && s.compareAt(i, prefix) == 0 {
		i++
	}
	return i
}

// nextMatch returns the first row from i on that matches a pattern, or Len. It skips ranges
// of rows, which is fast because the leading columns, such as the node, have few values.
func (m *Machine) nextMatch(s *Set, i int, pattern []value) int {
	var buffer [12]value
rows:
	for i < s.Len() {
		row := s.row(i)
		for k, v := range pattern {
			switch {
			case v == unbound || v == row[k]:
				continue
			case s.size-i < 6:
				i++
			case row[k] < v:
				m.setWork += seekWork
				i = s.seek(i+1, append(append(buffer[:0], row[:k]...), v))
			default: // try the next value of the last free column
				for k >= 0 && (pattern[k] != unbound || row[k] == math.MaxInt32) {
					k--
				}
				if k < 0 {
					return s.size
				}
				m.setWork += seekWork
				i = s.seek(i+1, append(append(buffer[:0], row[:k]...), row[k]+1))
			}
			continue rows
		}
		break
	}
	return i
}

// eachExtra yields the rows of s that t lacks.
func (s *Set) eachExtra(t *Set, yield func(row []value)) {
	k := 0
	for i := 0; s != t && i < s.Len(); i++ {
		row, order := s.row(i), -1
		for ; order < 0 && k < t.Len(); k++ {
			order = t.compareAt(k, row)
		}
		if order > 0 {
			k--
		}
		if order != 0 {
			yield(row)
		}
	}
}

// Extra counts the tuples of s that t lacks.
func (s *Set) Extra(t *Set) (n int) {
	s.eachExtra(t, func([]value) { n++ })
	return n
}

// set interns rows, which can be unsorted and repeated. It does not retain them.
func (m *Machine) set(arity int, cells []value) *Set {
	return m.sortedSet(arity, m.sorted(arity, cells))
}

// sortedSet interns rows that are sorted and distinct.
func (m *Machine) sortedSet(arity int, cells []value) *Set {
	if len(cells) == 0 {
		return nil
	}
	hash := hashOf(cells, arity)
	equal := func(s *Set) bool { return s.arity == arity && bytesOf(s.cells) == bytesOf(cells) }
	if s := m.sets.find(hash, equal); s != nil {
		return s
	}
	s := &Set{uint32(m.forgotten + m.sets.count + 1), arity, len(cells) / arity, slices.Clone(cells)}
	m.sets.add(hash, s)
	m.cells += len(cells)
	m.setWork += newCellWork * len(cells)
	return s
}

// sorted returns the distinct rows in order, possibly in a buffer that the next call overwrites.
func (m *Machine) sorted(arity int, cells []value) []value {
	row := func(i int) []value { return cells[i : i+arity] }
	ordered := true
	for i := arity; ordered && i < len(cells); i += arity {
		ordered = slices.Compare(row(i-arity), row(i)) < 0
	}
	if ordered {
		return cells
	}
	m.order, m.sortedCells = m.order[:0], m.sortedCells[:0]
	for i := 0; i < len(cells); i += arity {
		m.order = append(m.order, i)
	}
	slices.SortFunc(m.order, func(a, b int) int { return slices.Compare(row(a), row(b)) })
	for k, i := range m.order {
		if k == 0 || !slices.Equal(row(i), row(m.order[k-1])) {
			m.sortedCells = append(m.sortedCells, row(i)...)
		}
	}
	return m.sortedCells
}

// bytesOf views a slice as a string, without copying it.
func bytesOf[T value | *Set](list []T) string {
	if len(list) == 0 {
		return ""
	}
	return unsafe.String((*byte)(unsafe.Pointer(&list[0])), len(list)*int(unsafe.Sizeof(list[0])))
}

// Union returns the tuples that are in either set.
func (m *Machine) Union(s, t *Set) *Set {
	if t == nil {
		return s
	}
	return m.union(s, t)
}

// union is Union for a second set that is not empty. It is separate so that Union can be inlined.
func (m *Machine) union(s, t *Set) *Set {
	if s == nil || s == t {
		return t
	}
	key := operation{kind: unionOperation, sets: [8]uint32{s.id, t.id}}
	slot := m.cache.slot(&key)
	if slot.operation != key {
		*slot = cached{key, m.merge(s, t)}
	}
	return slot.result
}

func (m *Machine) merge(s, t *Set) *Set {
	if s.size < t.size {
		s, t = t, s
	}
	m.sortedCells = m.mergeInto(m.sortedCells[:0], s, t)
	if len(m.sortedCells) == len(s.cells) {
		return s
	}
	return m.sortedSet(s.arity, m.sortedCells)
}

// mergeInto writes the sorted rows of two nonempty sets to an empty buffer. It is fastest if t is the smaller.
func (m *Machine) mergeInto(cells []value, s, t *Set) []value {
	copied := 0
	for k := range t.size {
		i := s.seek(copied, t.row(k))
		cells = append(cells, s.cells[copied*s.arity:i*s.arity]...)
		if i == s.size || s.compareAt(i, t.row(k)) != 0 {
			cells = append(cells, t.row(k)...)
		}
		copied = i
	}
	cells = append(cells, s.cells[copied*s.arity:]...)
	m.setWork += len(cells) + seekWork*t.size
	return cells
}

// concatenate returns the union of nonempty sets that each belong to a different node. It reorders
// the list.
func (m *Machine) concatenate(sets []*Set) *Set {
	if len(sets) == 0 {
		return nil
	}
	slices.SortFunc(sets, func(a, b *Set) int { return a.compareAt(0, b.row(0)) })
	m.sortedCells = m.sortedCells[:0]
	for _, s := range sets {
		m.sortedCells = append(m.sortedCells, s.cells...)
	}
	return m.sortedSet(sets[0].arity, m.sortedCells)
}

func (m *Machine) filter(s *Set, keep func(row []value) bool) *Set {
	var cells []value
	for i := range s.Len() {
		if keep(s.row(i)) {
			cells = append(cells, s.row(i)...)
		}
	}
	if s == nil || len(cells) == len(s.cells) {
		return s
	}
	return m.sortedSet(s.arity, cells)
}

func (m *Machine) intersection(s, t *Set) *Set {
	if s == t {
		return s
	}
	return m.filter(s, t.has)
}

// Difference returns the tuples of s that t lacks.
func (m *Machine) Difference(s, t *Set) *Set {
	if s == t {
		return nil
	} else if s == nil || t == nil {
		return s
	}
	key := operation{kind: differenceOperation, sets: [8]uint32{s.id, t.id}}
	slot := m.cache.slot(&key)
	if slot.operation != key {
		m.sortedCells = m.sortedCells[:0]
		s.eachExtra(t, func(row []value) { m.sortedCells = append(m.sortedCells, row...) })
		*slot = cached{key, m.sortedSet(s.arity, m.sortedCells)}
	}
	return slot.result
}

// SetOf interns tuples of one relation.
func (m *Machine) SetOf(tuples ...[]datalog.Value) *Set {
	if len(tuples) == 0 {
		return nil
	}
	cells := m.derived[:0]
	for _, tuple := range tuples {
		for _, v := range tuple {
			cells = append(cells, m.id(v))
		}
	}
	m.derived = cells
	return m.set(len(tuples[0]), cells)
}

// rows returns the rows in the order of their values, which is the same on every machine.
func (m *Machine) rows(s *Set) (rows [][]value) {
	m.setWork += decodedWork * s.Len()
	for i := range s.Len() {
		rows = append(rows, s.row(i))
	}
	slices.SortFunc(rows, func(a, b []value) int { return slices.CompareFunc(a, b, m.compare) })
	return rows
}

// Tuples returns the tuples of a set, sorted.
func (m *Machine) Tuples(s *Set) (tuples [][]datalog.Value) {
	for _, row := range m.rows(s) {
		tuples = append(tuples, m.tuple(row))
	}
	return tuples
}

// matches reports whether a row agrees with the bound columns of a pattern.
func matches(pattern, row []value) bool {
	for i, v := range pattern {
		if v != unbound && v != row[i] {
			return false
		}
	}
	return true
}

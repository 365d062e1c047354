package machine

import (
	"math"
	"slices"
	"sort"
	"unsafe"

	"molly/datalog"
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

func (t *values) intern(tuple []datalog.Value) []value {
	row := make([]value, len(tuple))
	for i, v := range tuple {
		row[i] = t.id(v)
	}
	return row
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

// seek returns the index of the first row that is not less than a prefix.
func (s *Set) seek(prefix []value) int {
	return sort.Search(s.Len(), func(i int) bool {
		return slices.Compare(s.row(i)[:len(prefix)], prefix) >= 0
	})
}

func (s *Set) has(row []value) bool {
	i := s.seek(row)
	return i < s.Len() && slices.Equal(s.row(i), row)
}

// Extra counts the tuples of s that t lacks.
func (s *Set) Extra(t *Set) (n int) {
	if s == t {
		return 0
	}
	for i := range s.Len() {
		if !t.has(s.row(i)) {
			n++
		}
	}
	return n
}

type setKey struct {
	arity int
	cells string
}

// set interns rows, which can be unsorted and repeated. It does not retain them.
func (m *Machine) set(arity int, cells []value) *Set {
	if len(cells) == 0 {
		return nil
	}
	cells = m.sorted(arity, cells)
	if s := m.sets[setKey{arity, bytesOf(cells)}]; s != nil {
		return s
	}
	s := &Set{uint32(len(m.sets) + 1), arity, len(cells) / arity, slices.Clone(cells)}
	m.sets[setKey{arity, bytesOf(s.cells)}] = s
	m.cells += len(cells)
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

// bytesOf views a slice as a map key, without copying it.
func bytesOf[T value | *Set](list []T) string {
	if len(list) == 0 {
		return ""
	}
	return unsafe.String((*byte)(unsafe.Pointer(&list[0])), len(list)*int(unsafe.Sizeof(list[0])))
}

// Union returns the tuples that are in either set.
func (m *Machine) Union(s, t *Set) *Set {
	switch {
	case s == nil:
		return t
	case t == nil, s == t:
		return s
	}
	key := [2]uint32{s.id, t.id}
	union := m.unions[key]
	if union == nil {
		union = m.set(s.arity, slices.Concat(s.cells, t.cells))
		m.unions[key] = union
	}
	return union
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
	return m.set(s.arity, cells)
}

func (m *Machine) intersection(s, t *Set) *Set {
	if s == t {
		return s
	}
	return m.filter(s, t.has)
}

// Difference returns the tuples of s that t lacks.
func (m *Machine) Difference(s, t *Set) *Set {
	return m.filter(s, func(row []value) bool { return !t.has(row) })
}

// SetOf interns tuples of one relation.
func (m *Machine) SetOf(tuples ...[]datalog.Value) *Set {
	if len(tuples) == 0 {
		return nil
	}
	cells := make([]value, 0, len(tuples)*len(tuples[0]))
	for _, tuple := range tuples {
		for _, v := range tuple {
			cells = append(cells, m.id(v))
		}
	}
	return m.set(len(tuples[0]), cells)
}

// rows returns the rows in the order of their values, which is the same on every machine.
func (m *Machine) rows(s *Set) (rows [][]value) {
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

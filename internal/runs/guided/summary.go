package guided

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
)

// absent stands for the largest integer of an empty column.
const absent = math.MinInt64

// digest has all that atoms need from the tuples of an entry.
type digest struct {
	entry   rounds.Entry
	largest []int64 // by column of the relation
	rows    uint64  // a Bloom filter of the tuples, without their location
	atoms   []atom
}

// summary has all that atoms need from the stored relations of one node, or of the ghosts.
type summary struct {
	ghosts  bool
	bag     *rounds.Bag
	digests []*digest // of the bag
	recent  []*digest // by RelID
	// By column: its largest integer in this bag and in the previous one.
	largest, previous []int64
	used              []bool   // by column: it has had an integer in some run
	rows              []uint64 // by relation
	own               atomSet  // the atoms that depend on nothing else
}

func (v *vocabulary) newSummary(ghosts bool) *summary {
	empty := slices.Repeat([]int64{absent}, len(v.columns))
	return &summary{
		ghosts: ghosts, recent: make([]*digest, len(v.relationOf)), rows: make([]uint64, len(v.relations)),
		largest: empty, previous: slices.Clone(empty), used: make([]bool, len(v.columns)),
	}
}

// summarize makes a summary describe a bag, and reports whether it has changed.
func (a *atoms) summarize(s *summary, b *rounds.Bag) bool {
	if s.bag == b {
		return false
	}
	s.bag = b
	a.work += meter.Work(len(b.Entries)) / 2
	digests := make([]*digest, 0, 64)
	for _, entry := range b.Entries {
		if a.relationOf[entry.Relation] == nil {
			continue
		}
		if d := s.recent[entry.Relation]; d == nil || d.entry != entry {
			s.recent[entry.Relation] = a.digestOf(entry)
		}
		digests = append(digests, s.recent[entry.Relation])
	}
	if slices.Equal(digests, s.digests) { // only a timer or a queue has changed
		return false
	}
	s.digests = append(s.digests[:0], digests...)
	a.merge(s)
	if len(digests) > 0 {
		a.addOwn(s)
	}
	return true
}

// merge combines the digests of a summary.
func (a *atoms) merge(s *summary) {
	s.largest, s.previous = s.previous, s.largest
	for i := range s.largest {
		s.largest[i] = absent
	}
	clear(s.rows)
	s.own = atomSet{}
	for _, d := range s.digests {
		r := a.relationOf[d.entry.Relation]
		s.rows[r.index] |= d.rows
		for i, c := range r.columns {
			s.largest[c.index] = max(s.largest[c.index], d.largest[i])
		}
		for _, x := range d.atoms {
			s.own.add(x)
		}
	}
}

// addOwn adds the sizes of the relations, and the values and the order of the integers.
func (a *atoms) addOwn(s *summary) {
	const many = 3
	a.work += meter.Work(len(a.relations)+len(a.columns)+len(a.inner)) / 8
	for i, r := range a.relations {
		if r.ghost == s.ghosts {
			s.own.add(a.atom(&r.size, min(bits.OnesCount64(s.rows[i]), many), r.core))
		}
	}
	for i, n := range s.largest {
		if c := a.columns[i]; n != absent {
			s.used[i] = true
			s.own.add(a.atom(&c.value, int(min(max(n, 0), c.ceiling)), c.core))
		}
	}
	for i := range a.inner {
		c := &a.inner[i]
		left, right := s.largest[c.left], s.largest[c.right]
		if left != absent && right != absent {
			s.own.add(a.atom(&c.order, 1+cmp.Compare(left, right), c.core))
		}
	}
}

// maxDigests bounds the memory of a cache.
const maxDigests = 1 << 15

func (a *atoms) digestOf(entry rounds.Entry) *digest {
	if d := a.digests[entry]; d != nil {
		return d
	}
	if len(a.digests) == maxDigests {
		clear(a.digests)
	}
	columns, tuples := a.relationOf[entry.Relation].columns, a.engine.Tuples(entry)
	a.work += meter.Work(8 + len(tuples)*len(columns))
	d := &digest{entry: entry, largest: slices.Repeat([]int64{absent}, len(columns))}
	var found atomSet
	for _, tuple := range tuples {
		var hash uint64
		for i, c := range columns {
			v := tuple[c.position]
			hash = mixValue(hash, v)
			if v != tuples[0][c.position] {
				found.add(a.atom(&c.several, 1, c.core))
			}
			if c.domain >= 0 {
				d.largest[i] = max(d.largest[i], v.Number())
			} else {
				found.add(a.stringAtom(c, v, tuple[0]))
			}
		}
		d.rows |= 1 << (hash % 64)
	}
	d.atoms = found.appendTo(nil)
	a.digests[entry] = d
	return d
}

func (a *atoms) stringAtom(c *column, v, location datalog.Value) atom {
	switch {
	case v == location:
		return a.atom(&c.value, 1, c.core)
	case !a.keywords[v]:
		return a.atom(&c.value, 0, c.core)
	case c.keywords[v] == nil:
		c.keywords[v] = &feature{}
	}
	return a.atom(c.keywords[v], 1, c.core)
}

func mixValue(hash uint64, v datalog.Value) uint64 {
	for _, letter := range []byte(v.Text()) {
		hash = rounds.Mix(hash, uint64(letter))
	}
	return rounds.Mix(hash, uint64(v.Number()))
}

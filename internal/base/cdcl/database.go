package cdcl

import (
	"cmp"
	"slices"
)

// A clause is an offset into the arena. Its header is followed by its literals, of which the
// first two are watched.
type clause uint32

// Header words, after the number of literals.
const (
	glueWord   = 1 + iota // literal block distance; 0 for a problem clause
	usedWord              // reductions that the clause will survive without being used
	lemmaWord             // its number in the proof; 0 for a problem clause
	headerSize            // words before the literals
)

const deleted = 1 << 31 // in the glue word

type watch struct {
	blocker lit // if it is true, the clause need not be read
	clause  clause
}

// A watchList is a range of the pool. Slices would cost an allocation per literal, and the garbage
// collector would have to scan them.
type watchList struct{ start, size, capacity uint32 }

// database stores the clauses.
type database struct {
	arena   []uint32
	watches []watchList // two per literal
	pool    []watch
	lemmas  []clause // learned clauses that may be deleted
}

func (d *database) literals(c clause) []lit {
	return d.arena[c+headerSize : c+headerSize+clause(d.arena[c])]
}

// binaries and longer number the two watch lists of a literal.
func binaries(l lit) uint32 { return 2 * l }
func longer(l lit) uint32   { return 2*l + 1 }

// listsOf returns the watch lists that hold a clause.
func listsOf(lits []lit) (first, second uint32) {
	if len(lits) == 2 {
		return binaries(lits[0]), binaries(lits[1])
	}
	return longer(lits[0]), longer(lits[1])
}

func (d *database) list(number uint32) []watch {
	list := &d.watches[number]
	return d.pool[list.start : list.start+list.size]
}

func (d *database) watch(number uint32, w watch) {
	list := &d.watches[number]
	if list.size == list.capacity {
		start := len(d.pool)
		list.capacity = max(2, 2*list.capacity)
		d.pool = room(d.pool, int(list.capacity))[:start+int(list.capacity)]
		copy(d.pool[start:], d.pool[list.start:list.start+list.size])
		list.start = uint32(start)
	}
	d.pool[list.start+list.size] = w
	list.size++
}

// store adds a clause of at least two literals.
func (d *database) store(lits []lit, glue, lemma uint32) clause {
	c := clause(len(d.arena))
	if c >= 1<<31 {
		panic("cdcl: more than 8 GiB of clauses")
	}
	d.arena = append(room(d.arena, headerSize+len(lits)), uint32(len(lits)), glue, 1, lemma)
	d.arena = append(d.arena, lits...)
	d.attach(c)
	return c
}

func (d *database) attach(c clause) {
	lits := d.literals(c)
	if len(lits) > 2 && d.arena[c+glueWord] > coreGlue {
		d.lemmas = append(d.lemmas, c)
	}
	first, second := listsOf(lits)
	d.watch(first, watch{lits[1], c})
	d.watch(second, watch{lits[0], c})
}

// Learned clauses up to coreGlue stay forever; those up to usefulGlue stay longer than the rest.
const (
	coreGlue   = 2
	usefulGlue = 6
)

// reduce deletes most learned clauses that were not used recently. It runs at level 0, after
// propagation.
func (s *Solver) reduce() {
	idle := s.lemmas[:0]
	for _, c := range s.lemmas {
		if s.arena[c+usedWord] > 0 {
			s.arena[c+usedWord]--
		} else if s.arena[c+glueWord] > coreGlue {
			idle = append(idle, c)
		}
	}
	slices.SortFunc(idle, func(a, b clause) int {
		return cmp.Or(cmp.Compare(s.arena[b+glueWord], s.arena[a+glueWord]),
			cmp.Compare(s.arena[b], s.arena[a]), cmp.Compare(a, b))
	})
	for _, c := range idle[:len(idle)*3/4] {
		s.arena[c+glueWord] = deleted
	}
	s.compact()
	s.reductions++
	s.nextReduce = s.conflicts + firstReduce + reduceStep*s.reductions
}

// compact drops deleted and satisfied clauses and false literals, and rebuilds the watches.
func (s *Solver) compact() {
	clear(s.watches)
	end := clause(1)
	for c := clause(1); int(c) < len(s.arena); {
		from, lits := c, s.literals(c)
		c += headerSize + clause(len(lits))
		if s.arena[from+glueWord] == deleted ||
			slices.ContainsFunc(lits, func(l lit) bool { return s.value[l] > 0 }) {
			continue
		}
		lits = slices.DeleteFunc(lits, func(l lit) bool { return s.value[l] < 0 })
		s.arena[from] = uint32(len(lits))
		first, second := listsOf(lits)
		s.watches[first].capacity++
		s.watches[second].capacity++
		end += clause(copy(s.arena[end:], s.arena[from:from+headerSize+clause(len(lits))]))
	}
	s.arena, s.lemmas = s.arena[:end], s.lemmas[:0]
	total := uint32(0)
	for l := range s.watches {
		list := &s.watches[l]
		list.start, list.capacity = total, list.capacity+list.capacity/4+1
		total += list.capacity
	}
	s.pool = slices.Grow(s.pool[:0], int(total))[:total]
	for c := clause(1); c < end; c += headerSize + clause(s.arena[c]) {
		s.attach(c)
	}
}

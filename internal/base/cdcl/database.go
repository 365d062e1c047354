package cdcl

import (
	"cmp"
	"slices"

	"molly/internal/base/room"
)

// A clause of three or more literals is an offset into the arena. Its header is followed by its
// literals, of which the first two are watched.
type clause uint32

// Header words, after the number of literals.
const (
	glueWord   = 1 + iota // literal block distance; 0 for a problem clause
	usedWord              // reductions that the clause will survive without being used
	lemmaWord             // its number in the proof; 0 for a problem clause
	headerSize            // words before the literals
)

const deleted = 1 << 31 // in the glue word

// binary stands for every clause of two literals. As a conflict, it has its literals in the arena.
const (
	binary      clause = 1
	firstClause        = binary + headerSize + 2
)

// database stores the clauses.
type database struct {
	watches
	arena      []uint32
	lemmas     []clause // learned clauses that may be deleted
	spare      []uint32 // the previous pool, for the next compaction
	prefetched uint32   // keeps the compiler from dropping the reads of prefetch
}

func (d *database) literals(c clause) []lit {
	return d.arena[c+headerSize : c+headerSize+clause(d.arena[c])]
}

func (s *Solver) binaryConflict(a, b lit) clause {
	s.arena[binary+lemmaWord] = s.proof.lemmaOf(a, b)
	s.arena[binary+headerSize], s.arena[binary+headerSize+1] = a, b
	return binary
}

// store adds a clause of at least two literals.
func (s *Solver) store(lits []lit, glue, lemma uint32) clause {
	if len(lits) == 2 {
		s.addBinary(lits[0], lits[1])
		s.addBinary(lits[1], lits[0])
		s.proof.noteBinary(lits[0], lits[1], lemma)
		return binary
	}
	c := clause(len(s.arena))
	if c >= 1<<31 {
		panic("cdcl: more than 8 GiB of clauses")
	}
	s.arena = append(room.For(s.arena, headerSize+len(lits)), uint32(len(lits)), glue, 1, lemma)
	s.arena = append(s.arena, lits...)
	s.attach(c)
	return c
}

func (d *database) attach(c clause) {
	lits := d.literals(c)
	if d.arena[c+glueWord] > coreGlue {
		d.lemmas = append(d.lemmas, c)
	}
	d.watch(lits[0], lits[1], c)
	d.watch(lits[1], lits[0], c)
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
	watched := make([]uint32, len(s.blocks))
	end := firstClause
	for c := firstClause; int(c) < len(s.arena); {
		from, lits := c, s.literals(c)
		c += headerSize + clause(len(lits))
		if s.arena[from+glueWord] == deleted ||
			slices.ContainsFunc(lits, func(l lit) bool { return s.value[l] > 0 }) {
			continue
		}
		lits = slices.DeleteFunc(lits, func(l lit) bool { return s.value[l] < 0 })
		if len(lits) == 2 {
			s.store(lits, 0, s.arena[from+lemmaWord])
			continue
		}
		s.arena[from] = uint32(len(lits))
		watched[lits[0]]++
		watched[lits[1]]++
		end += clause(copy(s.arena[end:], s.arena[from:from+headerSize+clause(len(lits))]))
	}
	s.arena, s.lemmas = s.arena[:end], s.lemmas[:0]
	old := s.watches // shares blocks, whose entries are read before they are replaced
	s.pool, s.spare = emptyPool(s.spare), s.pool
	for l := range lit(len(s.blocks)) {
		open := old.binaries(l)
		s.blocks[l] = emptyBlock
		if s.value[l] != 0 {
			continue
		}
		open = slices.DeleteFunc(open, func(other lit) bool { return s.value[other] != 0 })
		size := uint32(len(open))
		at := s.allocate(size+size/8+1, 2*(watched[l]+watched[l]/4+1))
		copy(s.pool[at-size:], open)
		s.blocks[l], s.pool[at+binarySize] = at, size
	}
	for c := firstClause; c < end; c += headerSize + clause(s.arena[c]) {
		s.attach(c)
	}
}

package cdcl

import "slices"

// lookahead is the number of literals whose blocks propagate loads in one batch.
const lookahead = 16

// propagate assigns all implied literals. It returns a falsified clause, or 0.
func (s *Solver) propagate() (conflict clause) {
	value, loaded := s.value, s.head
	for ; s.head < len(s.trail) && conflict == 0; s.head++ {
		if s.head >= loaded {
			loaded = min(s.head+lookahead, len(s.trail))
			s.prefetch(s.trail[s.head:loaded])
		}
		falsified := s.trail[s.head] ^ 1
		at := s.blocks[falsified]
		implied := s.pool[at-s.pool[at+binarySize] : at]
		s.work += int64(1 + len(implied)/8)
		for _, l := range slices.Backward(implied) {
			if value[l] == 0 {
				s.assign(l, binary, falsified)
			} else if value[l] < 0 {
				return s.binaryConflict(l, falsified)
			}
		}
		if s.pool[at+watchSize] > 0 {
			conflict = s.propagateLonger(falsified, at)
		}
	}
	return conflict
}

// prefetch reads the blocks of the negated literals, so that their cache misses overlap.
func (s *Solver) prefetch(lits []lit) {
	blocks, pool, sum := s.blocks, s.pool, uint32(0)
	for _, l := range lits {
		at := blocks[l^1]
		sum += pool[at-2] + pool[at+blockHeader+1]
	}
	s.prefetched = sum
}

// propagateLonger visits the clauses of three or more literals that watch a false literal, whose
// block is at the given offset.
func (s *Solver) propagateLonger(falsified lit, at uint32) (conflict clause) {
	value, kept := s.value, 0
	list := s.pool[at+blockHeader:][:s.pool[at+watchSize]]
	s.work += int64(len(list) / 16)
	for i := 0; i+1 < len(list); i += 2 {
		blocker, c := list[i], clause(list[i+1])
		list[kept], list[kept+1] = blocker, uint32(c)
		kept += 2
		if value[blocker] > 0 {
			continue
		}
		s.work++
		lits := s.literals(c)
		other := lits[0] ^ lits[1] ^ falsified
		if value[other] > 0 {
			list[kept-2] = other
			continue
		}
		k := 2
		for k < len(lits) && value[lits[k]] < 0 {
			k++
		}
		switch {
		case k < len(lits) && value[lits[k]] > 0:
			list[kept-2] = lits[k]
		case k < len(lits):
			lits[0], lits[1], lits[k] = other, lits[k], falsified
			s.watch(lits[1], other, c)
			list = s.pool[at+blockHeader:][:len(list)] // the pool may have moved
			kept -= 2
		case value[other] == 0:
			s.assign(other, c, 0)
		default:
			s.pool[at+watchSize] = uint32(kept + copy(list[kept:], list[i+2:]))
			return c
		}
	}
	s.pool[at+watchSize] = uint32(kept)
	return 0
}

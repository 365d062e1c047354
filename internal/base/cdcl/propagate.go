package cdcl

// propagate assigns all implied literals. It returns a falsified clause, or 0.
func (s *Solver) propagate() (conflict clause) {
	for value := s.value; s.head < len(s.trail) && conflict == 0; s.head++ {
		falsified := s.trail[s.head] ^ 1
		list := s.list(binaries(falsified))
		s.work += int64(1 + len(list)/8)
		for _, w := range list {
			if v := value[w.blocker]; v == 0 {
				s.assign(w.blocker, w.clause)
			} else if v < 0 {
				return w.clause
			}
		}
		if s.watches[longer(falsified)].size > 0 {
			conflict = s.propagateLonger(falsified)
		}
	}
	return conflict
}

// propagateLonger visits the clauses of three or more literals that watch a false literal.
func (s *Solver) propagateLonger(falsified lit) (conflict clause) {
	value, list, kept := s.value, s.list(longer(falsified)), 0
	s.work += int64(len(list) / 8)
	for i := 0; i < len(list); i++ {
		w := list[i]
		list[kept] = w
		kept++
		if value[w.blocker] > 0 {
			continue
		}
		s.work++
		lits := s.literals(w.clause)
		other := lits[0] ^ lits[1] ^ falsified
		if value[other] > 0 {
			list[kept-1].blocker = other
			continue
		}
		k := 2
		for k < len(lits) && value[lits[k]] < 0 {
			k++
		}
		switch {
		case k < len(lits) && value[lits[k]] > 0:
			list[kept-1].blocker = lits[k]
		case k < len(lits):
			lits[0], lits[1], lits[k] = other, lits[k], falsified
			s.watch(longer(lits[1]), watch{other, w.clause})
			list = s.list(longer(falsified)) // the pool may have moved
			kept--
		case value[other] == 0:
			s.assign(other, w.clause)
		default:
			s.watches[longer(falsified)].size = uint32(kept + copy(list[kept:], list[i+1:]))
			return w.clause
		}
	}
	s.watches[longer(falsified)].size = uint32(kept)
	return 0
}

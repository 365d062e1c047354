package cdcl

// analysis is the scratch space of conflict analysis.
type analysis struct {
	marks   []uint8  // by variable
	marked  []uint32 // variables whose mark must be cleared
	learned []lit
	stamps  []int64 // by level: equal to stamp if the level occurs in the current clause
	stamp   int64
	visits  []int64 // by variable: equal to visit if implicationPoint has reached it
	visit   int64
}

// Marks of variables.
const (
	implied   = 1 + iota // in the learned clause, or implied by its negation
	necessary            // known not to be implied
)

func (s *Solver) mark(v uint32, mark uint8) {
	s.marks[v] = mark
	s.marked = append(s.marked, v)
}

func (s *Solver) unmark() {
	for _, v := range s.marked {
		s.marks[v] = 0
	}
	s.marked = s.marked[:0]
}

// learn derives the first-UIP clause of a conflict, jumps back and asserts it. It returns the
// clause's glue.
func (s *Solver) learn(conflict clause) uint32 {
	learned := s.resolve(conflict)
	s.glue(learned) // stamps the levels for redundant
	kept := learned[:1]
	for _, l := range learned[1:] {
		if !s.redundant(l>>1, 0) {
			kept = append(kept, l)
		}
	}
	kept = s.shrink(kept)
	s.bump(kept)
	s.analyzed += int64(len(s.marked))
	s.unmark()
	glue, level := max(1, s.glue(kept)-1), int32(0)
	if len(kept) > 1 {
		level = s.vars[kept[1]>>1].level
	}
	s.backtrack(int(level))
	if lemma := s.proof.derive(kept); len(kept) > 1 {
		s.assign(kept[0], s.store(kept, glue, lemma), kept[1])
	} else {
		s.assign(kept[0], 0, 0)
	}
	return glue
}

// markAntecedents marks the variables that forced the literals of a learned clause, so that they
// are bumped too (Liang et al., "Learning Rate Based Branching Heuristic for SAT Solvers", 2016).
func (s *Solver) markAntecedents(learned []lit) {
	for _, l := range learned {
		if s.vars[l>>1].reason == 0 {
			continue
		}
		for _, a := range s.antecedents(l >> 1) {
			if v := a >> 1; s.marks[v] == 0 && s.vars[v].level > 0 {
				s.mark(v, implied)
			}
		}
	}
}

// resolve returns the first-UIP clause, with the asserting literal first.
func (s *Solver) resolve(c clause) []lit {
	s.learned = append(s.learned[:0], 0)
	level, open, at := int32(len(s.levels)), 0, len(s.trail)
	s.recordConflict(c)
	for lits := s.literals(c); ; {
		s.use(c)
		for _, l := range lits {
			if v := l >> 1; s.marks[v] == 0 && s.vars[v].level > 0 {
				s.mark(v, implied)
				if s.vars[v].level == level {
					open++
				} else {
					s.learned = append(s.learned, l)
				}
			}
		}
		for at--; s.marks[s.trail[at]>>1] == 0; at-- {
		}
		open--
		if open == 0 {
			s.learned[0] = s.trail[at] ^ 1
			return s.learned
		}
		v := s.trail[at] >> 1
		c, lits = s.vars[v].reason, s.antecedents(v)
		s.recordReason(v)
	}
}

// use protects a clause that took part in a conflict from the next reduction.
func (s *Solver) use(c clause) {
	if glue := s.arena[c+glueWord]; glue > coreGlue {
		glue = min(glue, s.glue(s.literals(c)))
		s.arena[c+glueWord], s.arena[c+usedWord] = glue, 1
		if glue <= usefulGlue {
			s.arena[c+usedWord] = 2
		}
	}
}

// glue counts the decision levels among assigned literals.
func (s *Solver) glue(lits []lit) (n uint32) {
	for len(s.stamps) <= len(s.levels) {
		s.stamps = append(s.stamps, 0)
	}
	s.stamp++
	for _, l := range lits {
		if level := s.vars[l>>1].level; s.stamps[level] != s.stamp {
			s.stamps[level] = s.stamp
			n++
		}
	}
	return n
}

// redundant reports whether the other literals of the learned clause imply v's assignment.
func (s *Solver) redundant(v uint32, depth int) bool {
	const maxDepth = 200
	if s.vars[v].reason == 0 || depth > maxDepth || s.stamps[s.vars[v].level] != s.stamp {
		return false
	}
	for _, l := range s.antecedents(v) {
		u := l >> 1
		switch {
		case u == v || s.marks[u] == implied || s.vars[u].level == 0:
		case s.marks[u] == necessary:
			return false
		case s.redundant(u, depth+1):
			s.mark(u, implied)
		default:
			s.mark(u, necessary)
			return false
		}
	}
	s.recordReason(v)
	return true
}

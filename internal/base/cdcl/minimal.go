package cdcl

import "context"

// minimization has the decisions of a call of Minimize, which precede all others.
type minimization struct {
	unwanted []uint32
	refused  int // how many of them are known to be assigned
}

// Minimize replaces the model of the last query by one in which a minimal subset of the true ones
// among some variables stays true. Earlier variables become false first. The error is the context's.
func (s *Solver) Minimize(ctx context.Context, variables []Literal) error {
	// The false variables come first, because they cannot cause a conflict.
	for _, value := range []bool{false, true} {
		for _, v := range variables {
			if s.Holds(v) == value {
				s.unwanted = append(s.unwanted, uint32(v))
			}
		}
	}
	s.backtrack(len(s.assumed))
	_, err := s.search(ctx, Unlimited)
	s.minimization = minimization{unwanted: s.unwanted[:0]}
	return err
}

// nextUnwanted returns an unassigned variable that should be false, or 0.
func (s *Solver) nextUnwanted() uint32 {
	for ; s.refused < len(s.unwanted); s.refused++ {
		if v := s.unwanted[s.refused]; s.value[v<<1] == 0 {
			s.phase[v] = 1
			return v
		}
	}
	return 0
}

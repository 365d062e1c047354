package cdcl

import (
	"context"
	"errors"
)

// Derive tries to prove a clause within a budget, and keeps it if it succeeds. The search starts
// with the variables of focus. The error is the context's.
func (s *Solver) Derive(ctx context.Context, budget int64, lemma, focus []Literal) error {
	negated := make([]Literal, len(lemma))
	for i, l := range lemma {
		negated[i] = -l
		if s.Holds(l) && s.vars[internal(l)>>1].level == 0 {
			return nil
		}
	}
	s.Refocus()
	s.focus = focus
	sat, err := s.Solve(ctx, budget, negated...)
	s.focus = nil
	if errors.Is(err, ErrBudget) {
		return nil
	}
	if !sat && err == nil {
		s.KeepCore()
	}
	return err
}

// KeepCore adds the clause that the assumptions of the last query, which was unsatisfiable, do not
// all hold. It does nothing, and reports false, if propagation alone showed that.
func (s *Solver) KeepCore() bool {
	level := len(s.levels)
	failed := level < len(s.assumed) && s.value[s.assumed[level]] < 0
	if !failed || s.refuted || s.conflicts == s.lastSolve {
		return false
	}
	if lits := s.refutation(); len(lits) > 1 { // watching the two latest literals keeps the trail valid
		s.store(lits, 1, s.proof.derive(lits))
	}
	s.lastSolve = s.conflicts
	return true
}

// Core returns the assumptions that made the last query unsatisfiable.
func (s *Solver) Core() (core []Literal) {
	if s.refuted {
		return nil
	}
	for _, l := range s.refutation() {
		core = append(core, Literal(l>>1)*(2*Literal(l&1)-1))
	}
	return core
}

// refutation returns the clause that the next assumption, which is false, contradicts the
// assumptions that imply this. The negation of that assumption comes first.
func (s *Solver) refutation() []lit {
	lits := []lit{s.assumed[len(s.levels)] ^ 1}
	s.mark(lits[0]>>1, implied)
	for i := 0; i < len(s.marked); i++ {
		v := s.marked[i]
		switch at := s.vars[v]; {
		case at.level == 0:
		case at.reason == 0:
			lits = append(lits, s.assumed[at.level-1]^1)
		default:
			s.recordReason(v)
			for _, l := range s.antecedents(v) {
				if s.marks[l>>1] == 0 {
					s.mark(l>>1, implied)
				}
			}
		}
	}
	s.unmark()
	return lits
}

// choose returns the next decision variable, or 0 if all are assigned.
func (s *Solver) choose() uint32 {
	if v := s.nextUnwanted(); v != 0 {
		return v
	}
	if s.patience > 0 {
		return s.nextInQueue()
	}
	if s.focus != nil {
		for _, l := range s.focus {
			if v := internal(l) >> 1; s.value[v<<1] == 0 {
				s.order.promote(v)
			}
		}
		s.focus = nil
	}
	return s.order.best(s.value)
}

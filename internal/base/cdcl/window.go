package cdcl

import (
	"context"
	"errors"
	"slices"
)

// A window restricts one query to a few variables, like [Solver.Restrict]. It keeps a second copy of the
// values, in which every variable that is not fixed is masked, so opening it costs only its size.
type window struct {
	masked []int8
	synced int // how much of the level 0 trail masked has
}

// windowConflicts replaces queueConflicts in a window.
const windowConflicts = 32

// deriveWithin tries to prove a clause from the clauses whose unfixed variables are all listed, and keeps it if it
// succeeds. The list must cover the clause, and is the first order of decisions. The error is the context's.
//
// It must not call Refocus, because the queue never rescales the heap's increment, which would overflow.
func (s *Solver) deriveWithin(ctx context.Context, budget int64, clause []lit, variables []Literal) (proved bool, err error) {
	if s.conflicts >= s.nextReduce {
		s.reduce()
	}
	unmasked := s.openWindow(variables)
	negated := make([]Literal, len(clause))
	for i, l := range clause {
		negated[i] = -external(l)
	}
	sat, err := s.Solve(ctx, budget, negated...)
	proved = !sat && err == nil
	if proved && !s.refuted {
		// Even if propagation alone has proved the clause, a later window may lack that path.
		if lits := s.refutation(); len(lits) > 1 {
			s.store(lits, 1, s.proof.derive(lits))
		}
	}
	s.closeWindow(variables, unmasked)
	s.settle()
	if errors.Is(err, ErrBudget) {
		return false, nil
	}
	return proved, err
}

// openWindow masks all but the listed and the fixed variables, and returns the values without the mask.
// The solver must be settled.
func (s *Solver) openWindow(variables []Literal) (unmasked []int8) {
	for len(s.masked) < len(s.value) {
		s.masked = append(s.masked, 1)
	}
	for _, l := range s.trail[s.synced:] {
		s.masked[l], s.masked[l^1] = 1, -1
	}
	s.synced, unmasked = len(s.trail), s.value
	for _, v := range variables {
		l := internal(v)
		s.masked[l], s.masked[l^1] = unmasked[l], unmasked[l^1]
	}
	recent := slices.Delete(s.recent, 0, max(0, len(s.recent)-queueMemory))
	s.queue = queue{patience: windowConflicts, listed: variables, recent: recent}
	s.value, s.restricted, s.assumed = s.masked, true, s.assumed[:0]
	return unmasked
}

// closeWindow undoes openWindow. The new units must be propagated again, because they have not reached
// the masked clauses.
func (s *Solver) closeWindow(variables []Literal, unmasked []int8) {
	s.backtrack(0)
	for _, v := range variables {
		if l := internal(v); s.masked[l] == 0 {
			s.masked[l], s.masked[l^1] = 1, 1
		}
	}
	for _, l := range s.trail[s.synced:] {
		unmasked[l], unmasked[l^1] = 1, -1
	}
	s.value, s.restricted, s.head, s.patience = unmasked, false, s.synced, 0
}

// settle propagates the units of a proving solver.
func (s *Solver) settle() {
	s.backtrack(0)
	if !s.refuted {
		conflict := s.propagate()
		s.proveUnits(conflict)
		s.refuted = conflict != 0
	}
}

// restoreOrder makes the variables that windows have masked available for decisions again.
func (s *Solver) restoreOrder() {
	s.backtrack(0)
	for v := range uint32(len(s.vars)) {
		s.order.restore(v)
	}
}

// Package cdcl is an incremental SAT solver with conflict-driven clause learning.
//
// Molly needs three features that gini and gophersat do not offer together: assumptions on a live
// instance, a work budget that does not depend on the clock, and trimmed DRUP proofs. The design
// is the usual one; see "Conflict-Driven Clause Learning SAT Solvers" in the Handbook of
// Satisfiability. The same calls in the same order give the same results.
package cdcl

import "molly/internal/base/room"

// A Literal is a variable, numbered from 1, or its negation, as in DIMACS.
type Literal = int32

// lit is twice the variable, plus one if negated.
type lit = uint32

func internal(l Literal) lit {
	if l < 0 {
		return lit(-l)<<1 | 1
	}
	return lit(l) << 1
}

func external(l lit) Literal { return Literal(l>>1) * (1 - 2*Literal(l&1)) }

// variable holds what conflict analysis reads about an assigned variable.
type variable struct {
	level    int32
	reason   clause // 0 for a decision
	other    [1]lit // the false literal of a binary reason
	position int32  // in the trail
}

// Solver decides a growing set of clauses. It is not safe for concurrent use.
type Solver struct {
	database
	value  []int8 // by literal: 1 true, -1 false, 0 unassigned
	vars   []variable
	phase  []uint8 // by variable: the sign of its last assignment
	trail  []lit
	levels []int // where each decision level starts in trail
	head   int   // trail[:head] has been propagated
	order  order

	analysis
	schedule
	domain
	window
	minimization
	assumed  []lit
	refuted  bool   // the clauses are unsatisfiable without assumptions
	proof    *proof // nil unless a proof is recorded
	work     int64
	analyzed int64 // variables visited in conflicts; meters count them, but budgets do not
	charged  int64 // the part of both that a meter has counted
}

// New returns a solver without clauses.
func New() *Solver {
	s := &Solver{}
	s.arena, s.pool = make([]uint32, firstClause, 1024), emptyPool(nil) // no clause has offset 0
	s.arena[binary] = 2
	s.order.increment = 1
	s.nextReduce = firstReduce
	s.NewVar()
	s.value[0], s.value[1] = 1, -1 // variable 0 is never decided
	return s
}

// NewVar returns a new variable.
func (s *Solver) NewVar() Literal {
	s.unrestrict()
	v := len(s.vars)
	s.vars = append(room.For(s.vars, 1), variable{})
	s.value = append(room.For(s.value, 2), 0, 0)
	s.blocks = append(room.For(s.blocks, 2), emptyBlock, emptyBlock)
	s.phase = append(room.For(s.phase, 1), 1)
	s.marks = append(room.For(s.marks, 1), 0)
	s.visits = append(room.For(s.visits, 1), 0)
	s.order.add()
	return Literal(v)
}

// Add adds a clause in which no literal occurs twice. It invalidates the model.
func (s *Solver) Add(literals ...Literal) {
	s.unrestrict()
	s.backtrack(0)
	open := s.learned[:0]
	for _, l := range literals {
		switch l := internal(l); s.value[l] {
		case 1:
			return
		case 0:
			open = append(open, l)
		}
	}
	s.learned = open
	switch len(open) {
	case 0:
		s.refuted = true
	case 1:
		s.assign(open[0], 0, 0)
	default:
		s.store(open, 0, 0)
	}
}

// Holds returns the value of a literal in the model that the last Solve found. Both literals of
// a variable outside the restriction are false.
func (s *Solver) Holds(l Literal) bool { return s.value[internal(l)^1] < 0 }

// Work counts the literals propagated and the clauses visited so far. It is roughly proportional
// to CPU time.
func (s *Solver) Work() int64 { return s.work }

func (s *Solver) assign(l lit, reason clause, other lit) {
	s.value[l], s.value[l^1] = 1, -1
	s.vars[l>>1] = variable{int32(len(s.levels)), reason, [1]lit{other}, int32(len(s.trail))}
	s.trail = append(s.trail, l)
}

// antecedents returns the literals that forced the assignment of v, perhaps along with v's own.
func (s *Solver) antecedents(v uint32) []lit {
	at := &s.vars[v]
	if at.reason == binary {
		return at.other[:]
	}
	return s.literals(at.reason)
}

func (s *Solver) backtrack(level int) {
	if len(s.levels) <= level {
		return
	}
	start := s.levels[level]
	for _, l := range s.trail[start:] {
		s.value[l], s.value[l^1] = 0, 0
		s.phase[l>>1] = uint8(l & 1)
		if s.patience == 0 {
			s.order.restore(l >> 1)
		}
	}
	s.trail, s.levels, s.head, s.skipped = s.trail[:start], s.levels[:level], start, 0
	s.refused = 0
}

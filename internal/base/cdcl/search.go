package cdcl

import (
	"context"
	"errors"
	"math"

	"molly/internal/base/meter"
)

// ErrBudget reports that a query used up its work budget.
var ErrBudget = errors.New("the SAT query exceeded its budget")

// Unlimited is the budget of a query that must be decided.
const Unlimited = math.MaxInt64

// schedule decides when to restart and when to delete learned clauses.
type schedule struct {
	conflicts, lastRestart int64
	lastQuery              int64 // conflicts before the last call of Refocus
	lastSolve              int64 // conflicts before the last call of Solve
	nextReduce, reductions int64
	recentGlue, usualGlue  int64 // moving averages in fixed point, equal on every platform
}

// Intervals, in conflicts.
const (
	firstReduce     = 2000
	reduceStep      = 100 // added after each reduction
	restartInterval = 50  // at least; one decision implies hundreds of literals, so restarts are costly
)

func (s *schedule) conflict(glue uint32) {
	s.conflicts++
	s.recentGlue += (int64(glue)<<20 - s.recentGlue) / min(s.conflicts, 32)
	s.usualGlue += (int64(glue)<<20 - s.usualGlue) / min(s.conflicts, 8192)
}

func (s *schedule) shouldRestart() bool {
	return s.conflicts >= s.lastRestart+restartInterval && 10*s.recentGlue > 11*s.usualGlue
}

// Solve reports whether the clauses and assumptions are satisfiable. The error is ErrBudget after
// about that much [Solver.Work], or the context's. The solver remains usable after an error.
func (s *Solver) Solve(ctx context.Context, budget int64, assumptions ...Literal) (bool, error) {
	s.assume(assumptions)
	return s.search(ctx, budget)
}

func (s *Solver) search(ctx context.Context, budget int64) (bool, error) {
	s.lastSolve = s.conflicts
	start, poll := s.work, s.work
	defer s.charge(ctx)
	for !s.refuted {
		if s.work >= poll {
			poll = s.work + 1<<16
			s.charge(ctx)
			if err := context.Cause(ctx); err != nil {
				return false, err
			}
		}
		conflict, level := s.propagate(), len(s.levels)
		if level == 0 && s.proof != nil {
			s.proveUnits(conflict)
		}
		switch {
		case conflict != 0 && level == 0:
			s.refuted = true
		case conflict != 0:
			s.conflict(s.learn(conflict))
			if s.work-start > budget {
				return false, ErrBudget
			}
		case s.conflicts >= s.nextReduce && !s.restricted:
			s.backtrack(0)
			s.reduce()
		case level < len(s.assumed):
			if s.value[s.assumed[level]] < 0 {
				return false, nil
			}
			s.decide(s.assumed[level])
		case s.patience == 0 && s.shouldRestart():
			s.restart()
		default:
			v := s.choose()
			if v == 0 {
				return true, nil
			}
			s.decide(v<<1 | lit(s.phase[v]))
		}
	}
	return false, context.Cause(ctx)
}

func (s *Solver) charge(ctx context.Context) {
	if total := s.work + s.analyzed; total > s.charged {
		meter.Charge(ctx, total-s.charged)
		s.charged = total
	}
}

// Refocus makes the coming conflicts outweigh earlier ones in the choice of decisions. That helps if
// the next query concerns another part of the formula, and hurts if it resembles the previous one.
func (s *Solver) Refocus() {
	if s.conflicts > s.lastQuery {
		s.lastQuery = s.conflicts
		s.order.increment *= queryBoost
	}
}

// assume replaces the assumptions, and keeps the consequences of their common prefix.
func (s *Solver) assume(assumptions []Literal) {
	same, most := 0, min(len(assumptions), len(s.assumed))
	for same < most && s.assumed[same] == internal(assumptions[same]) {
		same++
	}
	s.backtrack(same)
	s.assumed = s.assumed[:same]
	for _, l := range assumptions[same:] {
		s.assumed = append(s.assumed, internal(l))
	}
}

func (s *Solver) decide(l lit) {
	s.levels = append(s.levels, len(s.trail))
	if s.value[l] == 0 {
		s.assign(l, 0, 0)
	}
}

// restart undoes the decisions that would not be made again in the same order.
func (s *Solver) restart() {
	s.lastRestart = s.conflicts
	level, next := len(s.assumed), s.order.activity[s.order.best(s.value)]
	for level < len(s.levels) && s.order.activity[s.trail[s.levels[level]]>>1] > next {
		level++
	}
	s.backtrack(level)
}

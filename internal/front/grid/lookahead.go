package grid

import (
	"context"
	"runtime"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/verify/prove"
)

// lookahead runs the short searches of the next cells on other cores. The cells are still decided in order, and each
// uses its search only if it would have started the same one itself. So the table does not depend on the number of cores.
//
// The later searches have no lookahead, because each of them can need much of the memory.
type lookahead struct {
	table    *Table
	searches Searches
	started  map[int]*earlySearch // by cell
}

// earlySearch is a short search without lemmas. Only its job may use the result and the error until it has ended.
type earlySearch struct {
	job       *meter.Job
	cancel    context.CancelFunc
	joinTrace func()

	result Result
	err    error
}

// start keeps a search started for as many of the next cells as there are cores. It skips a cell that would get the
// lemmas of a neighbour, because the cell before it is likely to supply nearer ones.
func (l *lookahead) start(ctx context.Context, next []int) {
	for _, i := range next[:min(len(next), runtime.GOMAXPROCS(0))] {
		if l.started[i] == nil && l.table.nearestLemmas(i) == nil {
			l.started[i] = startEarly(ctx, l.searches.Silent, l.table.Cells[i].Problem)
		}
	}
}

func startEarly(ctx context.Context, search Search, p Problem) *earlySearch {
	s := &earlySearch{}
	ctx, s.joinTrace = worktrace.Fork(ctx)
	ctx, s.cancel = context.WithCancel(ctx)
	s.job = meter.NewJob(ctx, meter.AnyLead, func(ctx context.Context) {
		short, cancel := meter.WithLimit(ctx, surveyWork)
		defer cancel()
		s.result, s.err = search(short, p, nil)
	})
	go s.job.Run()
	return s
}

// searchOf returns the search for a cell whose turn has come.
func (l *lookahead) searchOf(i int) Search {
	return func(ctx context.Context, p Problem, nearest *prove.Result) (Result, error) {
		if nearest != nil {
			l.discard(i)
			return l.searches.Cell(ctx, p, nearest)
		}
		s := l.started[i]
		_ = s.job.Wait(ctx) // the survey reads the context itself
		s.joinTrace()
		if s.err != nil {
			return l.searches.Cell(ctx, p, nil)
		}
		return s.result, nil
	}
}

// discard ends the search of a cell, if it has one.
func (l *lookahead) discard(i int) {
	if s := l.started[i]; s != nil {
		s.cancel()
		s.job.Run()
		delete(l.started, i)
	}
}

func (l *lookahead) stop() {
	for i := range l.started {
		l.discard(i)
	}
}

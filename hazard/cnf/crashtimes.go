package cnf

import (
	"cmp"
	"context"
	"slices"

	"molly/hazard/solver"
)

// sums encodes "the crash times sum to at least n" as a decision diagram with one level per
// ladder. An outage counts with its start time.
type sums struct {
	defined  map[sumNode]solver.Literal
	failures int // number of crash and outage variables covered
}

// A sumNode is a decision diagram node: the failure times in faults.ladders, from index ladder on,
// must add up to at least sum, with at most left crashes or outages.
type sumNode struct {
	ladder int
	sum    int
	left   int
}

// MaxCrashes returns how many failures there can be in a solution with the given number of faults.
func (q *Question) MaxCrashes(faults int) int {
	return min(q.spec.Crashes, faults, len(q.faults.ladders))
}

// CrashTimes returns a literal that implies that the crash times total at least sum ≥ 1, assuming
// at most the given number of crashes and outages. ok is false if that is impossible. It fails only
// with the context's error.
func (q *Question) CrashTimes(ctx context.Context, crashes, sum int) (reached solver.Literal, ok bool, err error) {
	if crashes <= 1 {
		reached, ok = q.crashAt(sum)
		return reached, ok, nil
	}
	known := 0
	for _, l := range q.faults.ladders {
		known += len(l.failures)
	}
	if q.sums.defined == nil || q.sums.failures != known {
		q.sums = sums{map[sumNode]solver.Literal{}, known}
	}
	reached, ok = q.reach(ctx, sumNode{0, sum, crashes})
	if err := context.Cause(ctx); err != nil {
		q.sums.defined = nil // some definitions are incomplete
		return 0, false, err
	}
	return reached, ok, nil
}

// crashAt returns a literal that implies a crash or outage at the given time or later.
func (q *Question) crashAt(time int) (reached solver.Literal, ok bool) {
	clause := []solver.Literal{0}
	for _, l := range q.faults.ladders {
		for _, f := range l.failures {
			if f.Time >= time {
				clause = append(clause, f.Happens)
			}
		}
	}
	switch len(clause) {
	case 1:
		return 0, false
	case 2:
		return clause[1], true
	}
	reached = q.NewVar()
	clause[0] = -reached
	q.Add(clause...)
	return reached, true
}

// reach returns a literal that implies n: either the first node crashes and the others supply the
// rest of the sum, or they supply all of it. ok is false if that is impossible. Pruning by the
// crash limit here saves the solver a search that can take minutes. The result is undefined if ctx
// has ended.
func (q *Question) reach(ctx context.Context, n sumNode) (reached solver.Literal, ok bool) {
	if context.Cause(ctx) != nil || n.ladder == len(q.faults.ladders) || n.sum > n.left*q.spec.EOT {
		return 0, false
	}
	if l, ok := q.sums.defined[n]; ok {
		return l, l != 0
	}
	q.sums.defined[n] = 0
	failures := slices.Clone(q.faults.ladders[n.ladder].failures)
	slices.SortFunc(failures, func(a, b Variable) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Until, b.Until)) })
	reached = q.NewVar()
	clause := []solver.Literal{-reached}
	if all, ok := q.reach(ctx, sumNode{n.ladder + 1, n.sum, n.left}); ok {
		clause = append(clause, all)
	}
	for _, f := range failures {
		if f.Time < n.sum {
			rest, ok := q.reach(ctx, sumNode{n.ladder + 1, n.sum - f.Time, n.left - 1})
			if !ok {
				q.Add(-reached, -f.Happens)
				continue
			}
			q.Add(-reached, -f.Happens, rest)
		}
		clause = append(clause, f.Happens)
	}
	if len(clause) == 1 {
		return 0, false
	}
	q.Add(clause...)
	q.sums.defined[n] = reached
	return reached, true
}

package cnf

import (
	"slices"

	"molly/failure"
	"molly/hazard/solver"
)

// rungs is the order encoding of an event's time: rungs[t-1] means "at or before t".
//
// Invariant: each literal implies the next. An event at t makes the literal for t true and the
// previous one false. Without an event, literals may still be true.
type rungs []solver.Literal

func (r rungs) top() solver.Literal { return r[len(r)-1] }

func (q *Question) newRungs(n int) *rungs {
	r := make(rungs, n)
	for i := range r {
		r[i] = q.NewVar()
		if i > 0 {
			q.Add(-r[i-1], r[i])
		}
	}
	return &r
}

// occursAt makes v imply that the order-encoded time r equals time, which excludes other times.
func (q *Question) occursAt(v Variable, r rungs, time int) {
	q.Add(-v.Happens, r[time-1])
	if time > 1 {
		q.Add(-v.Happens, -r[time-2])
	}
}

// A ladder encodes when a node crashes or goes down, and when it restarts. It allows at most one
// crash or outage, because any two differ in their start or end. If a node can fail repeatedly, it
// has one ladder for each start time.
type ladder struct {
	ladderKey
	rung     rungs // crashed or gone down at t or earlier, 1 ≤ t ≤ EOT
	failures []Variable
	exact    bool // a literal of rung is true only after a crash or an outage

	// restart is the order encoding of the restart time, 1 ≤ t ≤ EFF; nil if restarts are disabled.
	// All its literals are false after a permanent crash.
	restart rungs
	// permanent is true if the node crashes permanently; 0 until needed.
	permanent solver.Literal
}

type ladderKey struct {
	node  string
	start int // the start time of all its failures, or 0 if it has those of every time
}

// addNodeFault ties a crash or outage to its node's failure time, so that at most one can occur.
func (q *Question) addNodeFault(v Variable) {
	l := q.ladderOf(v.Node, v.Time)
	l.failures = append(l.failures, v)
	q.occursAt(v, l.rung, v.Time)
	if v.Kind == failure.Outage {
		q.occursAt(v, l.restart, v.Until)
		return
	}
	if l.restart != nil {
		q.Add(-v.Happens, -l.restart.top())
	}
	if l.permanent != 0 {
		q.Add(-v.Happens, l.permanent)
	}
}

// ladderOf returns the ladder for a node's failures that begin at a time, creating it if necessary.
func (q *Question) ladderOf(node string, time int) *ladder {
	key := ladderKey{node: node}
	if q.spec.RepeatsFailures() {
		key.start = time
	}
	if l, ok := q.faults.ladder[key]; ok {
		return l
	}
	l := &ladder{ladderKey: key, rung: q.startRungs(key.start)}
	q.faults.ladder[key] = l
	q.faults.ladders = append(q.faults.ladders, l)
	q.faults.failed.waiting = append(q.faults.failed.waiting, l.rung.top())
	q.uncounted = append(q.uncounted, Variable{failure.CrashAt(node, key.start), l.rung.top()})
	if q.spec.Restarts > 0 && q.spec.EFF > 1 {
		l.restart = *q.newRungs(q.spec.EFF)
		q.faults.restarted.waiting = append(q.faults.restarted.waiting, l.restart.top())
	}
	for _, c := range q.faults.chains {
		if c.faults[0].Node == node {
			q.forbidWhileDown(c, l)
		}
	}
	for _, other := range q.faults.ladders {
		if other.node == node && other != l {
			q.separate(l, other)
		}
	}
	return l
}

// startRungs returns the order encoding of a failure that can begin at any time if start is 0, and
// otherwise only at start.
func (q *Question) startRungs(start int) rungs {
	if start == 0 {
		return *q.newRungs(q.spec.EOT)
	}
	if q.faults.never == 0 {
		q.faults.never = q.NewVar()
		q.Add(-q.faults.never)
	}
	before, after := rungs{q.faults.never}, rungs{q.NewVar()}
	return append(slices.Repeat(before, start-1), slices.Repeat(after, q.spec.EOT-start+1)...)
}

// separate requires that a node restarts from one failure before the next begins.
func (q *Question) separate(first, second *ladder) {
	if first.start > second.start {
		first, second = second, first
	}
	clause := []solver.Literal{-first.rung.top(), -second.rung.top()}
	if first.restart != nil {
		clause = append(clause, first.restart[min(second.start-1, q.spec.EFF)-1])
	}
	q.Add(clause...)
}

// permanentCrash returns a literal that is true if the node crashes permanently.
func (q *Question) permanentCrash(l *ladder) solver.Literal {
	if l.permanent == 0 {
		l.permanent = q.NewVar()
		for _, v := range l.failures {
			if v.Kind == failure.Crash {
				q.Add(-v.Happens, l.permanent)
			}
		}
	}
	return l.permanent
}

// downAt returns literals that are true at the times at which the node is down.
func (q *Question) downAt(l *ladder) (times []solver.Literal) {
	for t := max(1, l.start); t < len(l.restart); t++ {
		down := q.NewVar()
		q.Add(-l.rung[t-1], l.restart[t-1], -l.restart.top(), down)
		times = append(times, down)
	}
	return times
}

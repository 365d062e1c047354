package verify

import (
	"context"
	"math"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify/internal/exclusion"
)

// Learning exclusions takes a few seconds, and slows the growth of the SAT work from round to round.
// It begins when that work is expected to exceed learnAbove within the next forecastRounds.
const (
	learnAbove     = 10 * meter.Second
	forecastRounds = 5
	// In case the forecast is wrong, learning gets only learnAdvance plus learnShare times the other SAT
	// work.
	learnAdvance = 2 * meter.Second
	learnShare   = 4
	// The exclusions of the last rounds are the hardest to prove, and the fewest queries use them.
	unlearnedRounds = 3
	// pairBudget limits the solver work for one exclusion, per circuit node.
	pairBudget = 3
)

// learning is the state of the search for invariants of the stored tuples (package exclusion).
type learning struct {
	work    []meter.Work       // by round: the work of the SAT queries until its end
	learner *exclusion.Learner // nil until those become hard
	spent   meter.Work         // by the learner
	tuples  []datalog.Fact     // the learner's state
	time    int                // the last round that the learner has seen
}

// forecast extrapolates the SAT work of the next rounds from that of the last four. It is 0 unless the
// work grows exponentially.
func (x *learning) forecast(rounds int) (total meter.Work) {
	last := len(x.work) - 1
	if last < 4 {
		return 0
	}
	earlier, recent := x.work[last-2]-x.work[last-4], x.work[last]-x.work[last-2]
	const slowest, fastest = 140, 200 // growth per round, in percent
	percent := min(meter.Work(100*math.Sqrt(float64(recent)/float64(1+earlier))), fastest)
	if percent < slowest {
		return 0
	}
	// One hard query is not a trend.
	work := min(x.work[last]-x.work[last-1], 8*(x.work[last-1]-x.work[last-2]))
	for range rounds {
		work = work * percent / 100
		total += work
	}
	return total
}

// learnExclusions proves the exclusions of the rounds up to time, if that is likely to pay off or
// always is set. The error is the context's.
func (w *sweeper) learnExclusions(ctx context.Context, time int, l *eval.Lineage, always bool) error {
	x, left := &w.learning, l.EOT()-time
	x.work = append(x.work, w.work)
	hard := x.learner != nil || x.forecast(min(left, forecastRounds)) >= learnAbove
	if !always && (!hard || left < unlearnedRounds) {
		return nil
	}
	if x.learner == nil {
		// In the old solver, each query about an early round would propagate through all later ones.
		w.open()
		x.learner = exclusion.NewLearner(w.circuit, w.spec, w.nodes, w.both)
	}
	ctx = meter.Counting(ctx, &x.spent)
	for x.time < time && x.spent <= learnAdvance+learnShare*w.work {
		x.time++
		if err := x.learner.Round(ctx, x.time, x.state(l)); err != nil {
			return err
		}
	}
	return nil
}

// both is an exclusion.Query. It also passes each exclusion to the solvers of later queries.
func (w *sweeper) both(ctx context.Context, a, b circuit.Lit) (failure.Scenario, bool, error) {
	w.search.Limit(pairBudget * int64(w.circuit.Len()))
	return w.search.Both(ctx, a, b)
}

// state returns the conditions of the tuples that @next rules derive, after listing the new ones.
func (x *learning) state(l *eval.Lineage) (state []circuit.Lit) {
	listed := map[eval.FactID]bool{}
	for _, t := range x.tuples {
		lit := circuit.False
		if f, possible := l.Find(t.Relation, x.time, t.Args); possible {
			lit, listed[f] = l.Lit(f), true
		}
		state = append(state, lit)
	}
	p := l.Program()
	for _, r := range p.Rules {
		// Waiting messages are too many, and the state of their senders determines them.
		if r.Timing != datalog.Inductive || p.Relations[r.Head.Relation].Envelope > 0 {
			continue
		}
		for _, f := range l.At(r.Head.Relation, x.time) {
			if !listed[f] && l.Lit(f).Node() > 0 && len(state) < exclusion.MaxFacts {
				x.tuples = append(x.tuples, datalog.Fact{Relation: r.Head.Relation, Args: l.Args(f)})
				state = append(state, l.Lit(f))
				listed[f] = true
			}
		}
	}
	return state
}

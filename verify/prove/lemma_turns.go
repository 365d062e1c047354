package prove

import (
	"context"
	"errors"
	"math"
	"slices"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/verify"
)

// lemmaTurns is the state of the search for lemmas among the [turns].
type lemmaTurns struct {
	program *datalog.Program
	work    meter.Work
	latches int  // of the circuit, so far
	alone   bool // the searches of the circuit have given up
	finite  bool // the sampled states have stopped growing

	ended  bool
	result *Result // nil unless it has ended
	err    error
}

// The circuit decides more: progress, exact timers and exact networks. So the search for lemmas waits for a
// moment, and then takes a small share, which grows with the work of the others. A large circuit is hardly
// ever decided.
const (
	lemmasDelay      = meter.Second / 4
	leastLemmasShare = 0.12
	maxLemmasShare   = 32
	largeState       = 1000              // latches
	equalWork        = 20 * meter.Second // the share is 1 after this much work
)

func (t *turns) lemmasShare() float64 {
	if t.options.PreferLemmas || (t.lemmas.latches > largeState && !t.promising()) {
		return maxLemmasShare
	}
	overdue := float64(t.circuit+t.stepping) / float64(equalWork)
	return min(max(overdue*overdue*overdue, leastLemmasShare), maxLemmasShare/8)
}

// lemmasTurn is 0 if the search for lemmas has had its share of the work so far.
func (t *turns) lemmasTurn() meter.Work {
	l := &t.lemmas
	allowance := meter.Work(t.lemmasShare()*float64(t.circuit-lemmasDelay)) + meter.Work(leastLemmasShare*float64(t.stepping))
	if t.options.PreferLemmas {
		allowance = maxLemmasShare * (t.circuit + t.stepping)
	}
	stepsLead := !t.options.PreferLemmas && t.promising() && t.stepsTurn() > 0
	if l.alone && !stepsLead {
		allowance = math.MaxInt64
	}
	if l.ended || t.safety != nil || l.work >= allowance {
		return 0
	}
	return turn
}

// reportCircuit passes on the progress of the circuit, unless the search for lemmas does most of the work.
func (t *turns) reportCircuit(p Progress) {
	t.lemmas.latches = max(t.lemmas.latches, p.Latches)
	if !t.lemmasLead() {
		t.report(p)
	}
}

func (t *turns) lemmasLead() bool {
	l := &t.lemmas
	return l.finite && !l.ended && t.safety == nil && (l.alone || t.lemmasShare() > 1)
}

// outlive decides whether the search continues after those of the circuit have failed with an error. Values that
// grow in concrete runs grow in abstract ones too, except for the number of messages.
func (l *lemmaTurns) outlive(err error) {
	u, is := errors.AsType[*UnsupportedError](err)
	l.alone = !is || u.Growing == nil || u.Cap == InFlight
}

// searchLemmas is the task of the search. It charges its work to both contexts.
func (t *turns) searchLemmas(parent, turn context.Context) (decisive bool) {
	l, o := &t.lemmas, t.options
	ctx := meter.With(turn, func(work meter.Work) {
		l.work += work
		if t.lemmasLead() || o.PreferLemmas {
			meter.Charge(meter.Favored(parent), work)
		} else {
			meter.Charge(parent, work)
		}
		meter.Charge(turn, work)
	})
	o.Progress = func(p Progress) {
		l.finite = true
		if t.lemmasLead() {
			t.report(p)
		}
	}
	result, err := proveByLemmas(ctx, l.program, o)
	l.ended, result.Options = true, t.options
	// A limit of the caller must not discard a result, but that of another search replaces it.
	if turn.Err() == nil || parent.Err() != nil {
		l.result, l.err = result, err
	}
	if l.safe() {
		t.report(Progress{Phase: "safety is proved", Latches: l.latches})
	}
	return l.decided()
}

// decided reports whether the search has answered the whole problem.
func (l *lemmaTurns) decided() bool {
	return l.result != nil && (l.result.Verdict != Unknown || l.err != nil)
}

func (l *lemmaTurns) safe() bool { return l.result != nil && l.result.Safety != nil }

// excludes reports whether the search has proved that a run cannot exist.
func (l *lemmaTurns) excludes(w *Witness) bool {
	unsafe := func(v verify.Violation) bool { return v.Relation == l.program.Never }
	return l.safe() && len(l.result.Options.Caps) == 0 && slices.ContainsFunc(w.Violated, unsafe)
}

// addTo adds what the search has learned to an unknown verdict.
func (l *lemmaTurns) addTo(r *Result) {
	if l.result != nil {
		r.Safety, r.NoLemmas, r.Fragile = l.result.Safety, l.result.NoLemmas, l.result.Fragile
	}
}

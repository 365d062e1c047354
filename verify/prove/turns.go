package prove

import (
	"cmp"
	"context"
	"errors"
	"math"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/verify"
)

// turns divides the work between the search of interleaved steps, the searches of the circuit and the search
// for lemmas (lemma_turns.go).
type turns struct {
	options      Options
	interleaving *interleaving // for safety, and then for progress; nil if that search does not apply
	lemmas       lemmaTurns

	stepping meter.Work // spent on steps
	circuit  meter.Work // spent on the other searches
	last     meter.Work // the limit of stepping once those have given up, or 0

	ended  bool
	safety *Result // the proof of the never invariants, once there is one
	result *Result // for the whole problem, or nil
	err    error
}

// A pace gives the search of steps its share of the circuit's work. The share grows with that work, so that it
// costs the small proofs little.
type pace struct {
	first  meter.Work // before the circuit begins
	growth meter.Work // the circuit's work for which the share grows by 1
	limit  float64
}

const (
	leastShare = 0.15
	turn       = meter.Second / 1000
)

// See [turns.pace].
var (
	fastPace  = pace{first: meter.Second / 8, growth: meter.Second / 200, limit: 24}
	slowPace  = pace{first: meter.Second / 50, growth: meter.Second, limit: 1}
	leastPace = pace{growth: meter.Second, limit: leastShare}
)

// grace is the work that the search of steps still gets once a counter or a channel seems to grow forever.
const grace = meter.Second / 2

// race decides a problem with all searches that apply to it.
func (r *Result) race(ctx context.Context, p *datalog.Program) error {
	only := r.Options.engines
	if only != allEngines && only != onlyInterleaving && only != onlyLemmas {
		return r.searchCircuit(ctx, p)
	}
	searchCircuit := func(ctx context.Context) error {
		if only != allEngines {
			return unsupported("the selected search has given up")
		}
		return r.searchCircuit(ctx, p)
	}
	t := &turns{options: r.Options, ended: true}
	t.lemmas = lemmaTurns{program: p, ended: only == onlyInterleaving || (p.Never == datalog.NoRelation && !p.OnlyClaims())}
	if only != onlyLemmas {
		t.interleaving, t.err = newInterleaving(p, r.Options)
		t.ended = t.err != nil
	}
	r.Options.Progress = t.reportCircuit
	err := t.run(ctx, searchCircuit)
	r.Options = t.options
	if t.lemmas.decided() {
		*r = *t.lemmas.result
		return t.lemmas.err
	}
	if t.safety != nil && r.Verdict == Proved {
		r.ExcludedWarnings = t.safety.ExcludedWarnings
	}
	contradicted := r.Verdict == Counterexample || errors.As(err, new(*verify.ProgramError))
	switch {
	case t.recovers() && contradicted:
		r.Verdict = Unknown
		return &verify.InternalError{Text: "a run contradicts the proof by interleaved steps: " + r.Witness.Scenario.String()}
	case contradicted && t.lemmas.excludes(r.Witness):
		r.Verdict = Unknown
		return &verify.InternalError{Text: "a run contradicts the proof by lemmas: " + r.Witness.Scenario.String()}
	case t.decided():
		*r = *t.result
		return t.err
	case err == nil, contradicted, errors.As(err, new(*verify.InternalError)):
		return err
	case t.recovers() && r.Options.Eventually:
		*r = *t.result
		return nil
	}
	t.lemmas.addTo(r)
	if t.safety != nil {
		r.Safety = t.safety.Properties
	}
	if t.err != nil && (p.Queues != nil || r.Options.engines == onlyInterleaving) {
		r.NoSteps = t.err.Error()
	}
	return err
}

// searchSteps decides safety, then progress, and then the recovery time.
func (t *turns) searchSteps(ctx context.Context) (*Result, error) {
	x := t.interleaving
	r, err := x.run(ctx)
	if err != nil || r.Verdict != Proved || onlySafety(x.written) {
		return r, err
	}
	t.safety = r
	next, err := x.forProgress()
	if err != nil {
		return nil, err
	}
	t.interleaving = next
	r, err = next.runProgress(ctx, r)
	if err != nil || r.Verdict != Proved || !next.system.CountsRounds() {
		return r, err
	}
	t.result = r
	t.report(Progress{Phase: searchingRecovery})
	least, err := next.leastRecovery(ctx, r)
	if err != nil {
		return r, nil // the circuit can still find the recovery time
	}
	return least, nil
}

const searchingRecovery = "searching for the least recovery time"

// report passes on the progress of any search.
func (t *turns) report(p Progress) {
	p.Proved = t.recovers() && t.options.Eventually
	p.Safe = t.safety != nil || t.lemmas.safe()
	t.options.report(p)
}

// run interleaves the searches, and returns the error of searchCircuit.
func (t *turns) run(parent context.Context, searchCircuit func(context.Context) error) (err error) {
	steps := func(ctx context.Context) (decisive bool) {
		result, err := t.searchSteps(meter.With(ctx, func(work meter.Work) {
			t.chargeSteps(parent, work)
			meter.Charge(ctx, work)
		}))
		// A limit of the caller must not discard a result, but the result of the circuit replaces it.
		if ctx.Err() == nil || (parent.Err() != nil && result != nil) {
			t.result, t.err = result, err
		}
		if t.recovers() {
			t.report(Progress{Phase: searchingRecovery})
		}
		t.ended = true
		t.interleaving.search = nil // its tables can be large
		return t.decided()
	}
	begun := false
	circuit := func(ctx context.Context) (decisive bool) {
		begun = true
		err = searchCircuit(meter.With(ctx, func(work meter.Work) {
			t.circuit += work
			meter.Charge(parent, work)
			meter.Charge(ctx, work)
		}))
		if u, is := errors.AsType[*UnsupportedError](err); is && u.Growing != nil {
			t.last = t.stepping + grace
		} else if is || errors.As(err, new(*eval.LimitError)) {
			t.last = math.MaxInt64
		}
		t.lemmas.outlive(err)
		return t.last == 0
	}
	// The tasks charge parent themselves. The limit keeps their results independent of the clock.
	ctx, cancel := meter.WithLimit(meter.With(parent, nil), math.MaxInt64)
	defer cancel()
	meter.Interleave(ctx,
		meter.Task{Run: steps, Share: t.stepsTurn},
		meter.Task{Run: circuit, Share: func() meter.Work { return turn - max(t.stepsTurn(), t.lemmasTurn()) }},
		meter.Task{Run: func(ctx context.Context) bool { return t.searchLemmas(parent, ctx) }, Share: t.lemmasTurn})
	if !begun {
		return context.Cause(parent)
	}
	return err
}

// chargeSteps charges work of the search of steps, and reports its progress from time to time.
func (t *turns) chargeSteps(ctx context.Context, work meter.Work) {
	const interval = meter.Second / 20
	if t.promising() {
		ctx = meter.Favored(ctx)
	}
	meter.Charge(ctx, work)
	if (t.stepping+work)/interval > t.stepping/interval {
		t.report(Progress{Phase: "searching interleaved steps", States: t.interleaving.search.States()})
	}
	t.stepping += work
}

// promising reports whether the search of steps is the most likely one to decide the problem. Nodes
// must have queues, whose many orders make a circuit hard. If far more states wait than have been
// expanded, they still multiply with each step, and the search will hardly end.
func (t *turns) promising() bool {
	if t.ended || t.interleaving.written.Queues == nil {
		return false
	}
	found, expanded := t.interleaving.search.Totals()
	likeSafety := t.safety != nil && found <= t.safety.Invariant.States // that search has ended
	return t.stepping < slowPace.first || likeSafety || 5*expanded >= 2*found
}

// decided reports whether the search of steps has answered the whole problem.
func (t *turns) decided() bool {
	if t.result == nil {
		return false
	}
	wrong := errors.As(t.err, new(*verify.ProgramError))
	proved := t.result.Verdict == Proved && !t.recovers()
	return wrong || proved || t.result.Verdict == Counterexample
}

// recovers reports whether the search of steps has proved everything except a recovery time.
func (t *turns) recovers() bool { return t.result != nil && t.result.Recovery == UnknownRecovery }

func (t *turns) pace() pace {
	x := t.interleaving
	provesSafety := t.safety == nil && (x.written.Never != datalog.NoRelation || onlySafety(x.written))
	switch {
	case t.promising():
		return fastPace
	case provesSafety && !x.system.Pooled(), onlySafety(x.written) && x.written.Queues != nil:
		return slowPace
	}
	return leastPace // a step can receive any subset of the old messages that have no queue
}

// stepsTurn is 0 if the search of steps has had its share of the work so far.
func (t *turns) stepsTurn() meter.Work {
	if t.ended || (t.options.PreferLemmas && t.lemmasTurn() > 0) {
		return 0
	}
	p := t.pace()
	share := min(p.limit, leastShare+float64(t.circuit)/float64(p.growth))
	allowance := p.first + meter.Work(share*float64(t.circuit))
	if t.interleaving.PreferClauses && t.circuit < readableHeadStart {
		allowance = 0
	}
	if t.stepping >= cmp.Or(t.last, allowance) {
		return 0
	}
	return turn
}

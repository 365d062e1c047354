package decide

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// A proof covers the delays of its failure model. This file searches briefly on slower networks: because the user has
// not chosen one, or to find the margin of the chosen one.

const (
	// networkPart divides the work of a proof, for the test of an unstated network.
	networkPart = 4
	// fallbackDelay replaces unbounded delays if the forms of a spec rule those out.
	fallbackDelay = 6
	// widestMargin is the most rounds that are added to a stated delay.
	widestMargin = 32
	// marginSearches divides the work for the margin.
	marginSearches = 3
)

// SampleNetwork tests the never invariants of the answer's proof with late messages, unless the proof covers those. It
// sets the proof's Fragile or SampledDelays. A reliable network neither loses nor duplicates messages. The error is the
// context's.
func (a *Answer) SampleNetwork(ctx context.Context, proof *prove.Result, reliable bool) error {
	p, applies := a.Asked.neverAlone()
	isOpen := a.Asked.OpenEOT && a.Asked.OpenEFF && !a.Asked.beyondGiven
	if !applies || !isOpen || p.Spec.Async || p.Spec.Delay > 0 || proof.Extent(a.Asked.Program).AnyNetwork {
		return nil
	}
	ctx, end := worktrace.Begin(ctx, "late messages")
	defer end()
	proved, work := false, max(meter.Second, a.proofWork/networkPart)
	for _, spec := range slowerNetworks(p.Spec, reliable) {
		p.Spec = spec
		found, isProved, err := p.briefViolation(ctx, work)
		if err != nil {
			continue
		}
		proof.Fragile, proved = cmp.Or(found, proof.Fragile), isProved && spec.Async
		if spec.Reliable || found == nil || !HasDuplicate(found.Scenario) { // otherwise a late message may suffice
			break
		}
	}
	if w := proof.Fragile; w != nil && !slices.ContainsFunc(w.Scenario, isOfNetwork) { // it only exceeds a cap of the proof
		proof.Fragile = nil
	} else if w != nil {
		w.MayDuplicate = !reliable
	}
	proof.SampledDelays = proof.Fragile == nil && !proved
	if whole := a.Whole(); whole != nil {
		a.Asked.state(whole)
	}
	return context.Cause(ctx)
}

// slowerNetworks lists the failure models with late messages, the widest first.
func slowerNetworks(spec failure.Spec, reliable bool) (list []failure.Spec) {
	if !reliable {
		list = append(list, spec.WithAsync())
	}
	once := spec.WithAsync()
	once.Reliable = true
	spec.Delay = fallbackDelay
	return append(list, once, spec)
}

// HasDuplicate reports whether a message of an asynchronous scenario arrives more often than it is sent.
func HasDuplicate(sc failure.Scenario) bool {
	surplus := map[string]int{}
	for _, f := range sc {
		message, _, _ := strings.CutLast(f.Flag(), "@")
		if f.Kind == failure.Arrive {
			surplus[message]++
		} else if f.Kind == failure.Lose {
			surplus[message]--
		}
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(surplus)), func(n int) bool { return n > 0 })
}

func isOfNetwork(f failure.Fault) bool {
	return slices.Contains([]failure.Kind{failure.Late, failure.Lose, failure.Arrive, failure.Hold}, f.Kind)
}

// Margin returns a violation of a never invariant under the shortest delay that it finds to have one, or nil. It applies
// if the problem has a finite delay, and its protocol measures time.
func Margin(ctx context.Context, p Problem, work meter.Work) (shortest *prove.Witness) {
	p, applies := p.neverAlone()
	if !applies || p.Spec.Async || !measuresTime(p.Program) {
		return nil
	}
	p.discardsProofs = true
	var spent meter.Work
	ctx, end := worktrace.Begin(meter.Counting(ctx, &spent), "longer delays")
	defer end()
	stated, passed := p.Spec.Delay, p.Spec.Delay
	for spent < work && ctx.Err() == nil {
		p.Spec.Delay = passed + max(passed-stated, 1)
		if shortest != nil {
			p.Spec.Delay = (passed + shortest.Spec.Delay) / 2
		}
		if p.Spec.Delay == passed || p.Spec.Delay > stated+widestMargin {
			break
		}
		switch found, _, err := p.briefViolation(ctx, min(work-spent, work/marginSearches)); {
		case err != nil:
			return shortest
		case found == nil:
			passed = p.Spec.Delay
		case !slices.ContainsFunc(found.Scenario, isOfNetwork): // it only needs a longer run
			return nil
		default:
			shortest = found
		}
	}
	return shortest
}

// measuresTime reports whether a rule of the protocol has a timeout, or reads a clock.
func measuresTime(p *datalog.Program) bool {
	isTimeout := func(t datalog.Timer) bool { return t.After > 0 || t.Every == 0 }
	return p.LocalTime != "" || slices.ContainsFunc(p.Timers(), isTimeout) || slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return !r.Generated() && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.Relation == p.Now && l.Atom.Args[1].Kind == datalog.Variable
		})
	})
}

// neverAlone returns the problem of the never invariants without bounds, if there are any and the protocol has messages.
func (p Problem) neverAlone() (_ Problem, applies bool) {
	names := NeverNames(p.Program)
	sends := slices.ContainsFunc(p.Program.Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous })
	if names == nil || !sends {
		return p, false
	}
	alone := Problem{OpenEOT: true, OpenEFF: true}
	alone.Program, _ = p.Program.Select(names...) // the names are its own
	alone.Options = verify.Options{Spec: p.Spec, Nodes: p.Nodes, MaxFacts: p.MaxFacts, Seed: p.Seed}
	alone.Spec.EOT, alone.Spec.EFF, alone.Spec.CrashUntil, alone.Spec.Inputs = 1, 0, 0, nil
	return alone, true
}

// briefViolation returns a shrunk violation of a problem from [Problem.neverAlone], or nil. It fails if the failure model
// does not suit the program, or if a run has an error.
func (p Problem) briefViolation(ctx context.Context, work meter.Work) (_ *prove.Witness, proved bool, err error) {
	if err := p.Spec.Validate(len(p.Nodes)); err != nil {
		return nil, false, err
	}
	a, err := Briefly(ctx, p, work, nil)
	if err != nil {
		return nil, false, err
	}
	v := a.Verdict
	if v == nil || v.Kind != verify.Counterexample {
		return nil, a.WholeProof() != nil, nil
	}
	w := p.smallest(ctx, &prove.Witness{Spec: v.Spec, Scenario: v.Findings[0].Scenario}, work/2)
	w.Violated, _, err = p.judge(context.WithoutCancel(ctx), w.Spec, w.Scenario)
	return w, false, err
}

// smallest removes the needless faults of a violation and, if some work suffices, finds one with the fewest.
func (p Problem) smallest(ctx context.Context, w *prove.Witness, work meter.Work) *prove.Witness {
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	if small, err := random.Shrink(ctx, p.Program, p.options(w.Spec), w.Scenario, random.Fit{EOT: true, EFF: true}); err == nil {
		w = &prove.Witness{Spec: small.Spec, Scenario: small.Scenario}
	}
	if w.Scenario.Size() <= 1 {
		return w
	}
	o := p.options(w.Spec)
	o.Spec.EOT += reactionRounds // one fault can take longer than several
	o.Spec.EFF, o.Spec.Inputs = o.Spec.EOT, nil
	o.Earliest, o.Solver = true, solver.CDCL
	if v, err := verify.Verify(ctx, p.Program, o); err == nil && v.Kind == verify.Counterexample && v.Findings[0].Scenario.Size() < w.Scenario.Size() {
		return &prove.Witness{Spec: v.Spec, Scenario: v.Findings[0].Scenario}
	}
	return w
}

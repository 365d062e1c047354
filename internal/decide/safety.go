package decide

import (
	"context"
	"errors"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// SafetyNames returns the names of the invariants whose violations no longer run can clear.
func SafetyNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k.LaterEOT })
}

// NeverNames returns the names of the never invariants, which a proof under a cap can decide.
func NeverNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k == implies.Never })
}

func invariantNames(p *datalog.Program, wanted func(implies.Kind) bool) (names []string) {
	for _, q := range p.Invariants() {
		if wanted(implies.KindOf(q)) {
			names = append(names, q.Name)
		}
	}
	return names
}

// safety returns the program with the invariants of [SafetyNames], or nil if it has none.
func (s *setup) safety() *datalog.Program { return s.selecting(SafetyNames(s.Program)) }

func (s *setup) selecting(names []string) *datalog.Program {
	if names == nil {
		return nil
	}
	p, _ := s.Program.Select(names...) // the names are its own
	return p
}

// mixed reports whether a program has never invariants and others, which are separate questions.
func (s *setup) mixed() bool {
	nevers := len(NeverNames(s.Program))
	return nevers > 0 && nevers < len(s.Program.Invariants())
}

// safetyProver proves what it can of a spec without a proof: the never invariants alone or, if
// values grow, within a [Scope].
type safetyProver struct {
	search
	limits limits
	spent  meter.Work
}

// run begins where an attempt on the whole spec has ended, or is still going on.
func (s *safetyProver) run(turns context.Context, whole *prove.Result) {
	work := s.budget.fifths(allowedFifths)
	if NeverNames(s.Program) == nil { // pre and post can state safety too, but rarely do
		work = s.budget.work / partialPart
	}
	ctx, cancel := meter.WithLimit(meter.Counting(turns, &s.spent), work)
	defer cancel()
	ctx, stop := until(ctx, func() bool { return s.known.scope != nil && s.spent > s.budget.fifths(plannedFifths) })
	defer stop()
	ctx = meter.WithFavored(ctx, chargeTo(ctx))
	latest := whole
	sameGrowth := whole.SuggestedCap != "" && whole.NoLemmas != "" // safety alone would fail likewise
	if s.mixed() && s.known.safe == nil && !sameGrowth {
		latest = s.proveAlone(ctx)
	}
	if s.known.safe != nil || latest.SuggestedCap == "" {
		return
	}
	s.known.samples.prepare(s.Program)
	for _, seen := range s.known.samples.sequences {
		s.limits = append(s.limits, newLimit(seen.Sequence, seen.values))
	}
	// Under a lower constant, pre and post could be proved after a recovery time, which is not safety.
	if s.Source == nil || NeverNames(s.Program) == nil {
		s.limits.dropConstants()
	}
	if !slices.ContainsFunc(s.limits, (*limit).binds) || latest.Cap == prove.InFlight {
		s.limits, _ = limits(nil).withCap(latest)
	}
	if s.limits != nil {
		s.raiseScope(ctx)
	}
}

func chargeTo(ctx context.Context) func(meter.Work) {
	return func(work meter.Work) { meter.Charge(ctx, work) }
}

// proveAlone attempts a proof of the never invariants. The other searches report its errors.
func (s *safetyProver) proveAlone(ctx context.Context) *prove.Result {
	s.status.announce("proving safety")
	r, _ := s.attempt(ctx, s.selecting(NeverNames(s.Program)), prove.Options{PreferLemmas: true})
	switch {
	case s.known.decided(): // by another search, which has ended this one
	case r.Verdict == prove.Counterexample:
		s.known.adopt(ctx, r.Witness, verify.IC3)
	case r.Verdict == prove.Proved:
		r.Safety = r.Properties
		fallthrough
	case s.known.safe == nil:
		s.known.safe = r.ProvedInvariants()
	}
	return r
}

// scopeGrowth is the least factor by which one more value multiplies the work of a proof.
const scopeGrowth = 2

// raiseScope proves growing scopes, and reports each that exercises every property.
func (s *safetyProver) raiseScope(ctx context.Context) {
	for goesOn := true; goesOn && ctx.Err() == nil && s.known.simulated == nil; {
		before := s.spent
		scope, err := s.proveScope(ctx)
		r := scope.Proof
		fails := r.Verdict == prove.Counterexample || err != nil
		switch {
		case s.known.decided():
			return
		case fails && s.takeViolation(ctx, r.Witness):
			return
		case errors.As(err, new(*verify.InternalError)):
			s.known.err = err
			return
		case fails:
			// A lower constant can break the protocol. A cap only removes runs.
			goesOn = s.limits.dropConstants()
		case r.SuggestedCap != "":
			s.limits, goesOn = s.limits.withCap(r)
		case r.Verdict == prove.Proved && r.Grounds().Grade() == verify.GradePass:
			s.known.scope = scope
			affordable := s.spent+scopeGrowth*(s.spent-before) <= s.budget.fifths(plannedFifths)
			goesOn = affordable && s.limits.raise()
		default: // the scope is too small, unless the properties need time to recover
			goesOn = r.Recovery == 0 && s.limits.raise()
		}
	}
}

// proveScope attempts a proof under the current limits.
func (s *safetyProver) proveScope(ctx context.Context) (scope *Scope, err error) {
	constants, caps := s.limits.settings()
	scope, p := &Scope{Proof: &prove.Result{}, Properties: NeverNames(s.Program)}, s.Program
	for _, k := range constants {
		scope.Constants = append(scope.Constants, k.Name+"="+k.Value.String())
	}
	if constants != nil {
		lowered, _ := s.Source.WithConstants(ctx, constants...)
		if lowered == nil {
			return scope, errors.New("the constants are invalid")
		}
		p = lowered.Datalog()
	}
	o := prove.Options{Caps: caps, PreferLemmas: true}
	if scope.Properties == nil {
		scope.Properties = invariantNames(p, func(implies.Kind) bool { return true })
		o.Settle = s.settled
	} else if caps == nil && !s.mixed() {
		scope.guards = guardsOf(p, scope.Constants)
	}
	for _, q := range p.Claims() {
		scope.Properties = append(scope.Properties, q.Name)
	}
	if s.mixed() {
		if p, err = p.Select(scope.Properties...); err != nil {
			return scope, err
		}
	}
	s.status.announce("proving safety with " + strings.Trim(strings.Join(scope.Constants, ",")+","+caps.String(), ","))
	scope.Proof, err = s.attempt(ctx, p, o)
	return scope, err
}

// takeViolation reports a failing run of a scope, which may be nil, if it can fail for the spec too.
func (s *safetyProver) takeViolation(ctx context.Context, w *prove.Witness) (taken bool) {
	if w == nil {
		return false
	}
	violated, _, err := s.judge(context.WithoutCancel(ctx), w.Spec, w.Scenario)
	switch {
	case fatal(err) && s.OpenEOT && s.OpenEFF:
		s.known.err = s.shrunkError(ctx, w, err)
	case violated, TooLarge(err):
		s.known.adopt(ctx, w, verify.IC3)
	default:
		return false
	}
	return true
}

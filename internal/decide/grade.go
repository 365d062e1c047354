package decide

import (
	"fmt"

	"molly/failure"
	"molly/internal/spec/clock"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// This file turns evidence into an answer.

// evidence is what the searches have learned. Each verdict and proof in it has the status of every
// invariant, and a witness of each claim that is reached.
type evidence struct {
	// Under given bounds.
	bounded  *verify.Verdict // of the exact search, even if a limit has ended it
	answered bool            // random runs have nothing to add to that search

	// Against the spec.
	found      *verify.Verdict // a counterexample of an exact search that no longer run clears
	simulated  *violation      // likewise, of a random run
	violations []*violation    // all that were seen, and that no longer run has cleared
	refuted    bool            // a proof attempt has a loop of inputs that postpones recovery forever

	// For the spec.
	proof     *prove.Result     // of every invariant, for all bounds
	certified []*verify.Verdict // by growing horizon
	// For the never invariants, if other invariants or an unfinished search have kept the verdict below these.
	safeVerdict *verify.Verdict // of a search of only them, or nil
	safeBounds  failure.Spec    // the largest that are certified; it has no inputs

	// What limits the certified bounds.
	narrowed    narrowing
	witnesses   []Witness // of claims that they do not reach
	exempts     bool      // the given EFF leaves the tuples of transient relations after time 1 unchecked
	interrupted error     // the cause with which the caller's context has ended
}

// basis is the part of the evidence on which an answer rests.
type basis int

const (
	noBasis      basis = iota // unknown
	byGiven                   // the verdict of the exact search under given bounds
	byExact                   // a counterexample
	byRandom                  // a counterexample that may not be minimal
	byProof                   // proved
	byUnresolved              // unknown, with a violation that a longer run might clear
	byBounds                  // certified under the largest bounds
)

// Shortfall is why an answer without a violation is no pass.
type Shortfall int

// The shortfalls that callers treat specially.
const (
	NoShortfall Shortfall = iota
	// Vacuous means that the certified bounds do not exercise some invariant.
	Vacuous
	// TooShort means that the unreached claims have witnesses beyond the certified bounds.
	TooShort
	// Postponed means that inputs or choices can delay recovery in every bounded run.
	Postponed
	otherShortfall
)

// reason is a shortfall with its description, the value of [verify.Verdict.Insufficient].
type reason struct {
	kind Shortfall
	text string
}

func because(format string, args ...any) reason {
	return reason{otherShortfall, fmt.Sprintf(format, args...)}
}

// Shortfall returns why an answer is no pass, although it has no violation.
func (a *Answer) Shortfall() Shortfall {
	b, why := grade(a.Asked, a.graded)
	if b == noBasis && a.graded.narrowed != everything {
		return Postponed
	}
	return why.kind
}

// CoversFaults reports whether the bounds of a certified answer support a pass, except that they may not
// exercise some property. The verdict's properties then show which.
func (a *Answer) CoversFaults() bool {
	kind := a.Shortfall()
	return kind == NoShortfall || kind == Vacuous || kind == TooShort
}

// grade returns the strongest evidence and, if that has no violation but is no pass either, the reason.
// It is a pure function. The statuses of the properties decide the rest, in [verify.Verdict.Grade].
func grade(p Problem, e evidence) (b basis, why reason) {
	switch {
	case e.answered:
		return byGiven, reason{}
	case e.found != nil:
		return byExact, reason{}
	case e.proof != nil: // it shows that every violation at an early EOT clears
		return byProof, vacuityOf(p, e.proof)
	case e.simulated != nil:
		return byRandom, reason{}
	case e.violations != nil:
		return byUnresolved, reason{}
	case !e.passes():
		return noBasis, reason{}
	}
	return byBounds, shortcoming(p, e)
}

// vacuityOf returns the shortfall of a proof. It has no text, because package doubt reports a vacuous invariant.
func vacuityOf(p Problem, proof *prove.Result) reason {
	if !p.Program.OnlyClaims() && len(proof.Vacuous()) > 0 {
		return reason{kind: otherShortfall}
	}
	return reason{}
}

// shortcoming returns why the largest certified bounds are no pass, or the zero reason.
func shortcoming(p Problem, e evidence) reason {
	v := e.largest()
	unreached := clock.Unreached(p.Program, v.Spec.EOT)
	switch {
	case e.interrupted != nil:
		return because("the search ended early: %s", DescribeLimit(e.interrupted))
	case e.refuted:
		return reason{Postponed, obstacle.Postponed.New().Error()}
	case e.exempts:
		return because("with this EFF, transient applies only to the tuples of time 1; leave out eff")
	case !exercises(v) && !v.ClaimsFail():
		return reason{Vacuous, "an invariant is vacuous under the largest bounds that were checked"}
	case unreached != "" && p.OpenEOT:
		return because("the largest bounds that were checked end before %s", unreached)
	case p.excludesFaults(v.Spec):
		return because("the largest bounds that were checked are too small for some kind of fault")
	case e.onlyTooShort():
		return reason{TooShort, "a sometimes claim was not reached within the certified bounds, only beyond them"}
	}
	return reason{}
}

// excludesFaults reports whether larger open bounds would admit another kind of fault.
func (p Problem) excludesFaults(spec failure.Spec) bool {
	widest := spec
	if p.OpenEOT {
		widest.EOT = max(spec.EOT, failure.LeastEFF)
	}
	if p.OpenEFF {
		widest.EFF = widest.EOT
	}
	return len(spec.Exclusions(p.Nodes)) > len(widest.Exclusions(p.Nodes))
}

// passes reports whether the whole problem is certified under some bounds.
func (e evidence) passes() bool { return len(e.certified) > 0 && e.narrowed == everything }

func (e evidence) largest() *verify.Verdict { return e.certified[len(e.certified)-1] }

// exercised reports whether the largest certified bounds exercise every property.
func (e evidence) exercised() bool { return e.passes() && exercises(e.largest()) }

// exercises reports whether no invariant of a verdict is vacuous, and every claim is reached.
func exercises(v *verify.Verdict) bool {
	return !v.Vacuous && len(v.PropertiesWith(verify.StatusHolds, verify.StatusReached)) == len(v.Properties)
}

// qualify records why the verdict is no pass, as far as that depends on the bounds.
func (a *Answer) qualify() {
	b, why := grade(a.Asked, a.graded)
	a.Verdict.Insufficient = why.text
	// A witness of each claim is a complete answer, whatever the bounds.
	a.Verdict.Unproved = b == byBounds && a.Asked.IsOpen() && !a.Verdict.OnlyClaims
}

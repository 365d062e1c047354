package summary

import (
	"fmt"
	"math"
	"slices"

	"molly/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/verify"
	"molly/verify/prove"
)

func (s *Summary) headline(keyword, format string, args ...any) {
	s.Keyword, s.Sentence = keyword, fmt.Sprintf(format, args...)
}

// Theorem states what a proof shows of a program. Caps come first, so that the first line claims nothing more if
// the sentence continues on another.
func Theorem(name string, p *datalog.Program, proof *prove.Result) string {
	o, recovery := proof.Options, proof.Recovery
	recovers := "recovers within " + numeral.Count(recovery, "round")
	timed := recovery > 0 && recovery != prove.UnknownRecovery
	if timed && len(o.Caps) > 0 && p.Never == datalog.NoRelation { // the caps then end with the faults
		return fmt.Sprintf("if %s stop within the cap %v, %s %s", stopping(o), o.Caps, name, recovers)
	}
	if !timed {
		recovers = "eventually recovers"
	}
	name = UnderCaps(o.Caps) + name
	switch {
	case recovery == 0 && proof.FailureFreeRounds > 0:
		return fmt.Sprintf("%s satisfies its %s in every run, but %s", name, invariants(p), scope.EndOfCovered(proof))
	case recovery == 0:
		return fmt.Sprintf("%s satisfies its %s in every run, of any length", name, invariants(p))
	case p.Never == datalog.NoRelation:
		return fmt.Sprintf("%s %s after %s stop, in every run", name, recovers, stopping(o))
	}
	return fmt.Sprintf("%s is safe in every run, and %s after %s stop", name, recovers, stopping(o))
}

// stopping names the faults whose end starts the recovery time.
func stopping(o prove.Options) string {
	if o.Spec.Crashes > 0 && !o.Settle {
		return "message faults"
	}
	return "faults"
}

// UnderCaps returns the beginning of a sentence that holds only under some caps, or "".
func UnderCaps(caps prove.Caps) string {
	if len(caps) == 0 {
		return ""
	}
	return fmt.Sprintf("under the cap %v, ", caps)
}

// invariants returns "invariant" or a phrase such as "2 invariants".
func invariants(p *datalog.Program) string {
	if n := len(p.Invariants()); n > 1 {
		return numeral.Count(n, "invariant")
	}
	return "invariant"
}

// weakHeadline handles the complete results that are no pass, or that check only claims.
// It reports false for others.
func (s *Summary) weakHeadline(noPass string) bool {
	if noPass != "" {
		s.headline("inconclusive", "no violation was found in %s, but %s", s.subject.Name, noPass)
	} else if s.subject.Program.OnlyClaims() {
		s.headline("reached", "every checked claim of %s has a witness; %s", s.subject.Name, verify.NoInvariant)
	}
	return s.Keyword != ""
}

// boundedHeadline states a verdict of verify without a proof. a is nil under given bounds.
func (s *Summary) boundedHeadline(v *verify.Verdict, a *decide.Answer) {
	name, rounds := s.subject.Name, numeral.Count(v.Spec.EOT, "round")
	switch {
	case v.Kind != verify.Certified:
		s.unknownHeadline(nil, a != nil && a.Unresolved != nil)
		return
	case s.weakHeadline(s.whyNoPass(v, a)):
		return
	}
	keyword := "certified"
	if v.Vacuous {
		keyword += ", but vacuously"
	} else if len(v.PropertiesWith(verify.StatusVacuous)) > 0 {
		keyword += ", but in part vacuously"
	}
	switch safe, recovers := s.provedParts(); {
	case safe && !recovers && s.hasProgress():
		s.headline(keyword, "%s is safe in every run, but its recovery is checked only in runs of %s", name, rounds)
	case recovers && !safe && s.subject.Program.Never != datalog.NoRelation:
		rounds = numeral.Count(leastUnproved(a), "round") // the never rules are also searched alone, and further
		s.headline(keyword, "%s recovers in every run, but its safety is checked only in runs of %s", name, rounds)
	default:
		s.headline(keyword, "no admissible run of %s violates the %s of %s",
			rounds, invariants(s.subject.Program), name)
	}
}

// whyNoPass is [verify.Verdict.Inconclusive] in plainer words. a may be nil.
func (s *Summary) whyNoPass(v *verify.Verdict, a *decide.Answer) string {
	fallsShort := v.Insufficient != "" && v.Unchecked == "" // a mistake in the source comes first
	switch {
	case a == nil || !fallsShort || decide.ShortfallOf(a) != decide.TooShort:
		return v.Inconclusive()
	case !decide.CoverageOf(a).SafetyFurther:
		return "the exact search is too short to reach every claim"
	case s.hasProgress(): // the search for safety may well cover the witnesses
		return "the search for progress does not reach every claim"
	}
	return "the largest finished search is too short to reach every claim"
}

// leastUnproved returns the rounds for which every never invariant without a proof is certified.
func leastUnproved(a *decide.Answer) int {
	least := math.MaxInt
	for _, r := range decide.CoverageOf(a).Results {
		if r.Strength != decide.Proved && slices.Contains(decide.NeverNames(a.Asked.Program), r.Name) {
			least = min(least, r.Bounds.EOT)
		}
	}
	return least
}

// unknownHeadline states the part that is proved, under some caps, and the part that is open. unresolved means
// that some run violates a progress property, but may only end too early.
func (s *Summary) unknownHeadline(caps prove.Caps, unresolved bool) {
	const partly = "%s%s %s in every run, but Molly could not decide %s"
	name := s.subject.Name
	switch safe, recovers := s.provedParts(); {
	case safe && !recovers && s.hasProgress():
		s.headline("unknown", partly, UnderCaps(caps), name, "is safe", "whether it recovers")
	case safe:
		s.headline("unknown", partly, UnderCaps(caps), name, "is safe", "every property")
	case recovers && s.subject.Program.Never != datalog.NoRelation:
		s.headline("unknown", partly, UnderCaps(caps), name, "recovers", "whether it is safe")
	case unresolved:
		s.headline("unknown", "a run of %s violates its invariant, but a longer run might recover", name)
	default:
		s.headline("unknown", "no violation was found in %s, but the search is incomplete", name)
	}
}

// provedParts reports whether there are never invariants and all are proved, and the same for the other invariants.
func (s *Summary) provedParts() (safe, recovers bool) {
	isProved := func(kind datalog.PropertyKind) bool {
		all, proved := s.count(kind)
		return all > 0 && proved == all
	}
	return isProved(datalog.NeverProperty), isProved(datalog.PostProperty)
}

func (s *Summary) hasProgress() bool {
	all, _ := s.count(datalog.PostProperty)
	return all > 0
}

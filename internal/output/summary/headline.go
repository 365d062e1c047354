package summary

import (
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/verify"
)

// inconclusive is the keyword of every result that is neither a counterexample nor a pass.
const inconclusive = "inconclusive"

func (s *Summary) headline(keyword, format string, args ...any) {
	s.Keyword, s.Sentence = keyword, fmt.Sprintf(format, args...)
}

// weakHeadline handles the complete results that are no pass, or that check only claims.
// It reports false for others.
func (s *Summary) weakHeadline(noPass string) bool {
	if noPass != "" {
		s.headline(inconclusive, "no violation was found in %s, but %s", s.subject.Name, noPass)
	} else if s.subject.Program.OnlyClaims() {
		s.headline("reached", "every checked claim of %s has a witness; %s", s.subject.Name, verify.NoInvariant)
	}
	return s.Keyword != ""
}

// boundedHeadline states a verdict of verify without a proof. a is nil under given bounds.
func (s *Summary) boundedHeadline(v *verify.Verdict, a *decide.Answer) {
	switch {
	case v.Kind != verify.Certified:
		s.unknownHeadline(a != nil && a.Unresolved != nil)
		return
	case s.weakHeadline(s.whyNoPass(v.UnderItsBounds(), a)):
		return
	}
	bounded := verify.Options{Spec: v.Spec, Nodes: v.Nodes, Outcomes: s.subject.Outcomes}
	certified := claim.Certified(s.subject.Program, bounded, claim.Part{})
	if v.Unproved {
		s.unprovedHeadline(v, a)
		s.acceptBounds(certified)
		return
	}
	keyword := "certified"
	if v.Vacuous {
		keyword += ", but vacuously"
	} else if len(v.PropertiesWith(verify.StatusVacuous)) > 0 {
		keyword += ", but in part vacuously"
	}
	s.headline(keyword, "%s", certified.Sentence(s.subject.Name))
}

// unprovedHeadline states a verdict that holds only under bounds that Molly chose.
func (s *Summary) unprovedHeadline(v *verify.Verdict, a *decide.Answer) {
	name, rounds := s.subject.Name, numeral.Count(v.Spec.EOT, "round")
	switch safe, recovers := s.provedParts(); {
	case safe && !recovers && s.hasProgress():
		s.headline(inconclusive, "%s, but its recovery is checked only in runs of %s", s.safety.InEveryRun(name, "is safe"), rounds)
	case recovers && !safe && s.subject.Program.Never != datalog.NoRelation:
		rounds = numeral.Count(leastUnproved(a), "round") // the never rules are also searched alone, and further
		s.headline(inconclusive, "%s, but its safety is checked only in runs of %s", s.progress.InEveryRun(name, "recovers"), rounds)
	default:
		s.weakHeadline(v.Inconclusive())
	}
}

// acceptBounds adds the row for the certified bounds, with the command for which they are a pass.
func (s *Summary) acceptBounds(certified *claim.Claim) {
	text, command := certified.Sentence("the spec"), s.subject.Prove(certified)
	if command != "" {
		text += "; to accept these bounds, run:"
	}
	s.AddCommand(CertifiedRow, text, command)
}

// whyNoPass is [verify.Verdict.Inconclusive] in plainer words. a may be nil.
func (s *Summary) whyNoPass(v *verify.Verdict, a *decide.Answer) string {
	switch {
	case a == nil || v.Insufficient == "" || a.Shortfall() != decide.TooShort:
		return v.Inconclusive()
	case !a.Coverage().SafetyFurther:
		return "the exact search is too short to reach every claim"
	case s.hasProgress(): // the search for safety may well cover the witnesses
		return "the search for progress does not reach every claim"
	}
	return "the largest finished search is too short to reach every claim"
}

// leastUnproved returns the rounds for which every never invariant without a proof is certified.
func leastUnproved(a *decide.Answer) int {
	least := math.MaxInt
	for _, r := range a.Coverage().Results {
		if r.Strength != decide.Proved && slices.Contains(decide.NeverNames(a.Asked.Program), r.Name) {
			least = min(least, r.Bounds.EOT)
		}
	}
	return least
}

// unknownHeadline states the part that is proved and the part that is open. unresolved means that some run violates
// a progress property, but may only end too early.
func (s *Summary) unknownHeadline(unresolved bool) {
	const partly = "%s, but Molly could not decide %s"
	name := s.subject.Name
	switch safe, recovers := s.provedParts(); {
	case safe && !recovers && s.hasProgress():
		s.headline(inconclusive, partly, s.safety.InEveryRun(name, "is safe"), "whether it recovers")
	case safe:
		s.headline(inconclusive, partly, s.safety.InEveryRun(name, "is safe"), "every property")
	case recovers && s.subject.Program.Never != datalog.NoRelation:
		s.headline(inconclusive, partly, s.progress.InEveryRun(name, "recovers"), "whether it is safe")
	case unresolved:
		s.headline(inconclusive, "a run of %s violates its invariant, but a longer run might recover", name)
	default:
		s.headline(inconclusive, "no violation was found in %s, but the search is incomplete", name)
	}
}

// provedParts reports whether there are never invariants and all are proved, and the same for the other invariants.
func (s *Summary) provedParts() (safe, recovers bool) {
	isProved := func(kind datalog.PropertyKind) bool {
		all, proved := s.count(kind)
		return all > 0 && proved == all
	}
	return s.safety != nil && isProved(datalog.NeverProperty), s.progress != nil && isProved(datalog.PostProperty)
}

func (s *Summary) hasProgress() bool {
	all, _ := s.count(datalog.PostProperty)
	return all > 0
}

package text

import (
	"fmt"
	"slices"

	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/internal/tolerance"
	"molly/verify"
)

// summary prints an answer under chosen bounds that has neither a proof nor a counterexample. It
// fits a screen, unless it is verbose or shows an unresolved violation.
func (p *printer) summary(s Subject, r Search, verbose bool) {
	if r.Choice.Unresolved != nil {
		p.unresolved(s, r.Choice)
	} else {
		p.wrapf("", "%s", p.summaryHeadline(s, r))
	}
	p.printf("\n")
	p.searchedRuns(s, r)
	p.results(s, r, decide.CoverageOf(r.Choice))
	if r.Kind == verify.Certified && r.Inconclusive() == "" {
		p.doubt(r.Doubt)
	}
	if w := r.Choice.Beyond; w != nil {
		p.printf("\n%s the invariant is violated beyond the given bound:\n", p.Paint(Bad, "Note:"))
		p.printf("  %s\n", s.witnessCommand(w))
	}
	if verbose {
		p.details(s, r)
	}
	p.next(s, r, verbose)
}

func (p *printer) summaryHeadline(s Subject, r Search) string {
	const noPass = "%s: no violation found in %s, but %s"
	switch {
	case r.Kind != verify.Certified:
		return fmt.Sprintf(noPass, p.Paint(Doubt, "unknown"), s.Name(), whyUnknown(r))
	case r.Inconclusive() != "":
		return fmt.Sprintf(noPass, p.Paint(Doubt, "inconclusive"), s.Name(), whyInconclusive(r))
	case r.Grade() == verify.GradeWeakPass:
		return p.headline(s, r)
	}
	return fmt.Sprintf("%s: no violation in %s within %s",
		p.Paint(Good, "certified"), s.Name(), rounds(r.Spec))
}

// whyUnknown names the invariants without an exact result, if others have one.
func whyUnknown(r Search) string {
	results := decide.CoverageOf(r.Choice).Results
	var open []string
	for _, q := range results {
		if q.Bounds.EOT == 0 && q.Strength != decide.Proved {
			open = append(open, q.Name)
		}
	}
	switch len(open) {
	case len(results):
		return "no bounds could be certified: " + r.Reason
	case 0:
		return "the exact search did not finish: " + r.Reason
	}
	return fmt.Sprintf("the exact search has no result for %s: %s", firstOf(open), r.Reason)
}

// whyInconclusive names the rows that prevent a pass, if the reason is about properties.
func whyInconclusive(r Search) string {
	var unreached, vacuous []string
	for _, q := range r.PropertiesWith(verify.StatusUnreached) {
		unreached = append(unreached, q.Name)
	}
	for _, q := range decide.CoverageOf(r.Choice).Results {
		if isVacuous(q) {
			vacuous = append(vacuous, q.Name)
		}
	}
	why, shortfall := r.Inconclusive(), decide.ShortfallOf(r.Choice)
	switch {
	case why != r.Insufficient: // another reason takes precedence
	case shortfall == decide.TooShort && unreached != nil:
		return "the exact search is too short to reach " + firstOf(unreached)
	case shortfall == decide.Vacuous && vacuous != nil:
		return "the exact search is vacuous for " + firstOf(vacuous)
	case shortfall == decide.Vacuous && len(r.Properties) > 1:
		return "no single exact search has exercised every invariant"
	}
	return why
}

// firstOf quotes the first of some names, and counts the others.
func firstOf(names []string) string {
	if len(names) == 1 {
		return fmt.Sprintf("%q", names[0])
	}
	return fmt.Sprintf("%q and %d more", names[0], len(names)-1)
}

// details prints the witnesses, the whole scope of the exact search, and why there is no proof.
func (p *printer) details(s Subject, r Search) {
	a := r.Choice
	if r.Kind == verify.Certified {
		p.claims(s, r)
		p.section("Covered by the exact search")
		p.scope(scope.Of(s.pass(r)))
	}
	if len(a.OutOfReach) > 0 {
		p.section("Rules that cannot fire in the exact search")
	}
	for _, rule := range a.OutOfReach {
		p.printf("  %s\n", ruleName(a, rule))
	}
	p.printf("\n")
	coverage := decide.CoverageOf(a)
	for _, q := range coverage.Results {
		if isVacuous(q) && !isUnexercised(coverage.ScopeOf(q.Name), q) { // the table has a note on the others
			p.wrapf("", "%s", vacuityNote(q))
		}
	}
	if a.NoProof != "" {
		p.wrapf("", "There is no proof for all bounds: %s.", a.NoProof)
	}
	p.noSteps(a.NoSteps)
	p.noLemmas(decide.NoLemmas(a))
	p.noRanks(decide.NoRanks(a))
	if largest := largestRelation(r); largest != "" && !tooLarge(r) {
		p.printf("%s\n", largest)
	}
	p.printf("The search took %.3f s.\n", r.Elapsed.Seconds())
}

// next lists the ways to learn more. None of them changes the spec.
func (p *printer) next(s Subject, r Search, verbose bool) {
	var steps []string
	if a := r.Choice; a.SuggestedEffort > a.Effort {
		steps = append(steps, fmt.Sprint("to search further, use --effort ", a.SuggestedEffort))
	}
	if r.Grade().Passes() && slices.ContainsFunc(scope.Model(s.pass(r)).NotCovered, hasToleranceRow) {
		steps = append(steps, "to try other faults, see molly tolerance")
	}
	if !verbose {
		steps = append(steps, "for details, run verify with --verbose")
	}
	if steps != nil {
		p.printf("\n")
		p.labelled("Next", steps)
	}
}

func hasToleranceRow(kind string) bool { return !tolerance.HasRecipe(kind) }

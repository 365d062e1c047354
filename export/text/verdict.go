package text

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/verify"
)

// Search is a verdict with the details of its search.
type Search struct {
	*verify.Verdict
	Options verify.Options // only Seed, All and Group are used
	Err     error          // the error that ended the search early; verify.ErrNegationIgnored gets its own text
	Elapsed time.Duration
	Strict  bool   // a vacuous certificate counts as inconclusive
	Doubt   string // see [dedalus.Diagnostics.Doubt]

	DeadInvariant string // see [dedalus.Diagnostics.DeadInvariant]
	NoEffect      string // see [dedalus.Diagnostics.NoEffect]

	Choice *decide.Answer // nil unless Molly chose the bounds
}

// Verdict prints the result of a search, its evidence, and the next steps. why explains the first
// counterexample, if there is one.
func Verdict(w io.Writer, style Style, s Subject, r Search, why Explained) error {
	p := &printer{Style: style, w: w}
	switch {
	case len(r.Findings) > 0:
		p.counterexample(s, r, why)
	case decide.ProofOf(r.Choice) != nil:
		p.holdsAlways(s, r)
	case r.Choice != nil:
		p.summary(s, r, why.Verbose)
	case r.Kind == verify.Certified:
		p.certified(s, r)
	case errors.Is(r.Err, verify.ErrNegationIgnored):
		p.inexact(s, r)
	default:
		p.unknown(s, r)
	}
	if r.Choice != nil {
		p.fragile(s, r.Choice.Asked.Spec, decide.Fragile(r.Choice))
	}
	return p.err
}

// headline returns the verdict as a sentence, with its keywords coloured.
func (p *printer) headline(s Subject, r Search) string {
	v := *r.Verdict
	v.Spec = s.shown(v.Spec)
	words, sentence, _ := strings.Cut(v.Describe(s.Name()), ": ")
	words = strings.NewReplacer(
		"counterexample", p.Paint(Bad, "counterexample"), "certified", p.Paint(Good, "certified"),
		"vacuously", p.Paint(Doubt, "vacuously"), "unknown", p.Paint(Doubt, "unknown"),
	).Replace(words)
	return words + ": " + sentence
}

// counterexample prints a violation and whether it is minimal.
func (p *printer) counterexample(s Subject, r Search, why Explained) {
	if r.Choice == nil {
		p.printf("%s\n", p.headline(s, r))
		p.bounds(r.Spec)
	} else {
		p.printf("%s: %s can violate its invariant\n", p.Paint(Bad, "counterexample"), s.Name())
	}
	var table strings.Builder
	(&printer{Style: p.Style, w: &table}).violatedInvariants(s, r)
	room := verdictLines - frameLines - strings.Count(table.String(), "\n")
	if r.MinimalUntil > 0 {
		room-- // its note has a second line
	}
	if s.Program.JudgesPersistence() {
		p.printf("%s\n", scope.DefaultApplies)
		room--
	}
	why.mayClear, why.loops = r.Choice == nil, r.Choice != nil && r.Choice.Loops
	p.finding(s, r.Findings[0], why, room)
	p.printf("%s", table.String())
	p.printf("\n%s\n", effort(r))
	if r.Choice != nil {
		p.chosenBounds(s, r)
	}
	switch {
	case r.MinimalUntil > 0:
		p.printf("Minimal up to time %d: no violation of a never rule is earlier, and none that early "+
			"has fewer faults.\nA later violation may need fewer; --all-rounds searches up to EOT.\n",
			r.MinimalUntil)
	case !r.Complete && r.Simulated != nil:
		p.shrunk(r)
	case !r.Complete:
		p.printf("%s The search ended early: %s.\nA run confirms this counterexample, but it is not proved minimal.\n"+
			"There may be counterexamples with fewer %s.\n", p.Paint(Doubt, "Incomplete."), r.Reason, fewer(r.Findings[0]))
	case len(r.Findings[0].Scenario) == 0:
		p.printf("The program violates its invariant without faults.\n")
	case r.Findings[0].Scenario.Size() == 0:
		p.printf("The program violates its invariant with these inputs and no faults.\n")
	case r.Strategy == verify.Random, r.IgnoreNegation:
		p.printf("Minimal: no subset of these faults violates the invariant. " +
			"A complete search may find a smaller set.\n")
	case r.Choice != nil:
		p.printf("Minimal: no scenario with fewer faults violates the invariant under these bounds.\n")
	default:
		p.printf("Minimal: no scenario with fewer faults violates the invariant.\n")
	}
}

// fewer names what a smaller counterexample would have less of.
func fewer(f verify.Finding) string {
	if f.Scenario.Size() == 0 {
		return "inputs"
	}
	return "faults"
}

// certified prints a pass under given bounds, and its scope.
func (p *printer) certified(s Subject, r Search) {
	if why := r.Inconclusive(); why != "" {
		p.printf("%s: %s\n", p.Paint(Doubt, "inconclusive"), why)
		p.wrapf("", "No violation was found in %s under %v.", s.Name(), s.shown(r.Spec))
	} else {
		p.printf("%s\n", p.headline(s, r)) // scripts read the bounds from this line
		p.bounds(r.Spec)
		p.doubt(r.Doubt)
	}
	if r.Vacuous && r.Unchecked == "" {
		p.vacuous(s, r)
	}
	p.invariants(s, r)
	p.claims(s, r)
	p.covered(s, r)
	p.printf("\n%s\n", effort(r))
}

// bounds spells out the notation ⟨EOT,EFF,Crashes⟩ of a headline.
func (p *printer) bounds(spec failure.Spec) {
	messages, crashes := "no message faults", "no crashes"
	if spec.EFF > 1 {
		messages = fmt.Sprintf("message faults only before round %d (EFF)", spec.EFF)
	}
	switch {
	case spec.Crashes == 1:
		crashes = "at most 1 crash"
	case spec.Crashes > 1:
		crashes = fmt.Sprintf("at most %d crashes", spec.Crashes)
	}
	p.printf("  that is, %s (EOT), %s, %s\n", numeral.Count(spec.EOT, "round"), messages, crashes)
}

// doubt qualifies a pass.
func (p *printer) doubt(warning string) {
	if warning != "" {
		p.wrapf("", "%s a warning may hide a violation: %s", p.Paint(Doubt, "Note:"), warning)
		p.printf("With --werror, any warning is an error.\n")
	}
}

// vacuous warns that a pass is vacuous.
func (p *printer) vacuous(s Subject, r Search) {
	p.printf("\n%s %s.\n", p.Paint(Doubt, "!!! VACUOUS:"), s.Outcomes.DescribeVacuous(s.Program))
	advice := " Lengthen the run (--eot),\n!!! allow more faults (--eff, --crashes), or inspect the run: " + s.Command("run", nil)
	switch trivial, all := s.Program.TrivialInvariants(); {
	case all:
		subject := "the protocol, under any bounds"
		if slices.ContainsFunc(trivial, func(q datalog.TrivialInvariant) bool { return q.Reason.Simultaneous }) {
			subject = "values that are written in different rounds"
		}
		p.printf("!!! The result says nothing about %s. Fix the rule at %s.\n", subject, trivial[0].Reason.Pos.Short())
		if hint := trivial[0].Reason.Hint(); hint != "" {
			p.printf("!!! Hint: %s.\n", hint)
		}
	case !s.Program.HasInvariant() && !s.Program.JudgesPersistence():
		p.printf("!!! No never rule was exercised.%s\n", advice)
	default:
		p.printf("!!! The invariant holds trivially.%s\n", advice)
	}
	if r.Strict {
		p.printf("!!! --strict: this counts as inconclusive.\n")
	}
}

// covered prints the scope of a pass.
func (p *printer) covered(s Subject, r Search) {
	p.section("Covered")
	p.scope(scope.Of(s.pass(r)))
}

func (s Subject) pass(r Search) scope.Pass {
	return scope.Pass{
		Verdict: r.Verdict, Program: s.Program, Choice: r.Choice, Outcomes: s.Outcomes, Doubt: r.Doubt,
		Replay: func(faults failure.Scenario) string { return s.Command("run", faults) },
	}
}

func (p *printer) scope(s scope.Scope) {
	for _, line := range s.Lines {
		p.wrapf("  ", "%s", p.statement(line))
		for _, detail := range line.Details {
			p.wrapf("    ", "%s", detail)
		}
	}
}

// statement returns the text of a line after its caveat, if any.
func (p *printer) statement(line scope.Line) string {
	if line.Caveat == "" {
		return line.Text
	}
	return p.Paint(Doubt, line.Caveat) + " " + line.Text
}

// inexact prints that an inexact search found no violation.
func (p *printer) inexact(s Subject, r Search) {
	p.printf("%s: negation ignored: no candidate faults from the "+
		"lineage of %s under %v violate its invariant\n", p.Paint(Doubt, "not certified"), s.Name(), s.shown(r.Spec))
	p.section("Searched")
	p.printf("  %s\n", effort(r))
	p.printf("  of %s\n", r.DescribeSize())
	p.printf("  Premises under notin were assumed to hold, so faults that make a negated tuple appear\n" +
		"  may have been missed. Use --negation exact for a complete search.\n")
}

// unknown prints the progress of an incomplete search.
func (p *printer) unknown(s Subject, r Search) {
	p.printf("%s: %s\n", p.headline(s, r), r.Reason)
	p.section("So far")
	p.printf("  %s\n", effort(r))
	p.printf("  of %s\n", r.DescribeSize())
	p.printf("  No violation was found, but the search is incomplete.\n")
	p.partial(r)
	p.sampled(r)
	sampled := r.Simulated != nil && r.Simulated.Runs > 0 // Owed does not cover those runs
	if r.Executions > 0 && r.Owed.Nothing() && !sampled {
		p.printf("  %s all of these executions were vacuous.\n", p.Paint(Doubt, "Note:"))
	}
}

// effort describes the cost of a search.
func effort(r Search) string {
	if r.Simulated != nil && r.Kind == verify.Counterexample {
		return fmt.Sprintf("%s and %d to shrink the last, %.3f s",
			numeral.Count(r.Executions, "random run"), r.MinimizationExecutions, r.Elapsed.Seconds())
	}
	text := numeral.Count(r.Executions, "execution")
	if r.MinimizationExecutions > 0 {
		text += fmt.Sprintf(" and %d to minimize", r.MinimizationExecutions)
	}
	text += fmt.Sprintf(", strategy %v", r.Strategy)
	if r.IgnoreNegation {
		text += ", negation ignored"
	}
	if r.Strategy == verify.Random && r.Simulated == nil {
		text += fmt.Sprintf(" with seed %d", r.Options.Seed)
	}
	return fmt.Sprintf("%s, %.3f s", text, r.Elapsed.Seconds())
}

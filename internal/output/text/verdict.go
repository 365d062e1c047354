package text

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/output/summary"
	"molly/verify"
)

// Search is a verdict with the details of its search.
type Search struct {
	*verify.Verdict
	Options verify.Options // only Seed, All and Group are used
	Err     error          // the error that ended the search early; verify.ErrNegationIgnored gets its own text
	Elapsed time.Duration

	Choice *decide.Answer // nil unless Molly chose the bounds
	// Further, if set, has looked beyond the given bounds. If it has a proof, [Verdict] prints that, and
	// [LookedFurther] the rest.
	Further *Further
}

// Verdict prints the result of a search, its evidence, and the next steps. why explains the first
// counterexample, if there is one.
func Verdict(w io.Writer, style Style, s Subject, r Search, why Explained) error {
	p := &printer{Style: style, w: w}
	if len(r.Findings) > 0 {
		p.counterexample(s, r, why)
		return p.err
	}
	sum := summaryOf(s, r)
	if r.Choice == nil {
		sum.Add(summary.DetailsRow, "%s", effort(r))
	} else {
		sum.Add(summary.DetailsRow, "The search took %.3f s.", r.Elapsed.Seconds())
	}
	p.firstLine(s, sum)
	if split, ok := w.(*summary.Split); ok {
		split.EndHeadline()
	}
	if r.Choice != nil && r.Choice.Unresolved != nil {
		run := verify.Judged{Scenario: r.Choice.Unresolved.Scenario, Violated: r.Choice.Unresolved.Violated}
		p.finding(s, verify.Finding{Judged: run}, Explained{}, 0)
	}
	p.summary(sum, why.Verbose)
	return p.err
}

// counterexample prints a violation and whether it is minimal.
func (p *printer) counterexample(s Subject, r Search, why Explained) {
	p.printf("%s: %s", p.Paint(Bad, "counterexample"), refuted(s, r))
	if r.Choice == nil {
		p.printf("\n  that is, %s", spelledOut(r.Spec))
	}
	p.printf("\n")
	var table strings.Builder
	(&printer{Style: p.Style, w: &table}).violatedInvariants(s, r)
	room := verdictLines - frameLines - strings.Count(table.String(), "\n")
	if s.Program.JudgesPersistence() {
		p.printf("%s\n", summary.DefaultApplies)
		room--
	}
	if split, ok := p.w.(*summary.Split); ok {
		split.EndHeadline()
	}
	p.finding(s, r.Findings[0], why.of(r), room)
	p.printf("%s\n", table.String())
	p.wrapf("", "%s%s", minimality(s, r), permanence(r.Choice))
	stopped := errors.Is(r.Err, context.Canceled) || errors.Is(r.Err, context.DeadlineExceeded)
	if (why.Verbose || stopped) && !r.Complete && r.Reason != "" {
		p.wrapf("", "The search for a smaller one ended early: %s.", r.Reason)
	}
	if why.Verbose {
		p.printf("%s\n", effort(r))
	}
}

// minimality states whether a counterexample could be smaller.
func minimality(s Subject, r Search) string {
	f, length := r.Findings[0], numeral.Count(r.Spec.EOT, "round")
	switch {
	case r.MinimalUntil > 0:
		return fmt.Sprintf("Minimal up to time %d%s. A later violation may need fewer faults; --all-rounds searches for one.",
			r.MinimalUntil, withinChosen(s, r))
	case !r.Complete && r.Choice != nil && r.Choice.Asked.OpenEOT:
		return fmt.Sprintf("Molly chose %s. A counterexample with fewer %s may exist.", length, fewer(f))
	case !r.Complete:
		return fmt.Sprintf("A counterexample with fewer %s may exist.", fewer(f))
	case len(f.Scenario) == 0:
		return "The violation needs no faults."
	case f.Scenario.Size() == 0:
		return "The violation needs these inputs, but no faults."
	case r.Strategy == verify.Random, r.IgnoreNegation:
		return "Minimal: no subset of these faults violates the invariant. A complete search may find a smaller set."
	case r.Choice != nil:
		return fmt.Sprintf("Minimal: no run of %s needs fewer faults%s.", length, withinChosen(s, r))
	}
	return "Minimal: no scenario with fewer faults violates the invariant."
}

// withinChosen limits a statement about minimality to the bounds, if Molly has chosen an end of the faults that
// could exclude a smaller scenario.
func withinChosen(s Subject, r Search) string {
	if r.Choice == nil {
		return ""
	}
	asked := r.Choice.Asked
	choseEFF := asked.OpenEFF && r.Spec.EFF < r.Spec.EOT
	choseLastCrash := r.Spec.Crashes > 0 && r.Spec.CrashUntil != asked.Spec.CrashUntil
	// Only a run without faults is smaller than one with a single fault, and only transient makes that depend on EFF.
	isLeast := r.Findings[0].Scenario.Size() <= 1 && s.Program.Transients == nil
	if isLeast || (!choseEFF && !choseLastCrash) {
		return ""
	}
	return fmt.Sprintf(", within the chosen bounds %v", s.shown(r.Spec))
}

// permanence returns a further sentence on a longer run of the counterexample, or "". a may be nil.
func permanence(a *decide.Answer) string {
	switch {
	case a != nil && a.Repeats:
		return " This run never recovers."
	case a != nil && a.Lasts > 0:
		return fmt.Sprintf(" This run is still stuck at time %d.", a.Lasts)
	}
	return ""
}

// fewer names what a smaller counterexample would have less of.
func fewer(f verify.Finding) string {
	if f.Scenario.Size() == 0 {
		return "inputs"
	}
	return "faults"
}

// spelledOut explains the notation ⟨EOT,EFF,Crashes⟩.
func spelledOut(spec failure.Spec) string {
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
	return fmt.Sprintf("%s (EOT), %s, %s", numeral.Count(spec.EOT, "round"), messages, crashes)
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

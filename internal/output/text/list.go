package text

import (
	"fmt"
	"io"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/focus"
	"molly/verify"
)

// Listed prints one counterexample of a list, numbered from 1. group is verify.Options.Group.
func Listed(w io.Writer, style Style, s Subject, number int, f verify.Finding, group bool) error {
	p := &printer{Style: style, w: w}
	if number == 1 {
		p.printf("%s: %s can violate its invariant under %v\n", p.Paint(Bad, "counterexamples"), s.Name(), s.shown(s.Spec))
	}
	alike := ""
	if group && f.Alike > 1 {
		alike = fmt.Sprintf(" (and %d symmetric)", f.Alike-1)
	}
	p.section(fmt.Sprintf("%d. %s%s", number, numeral.Count(f.Scenario.Size(), "fault"), alike))
	for _, words := range f.Scenario.Summary() {
		p.printf("  %s\n", words)
	}
	if s.Program.Never == datalog.NoRelation && s.Program.Transients == nil {
		p.printf("  At time %d\n", s.Spec.EOT)
	} else {
		p.printf("  Violated\n")
	}
	violated := verify.Separate(s.Program, focus.Order(s.Program, f.Violated))
	shown := violated[:min(MostViolations, len(violated))]
	for _, v := range shown {
		p.printf("    %s\n%s", v.Describe(s.Program), indent(indent(indent(instead(s, v)))))
	}
	if more := len(violated) - len(shown); more > 0 {
		p.printf("    and %s more\n", numeral.Count(more, "tuple"))
	}
	p.printf("  %s\n", s.Command("explain", f.Scenario))
	return p.err
}

// ListEnd prints the number of listed counterexamples, and whether the list is complete.
func ListEnd(w io.Writer, style Style, r Search) error {
	p := &printer{Style: style, w: w}
	p.printf("\n%s\n%s\n", found(r), effort(r))
	switch {
	case r.Complete:
		p.printf("The list is complete: every violating scenario includes the faults%s of one of these (%s).\n", inputs(r.Spec), larger(r.Spec))
		return p.err
	case r.Strategy == verify.Exhaustive, r.Strategy == verify.Classes, r.Strategy == verify.Random, r.Salvaged:
		p.printf("%s The search ended early: %s.\nOther counterexamples may exist, including smaller ones.\n", p.Paint(Doubt,
			"Incomplete."), r.Reason)
		return p.err
	}
	p.printf("%s The search ended early: %s.\nEach of these is minimal, but there may be more", p.Paint(Doubt,
		"Incomplete."), r.Reason)
	if r.AllBelow > 0 {
		p.printf(" with %s or more", numeral.Count(r.AllBelow, "fault"))
	}
	p.printf(".\n")
	return p.err
}

// found describes the number of counterexamples.
func found(r Search) string {
	n := 0
	for _, f := range r.Findings {
		n += f.Alike
	}
	if !r.Options.Group {
		return numeral.Count(n, "counterexample")
	}
	return fmt.Sprintf("%s in %s, up to renaming of symmetric nodes",
		numeral.Count(n, "counterexample"), numeral.Count(len(r.Findings), "group"))
}

// inputs returns " and inputs" if the failure model has optional inputs.
func inputs(spec failure.Spec) string {
	if !spec.Inputs.HasOptional() {
		return ""
	}
	return " and inputs"
}

// larger describes the ways in which a scenario can subsume another one's faults.
func larger(spec failure.Spec) string {
	ways := []string{"a crash may be earlier"}
	if spec.Delay > 0 {
		ways = append(ways, "a delayed message may be later or lost")
	}
	if spec.CopyDelay() > 1 {
		ways = append(ways, "a duplicate may be later")
	}
	if spec.Restarts > 0 {
		ways = append(ways, "an outage may be longer or permanent")
	}
	if spec.Pauses > 0 {
		ways = append(ways, "a pause may be longer")
	}
	return strings.Join(ways, ", ")
}

package text

import (
	"fmt"
	"io"
	"slices"

	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/implies"
	"molly/verify"
)

// sampled describes the random runs of a search without a proof.
func (p *printer) sampled(r Search) {
	text := decide.DescribeSampled(r.Choice)
	if runs := r.Simulated; text == "" && runs != nil && runs.Runs > 0 {
		text = fmt.Sprintf("%s of up to %s found no violation.",
			numeral.Count(runs.Runs, "random run"), numeral.Count(runs.Rounds, "round"))
	}
	switch {
	case text == "":
	case r.Grade().Passes():
		p.printf("Sampled: %s They miss rare bugs.\n", text)
	default:
		p.printf("%s That is not a pass: they miss rare bugs.\n", text)
	}
	if why := decide.WorthOf(r.Choice).Unguided; why != nil {
		p.printf("Guided runs, which find deeper bugs, do not apply: %v.\n", why)
	}
}

// smallerSearch advises on a spec whose size has kept it from a result, unless guards are better advice.
func (p *printer) smallerSearch(r Search) {
	s := r.Simulated
	if s == nil || s.Growing == "" || decide.WorthOf(r.Choice).Guards != nil {
		return
	}
	at := ""
	if s.GrowingPos.IsValid() {
		at = fmt.Sprintf(" (%s)", s.GrowingPos.Short())
	}
	p.printf("The largest relation is %s%s.\n"+
		"For a smaller search, limit the values of its columns, use fewer nodes, or end may clauses earlier.\n", s.Growing, at)
}

// shrunk qualifies a counterexample from a random run.
func (p *printer) shrunk(s Subject, r Search) {
	p.printf("A random run found this counterexample. It may not be minimal")
	if r.Choice == nil {
		p.printf(", because the exact search ended early.\n")
		return
	}
	p.printf(".\n")
	// The solver needs the inputs of all runs, and more room than under the smaller bounds so far.
	if !s.Program.Unlisted() && !decide.TooLarge(r.Choice.Limit) {
		p.minimizing(s, r, "To let the solver look for a smaller one")
	}
}

// minimizing prints the command that minimizes a counterexample under the chosen bounds. It checks only
// safety, because the smallest violation of another invariant can be a run that merely ends too early.
func (p *printer) minimizing(s Subject, r Search, purpose string) {
	if !slices.ContainsFunc(r.Findings[0].Violated, func(v verify.Violation) bool { return v.Final(s.Program) }) {
		return
	}
	if !implies.For(s.Program, s.Nodes).LaterEOT() {
		s = s.selecting(decide.SafetyNames(s.Program))
	}
	p.printf("%s:\n  %s\n", purpose, s.Command("verify", nil))
}

// LateDoubt qualifies a pass with a warning that was found after the verdict was printed.
func LateDoubt(w io.Writer, style Style, warning string) error {
	p := &printer{Style: style, w: w}
	if warning != "" {
		p.printf("\n")
		p.doubt(warning)
	}
	return p.err
}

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

// simulated describes the random runs of a search that the size of the spec has kept from a result.
func (p *printer) simulated(r Search) {
	s := r.Simulated
	if s == nil {
		return
	}
	if s.Runs > 0 {
		p.printf("%s of up to %s found no violation. That is not a pass: they miss rare bugs.\n",
			numeral.Count(s.Runs, "random run"), numeral.Count(s.Rounds, "round"))
	}
	if s.Growing == "" {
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
	p.minimizing(s, r, "To let the solver look for a smaller one")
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

package text

import (
	"fmt"
	"io"

	"molly/internal/base/numeral"
)

// sampled describes the random runs of an incomplete search under given bounds.
func (p *printer) sampled(r Search) {
	if runs := r.Simulated; runs != nil && runs.Runs > 0 {
		p.printf("%s of up to %s found no violation. That is not a pass: they miss rare bugs.\n",
			numeral.Count(runs.Runs, "random run"), numeral.Count(runs.Rounds, "round"))
	}
	if largest := largestRelation(r); largest != "" {
		p.printf("%s\n", largest)
	}
}

// largestRelation returns a sentence on a spec whose size has kept it from a result, or "".
func largestRelation(r Search) string {
	s := r.Simulated
	if s == nil || s.Growing == "" {
		return ""
	}
	at := ""
	if s.GrowingPos.IsValid() {
		at = fmt.Sprintf(" (%s)", s.GrowingPos.Short())
	}
	return fmt.Sprintf("The largest relation is %s%s.", s.Growing, at)
}

// shrunk qualifies a counterexample from a random run.
func (p *printer) shrunk(r Search) {
	p.printf("A random run found this counterexample. It may not be minimal")
	if r.Choice == nil {
		p.printf(", because the exact search ended early")
	}
	p.printf(".\n")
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

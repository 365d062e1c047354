package text

import (
	"fmt"
	"strings"
)

// partial prints the progress of an incomplete symbolic search.
func (p *printer) partial(r Search) {
	so := r.Partial
	if so == nil {
		return
	}
	if so.SafeUntil > 0 {
		p.printf("  Safe up to time %d: no admissible execution violates a never rule by then.\n",
			so.SafeUntil)
	}
	p.printf("  Evaluated %d of %d rounds in %.1f s; the final SAT query ran for %.1f s.\n",
		so.Evaluated, r.Spec.EOT, so.Evaluation.Seconds(), so.Solving.Seconds())
	var growing []string
	for _, g := range so.Growing {
		growing = append(growing, fmt.Sprintf("%s %d → %d", g.Relation, g.Before, g.After))
	}
	if len(growing) > 0 {
		p.printf("  Possible tuples grew from time %d to %d: %s.\n",
			so.Evaluated/2, so.Evaluated, strings.Join(growing, ", "))
	}
}

package text

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/verify"
)

// results prints what is known of each property of a spec without a proof.
func (p *printer) results(s Subject, r Search) {
	results := scope.Results(s.Program, r.Choice)
	if results == nil {
		p.properties(s, r)
		return
	}
	p.section("Invariants")
	for _, q := range results {
		colour := Doubt
		if q.Strength == decide.Proved || q.Strength == decide.Certified {
			colour = Good
		}
		p.printf("  %s  %s\n", p.Paint(colour, fmt.Sprintf("%-9s", q.Strength)), q.Text)
	}
	claims := slices.DeleteFunc(slices.Clone(r.Properties), func(q verify.PropertyVerdict) bool {
		return q.Kind != datalog.SometimesProperty
	})
	if len(claims) > 0 {
		p.section("Reachability")
	}
	for _, q := range claims {
		p.property(s, r, q)
	}
}

package text

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify"
)

// results prints what is known of each property of a spec without a proof, unless that would only repeat
// the headline.
func (p *printer) results(s Subject, r Search) {
	results := decide.WorthOf(r.Choice).Results
	adds := func(q decide.Result) bool {
		if r.Kind != verify.Certified {
			return q.Strength == decide.Proved || q.Bounds.EOT > 0
		}
		return q.Strength == decide.Proved || q.Strength == decide.Sampled || !sameBounds(q.Bounds, r.Spec)
	}
	if !slices.ContainsFunc(results, adds) {
		p.properties(s, r)
		return
	}
	p.section("Invariants")
	for _, q := range results {
		colour := Doubt
		if q.Strength == decide.Proved || q.Strength == decide.Certified {
			colour = Good
		}
		p.printf("  %s  %s%s\n", p.Paint(colour, fmt.Sprintf("%-9s", q.Strength)), q.Name, s.evidence(q))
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

func sameBounds(a, b failure.Spec) bool { return a.EOT == b.EOT && a.EFF == b.EFF }

// evidence describes the scope of a result, as the end of its row.
func (s Subject) evidence(q decide.Result) string {
	switch {
	case q.Strength == decide.Proved:
		return ", for all bounds"
	case q.Strength == decide.Certified && q.Exact.Note != "":
		return fmt.Sprintf(", under %v (%s)", s.shown(q.Bounds), q.Exact.Note)
	case q.Strength == decide.Certified:
		return fmt.Sprintf(", under %v", s.shown(q.Bounds))
	case q.Exact != nil && q.Exact.Status == verify.StatusVacuous:
		where := ""
		if q.Strength == decide.Sampled {
			where = "; vacuous in the exact search"
		}
		return fmt.Sprintf("%s: %s (%s)", where, q.Exact.Reason, q.Exact.ReasonPos.Short())
	case q.Bounds.EOT > 0:
		return fmt.Sprintf("; it holds under %v, but may be vacuous there", s.shown(q.Bounds))
	case q.Strength == decide.Sampled:
		return ": only random runs have checked it"
	case q.Strength == decide.Unexercised:
		return ": no run is known to exercise it"
	}
	return ""
}

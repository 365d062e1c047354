package text

import (
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/output/summary"
	"molly/verify"
)

// listedInvariants returns the verdict on each invariant, unless it would only repeat the headline.
func listedInvariants(s Subject, r Search) []verify.PropertyVerdict {
	if (len(r.Properties) < 2 && len(r.PropertiesWith(verify.StatusVacuous)) == 0 && len(s.Program.Claims()) == 0) ||
		(len(r.Properties) == 1 && r.Vacuous && (s.Program.StatesPrePost() || r.Trivial != nil)) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Properties), isClaim)
}

func isClaim(q verify.PropertyVerdict) bool { return q.Kind == datalog.SometimesProperty }

// invariantRows returns the verdict on each invariant beside a counterexample. To save room, the
// invariants that hold share a row, and so do the undecided ones.
func invariantRows(s Subject, r Search) (rows []verify.PropertyVerdict) {
	for _, q := range listedInvariants(s, r) {
		i := slices.IndexFunc(rows, func(row verify.PropertyVerdict) bool { return row.Status == q.Status })
		if i >= 0 && (q.Status == verify.StatusHolds || q.Status == verify.StatusUndecided) {
			rows[i].Name += "; " + q.Name
		} else {
			rows = append(rows, q)
		}
	}
	return rows
}

// violatedInvariants prints those rows.
func (p *printer) violatedInvariants(s Subject, r Search) {
	rows, width := invariantRows(s, r), 0
	for _, q := range rows {
		width = max(width, len(summary.LabelOf(q.Status)))
	}
	if rows != nil {
		p.section("Invariants")
	}
	for _, q := range rows {
		p.printf("  %s  %s%s\n", padded(p.label(summary.LabelOf(q.Status)), width), q.Name, statusDetail(r, q))
	}
}

// statusDetail returns the end of the row of a property without a witness.
func statusDetail(r Search, q verify.PropertyVerdict) string {
	switch q.Status {
	case verify.StatusHolds:
	case verify.StatusViolated:
		if !slices.Equal(q.Scenario, r.Findings[0].Scenario) {
			return ", in another scenario (see --invariant " + Quote(q.Name) + ")"
		}
	case verify.StatusUndecided:
		if !slices.ContainsFunc(r.Properties, func(o verify.PropertyVerdict) bool { return o.Name == q.Name }) {
			return " (check each with --invariant NAME)"
		}
		return " (check it with --invariant " + Quote(q.Name) + ")"
	default:
		return fmt.Sprintf(": %s (%s)", q.Reason, q.ReasonPos.Short())
	}
	return ""
}

// PropertyFindings reports the vacuous invariants and unreached claims of a certified program.
func PropertyFindings(p *dedalus.Program, r Search) (list dedalus.Diagnostics) {
	for _, q := range r.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached) {
		if r.Kind != verify.Certified || (r.Vacuous && q.Status == verify.StatusVacuous) {
			continue
		}
		d := dedalus.Warned(CodeVacuous, "%s", q.Describe())
		d.Pos, d.Line = q.ReasonPos, p.Line(q.ReasonPos)
		if q.Status == verify.StatusUnreached {
			d.Severity = dedalus.Error
		}
		list = append(list, d)
	}
	return list
}

package text

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/decide"
	"molly/verify"
)

// properties prints the verdict on each invariant and claim, unless it would only repeat the
// headline.
func (p *printer) properties(s Subject, r Search) {
	if (len(r.Properties) < 2 && len(r.PropertiesWith(verify.StatusVacuous)) == 0 && len(s.Program.Claims()) == 0) ||
		(len(r.Properties) == 1 && r.Vacuous && (s.Program.StatesPrePost() || r.Trivial != nil)) {
		return
	}
	heading := ""
	for _, q := range tableRows(r) {
		title := "Invariants"
		if q.Kind == datalog.SometimesProperty {
			title = "Reachability"
			if r.Kind != verify.Certified {
				break // claims only guard against a vacuous pass
			}
		}
		if title != heading {
			heading = title
			p.section(title)
		}
		p.property(s, r, q)
	}
}

// tableRows lists the properties. To save room below a counterexample, the invariants that hold
// share a row, and so do the undecided ones.
func tableRows(r Search) (rows []verify.PropertyVerdict) {
	for _, q := range r.Properties {
		i := slices.IndexFunc(rows, func(row verify.PropertyVerdict) bool {
			return row.Status == q.Status && (row.Kind == datalog.SometimesProperty) == (q.Kind == datalog.SometimesProperty)
		})
		if i >= 0 && (q.Status == verify.StatusHolds || q.Status == verify.StatusUndecided) && len(r.Findings) > 0 {
			rows[i].Name += "; " + q.Name
		} else {
			rows = append(rows, q)
		}
	}
	return rows
}

func (p *printer) property(s Subject, r Search, q verify.PropertyVerdict) {
	colour, detail := Doubt, ""
	switch q.Status {
	case verify.StatusHolds:
		colour = Good
		if q.Note != "" && r.Kind == verify.Certified {
			detail = " (" + q.Note + ")"
		}
	case verify.StatusReached:
		colour, detail = Good, fmt.Sprintf(", at time %d of\n%13s%s", q.Time, "", s.Command("run", q.Scenario))
	case verify.StatusViolated:
		colour = Bad
		if !slices.Equal(q.Scenario, r.Findings[0].Scenario) {
			detail = ", in another scenario (see --invariant " + Quote(q.Name) + ")"
		}
	case verify.StatusUndecided:
		detail = " (check it with --invariant " + Quote(q.Name) + ")"
		if !slices.ContainsFunc(r.Properties, func(o verify.PropertyVerdict) bool { return o.Name == q.Name }) {
			detail = " (check each with --invariant NAME)"
		}
	default:
		detail = fmt.Sprintf(": %s (%s)", q.Reason, q.ReasonPos.Short())
	}
	if w := decide.WitnessOf(r.Choice, q.Name); w != nil && q.Status == verify.StatusUnreached {
		s.Spec = w.Spec
		detail = fmt.Sprintf(": only beyond these bounds, at time %d of\n%13s%s", w.Time, "", s.Command("run", w.Scenario))
	}
	p.printf("  %s  %s%s\n", p.Paint(colour, fmt.Sprintf("%-9s", q.Status)), q.Name, detail)
}

// StrictVacuous precedes a warning that makes a result inconclusive.
const StrictVacuous = verify.StrictVacuous

// StrictNoEffect precedes a warning about a rule that makes a result inconclusive.
const StrictNoEffect = verify.StrictNoEffect

// Inconclusive is [verify.Verdict.Inconclusive] for a check that is strict if r.Strict is set.
func (r Search) Inconclusive() string {
	v := *r.Verdict
	if r.Strict && v.Strictness == nil {
		v.Strictness = &verify.Strictness{NoEffect: r.NoEffect, DeadInvariant: r.DeadInvariant}
	}
	return v.Inconclusive()
}

// PropertyFindings reports the vacuous invariants and unreached claims of a certified program.
func PropertyFindings(p *dedalus.Program, r Search) (list dedalus.Diagnostics) {
	for _, q := range r.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached) {
		if r.Kind != verify.Certified || (r.Vacuous && q.Status == verify.StatusVacuous) {
			continue
		}
		d := dedalus.Warned(CodeVacuous, "%s", q.Describe())
		d.Pos, d.Line = q.ReasonPos, p.Line(q.ReasonPos)
		if r.Strict || q.Status == verify.StatusUnreached {
			d.Severity = dedalus.Error
		}
		list = append(list, d)
	}
	return list
}

package text

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/decide"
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

// invariants prints the verdict on each invariant of a pass under given bounds.
func (p *printer) invariants(s Subject, r Search) {
	rows, width := listedInvariants(s, r), 0
	if len(rows) > 0 {
		p.section("Invariants")
	}
	for _, q := range rows {
		width = max(width, min(columns(q.Name), screenWidth/3))
	}
	for _, q := range rows {
		status := string(q.Status)
		if q.Status == verify.StatusHolds {
			status = noViolation
		}
		p.wrapf("  ", "%s  %s%s", padded(q.Name, width), p.Paint(statusColour(q), status), statusDetail(r, q))
	}
}

// claims prints the verdict on each claim of a certified program, with its witness.
func (p *printer) claims(s Subject, r Search) {
	if slices.ContainsFunc(r.Properties, isClaim) {
		p.section("Reachability")
	}
	for _, q := range r.Properties {
		if !isClaim(q) {
			continue
		}
		status := "  " + padded(p.Paint(statusColour(q), string(q.Status)), statusWidth) + "  "
		below := padded("", columns(status))
		switch w := decide.WitnessOf(r.Choice, q.Name); {
		case q.Status == verify.StatusReached:
			p.printf("%s%s, at time %d of\n", status, q.Name, q.Time)
			p.printf("%s%s\n", below, s.Command("run", q.Scenario))
		case w != nil:
			longer := s
			longer.Spec = w.Spec
			p.printf("%s%s: only beyond these bounds, at time %d of\n", status, q.Name, w.Time)
			p.printf("%s%s\n", below, longer.Command("run", w.Scenario))
		default:
			p.wrapf(status, "%s%s", q.Name, statusDetail(r, q))
		}
	}
}

const statusWidth = len(verify.StatusUndecided)

// violatedInvariants prints the verdict on each invariant below a counterexample. To save room, the
// invariants that hold share a row, and so do the undecided ones.
func (p *printer) violatedInvariants(s Subject, r Search) {
	var rows []verify.PropertyVerdict
	width := statusWidth
	for _, q := range listedInvariants(s, r) {
		width = max(width, len(leadingStatus(q)))
		i := slices.IndexFunc(rows, func(row verify.PropertyVerdict) bool {
			return leadingStatus(row) == leadingStatus(q)
		})
		if i >= 0 && (q.Status == verify.StatusHolds || q.Status == verify.StatusUndecided) {
			rows[i].Name += "; " + q.Name
		} else {
			rows = append(rows, q)
		}
	}
	if rows != nil {
		p.section("Invariants")
	}
	for _, q := range rows {
		status := padded(p.Paint(statusColour(q), leadingStatus(q)), width)
		p.printf("  %s  %s%s\n", status, q.Name, statusDetail(r, q))
	}
}

// leadingStatus returns a status that can precede a name. A never rule is often named after the
// bug, which must not be said to hold.
func leadingStatus(q verify.PropertyVerdict) string {
	if q.Status == verify.StatusHolds && q.Kind == datalog.NeverProperty {
		return noViolation
	}
	return string(q.Status)
}

func statusColour(q verify.PropertyVerdict) Colour {
	switch q.Status {
	case verify.StatusHolds, verify.StatusReached:
		return Good
	case verify.StatusViolated:
		return Bad
	}
	return Doubt
}

// statusDetail returns the end of the row of a property without a witness.
func statusDetail(r Search, q verify.PropertyVerdict) string {
	switch q.Status {
	case verify.StatusHolds:
		if q.Note != "" && r.Kind == verify.Certified {
			return " (" + q.Note + ")"
		}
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

package report

import (
	"molly/internal/decide/tolerance"
	"molly/internal/spec/roles"
)

// Tolerance is a tolerance table for a page.
type Tolerance struct {
	Table *tolerance.Result
	// Command returns the command line that replays a row that breaks.
	Command func(*tolerance.Row) string
}

// toleranceData is the tolerance section of a page.
type toleranceData struct {
	Introduction, Notes []string
	Rows                []toleranceRow
}

type toleranceRow struct {
	Name, Assumption, Result string
	Kind                     Kind // empty if the row is not applicable
	// The details of a row that breaks.
	Faults, Violation []string
	Command           string
}

func newTolerance(t *Tolerance) *toleranceData {
	if t == nil {
		return nil
	}
	r := t.Table
	d := &toleranceData{Introduction: r.Introduction(), Notes: r.Notes()}
	for i := range r.Rows {
		row := &r.Rows[i]
		shown := toleranceRow{Name: row.Name, Assumption: roles.RangesIn(row.Assumption, row.Spec), Result: r.Describe(row)}
		switch {
		case row.Verdict == tolerance.NotApplicable:
		case row.Verdict == tolerance.Breaks:
			shown.Kind, shown.Command = Bad, t.Command(row)
			shown.Faults, shown.Violation = row.Decisive().Scenario.Summary(), r.DescribeViolation(row)
		case r.Unmet(row) == "":
			shown.Kind = Good
		default:
			shown.Kind = Doubt
		}
		d.Rows = append(d.Rows, shown)
	}
	return d
}

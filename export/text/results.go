package text

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/verify"
)

// The cells of the table of results. They follow the name of the property, and are true whether
// that names the desired behavior or the bug.
const (
	noViolation  = "no violation"
	notExercised = "not exercised"
	noResult     = "-"
)

// resultRow has the result of each kind of search for one property. An empty cell has none.
type resultRow struct {
	name, proved, exact, sampled string

	note string // a sentence for below the table, or ""
}

// results prints a row for each property, with a column for each label of [printer.searchedRuns].
func (p *printer) results(s Subject, r Search, coverage decide.Coverage) {
	head := resultRow{name: "Property", exact: "Exact"}
	if coverage.Scope != nil || coverage.Recovery != nil {
		head.proved = "Proved (small values)"
	} else if len(r.Choice.Safe) > 0 {
		head.proved = "Proved"
	}
	if sampledRuns(r) != nil {
		head.sampled = "Sampled"
	}
	var rows []resultRow
	for _, q := range coverage.Results {
		rows = append(rows, p.invariantRow(coverage.ScopeOf(q.Name), q))
	}
	for _, q := range s.Program.Claims() {
		rows = append(rows, p.claimRow(r, coverage.Scope, q.Name))
	}
	if rows == nil {
		return
	}
	table := [][]string{head.cells(head)}
	for i, title := range table[0] {
		table[0][i] = p.Paint(Title, title)
	}
	for _, row := range rows {
		table = append(table, row.cells(head))
	}
	p.printf("\n")
	p.aligned(table)
	for _, row := range rows {
		if row.note != "" {
			p.wrapf("  ", "%s", row.note)
		}
	}
}

// cells returns the cells of the columns that have a title.
func (r resultRow) cells(head resultRow) []string {
	cells := []string{r.name}
	if head.proved != "" {
		cells = append(cells, cmp.Or(r.proved, noResult))
	}
	cells = append(cells, cmp.Or(r.exact, noResult))
	if head.sampled != "" {
		cells = append(cells, cmp.Or(r.sampled, noResult))
	}
	return cells
}

func (p *printer) invariantRow(small *decide.Scope, q decide.Result) resultRow {
	row := resultRow{name: q.Name, sampled: noViolation}
	if q.Strength == decide.Proved || inScope(small, q.Name) {
		row.proved = p.Paint(Good, "proved: "+noViolation)
	}
	switch {
	case isVacuous(q):
		row.exact = p.Paint(Doubt, notExercised)
	case q.Exact != nil && q.Exact.Status == verify.StatusHolds:
		row.exact = p.Paint(Good, noViolation)
		if q.Exact.Note != "" {
			row.note = fmt.Sprintf("%q: %s", q.Name, q.Exact.Note)
		}
	case q.Bounds.EOT > 0:
		row.exact = p.Paint(Doubt, "may be vacuous")
	case q.Strength != decide.Proved:
		row.exact = p.Paint(Doubt, "undecided")
	}
	switch q.Strength {
	case decide.Unexercised:
		row.sampled = p.Paint(Doubt, notExercised)
	case decide.Undecided:
		row.sampled = ""
	}
	if isVacuous(q) && isUnexercised(small, q) {
		row.note = vacuityNote(q)
	}
	return row
}

func (p *printer) claimRow(r Search, small *decide.Scope, name string) resultRow {
	row := resultRow{name: name, exact: p.Paint(Doubt, "undecided")}
	if inScope(small, name) {
		row.proved = p.Paint(Good, "reached")
	}
	if w := decide.WitnessOf(r.Choice, name); w != nil {
		row.sampled = fmt.Sprint("reached at time ", w.Time)
	}
	for _, q := range r.Properties {
		switch {
		case q.Name != name || q.Kind != datalog.SometimesProperty:
		case q.Status == verify.StatusReached:
			row.exact = p.Paint(Good, fmt.Sprint("reached at time ", q.Time))
		case q.Status == verify.StatusUnreached:
			row.exact = p.Paint(Doubt, "not reached")
			if row.proved == "" && row.sampled == "" {
				row.note = fmt.Sprintf("%q is unreached: %s (%s)", name, q.Reason, q.ReasonPos.Short())
			}
		}
	}
	return row
}

// inScope reports whether the proof for small values, which may be nil, covers a property.
func inScope(small *decide.Scope, name string) bool {
	return small != nil && slices.Contains(small.Properties, name)
}

// isVacuous reports whether the exact search does not exercise an invariant.
func isVacuous(q decide.Result) bool { return q.Exact != nil && q.Exact.Status == verify.StatusVacuous }

// isUnexercised reports whether no search has exercised an invariant, which suggests a mistake in it.
func isUnexercised(small *decide.Scope, q decide.Result) bool {
	return q.Strength == decide.Unexercised && !inScope(small, q.Name)
}

func vacuityNote(q decide.Result) string {
	return fmt.Sprintf("%q is vacuous in the exact search: %s (%s)",
		q.Name, q.Exact.Reason, q.Exact.ReasonPos.Short())
}

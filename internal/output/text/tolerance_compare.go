package text

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/decide/claim"
	"molly/internal/decide/tolerance"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
)

// maxSpecColumns is the largest number of specs that a comparison shows side by side.
const maxSpecColumns = 5

// comparison returns a table with a header. It has a column for each spec or, if there are many, a
// line for each.
func comparison(specs []Tolerated) [][]string {
	if len(specs) > maxSpecColumns {
		return linePerSpec(specs)
	}
	longest := slices.MaxFunc(specs, func(a, b Tolerated) int { return len(a.Table.Rows) - len(b.Table.Rows) })
	cells := [][]string{{"Row"}, {"own model"}}
	for _, t := range specs {
		cells[0] = append(cells[0], t.Subject.Name())
		cells[1] = append(cells[1], roles.WithRanges(t.Table.Spec).String())
	}
	for _, named := range longest.Table.Rows {
		line := []string{named.Name}
		for _, t := range specs {
			word := "n/a"
			if row := t.Table.Row(named.Name); row != nil {
				word = t.Table.Word(row)
			}
			line = append(line, word)
		}
		cells = append(cells, line)
	}
	return cells
}

// linePerSpec merges the rows for crashes into one column, to keep the table narrow.
func linePerSpec(specs []Tolerated) [][]string {
	cells := [][]string{{"Spec"}}
	for _, t := range specs {
		cells[0] = cells[0][:1]
		line := []string{t.Subject.Name()}
		for i := range t.Table.Rows {
			switch row := &t.Table.Rows[i]; {
			case row.Crashes() == 0:
				cells[0], line = append(cells[0], row.Name), append(line, t.Table.Word(row))
			case row.Crashes() == 1 && !row.Verdict.Holds():
				cells[0], line = append(cells[0], "crashes"), append(line, t.Table.Word(row))
			case row.Crashes() == 1:
				cells[0], line = append(cells[0], "crashes"), append(line, mostCrashes(t.Table))
			}
		}
		cells = append(cells, line)
	}
	return cells
}

// mostCrashes describes the largest number of crashes that a spec tolerates.
func mostCrashes(t *tolerance.Result) (text string) {
	for i := range t.Rows {
		if row := &t.Rows[i]; row.Crashes() > 0 && row.Verdict.Holds() {
			text = fmt.Sprintf("%s ≤ %d", t.Word(row), row.Crashes())
		}
	}
	return text
}

func comparisonNotes(specs []Tolerated) []string {
	notes := []string{
		"proved: for all run lengths. certified: within bounds. unsafe: breaks safety. stalls: breaks progress.",
		"Each entry adds to the spec's own failure model or, if the spec fails under it, to a model without faults.",
	}
	starred := func(cell string) bool { return strings.HasSuffix(cell, "*") }
	if slices.ContainsFunc(comparison(specs), func(line []string) bool { return slices.ContainsFunc(line[1:], starred) }) {
		notes = append(notes, "An entry with * holds only if the crashed node restarts.")
	}
	sampled := func(cell string) bool { return strings.TrimSuffix(cell, "*") == "sampled" }
	if slices.ContainsFunc(slices.Concat(comparison(specs)...), sampled) {
		notes = append(notes, "sampled: random runs found no violation, which is not a pass.")
	}
	for _, t := range specs {
		if len(t.Table.Rows) > 0 {
			notes = slices.Concat(notes, limitsNote(t), timingNote(t))
		}
		if why := t.Table.Inconclusive; why != "" {
			notes = append(notes, fmt.Sprintf("%s is inconclusive: %s.", t.Subject.Name(), why))
		}
	}
	return notes
}

// timingNote names the rows whose proofs need punctual messages, if there are any.
func timingNote(t Tolerated) []string {
	var names []string
	for i := range t.Table.Rows {
		if row := &t.Table.Rows[i]; row.Verdict == tolerance.Proved && t.Table.NeedsPunctuality(row) {
			names = append(names, row.Name)
		}
	}
	if names == nil {
		return nil
	}
	return []string{fmt.Sprintf("The proofs of %s for %s hold only %s.", t.Subject.Name(), numeral.And(names), claim.IfPunctual)}
}

// limitsNote names the limits of a spec's counters, if it has any.
func limitsNote(t Tolerated) []string {
	limits := counter.Limits(t.Table.Program)
	if limits == nil {
		return nil
	}
	return []string{fmt.Sprintf("No entry of %s covers larger limits than %s.", t.Subject.Name(), strings.Join(limits, ", "))}
}

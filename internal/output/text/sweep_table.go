package text

import (
	"fmt"
	"io"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/latex"
	"molly/internal/base/numeral"
	"molly/internal/output/summary"
	"molly/sweep"
)

// SweptSpec is a spec with the result of a sweep along paths, without variants.
type SweptSpec struct {
	Subject Subject
	Result  *sweep.Result
}

// SweepTable prints one row for each spec: the result of its worst path, with the bounds and the number of
// scenarios. It uses the same options as [SweepTitle].
func SweepTable(w io.Writer, style Style, specs []SweptSpec, o sweep.Options) error {
	p := &printer{Style: style, w: w}
	t := newSweepTable(specs, o)
	widths := make([]int, len(t.cells[0]))
	for _, row := range t.cells {
		for i, cell := range row {
			widths[i] = max(widths[i], columns(cell))
		}
	}
	for i, row := range t.cells {
		var line string
		for column, cell := range row {
			line += padded(cell, widths[column]+2)
		}
		line = strings.TrimRight(line, " ")
		if i == 0 {
			line = p.Paint(Title, line)
		}
		p.printf("%s\n", line)
	}
	p.rows(append(mergeConditions(t.passes, len(specs)), t.notes...))
	p.printf("\n")
	for _, paragraph := range t.legend {
		p.wrapf("", "%s", paragraph)
	}
	return p.err
}

// SweepTableLaTeX prints the table of [SweepTable] so that it fits a column of 84 mm and needs no package.
func SweepTableLaTeX(w io.Writer, specs []SweptSpec, o sweep.Options) error {
	p := &printer{w: w}
	t := newSweepTable(specs, o)
	for _, row := range t.cells[1:] {
		scenarios := &row[len(row)-1]
		*scenarios = latex.Scientific(*scenarios)
	}
	conditions := append(printedConditions(t.passes, len(specs)), t.notes...)
	p.printf("%s%s", latex.Table{Rows: t.cells}, latex.Notes(slices.Concat(asSentences(conditions), t.legend)))
	return p.err
}

// sweepTable is the content of a table of specs in any format.
type sweepTable struct {
	cells  [][]string // the first row is the header
	passes []namedPass
	notes  []summary.Row
	legend []string
}

func newSweepTable(specs []SweptSpec, o sweep.Options) sweepTable {
	t := sweepTable{cells: [][]string{{"Spec", "Nodes", "Result", "Bounds", "Scenarios"}}}
	var results resultSet
	var passes []namedPass
	var notes summary.Scope
	crashes := crashRange(o)
	for _, spec := range specs {
		s, path := spec.Subject, spec.Result.Worst()
		if path == nil {
			path = &sweep.Path{Ending: sweep.Stopped, Err: spec.Result.Stopped}
		}
		if s.Spec.Crashes > o.MaxCrashes {
			crashes = crashRange(o) + ", or as many as its directive has"
		}
		name, bounds, scenarios := sweptName(s), "none", ""
		if c := path.Reported(); c != nil && (s.isChecked() || c.Answer != sweep.Holds) {
			bounds, scenarios = paperSpec(s.shown(c.Spec)), "unknown"
			if path.Scenarios != nil {
				scenarios = magnitude(path.Scenarios)
			}
			if c.Answer == sweep.Holds {
				passes = append(passes, passOf(name, s, spec.Result.Variants[0], *c))
			}
		}
		result := endingWords[endingOf(path, s.isChecked())]
		t.cells = append(t.cells, []string{name, strconv.Itoa(len(s.Nodes)), result, bounds, scenarios})
		results.add(path, s.isChecked())
		for _, note := range rowNotes(path, o.MaxEOT) {
			notes.Add(summary.NoteRow, "%s: %s", name, note)
		}
	}
	t.passes, t.notes = passes, notes.Rows(summary.NoteRow)
	t.legend = append(results.legend(o.MaxEOT),
		"Each spec was swept with EOT up to "+strconv.Itoa(o.MaxEOT)+" and "+crashes+
			". The bounds are the first broken ones, or else the last certified ones. Scenarios counts the "+
			"admissible combinations of faults and inputs under them.",
		boundsLegend)
	return t
}

// magnitude writes a number in at most nine characters, so that a table fits one column.
func magnitude(n *big.Int) string {
	if n.Cmp(big.NewInt(10_000_000)) < 0 || numeral.IsSlow(n) {
		return numeral.Short(n)
	}
	mantissa, exponent, _ := strings.Cut(fmt.Sprintf("%.2e", new(big.Float).SetInt(n)), "e+")
	return mantissa + "e" + strings.TrimLeft(exponent, "0")
}

// rowNotes explains the result of a path as far as the legend does not.
func rowNotes(path *sweep.Path, maxEOT int) []string {
	notes := longerRuns(path, maxEOT)
	switch path.Ending {
	case sweep.Stopped:
		notes = append(notes, sweep.Reason(path.Err))
	case sweep.Overflows:
		notes = append(notes, path.Cells[len(path.Cells)-1].Error)
	}
	return notes
}

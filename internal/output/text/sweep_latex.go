package text

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"molly/failure"
	"molly/internal/base/latex"
	"molly/sweep"
)

// SweepLaTeX prints the result of a sweep as tables that fit a column of 84 mm and need no package. Its
// range, its conditions and its legend are typeset below them. It uses the same options as [SweepTitle].
func SweepLaTeX(w io.Writer, s Subject, o sweep.Options, r *sweep.Result) error {
	p := &printer{w: w}
	grid := false
	paths := latex.Table{Rows: [][]string{{"Crashes", "Result", "Last certified", "First broken"}}}
	notes := []string{sweepTitle(s, o) + "."}
	var results resultSet
	for _, v := range r.Variants {
		for _, path := range v.Paths {
			paths.Rows = append(paths.Rows, pathCells(v.Variant, path, s.isChecked()))
			results.add(path, s.isChecked())
			name := strings.TrimSpace(v.Variant.Name() + " with " + crashCount(path.Crashes))
			for _, finding := range longerRuns(path, o.MaxEOT) {
				notes = append(notes, sentence(name+", "+finding))
			}
		}
		if v.Rows != nil {
			if grid {
				p.printf("\\smallskip\n")
			}
			p.printf("%s", gridTable(v, o, s.isChecked()))
			grid = true
		}
	}
	if len(paths.Rows) > 1 {
		p.printf("%s", paths)
	}
	notes = append(notes, asSentences(printedConditions(sweepPasses(s, r)))...)
	if grid {
		notes = append(notes, gridLegend[0], sentence(strings.Join(gridSigns, "; ")), gridCaveat)
	}
	notes = slices.Concat(notes, results.legend(o.MaxEOT), []string{boundsLegend})
	if r.Stopped != nil {
		notes = append(notes, "Incomplete: "+sweep.Reason(r.Stopped)+".")
	}
	p.printf("%s", latex.Notes(notes))
	return p.err
}

// pathCells returns the row of a path. checked is false if the spec has no invariant that a pass
// could certify.
func pathCells(v sweep.Variant, path *sweep.Path, checked bool) []string {
	name, result, held, broken := strconv.Itoa(path.Crashes), endingWords[endingOf(path, checked)], "none", "none"
	if len(v) > 0 {
		name += ", with " + v.Name()
	}
	if path.Largest != nil && checked {
		held = boundsOf(*path.Largest)
	}
	if path.Minimal != nil {
		broken = boundsOf(*path.Minimal)
	}
	return []string{name, result, held, broken}
}

// boundsOf is pathSpec without the settings that all cells share.
func boundsOf(c sweep.Cell) string {
	c.Spec = failure.Spec{EOT: c.Spec.EOT, EFF: c.Spec.EFF, Crashes: c.Spec.Crashes}
	return pathSpec(c)
}

// maxSigns is the most values of EFF that fit one column of a table.
const maxSigns = 40

// gridTable returns the table of one variant, with a column for each number of crashes.
func gridTable(v sweep.Swept, o sweep.Options, checked bool) latex.Table {
	table := latex.Table{Rows: [][]string{{"EOT"}}, Aligned: true}
	if len(v.Variant) > 0 {
		table.Rows[0][0] += ", with " + v.Variant.Name()
	}
	for crashes := o.MinCrashes; crashes <= o.MaxCrashes; crashes++ {
		for first := 1; first <= o.MaxEOT; first += maxSigns {
			last := min(first+maxSigns-1, o.MaxEOT)
			table.Rows[0] = append(table.Rows[0], fmt.Sprintf("%s, EFF %d–%d", crashCount(crashes), first, last))
		}
	}
	for _, row := range v.Rows {
		cells := []string{strconv.Itoa(row.EOT)}
		for _, signs := range rowSigns(Style{}, row, checked) {
			for first := 0; first < o.MaxEOT; first += maxSigns {
				cells = append(cells, signs[min(first, len(signs)):min(first+maxSigns, len(signs))])
			}
		}
		table.Rows = append(table.Rows, cells)
	}
	return table
}

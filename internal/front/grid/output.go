package grid

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"molly/internal/decide"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

// matrix returns the header and the rows. marks has a suffix for each cell.
func (t *Table) matrix(marks []string) [][]string {
	header := []string{t.Axes[0].title(), "Result"}
	if len(t.Axes) > 1 {
		header = header[:1]
		for _, v := range t.Axes[1].Values {
			header = append(header, t.Axes[1].heading(v))
		}
	}
	rows := [][]string{header}
	for i, c := range t.Cells {
		if i%(len(header)-1) == 0 {
			rows = append(rows, []string{strconv.Itoa(c.Point[0])})
		}
		result := string(c.Verdict)
		if c.Claim != nil && len(t.Axes) == 1 {
			result = c.Claim.Short()
		}
		last := &rows[len(rows)-1]
		*last = append(*last, strings.TrimSpace(result+" "+marks[i]))
	}
	return rows
}

// aligned returns a line for each row.
func aligned(rows [][]string) (lines []string) {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], len([]rune(cell)))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for i, cell := range row {
			line.WriteString(fmt.Sprintf("%-*s  ", widths[i], cell))
		}
		lines = append(lines, strings.TrimRight(line.String(), " "))
	}
	return lines
}

// WriteText writes the first line and the table. The conditions and a counterexample follow, unless only a size
// varies: the caller then adds the whole result of one cell.
func (t *Table) WriteText(w io.Writer, style text.Style) error {
	var b strings.Builder // it cannot fail
	colour := text.Good
	switch t.Verdict() {
	case Counterexample:
		colour = text.Bad
	case Inconclusive:
		colour = text.Doubt
	}
	headline := style.Paint(colour, string(t.Verdict())) + ": " + t.Sentence()
	if t.Axes.OnlySizes() {
		fmt.Fprintf(&b, "%s\n\n", headline)
		for i, line := range aligned(t.matrix(make([]string, len(t.Cells)))) {
			fmt.Fprintln(&b, line)
			if i > 0 && t.Cells[i-1].Remark != "" {
				fmt.Fprintf(&b, "        %s\n", t.Cells[i-1].Remark)
			}
		}
	} else {
		notes := t.notes()
		fmt.Fprintf(&b, "%s\n%s\n", text.Wrapped(headline), strings.Join(aligned(t.matrix(notes.marks)), "\n"))
		b.WriteString(text.Rows(style, notes.rows))
		t.writeNextStep(&b)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeNextStep leads to the details of the cell that decides the verdict.
func (t *Table) writeNextStep(b *strings.Builder) {
	cell := t.Cells[t.Weakest()]
	if f := cell.Failure; f != nil {
		property := decide.ViolatedProperty(f.Subject.Program, f.Violated)
		fmt.Fprintf(b, "\nWith %s, this run violates %s:\n", t.Axes.Describe(cell.Point), property)
		fmt.Fprintf(b, "  %s\n  %s\n", f.Command("run"), f.Command("explain"))
	} else if cell.Verdict == Inconclusive {
		fmt.Fprintf(b, "\nFor the whole result of a cell, give single values, as in %s\n", t.Axes.flags(cell.Point))
	}
}

// Searched has the document of the search for one cell. At most one field is set.
type Searched struct {
	Verify *wire.Verify
	Prove  *wire.Prove
}

// Document returns the JSON form: a wire.Sizes if only a size varies, and otherwise a wire.Table. searched is
// indexed like the cells.
func (t *Table) Document(searched map[int]Searched, certificate *wire.Written) any {
	sizes := wire.Sizes{Schema: wire.Schema, Verdict: string(t.Verdict()), Role: t.role.Name, Certificate: certificate}
	table := wire.Table{Schema: wire.Schema, Verdict: string(t.Verdict()), Summary: t.Sentence(), Certificate: certificate}
	for _, a := range t.Axes {
		table.Axes = append(table.Axes, wire.Axis{Kind: string(a.Kind), Name: a.Name, Values: a.Values})
	}
	for i, c := range t.Cells {
		cell := wire.TableCell{Values: c.Point, Verdict: string(c.Verdict), Remark: c.explanation(), ReplayedFrom: c.Origin}
		if !c.Overruled {
			cell.Verify, cell.Prove = searched[i].Verify, searched[i].Prove
		}
		if c.Failure != nil {
			cell.Command = c.Failure.Command("run")
		}
		table.Cells = append(table.Cells, cell)
		sizes.Sizes = append(sizes.Sizes,
			wire.Size{Size: c.Point[0], Verdict: cell.Verdict, Remark: c.Remark, Verify: cell.Verify, Prove: cell.Prove})
	}
	if t.Axes.OnlySizes() {
		return sizes
	}
	return table
}

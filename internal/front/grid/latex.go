package grid

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/latex"
)

// A mark stands for a verdict in a typeset table.
type mark struct {
	verdict Verdict
	symbol  string
}

// marks are in the order of the legend.
var marks = []mark{{Proved, "✓"}, {Certified, "(✓)"}, {Counterexample, "×"}, {Inconclusive, "?"}, {Unchecked, "–"}}

func (v Verdict) symbol() string {
	return marks[slices.IndexFunc(marks, func(m mark) bool { return m.verdict == v })].symbol
}

// WriteLaTeX writes the table for a column of 84 mm, with a mark in each cell. A caption below it has what all
// passes share, and numbered notes have the rest.
func (t *Table) WriteLaTeX(w io.Writer) error {
	table := latex.Table{Rows: [][]string{{t.Axes[0].title(), "Result"}}}
	if len(t.Axes) > 1 {
		table.Spanning, table.Rows[0] = t.Axes[1].title(), table.Rows[0][:1]
		for _, v := range t.Axes[1].Values {
			table.Rows[0] = append(table.Rows[0], strconv.Itoa(v))
		}
	}
	caption := t.caption()
	var notes []string
	number := func(note string) string {
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
		return latex.Raised(strconv.Itoa(slices.Index(notes, note) + 1))
	}
	for cells := range slices.Chunk(t.Cells, len(table.Rows[0])-1) {
		row := []string{strconv.Itoa(cells[0].Point[0])}
		for _, c := range cells {
			text := c.Verdict.symbol()
			if note := caption.note(c); note != "" {
				text += number(note)
			}
			row = append(row, text)
		}
		table.Rows = append(table.Rows, row)
	}
	paragraphs := []string{caption.String()}
	for _, note := range notes {
		paragraphs = append(paragraphs, number(note)+"\u00a0"+note)
	}
	comment := strings.ReplaceAll(t.Sentence(), "\n", " ")
	_, err := fmt.Fprintf(w, "%% %s: %s\n%s%s", t.Verdict(), comment, table, latex.Notes(paragraphs))
	return err
}

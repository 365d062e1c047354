package text

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"molly/failure"
	"molly/sweep"
)

// tableHead prints the header of a sweep's table. It uses only MaxEOT, MinCrashes and MaxCrashes of
// the options.
func tableHead(w io.Writer, o sweep.Options) error {
	var line strings.Builder
	line.WriteString("\n EOT")
	for crashes := o.MinCrashes; crashes <= o.MaxCrashes; crashes++ {
		line.WriteString(fmt.Sprintf("  %-*s", columnWidth(o, crashes), crashCount(crashes)))
	}
	_, err := fmt.Fprintf(w, "%s\n", strings.TrimRight(line.String(), " "))
	return err
}

// columnWidth is the width of the column for a number of crashes, which has a symbol for each EFF.
func columnWidth(o sweep.Options, crashes int) int {
	return max(o.MaxEOT, len(crashCount(crashes)))
}

// tableRow prints a row of the table, with a symbol for each EFF from 1.
func tableRow(w io.Writer, style Style, o sweep.Options, r sweep.Row, checked bool) error {
	var line strings.Builder
	line.WriteString(fmt.Sprintf("%4d", r.EOT))
	for i, signs := range rowSigns(style, r, checked) {
		line.WriteString("  " + signs)
		if i+1 < len(r.Cells) {
			line.WriteString(strings.Repeat(" ", columnWidth(o, o.MinCrashes+i)-len(r.Cells[i])))
		}
	}
	_, err := fmt.Fprintf(w, "%s\n", line.String())
	return err
}

// rowSigns returns the symbols of a row for each number of crashes.
func rowSigns(style Style, r sweep.Row, checked bool) []string {
	alone := map[failure.Spec]bool{}
	for _, cells := range r.Cells {
		for _, c := range cells {
			alone[c.Spec] = c.Alone()
		}
	}
	signs := make([]string, len(r.Cells))
	for i, cells := range r.Cells {
		for _, c := range cells {
			signs[i] += sign(style, c, alone[*cmp.Or(c.From, &c.Spec)], checked)
		}
	}
	return signs
}

// sign returns the symbol of a cell. alone means that its failure-free run violates the invariant.
func sign(style Style, c sweep.Cell, alone, checked bool) string {
	switch {
	case c.Answer == sweep.Holds && c.Vacuous:
		return style.Paint(Doubt, "-")
	case c.Answer == sweep.Holds && !checked:
	case c.Answer == sweep.Holds && len(c.OnlyUnder) > 0:
		return style.Paint(Good, "f")
	case c.Answer == sweep.Holds:
		return style.Paint(Good, "+")
	case c.Answer == sweep.Breaks && alone:
		return style.Paint(Bad, "0")
	case c.Answer == sweep.Breaks:
		return style.Paint(Bad, "x")
	case c.Answer == sweep.Overflow:
		return style.Paint(Doubt, "!")
	}
	return style.Paint(Faint, "?")
}

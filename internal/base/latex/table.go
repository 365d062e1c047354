package latex

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Table is a table of plain text. Its first row is the header, and its first column names the rows.
type Table struct {
	Rows [][]string
	// Aligned sets the other cells in a fixed-width font, so that their characters line up.
	Aligned bool
	// Spanning, if not empty, is a heading above all columns but the first. The columns are then centred.
	Spanning string
}

// The sizes of a table, in points. It is set in 8 points, at which Computer Modern has an em of 8.5.
const (
	columnOfPaper = 84 * 72.27 / 25.4
	em            = 8.5
	gutter        = 2 * 4 // twice \tabcolsep
)

var cellEscapes = strings.NewReplacer(
	`\`, `\textbackslash{}`, "{", `\{`, "}", `\}`, "#", `\#`, "$", `\$`, "%", `\%`, "&", `\&`, "_", `\_`,
	"^", `\textasciicircum{}`, "~", `\textasciitilde{}`, "<", `\textless{}`, ">", `\textgreater{}`,
	"|", `\textbar{}`, `"`, `{\ttfamily\char34}`, "[", "{[}", "*", "{*}",
	// These would form ligatures. A backquote does so after !, ? and itself.
	"--", "-{}-{}", "`", "{`}", "''", "'{}'{}", ",,", ",{},{}",
	"✓", `\checkmark{}`,
)

// checkmark draws the sign if no package defines it. The radical sign, which TeX always has, would make a
// square root of the number of a note.
const checkmark = `\providecommand{\checkmark}{{\unitlength=.1em\linethickness{.07em}\begin{picture}(8,7)` +
	`\qbezier(.5,3)(1.8,2)(2.7,0)\qbezier(2.7,0)(4.5,4.3)(7.5,7)\end{picture}}}%` + "\n"

// definitions returns the commands that some texts need.
func definitions(texts []string) string {
	if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, "✓") }) {
		return checkmark
	}
	return ""
}

// escape quotes a text so that TeX typesets it literally.
func escape(text string) string { return replaceNonASCII(cellEscapes.Replace(text), Character) }

// Scientific rewrites a number such as 2.60e33 as 2.60×10³³, which a table can typeset. It returns other text
// unchanged.
func Scientific(number string) string {
	mantissa, exponent, _ := strings.Cut(number, "e")
	if _, err := strconv.ParseUint(exponent, 10, 64); err != nil {
		return number
	}
	return mantissa + "×10" + Raised(exponent)
}

// Raised rewrites decimal digits as superscripts.
func Raised(digits string) string {
	return strings.Map(func(digit rune) rune { return []rune("⁰¹²³⁴⁵⁶⁷⁸⁹")[digit-'0'] }, digits)
}

// String writes the table so that it fits a column of 84 mm, and needs no package. Long cells wrap. If
// that is not enough, the last columns continue in another tabular below.
func (t Table) String() string {
	var b strings.Builder
	b.WriteString("{\\fontsize{8}{10}\\selectfont\\setlength{\\tabcolsep}{4pt}\n")
	b.WriteString(definitions(slices.Concat(t.Rows...)))
	for i, columns := range t.blocks() {
		if i > 0 {
			b.WriteString("\\par\\smallskip\n")
		}
		t.writeBlock(&b, columns)
	}
	b.WriteString("\\par}\n")
	return b.String()
}

// Notes writes paragraphs of plain text that go below a table.
func Notes(paragraphs []string) string {
	var b strings.Builder
	b.WriteString("{\\fontsize{7}{8.5}\\selectfont\\raggedright\\smallskip\n")
	b.WriteString(definitions(paragraphs))
	for _, text := range paragraphs {
		escaped := strings.ReplaceAll(escape(text), "/", `/\allowbreak{}`)
		fmt.Fprintf(&b, "%s\\par\n", escaped)
	}
	b.WriteString("}\n")
	return b.String()
}

// blocks divides the columns among as few tabulars as fit. Each begins with the first column.
func (t Table) blocks() [][]int {
	blocks := [][]int{{0}}
	for column := 1; column < len(t.Rows[0]); column++ {
		last := &blocks[len(blocks)-1]
		wider := append(slices.Clone(*last), column)
		if least, _ := t.widths(wider); len(*last) == 1 || total(least) <= columnOfPaper {
			*last = wider
		} else {
			blocks = append(blocks, []int{0, column})
		}
	}
	return blocks
}

// widths returns the width of the longest word of some columns, and that of their longest cell.
func (t Table) widths(columns []int) (least, natural []float64) {
	least, natural = make([]float64, len(columns)), make([]float64, len(columns))
	for i, column := range columns {
		for row, cells := range t.Rows {
			natural[i] = max(natural[i], t.width(row, column, cells[column]))
			for word := range strings.FieldsSeq(strings.ReplaceAll(cells[column], "/", "/ ")) {
				least[i] = max(least[i], t.width(row, column, word))
			}
		}
	}
	return least, natural
}

func total(widths []float64) float64 {
	sum := gutter * float64(len(widths)-1)
	for _, w := range widths {
		sum += w
	}
	return sum
}

func (t Table) isFixed(row, column int) bool { return t.Aligned && row > 0 && column > 0 }

// width is an upper bound on the width of a text in Computer Modern. Other common fonts are narrower.
func (t Table) width(row, column int, text string) (points float64) {
	for _, r := range text {
		switch {
		case t.isFixed(row, column):
			points += 0.5 * em
		case strings.ContainsRune(" .,:;-()fijlrst", r):
			points += 0.4 * em
		case strings.ContainsRune("MW", r):
			points += 1.03 * em
		case strings.ContainsRune("acegovxyz/*⁰¹²³⁴⁵⁶⁷⁸⁹", r) || unicode.IsDigit(r):
			points += 0.53 * em
		case strings.ContainsRune("bdhknpqu", r):
			points += 0.56 * em
		default:
			points += 0.84 * em
		}
	}
	return points
}

// wrapped returns the width of each column that must wrap, or 0. The widest columns give way first.
func (t Table) wrapped(columns []int) []float64 {
	least, natural := t.widths(columns)
	widths := slices.Clone(natural)
	for limit := slices.Max(natural); limit > 0 && total(widths) > columnOfPaper; limit-- {
		for i := range widths {
			widths[i] = max(least[i], min(natural[i], limit))
		}
	}
	for i := range widths {
		if widths[i] == natural[i] {
			widths[i] = 0
		}
	}
	return widths
}

func (t Table) writeBlock(b *strings.Builder, columns []int) {
	widths, format, end := t.wrapped(columns), "", `\\`
	for _, width := range widths {
		switch {
		case width > 0:
			format += fmt.Sprintf(`p{%.3f\linewidth}`, width/columnOfPaper)
		case t.Spanning != "":
			format += "c"
		default:
			format += "l"
		}
	}
	if widths[len(widths)-1] > 0 {
		end = `\tabularnewline` // \raggedright redefines \\
	}
	if t.Spanning == "" {
		fmt.Fprintf(b, "\\noindent\\begin{tabular}{@{}%s@{}}\n\\hline\n", format)
	} else {
		fmt.Fprintf(b, "\\centering\\def\\arraystretch{1.2}\\begin{tabular}{%s}\n\\hline\n", format)
		fmt.Fprintf(b, "& \\multicolumn{%d}{c}{%s} \\\\\n", len(columns)-1, escape(t.Spanning))
		fmt.Fprintf(b, "\\cline{2-%d}\n", len(columns))
	}
	for row, cells := range t.Rows {
		var line []string
		for i, column := range columns {
			cell := escape(cells[column])
			if t.isFixed(row, column) {
				cell = `\texttt{` + cell + "}"
			}
			if widths[i] > 0 {
				cell = `\raggedright ` + strings.ReplaceAll(cell, "/", `/\allowbreak{}`)
			}
			line = append(line, cell)
		}
		fmt.Fprintf(b, "%s %s\n", strings.Join(line, " & "), end)
		if row == 0 {
			b.WriteString("\\hline\n")
		}
	}
	b.WriteString("\\hline\n\\end{tabular}\n")
}

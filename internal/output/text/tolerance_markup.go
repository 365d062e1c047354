package text

import (
	"io"
	"strings"

	"molly/internal/base/latex"
)

var markdownEscapes = strings.NewReplacer(
	`\`, `\\`, "|", `\|`, "*", `\*`, "_", `\_`, "`", "\\`", "<", `\<`, "[", `\[`, "&", `\&`,
)

// ToleranceMarkdown is [Tolerance] in GitHub Flavored Markdown.
func ToleranceMarkdown(w io.Writer, specs []Tolerated) error {
	p := &printer{w: w}
	prose := func(lines []string) string { return markdownEscapes.Replace(strings.Join(lines, "\n")) }
	if len(specs) > 1 {
		p.markdownTable(comparison(specs))
		p.printf("\n%s\n", prose(comparisonNotes(specs)))
		return p.err
	}
	t := specs[0]
	p.printf("## Tolerance of %s\n\n%s\n\n", markdownEscapes.Replace(t.Subject.Name()), prose(t.Table.Introduction()))
	p.markdownTable(t.cells())
	if notes := t.Table.Notes(); notes != nil {
		p.printf("\n%s\n", prose(notes))
	}
	for _, row := range t.breaks() {
		p.printf("\n### %s %s\n\n", row.Name, markdownEscapes.Replace(t.Table.Describe(row)))
		for _, fault := range row.Decisive().Scenario.Summary() {
			p.printf("- %s\n", markdownEscapes.Replace(fault))
		}
		p.printf("\n%s\n\n    %s\n", prose(t.Table.DescribeViolation(row)), t.Command(row))
	}
	return p.err
}

func (p *printer) markdownTable(cells [][]string) {
	for i, row := range cells {
		p.printf("| %s |\n", joinEscaped(row, " | ", markdownEscapes))
		if i == 0 {
			p.printf("|%s\n", strings.Repeat("---|", len(row)))
		}
	}
}

// ToleranceLaTeX prints the table of [Tolerance] so that it fits a column of 84 mm and needs no
// package. The notes are typeset too, since they state its conditions. Commands follow as comments.
func ToleranceLaTeX(w io.Writer, specs []Tolerated) error {
	p := &printer{w: w}
	if len(specs) > 1 {
		p.printf("%s%s", latex.Table{Rows: comparison(specs)}, latex.Notes(comparisonNotes(specs)))
		return p.err
	}
	t := specs[0]
	p.printf("%s%s", latex.Table{Rows: t.cells()}, latex.Notes(append(t.Table.Introduction(), t.Table.PrintedNotes()...)))
	for _, row := range t.breaks() {
		p.latexComments(row.Name + ": " + t.Command(row))
	}
	return p.err
}

func (p *printer) latexComments(text string) {
	for line := range strings.SplitSeq(text, "\n") {
		p.printf("%% %s\n", line)
	}
}

func joinEscaped(cells []string, separator string, escapes *strings.Replacer) string {
	escaped := make([]string, len(cells))
	for i, cell := range cells {
		escaped[i] = escapes.Replace(cell)
	}
	return strings.Join(escaped, separator)
}

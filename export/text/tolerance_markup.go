package text

import (
	"io"
	"strings"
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
		for _, fault := range p.faults(row.Decisive().Scenario) {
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

var latexEscapes = strings.NewReplacer(
	`\`, `\textbackslash{}`, "{", `\{`, "}", `\}`, "#", `\#`, "$", `\$`, "%", `\%`, "&", `\&`, "_", `\_`,
	"^", `\textasciicircum{}`, "~", `\textasciitilde{}`, "<", `\textless{}`, ">", `\textgreater{}`,
	"|", `\textbar{}`, `"`, `{\ttfamily\char34}`, "[", "{[}", "*", "{*}", "--", "-{}-",
	"⟨", `$\langle$`, "⟩", `$\rangle$`, "≤", `$\leq$`, "−", "$-$",
)

// ToleranceLaTeX prints the table of [Tolerance] as a tabular environment that needs no package. The
// notes and commands follow as comments.
func ToleranceLaTeX(w io.Writer, specs []Tolerated) error {
	p := &printer{w: w}
	cells, columns := specs[0].cells(), `llp{0.45\linewidth}`
	comments := append(specs[0].Table.Introduction(), specs[0].Table.Notes()...)
	for _, row := range specs[0].breaks() {
		comments = append(comments, row.Name+": "+specs[0].Command(row))
	}
	if len(specs) > 1 {
		cells, comments = comparison(specs), comparisonNotes(specs)
		columns = strings.Repeat("l", len(cells[0]))
	}
	p.printf("\\begin{tabular}{%s}\n\\hline\n", columns)
	for i, row := range cells {
		p.printf("%s \\\\\n", joinEscaped(row, " & ", latexEscapes))
		if i == 0 {
			p.printf("\\hline\n")
		}
	}
	p.printf("\\hline\n\\end{tabular}\n")
	for line := range strings.SplitSeq(strings.Join(comments, "\n"), "\n") {
		p.printf("%% %s\n", line)
	}
	return p.err
}

func joinEscaped(cells []string, separator string, escapes *strings.Replacer) string {
	escaped := make([]string, len(cells))
	for i, cell := range cells {
		escaped[i] = escapes.Replace(cell)
	}
	return strings.Join(escaped, separator)
}

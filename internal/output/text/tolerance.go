package text

import (
	"io"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/internal/decide/tolerance"
	"molly/internal/spec/roles"
)

// Tolerated is the tolerance table of a spec.
type Tolerated struct {
	Subject Subject
	Table   *tolerance.Result
}

// Command returns the command line that replays the scenario of a row that breaks.
func (t Tolerated) Command(row *tolerance.Row) string {
	s, broken := t.Subject.withNodesOf(row), row.Decisive()
	s.Spec = broken.Spec
	return s.Command("run", broken.Scenario)
}

// withNodesOf returns the subject with the nodes and roles of a row.
func (s Subject) withNodesOf(row *tolerance.Row) Subject {
	s.Nodes = row.Nodes
	return s.withRoles(row.Roles)
}

func (s Subject) withRoles(roles []dedalus.Role) Subject {
	for _, role := range roles {
		replaced := func(d string) bool { return strings.HasPrefix(d, dedalus.RolePrefix+role.Name+"=") }
		s.Define = append(slices.DeleteFunc(slices.Clone(s.Define), replaced), dedalus.RolePrefix+role.String())
	}
	return s
}

// cells returns the table with its header.
func (t Tolerated) cells() [][]string {
	cells := [][]string{{"Row", "Assumption", "Result"}}
	for i := range t.Table.Rows {
		row := &t.Table.Rows[i]
		cells = append(cells, []string{row.Name, roles.RangesIn(row.Assumption, row.Spec), t.Table.Describe(row)})
	}
	return cells
}

// breaks returns the rows that break, except those that repeat the scenario of an earlier row.
func (t Tolerated) breaks() (rows []*tolerance.Row) {
	for i := range t.Table.Rows {
		if row := &t.Table.Rows[i]; row.Verdict == tolerance.Breaks && t.Table.FirstWithBreak(row) == row {
			rows = append(rows, row)
		}
	}
	return rows
}

// Tolerance prints the table of one spec with its scenarios, or a comparison of several specs.
func Tolerance(w io.Writer, style Style, specs []Tolerated) error {
	p := &printer{Style: style, w: w}
	if len(specs) > 1 {
		p.columns(comparison(specs))
		p.paragraph(comparisonNotes(specs))
		p.printf("For scenarios and bounds, run molly tolerance on one spec.\n")
		return p.err
	}
	t := specs[0]
	p.printf("%s\n%s\n\n", p.Paint(Title, "Tolerance of "+t.Subject.Name()), strings.Join(t.Table.Introduction(), "\n"))
	p.columns(t.cells())
	p.paragraph(t.Table.Notes())
	for _, row := range t.breaks() {
		p.section(row.Name + " " + t.Table.Describe(row))
		for _, fault := range row.Decisive().Scenario.Summary() {
			p.printf("  - %s\n", fault)
		}
		p.printf("  %s\n  To reproduce: %s\n", strings.Join(t.Table.DescribeViolation(row), "\n  "), t.Command(row))
	}
	return p.err
}

func (p *printer) paragraph(lines []string) {
	if len(lines) > 0 {
		p.printf("\n%s\n", strings.Join(lines, "\n"))
	}
}

var verdictColours = map[string]Colour{
	"proved": Good, "certified": Good, "breaks": Bad, "unsafe": Bad, "stalls": Bad,
	"undecided": Doubt, "sampled": Doubt, "vacuous": Doubt, "inconclusive": Doubt,
}

// columns prints aligned cells under a header, and colours the verdicts that begin them.
func (p *printer) columns(cells [][]string) {
	widths := make([]int, len(cells[0]))
	for _, row := range cells {
		for i, cell := range row {
			widths[i] = max(widths[i], columns(cell))
		}
	}
	for number, row := range cells {
		var line strings.Builder
		for i, cell := range row {
			padding := strings.Repeat(" ", widths[i]+2-columns(cell))
			word, _, _ := strings.Cut(cell, " ")
			word = strings.TrimRight(word, ":*")
			if number == 0 {
				cell = p.Paint(Title, cell)
			} else if colour, known := verdictColours[word]; known {
				cell = p.Paint(colour, word) + cell[len(word):]
			}
			line.WriteString(cell + padding)
		}
		p.printf("%s\n", strings.TrimRight(line.String(), " "))
	}
}

// ClaimCommand returns the command that establishes the claim of an outcome of a row again.
func (t Tolerated) ClaimCommand(row *tolerance.Row, o *tolerance.Outcome) string {
	if o.IfRestarted { // no other command exempts the runs in which a node stays down
		return t.Subject.Command("tolerance", nil)
	}
	row, o = tolerance.Origin(row, o)
	return t.Subject.withNodesOf(row).ClaimCommand(t.Table.Claim(row, o))
}

package text

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide/claim"
	"molly/internal/output/summary"
	"molly/verify"
)

// topicWidth is the indent of the statements of a row.
const topicWidth = len(summary.ExcludedRow + "  ")

// summarized returns the subject of a summary.
func (s Subject) summarized() summary.Subject {
	isRole := func(definition string) bool { return strings.HasPrefix(definition, dedalus.RolePrefix) }
	sum := summary.Subject{
		Name: s.Name(), Program: s.Program, Outcomes: s.Outcomes, Prove: s.ClaimCommand,
		HasSizes: slices.ContainsFunc(s.Define, isRole), Variable: s.Variable,
		Run: func(spec failure.Spec, faults failure.Scenario) string {
			under := s
			under.Spec = spec
			return under.Command("run", faults)
		},
	}
	if s.Arguments != nil {
		sum.Accept = s.acceptCommand
	}
	return sum
}

// ClaimCommand returns the command that establishes a claim about the subject again.
func (s Subject) ClaimCommand(c *claim.Claim) string {
	o, part := c.Request()
	s.Define, s.Nodes = claim.Override(s.Define, part.Constants), o.Nodes
	if names := part.Properties; names != nil && len(names) < len(s.Program.Invariants())+len(s.Program.Claims()) {
		s.Selected = names
	}
	s = s.withRoles(part.Roles)
	if c.IsProved() {
		return s.ProveCommand(o)
	}
	s.Spec = o.Spec
	return s.Command("verify", nil)
}

// firstLine prints the keyword and the sentence of a summary.
func (p *printer) firstLine(s Subject, sum *summary.Summary) {
	colour := Doubt
	if sum.Grade == verify.GradePass {
		colour = Good
	}
	line := p.Paint(colour, sum.Keyword) + ": " + sum.Sentence
	// After a long path, the breaks would depend on the directory.
	if columns(s.files()) > screenWidth/3 {
		p.printf("%s\n", line)
	} else {
		p.wrapf("", "%s", line)
	}
}

// summary prints what follows the first line.
func (p *printer) summary(sum *summary.Summary, verbose bool) {
	p.rows(sum.Covered())
	p.properties(sum.Properties)
	p.rows(sum.Remarks())
	if verbose {
		p.rows(sum.Details())
	}
}

// rows prints a paragraph of rows, unless there are none.
func (p *printer) rows(rows []summary.Row) {
	if rows != nil {
		p.printf("\n")
	}
	for _, row := range rows {
		topic := p.Paint(Title, string(row.Topic))
		if row.Topic.Warns() {
			topic = p.Paint(Doubt, string(row.Topic))
		}
		for _, statement := range row.Statements {
			p.wrapf(padded(topic, topicWidth), "%s", statement.Text)
			topic = ""
			if statement.Command != "" {
				p.printf("%s%s\n", padded("", topicWidth+2), statement.Command)
			}
		}
	}
}

// note prints a row that follows a summary.
func (p *printer) note(statements ...summary.Statement) {
	p.rows([]summary.Row{{Topic: summary.NoteRow, Statements: statements}})
}

// properties prints the table of results. A name that leaves too little room gets a line of its own.
func (p *printer) properties(rows []summary.Property) {
	const head, gap = "Property", 2
	width := len(head)
	for _, row := range rows {
		if columns(row.Name) <= screenWidth/2 {
			width = max(width, columns(row.Name))
		}
	}
	p.printf("\n%s%s\n", padded(p.Paint(Title, head), width+gap), p.Paint(Title, "Result"))
	for _, row := range rows {
		if columns(row.Name) > width {
			p.wrapf("", "%s", row.Name)
			row.Name = ""
		}
		p.wrapf(padded(row.Name, width+gap), "%s%s", p.label(row.Label), row.Detail)
	}
}

func (p *printer) label(l summary.Label) string {
	switch {
	case l.IsGood():
		return p.Paint(Good, string(l))
	case l == summary.Violated:
		return p.Paint(Bad, string(l))
	}
	return p.Paint(Doubt, string(l))
}

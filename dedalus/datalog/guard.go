package datalog

import "fmt"

// RemovedGuard is a premise or the word stable that the user has removed, or a quorum that is lowered by one.
type RemovedGuard struct {
	Text   string // as the source has it, such as "notin fenced(B)" or "stable voted_for"
	Plain  string // Text without the alternatives that only compare constants, such as "or Flaw == 1"
	Line   int
	Quorum bool
}

// String returns the words that follow the name of the spec.
func (g *RemovedGuard) String() string {
	if g.Quorum {
		return fmt.Sprintf("with the quorum `%s` (line %d) lowered by one", g.Text, g.Line)
	}
	return fmt.Sprintf("without `%s` (line %d)", g.Text, g.Line)
}

// Named returns the name of the program, given that of its files.
func (p *Program) Named(files string) string {
	if p == nil || p.Without == nil {
		return files
	}
	return files + " " + p.Without.String()
}

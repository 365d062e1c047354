package text

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mattn/go-runewidth"

	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/verify/coverage"
)

const (
	// guardRows limits the table of guards, so that it has at most 15 lines with its headings and its command.
	guardRows = 10
	// guardWidth limits the column of a guard's text.
	guardWidth = 52
)

// guards prints the guards that have an attack, and the command that draws one. Unless all are wanted, it prints only the
// clearest.
func (p *printer) guards(s Subject, r *coverage.Result, all bool) {
	attacked := r.Attacked()
	if len(attacked) == 0 {
		return
	}
	shown := attacked
	if !all {
		shown = slices.DeleteFunc(slices.Clone(attacked), func(m *coverage.Mutant) bool { return m.Implied })
		shown = shown[:min(len(shown), guardRows)]
	}
	example := slices.MinFunc(shown, func(m, n *coverage.Mutant) int { return m.Rounds - n.Rounds })
	p.section("Guards that have an attack")
	cells := [][]string{{"  line", "guard", "rounds", "invariant"}}
	for _, m := range r.Mutants {
		if slices.Contains(shown, m) {
			place := strings.TrimSuffix(m.Selector, ":"+m.Guard)
			cells = append(cells, []string{"  " + place, guardText(m), strconv.Itoa(m.Rounds), m.Names[0]})
		}
	}
	p.columns(cells)
	if more := len(attacked) - len(shown); more > 0 {
		p.printf("  and %s, which --verbose lists\n", numeral.Count(more, "more guard"))
	}
	p.printf("  To draw an attack:\n  %s\n", s.attackCommand(example, r.TooLarge))
}

func guardText(m *coverage.Mutant) string {
	if m.Part == coverage.Quorum {
		const prefix = "quorum "
		return prefix + runewidth.Truncate(m.Guard, guardWidth-len(prefix), "…")
	}
	return runewidth.Truncate(m.Guard, guardWidth, "…")
}

// attackCommand returns the command that draws an attack on a guard. With open bounds, it searches as verify does.
func (s Subject) attackCommand(m *coverage.Mutant, open bool) string {
	s.Define = append(slices.Clip(s.Define), dedalus.WithoutPrefix+m.Selector)
	s.Spec = m.Spec
	if open {
		s.Spec.EOT = 0
	}
	return s.Command("draw", nil) + " -o attack.svg"
}

// largeCoverage prints the result for a spec that is too large to verify each mutant.
func (p *printer) largeCoverage(s Subject, r *coverage.Result, verbose bool) {
	attacked := len(r.Attacked())
	p.printf("%s is too large to verify each deletion, so it was only sampled.\n", s.Name())
	p.acceptedDoubts(s.Program)
	p.guards(s, r, verbose)
	if verbose {
		p.mutants("Undecided", r, func(m *coverage.Mutant) bool { return m.Status == coverage.Undecided })
	}
	p.inventions(s, r.Invented)
	found := "there are no guards of a never invariant to attack"
	if len(r.Mutants) > 0 {
		found = fmt.Sprintf("an attack shows that %d of %s are needed; the others are undecided",
			attacked, numeral.Count(len(r.Mutants), "guard"))
	}
	p.printf("\n%s: %s\n", p.Paint(Doubt, "inconclusive"), found)
}

package text

import (
	"fmt"
	"io"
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

// FirstGuards writes the table of guards of an analysis that continues, and returns the guards that it accounts for.
func FirstGuards(w io.Writer, style Style, s Subject, r *coverage.Result, verbose bool) []*coverage.Mutant {
	p := &printer{Style: style, w: w}
	attacked := r.Attacked()
	if len(attacked) > 0 {
		p.guards(s, r, CoverageDetail{Verbose: verbose})
		p.printf("\n")
	}
	return attacked
}

// guards prints the guards that have an attack, and the command that draws the first. Unless all are wanted, it prints
// only the clearest.
func (p *printer) guards(s Subject, r *coverage.Result, detail CoverageDetail) {
	attacked := slices.DeleteFunc(r.Attacked(), func(m *coverage.Mutant) bool { return slices.Contains(detail.Printed, m) })
	if len(attacked) == 0 {
		return
	}
	shown := attacked
	if !detail.Verbose {
		shown = slices.DeleteFunc(slices.Clone(attacked), func(m *coverage.Mutant) bool { return m.Implied })
		if len(shown) == 0 { // the guards that imply them are printed
			shown = attacked
		}
		shown = shown[:min(len(shown), guardRows)]
	}
	rows := slices.DeleteFunc(slices.Clone(r.Mutants), func(m *coverage.Mutant) bool { return !slices.Contains(shown, m) })
	if len(detail.Printed) == 0 {
		p.section("Guards that have an attack")
	} else {
		p.section("More guards that have an attack")
	}
	cells := [][]string{{"  line", "guard", "rounds", "invariant"}}
	for _, m := range rows {
		place := strings.TrimSuffix(m.Selector, ":"+m.Guard)
		cells = append(cells, []string{"  " + place, guardText(m), strconv.Itoa(m.Rounds), m.Names[0]})
	}
	p.columns(cells)
	if more := len(attacked) - len(shown); more > 0 {
		p.printf("  and %s, which --verbose lists\n", numeral.Count(more, "more guard"))
	}
	p.printf("  To draw the attack of the first row:\n  %s\n", s.attackCommand(rows[0]))
}

func guardText(m *coverage.Mutant) string {
	if m.Part == coverage.Quorum {
		const prefix = "quorum "
		return prefix + runewidth.Truncate(m.Guard, guardWidth-len(prefix), "…")
	}
	return runewidth.Truncate(m.Guard, guardWidth, "…")
}

// attackCommand returns the command that draws the attack on a guard. It names the scenario and the invariant, because
// a new search could find another attack.
func (s Subject) attackCommand(m *coverage.Mutant) string {
	s.Define = append(slices.Clip(s.Define), dedalus.WithoutPrefix+m.Selector)
	s.Spec = m.Spec
	if len(s.Program.Invariants()) > 1 {
		s.Selected = m.Names[:1]
	}
	return s.Command("draw", m.Scenario) + " -o attack.svg"
}

// largeCoverage prints the result for a spec that is too large to verify each mutant.
func (p *printer) largeCoverage(s Subject, r *coverage.Result, detail CoverageDetail) {
	attacked := len(r.Attacked())
	p.printf("%s is too large to verify each deletion, so it was only sampled.\n", s.Name())
	p.acceptedDoubts(s.Program)
	p.guards(s, r, detail)
	if detail.Verbose {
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

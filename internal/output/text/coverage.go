package text

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/verify"
	"molly/verify/coverage"
)

// CoverageDetail selects the parts of a coverage result.
type CoverageDetail struct {
	Brief   bool // omit the annotated source
	Verbose bool // list all guards
	// Printed has the result of [FirstGuards], if that was called.
	Printed []*coverage.Mutant
}

// Coverage writes the result of a coverage analysis.
func Coverage(w io.Writer, style Style, s Subject, r *coverage.Result, detail CoverageDetail) error {
	p := &printer{Style: style, w: w}
	if r.IsOpen() && r.Verdict.Kind == verify.Counterexample { // an attack on a mutant has found it
		s.Spec = r.Verdict.Spec
		p.printf("%s\nTo see why, run: %s\n", r.Verdict.Describe(s.Name()), s.Command("explain", r.Verdict.Findings[0].Scenario))
		return p.err
	}
	if r.TooLarge {
		p.largeCoverage(s, r, detail)
		return p.err
	}
	if v := r.Verdict; v.Kind != verify.Certified && !r.IsOpen() {
		p.printf("%s\nCoverage requires a certified spec. Run: %s\n", v.Describe(s.Name()), s.Command("verify", nil))
		return p.err
	}
	switch {
	case !r.Verdict.Grade().Passes():
		p.printf("No violation was found in %s%s.", s.Name(), s.givenBounds(r))
	case r.IsOpen():
		p.printf("%s.", r.Claim.Sentence(s.Name()))
	default:
		p.printf("%s is certified%s.", s.Name(), s.givenBounds(r))
	}
	if r.Complete {
		p.printf(" Each of %s deletes one part of it.", numeral.Count(len(r.Mutants), "mutant"))
	}
	p.printf("\n")
	p.acceptedDoubts(s.Program)
	file := ""
	for _, mutants := range r.Clauses() {
		if at := mutants[0].Clause.Pos; !detail.Brief {
			if at.File != file {
				file = at.File
				p.section(file)
			}
			p.annotate(mutants)
		}
	}
	p.guards(s, r, detail)
	p.mutants("Premises that no invariant needs"+s.givenBounds(r), r, func(m *coverage.Mutant) bool {
		return m.Part == coverage.Premise && m.Status.Survived()
	})
	p.mutants("Declarations that no invariant needs"+s.givenBounds(r), r, func(m *coverage.Mutant) bool {
		return m.Part.OfDeclaration() && m.Status.Survived()
	})
	if s.Spec.Restarts == 0 && slices.ContainsFunc(r.Mutants, survivesWithoutStorage) {
		p.printf("  The failure model has no restarts. To test stable storage, add --crashes %d --restarts 1.\n", max(s.Spec.Crashes, 1))
	}
	p.mutants("Undecided", r, func(m *coverage.Mutant) bool { return m.Status == coverage.Undecided && r.Complete })
	p.mutants("Needed only at larger bounds", r, func(m *coverage.Mutant) bool { return m.Status == coverage.ViolatesLater })
	p.inventions(s, r.Invented)
	p.section("Invariants")
	for _, q := range r.Invariants {
		if m := q.Mutant; m != nil {
			p.printf("  %q fails without the %s  [%s]\n", q.Name, m.Name(), m.Deleted.Pos.Short())
			p.mutantRun(s, q.Scenario, q.Spec)
		} else if r.Complete && !r.IsOpen() {
			p.printf("  %q %s: check its rules, the inputs and the failure model\n", q.Name, p.Paint(Doubt, "holds in every mutant"))
		} else {
			p.printf("  %q is undecided\n", q.Name)
		}
	}
	p.printf("\n")
	if note := r.DescribeBounds(); note != "" {
		p.printf("%s\n", note)
	}
	if why := r.Inconclusive(); why != "" {
		p.printf("%s: %s\n", p.Paint(Doubt, "inconclusive"), why)
	} else {
		p.printf("%s: every invariant is violated by some mutant\n", p.Paint(Good, "covered"))
	}
	return p.err
}

// givenBounds returns the words that restrict a statement to the user's bounds, or "" if there are none.
func (s Subject) givenBounds(r *coverage.Result) string {
	switch {
	case !r.IsOpen():
		return fmt.Sprint(" under ", s.shown(s.Spec))
	case !r.OpenEOT:
		return fmt.Sprint(" with EOT ", s.Spec.EOT)
	case !r.OpenEFF:
		return fmt.Sprint(" with EFF ", s.Spec.EFF)
	}
	return ""
}

// inventions prints the section on invented values, if there are any.
func (p *printer) inventions(s Subject, list []coverage.Invention) {
	if len(list) == 0 {
		return
	}
	p.section("Invented values")
	for _, x := range list {
		head := strings.Join(strings.Fields(x.Head.Text), " ")
		p.printf("  %s holds, and the run violates no invariant\n", x.Tuple)
		p.printf("    if %q replaces %s in %s  [%s]\n", x.Value, x.Variable.Text, head, x.Variable.Pos.Short())
		p.mutantRun(s, x.Scenario, x.Spec)
	}
	p.printf("  If such a tuple is wrong, add an invariant that states where its values come from.\n")
}

func (p *printer) mutantRun(s Subject, sc failure.Scenario, spec failure.Spec) {
	if len(sc) == 0 {
		p.printf("    in the failure-free run under %v\n", s.shown(spec))
	} else {
		p.printf("    with %v under %v\n", sc, s.shown(spec))
	}
}

// annotate prints a clause and underlines each part that a mutant deletes.
func (p *printer) annotate(mutants []*coverage.Mutant) {
	clause := mutants[0].Clause
	number, start := clause.Pos.Line, clause.Offset
	for line := range strings.Lines(clause.Text) {
		line, end := strings.ReplaceAll(strings.TrimSuffix(line, "\n"), "\t", " "), start+len(line)
		p.printf("%5d  %s\n", number, line)
		for _, m := range mutants {
			if at := m.Deleted.Offset; start <= at && at < end {
				marked := line[at-start : min(len(line), at-start+len(m.Deleted.Text))]
				mark, colour, note := "^", Doubt, m.Describe()
				if m.Status == coverage.Violates || m.Status == coverage.Disables {
					mark, colour = "-", Good
				}
				if m.Part == coverage.Rule {
					marked, _, _ = strings.Cut(marked, " :-")
				}
				if slices.Contains([]coverage.Part{coverage.Rule, coverage.Quorum, coverage.Branch, coverage.Stable, coverage.Sync}, m.Part) {
					note = string(m.Part) + " " + note
				}
				p.printf("%*s%s\n", 7+runewidth.StringWidth(line[:at-start]), "",
					p.Paint(colour, strings.Repeat(mark, runewidth.StringWidth(marked))+" "+note))
			}
		}
		number, start = number+1, end
	}
}

func survivesWithoutStorage(m *coverage.Mutant) bool {
	return (m.Part == coverage.Stable || m.Part == coverage.Sync) && m.Status.Survived()
}

// mutants prints a section that lists some mutants, if there are any.
func (p *printer) mutants(title string, r *coverage.Result, listed func(*coverage.Mutant) bool) {
	var lines []string
	for _, m := range r.Mutants {
		if listed(m) {
			note := strings.TrimPrefix(strings.TrimPrefix(m.Describe(), "not needed, but "), "not needed, ")
			lines = append(lines, fmt.Sprintf("  %s  %s: %s\n", m.Deleted.Pos.Short(), strings.TrimPrefix(m.Name(), "premise "), note))
		}
	}
	if lines != nil {
		p.section(title)
		p.printf("%s", strings.Join(lines, ""))
	}
}

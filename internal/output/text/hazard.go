package text

import (
	"fmt"
	"io"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/verify"
)

// Hazard prints the candidate faults from the failure-free lineage, and the result of running each.
func Hazard(w io.Writer, style Style, s Subject, r *verify.HazardReport) error {
	p := &printer{Style: style, w: w}
	p.printf("%s under %v: hazard analysis of the failure-free run (negation: %v)\n", s.Name(), s.shown(r.Spec), r.Negation)
	p.acceptedDoubts(s.Program)
	if r.Formula == "" { // a resource limit was exceeded first
		p.printf("\n%s No result: %s.\n", p.Paint(Doubt, "Incomplete."), r.Reason)
		return p.err
	}
	p.outcomes(s, r)
	p.section("Fault formula")
	p.printf("%s", indent(verify.ShortenFormula(r.Formula)+"\n"))
	p.candidates(s, r)
	p.roles(s, r)
	p.printf("\n%s: %d confirmed, %d refuted, %d not run; %s\n", numeral.Count(len(r.Hypotheses), "candidate"),
		r.Number(verify.FateConfirmed), r.Number(verify.FateRefuted), r.Number(verify.FateNotRun), numeral.Count(r.Executions, "execution"))
	if !r.Complete {
		p.printf("%s There may be more candidates: %s.\n", p.Paint(Doubt, "Incomplete."), r.Reason)
	}
	if r.Number(verify.FateRefuted) > 0 {
		p.printf("A superset of a refuted candidate may still be a counterexample.\n" +
			"Use molly verify for a complete search.\n")
	}
	return p.err
}

// outcomes prints the tuples that the invariant depends on, and their minimum cut sets.
func (p *printer) outcomes(s Subject, r *verify.HazardReport) {
	p.section("Outcomes")
	switch {
	case len(r.Outcomes) > 0:
	case s.Program.Pre == datalog.NoRelation && !s.Program.JudgesPersistence():
		p.printf("  none: the spec has no pre and post\n")
	case r.Vacuous:
		p.printf("  none: %s\n", s.Outcomes.DescribeVacuous(s.Program))
	case r.Owed.OnlyUnderFaults():
		p.printf("  none. %s\n  Example: %s\n", s.onlyUnderFaults(r.Owed), s.Command("run", r.Owed.First))
	default:
		p.printf("  none: the failure-free run is vacuous\n")
	}
	for _, o := range r.Outcomes {
		p.printf("  %s\n", s.tuple(o.Relation, o.Args))
		if o.Cuttable {
			p.printf("    minimum cut set: size %d, %v, %s\n", len(o.Cut), o.Cut, alternatives(o))
		} else {
			p.printf("    no admissible cut set\n")
		}
		if o.Breakable {
			p.printf("    candidate from this run's lineage: %v\n", o.Hypothesis)
		} else {
			p.printf("    no candidate from this run's lineage\n")
		}
	}
}

// alternatives describes the number of an outcome's minimum cut sets.
func alternatives(o verify.Outcome) string {
	switch {
	case o.Cuts == nil:
		return fmt.Sprintf("one of more than %d such sets", verify.MostCuts)
	case o.Cuts.IsInt64() && o.Cuts.Int64() == 1:
		return "the only such set"
	}
	return fmt.Sprintf("one of %s such sets", numeral.Grouped(o.Cuts))
}

// candidates writes the minimal solutions of the formula.
func (p *printer) candidates(s Subject, r *verify.HazardReport) {
	p.section("Minimal candidates")
	switch {
	case len(r.Hypotheses) == 0 && !r.Complete:
		p.printf("  none so far\n")
		return
	case len(r.Hypotheses) == 0:
		p.printf("  none: the lineage of the failure-free run has no admissible cut set\n")
		return
	}
	w := p.newTable("", "faults", "result")
	for i, c := range r.Hypotheses {
		w.AppendRow([]any{i + 1, c.Scenario.String(), p.fate(s, c)})
	}
	p.table(w)
}

// fate describes the result of running a candidate.
func (p *printer) fate(s Subject, c verify.Hypothesis) string {
	text := string(c.Fate)
	if c.Fate != verify.FateConfirmed {
		return text
	}
	text = p.Paint(Bad, text)
	const listed = 3
	var lines []string
	for _, v := range c.Violated {
		first := v.Written()[0]
		tuple := s.tuple(first.Relation, first.Args)
		if v.Relation == s.Program.Never || v.Tuples != nil {
			lines = append(lines, tuple+" holds")
		} else {
			lines = append(lines, "no "+tuple)
		}
	}
	if len(lines) > listed {
		lines = append(lines[:listed], "…")
	}
	return text + ": " + strings.Join(lines, ", ")
}

package report

import (
	"fmt"

	"molly/verify/coverage"
)

// coverageData is the coverage section of a page.
type coverageData struct {
	Summary []string
	Clauses []coveredClause
}

// coveredClause is a clause, cut at the parts that mutants delete.
type coveredClause struct {
	Position string
	Parts    []coveredPart
	Notes    []coveredPart
}

type coveredPart struct {
	Text, Note string
	Kind       Kind // empty for text that no mutant deletes
}

func newCoverage(r *coverage.Result) *coverageData {
	if r == nil || (len(r.Invariants)+len(r.Mutants) == 0 && !r.TooLarge) {
		return nil
	}
	d := &coverageData{}
	for _, q := range r.Invariants {
		if m := q.Mutant; m != nil {
			d.Summary = append(d.Summary,
				fmt.Sprintf("%q fails without the %s (%s) under %v.", q.Name, m.Name(), m.Deleted.Pos.Short(), q.Spec))
		}
	}
	for _, x := range r.Invented {
		d.Summary = append(d.Summary, fmt.Sprintf("If %q replaces %s (%s), %s holds in a run that violates no invariant.",
			x.Value, x.Variable.Text, x.Variable.Pos.Short(), x.Tuple))
	}
	if note := r.DescribeBounds(); note != "" {
		d.Summary = append(d.Summary, note)
	}
	if why := r.Inconclusive(); why != "" {
		d.Summary = append(d.Summary, "Inconclusive: "+why+".")
	}
	for _, mutants := range r.Clauses() {
		clause, done := mutants[0].Clause, 0
		c := coveredClause{Position: clause.Pos.Short()}
		for _, m := range mutants {
			part := coveredPart{m.Deleted.Text, m.Describe(), Doubt}
			switch m.Status {
			case coverage.Violates, coverage.Disables:
				part.Kind = Good
			case coverage.ViolatesLater:
				part.Kind = Bad
			}
			switch start := m.Deleted.Offset - clause.Offset; {
			case m.Part == coverage.Rule:
				part.Text = "rule" // it has no span of its own
			case m.Part == coverage.Stable, m.Part == coverage.Sync, m.Part == coverage.Quorum, start < done: // nor have these
				part.Text = m.Name()
			default:
				c.Parts, done = append(c.Parts, coveredPart{Text: clause.Text[done:start]}, part), start+len(part.Text)
			}
			c.Notes = append(c.Notes, part)
		}
		c.Parts = append(c.Parts, coveredPart{Text: clause.Text[done:]})
		d.Clauses = append(d.Clauses, c)
	}
	return d
}

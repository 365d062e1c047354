package text

import (
	"strings"

	"molly/failure"
	"molly/internal/explain/cause"
	"molly/internal/output/summary"
	"molly/verify"
)

// Stated is what [Verdict] and [LookedFurther] print about a result, without the layout of a terminal,
// the cause and the elapsed time. The HTML report shows it.
type Stated struct {
	FirstLine string
	// Finding is the counterexample that the rows of Run describe, or nil.
	Finding *verify.Finding
	// Cause explains Finding, if it is known. A page need not find it again.
	Cause *cause.Cause
	// Run describes a counterexample, or a violating run that might recover later.
	Run []summary.Row
	// Summary is nil for a counterexample.
	Summary *summary.Summary
}

// State returns the statement of a result. why explains the first counterexample, if there is one.
func State(s Subject, r Search, why Explained) Stated {
	if len(r.Findings) > 0 {
		return Stated{
			FirstLine: "counterexample: " + refuted(s, r), Finding: &r.Findings[0], Cause: why.Cause,
			Run: counterexampleRows(s, r, why),
		}
	}
	stated := Stated{Summary: summaryOf(s, r)}
	stated.FirstLine = stated.Summary.FirstLine()
	if r.Choice != nil && r.Choice.Unresolved != nil {
		faults := r.Choice.Unresolved.Scenario
		stated.Run = []summary.Row{{Topic: "Run", Statements: []summary.Statement{{Text: summary.FaultsOf(faults), Command: s.Command("run", faults)}}}}
		if inputs := inputsOf(faults); inputs != "" {
			stated.Run = append(stated.Run, summary.Row{Topic: summary.InputsRow, Statements: []summary.Statement{{Text: inputs}}})
		}
	}
	for _, note := range r.Further.notes(Style{}, s) {
		stated.Summary.AddCommand(summary.NoteRow, note.Text, note.Command)
	}
	return stated
}

// summaryOf summarizes a result without a counterexample.
func summaryOf(s Subject, r Search) *summary.Summary {
	sum := summary.OfVerdict(s.summarized(), r.Verdict, r.Choice, r.Err)
	if r.Further.Proves() && r.Grade().Passes() {
		sum.ProveLongerRuns(r.Further.theorem())
	} else if r.Further.Proves() {
		sum.Add(summary.NoteRow, "%s", r.Further.withoutPass())
	}
	return sum
}

// refuted returns the sentence of a counterexample's first line. It names only bounds that the user gave.
func refuted(s Subject, r Search) string {
	text := s.Name() + " can violate its invariant"
	if r.Choice == nil {
		text += " under " + s.shown(r.Spec).String()
	}
	return text
}

func counterexampleRows(s Subject, r Search, why Explained) (rows []summary.Row) {
	add := func(topic summary.Topic, texts ...string) {
		row := summary.Row{Topic: topic}
		for _, text := range texts {
			if text != "" {
				row.Statements = append(row.Statements, summary.Statement{Text: strings.TrimSpace(text)})
			}
		}
		if row.Statements != nil {
			rows = append(rows, row)
		}
	}
	if r.Choice == nil {
		add("Bounds", spelledOut(r.Spec))
	}
	if s.Program.JudgesPersistence() {
		add("Invariant", summary.DefaultApplies)
	}
	f := r.Findings[0]
	add(summary.FaultsRow, summary.FaultsOf(f.Scenario))
	add(summary.InputsRow, inputsOf(f.Scenario))
	add(summary.NoteRow, caveats(s, f, why.of(r)), minimality(s, r)+permanence(r.Choice))
	var invariants []string
	for _, q := range invariantRows(s, r) {
		invariants = append(invariants, string(summary.LabelOf(q.Status))+": "+q.Name+statusDetail(r, q))
	}
	add("Invariants", invariants...)
	return rows
}

// inputsOf lists the inputs of a scenario in one line, or returns "".
func inputsOf(sc failure.Scenario) string {
	return strings.ReplaceAll(strings.TrimSpace(inputLines(sc)), "\n", "; ")
}

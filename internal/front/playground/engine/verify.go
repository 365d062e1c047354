package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/front/verification"
	"molly/internal/output/summary"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/viz/view"
)

// Wanted holds the parameters of the verify method.
type Wanted struct {
	Project
	All bool `json:"all"` // list all minimal counterexamples, up to symmetry
}

// Verified is the result of the verify method.
type Verified struct {
	Kind     verify.Kind `json:"kind"`
	Vacuous  bool        `json:"vacuous"`
	Text     string      `json:"text"`               // what molly verify prints
	Warnings string      `json:"warnings,omitempty"` // what it prints on standard error
	Found    []Found     `json:"found"`              // the counterexamples
	Document wire.Verify `json:"document"`           // what it prints with --json
	// Witnesses are the runs that reach the claims of a certified spec, if they need inputs or faults.
	Witnesses []Found `json:"witnesses,omitempty"`
	// Unproved qualifies a result that holds only under the bounds that Molly chose.
	Unproved string `json:"unproved,omitempty"`
	// FurtherEffort is a value for Project.Effort that could improve the answer, or 0.
	FurtherEffort int `json:"furtherEffort,omitempty"`
}

// Found is a counterexample, or the witness of a claim.
type Found struct {
	Name     string         `json:"name"`  // the faults, in symbols
	Short    string         `json:"short"` // the faults, in a few words
	Words    []string       `json:"words"` // the faults, in words
	Scenario failure.Faults `json:"scenario"`
	Alike    int            `json:"alike"` // number of symmetric counterexamples, including this one
}

// verify searches for counterexamples.
func (e *Engine) verify(ctx context.Context, w Wanted, tell Tell) (*Verified, error) {
	p, err := e.ask(ctx, w.Project, tell)
	if err != nil {
		return nil, err
	}
	q := p.question
	search := verification.Default()
	search.All, search.Group = w.All, w.All
	search.Progress = progress(tell)
	r := verification.Run(ctx, q, verification.Warnings(q), search)
	if r.Verdict == nil {
		return nil, w.inProgram(q, r.Err)
	}
	out := &Verified{Kind: r.Kind, Found: []Found{}}
	out.Vacuous = r.Kind == verify.Certified && r.Grade() != verify.GradePass // the page must not show a clean pass
	if a := r.Choice; a != nil {
		out.FurtherEffort = a.SuggestedEffort
		if r.Unproved && r.UnderItsBounds().Grade().Passes() {
			out.Unproved = fmt.Sprintf("Not proved: the search ended at runs of %s, and a longer one may fail",
				numeral.Count(a.Largest().Spec.EOT, "round"))
			if shallow := summary.Shallow(a); shallow != "" {
				out.Unproved += "; " + shallow
			}
		}
	}
	var scenarios []failure.Scenario
	for _, f := range r.Findings {
		scenarios = append(scenarios, f.Scenario)
	}
	names := view.ShortNames(scenarios)
	for i, f := range r.Findings {
		out.Found = append(out.Found, Found{
			Name: f.Scenario.String(), Short: names[i], Words: f.Scenario.Summary(),
			Scenario: f.Scenario.Faults(), Alike: max(f.Alike, 1),
		})
	}
	for _, p := range r.Properties {
		if r.Kind == verify.Certified && p.Status == verify.StatusReached && len(p.Scenario) > 0 {
			out.Witnesses = append(out.Witnesses, Found{
				Name: p.Scenario.String(), Short: p.Name, Words: p.Scenario.Summary(), Scenario: p.Scenario.Faults(), Alike: 1,
			})
		}
	}
	var b strings.Builder
	_ = r.Warnings.Render(&b) // writing to a Builder cannot fail
	out.Warnings = b.String()
	r.Further = r.LookFurther(ctx, func(string) {})
	out.Text, out.Document, err = r.Report(ctx, len(r.Findings))
	b.Reset()
	_ = text.LookedFurther(&b, text.Style{}, q.Subject(), r.Further)
	out.Text += b.String()
	return out, err
}

// inProgram converts a *verify.ProgramError to a Failure with a source location. It returns other
// errors unchanged.
func (p Project) inProgram(q *molly.Question, err error) error {
	program, ok := errors.AsType[*verify.ProgramError](err)
	if !ok {
		return err
	}
	d := text.Overflow(q.Program.Program, program)
	return &Failure{
		Message:  fmt.Sprintf("the program has no result under %v: %s", q.Spec, d.Message),
		Findings: p.findings(dedalus.Diagnostics{d}),
	}
}

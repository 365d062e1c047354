package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/export/wire"
	"molly/failure"
	"molly/internal/front/verification"
	"molly/verify"
)

// Wanted is a program to be verified.
type Wanted struct {
	Project
	All bool `json:"all"` // every minimal counterexample, those that differ only in names once
}

// Verified is the end of a search.
type Verified struct {
	Kind     verify.Kind `json:"kind"`
	Vacuous  bool        `json:"vacuous"`
	Text     string      `json:"text"`               // what molly verify prints
	Warnings string      `json:"warnings,omitempty"` // what it prints on standard error
	Found    []Found     `json:"found"`              // the counterexamples
	Document wire.Verify `json:"document"`           // what it prints with --json
}

// Found is a counterexample.
type Found struct {
	Name     string         `json:"name"`  // in symbols
	Words    []string       `json:"words"` // what fails
	Scenario failure.Faults `json:"scenario"`
	Alike    int            `json:"alike"` // how many differ only in the names of nodes, itself included
}

// verify searches for counterexamples.
func (e *Engine) verify(ctx context.Context, w Wanted, tell Tell) (*Verified, error) {
	q, err := e.ask(ctx, w.Project)
	if err != nil {
		return nil, err
	}
	r := verification.Run(ctx, q, verification.Warnings(q), verify.Options{All: w.All, Group: w.All, Earliest: true, Progress: progress(tell)})
	if r.Verdict == nil {
		return nil, w.inProgram(q, r.Err)
	}
	out := &Verified{Kind: r.Kind, Vacuous: r.Vacuous, Found: []Found{}}
	if r.Kind == verify.Certified && (r.Inconclusive() != "" || r.OnlyClaims || len(r.PropertiesWith(verify.StatusVacuous)) > 0) {
		out.Vacuous = true // the page must not show a clean pass
	}
	for _, f := range r.Findings {
		out.Found = append(out.Found, Found{f.Scenario.String(), f.Scenario.Summary(), f.Scenario.Faults(), max(f.Alike, 1)})
	}
	var b strings.Builder
	_ = r.Warnings.Render(&b) // writing to a Builder cannot fail
	out.Warnings = b.String()
	out.Text, out.Document, err = r.Report(ctx, len(r.Findings))
	return out, err
}

// inProgram is an error of an execution, with the place in the program that it is about, where it
// has one.
func (p Project) inProgram(q *molly.Question, err error) error {
	var program *verify.ProgramError
	if !errors.As(err, &program) {
		return err
	}
	d := text.Overflow(q.Program.Program, program)
	return &Failure{
		Message:  fmt.Sprintf("the program has no result under %v: %s", q.Spec, d.Message),
		Findings: p.findings(dedalus.Diagnostics{d}),
	}
}

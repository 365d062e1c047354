// Package lint finds likely mistakes in a program, statically and by evaluation.
//
// Package dedalus has the static checks and the ignore comments, and package warn the checks that evaluate all
// admissible executions. This package runs those under the program's directive. A program without a complete
// directive is not evaluated.
package lint

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/warn"
	"molly/verify"
	"molly/verify/expect"
)

// Program returns all findings for a program in source order. It omits those suppressed by ignore
// comments, and reports ignore comments that suppress nothing.
//
// The error is an *eval.LimitError or the context's; the findings so far are returned with it.
func Program(ctx context.Context, p *dedalus.Program) (dedalus.Diagnostics, error) {
	expected, wrong := expectations(ctx, p)
	shown, evaluated, err := evaluate(ctx, p, expected)
	found := slices.Concat(p.AllFindings(), wrong, shown.found)
	unused := p.UnusedIgnores(slices.Concat(found, shown.tolerated), func(code string) bool {
		if kind, _ := dedalus.CodeNamed(code); kind.FoundBy == dedalus.ByRuns {
			return evaluated
		}
		return p.Judges(code)
	})
	return p.InOrder(slices.Concat(p.Unignored(found), unused)), err
}

// findings are the results of [warn.Lint].
type findings struct{ found, tolerated dedalus.Diagnostics }

// evaluate runs the dynamic checks, and reports whether they covered all executions.
func evaluate(ctx context.Context, p *dedalus.Program, expected []warn.Expected) (findings, bool, error) {
	s, err := p.UnlistedSetting(dedalus.Settings{})
	if err != nil {
		return findings{}, false, nil // no complete directive, so nothing to evaluate
	}
	_, s.Spec.Inputs, err = p.WithInputs(s, func() (*datalog.Program, error) {
		return p.Datalog().WithChoices(ctx, s.Nodes, s.Spec)
	})
	if err != nil {
		return findings{}, false, context.Cause(ctx) // past a size limit, the static checks stand
	}
	found, tolerated, err := warn.Lint(ctx, p, s, expected)
	shown := findings{diagnostics(p, s, found), diagnostics(p, s, tolerated)}
	if wrong, inProgram := errors.AsType[*verify.ProgramError](err); inProgram {
		d := verify.Warning{Code: wrong.Code(), Pos: wrong.Pos, Text: wrong.Text, Hint: wrong.Fix}.Diagnostic(p)
		d.Severity = dedalus.Error
		shown.found = append(shown.found, d)
		return shown, false, nil
	}
	return shown, err == nil, err
}

// diagnostics converts the warnings about a program under some setting.
func diagnostics(p *dedalus.Program, s dedalus.Setting, list []verify.Warning) (converted dedalus.Diagnostics) {
	silent := 0
	for _, w := range list {
		if w.Node != "" {
			silent++
		}
	}
	for _, w := range list {
		if w.Node != "" && silent == len(s.Nodes) {
			continue // the program sends nothing: intended, or reported for a rule
		}
		d := w.Diagnostic(p)
		switch {
		case !s.Inferred:
		case w.Node != "":
			d.Hint = "it was inferred as a node from the first column of a fact; list the nodes in the directive"
		case w.Code == "no-node":
			d.Hint = "nodes are inferred only from the first column of facts; list them all in the directive"
		}
		converted = append(converted, d)
	}
	return converted
}

// expectations parses the expectations in the program's files, and reports malformed ones.
func expectations(ctx context.Context, p *dedalus.Program) (list []warn.Expected, wrong dedalus.Diagnostics) {
	for _, s := range p.Sources() {
		if !s.Named {
			continue
		}
		parsed, problems := expect.Parse(ctx, dedalus.Comments(ctx, s.Name, s.Text), p)
		wrong = append(wrong, problems...)
		for _, e := range slices.DeleteFunc(parsed, expect.Expectation.RemovesGuard) { // a mutant is not the user's spec
			setting := dedalus.Setting{Spec: e.Spec, Nodes: e.Nodes}
			list = append(list, warn.Expected{Source: e.Program(p), Setting: setting, Unbounded: e.Unbounded(), Vacuous: e.Verdict == expect.Vacuous})
		}
	}
	return list, wrong
}

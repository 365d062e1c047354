package main

import (
	"context"
	"slices"

	"molly/internal/decide/doubt"
	"molly/internal/output/text"
	"molly/sweep"
	"molly/verify"
)

// sweptSubject searches for the doubts about a spec, before a sweep prints its first pass.
func (e *session) sweptSubject(ctx context.Context) text.Subject {
	e.warn(doubt.BeforeSweep(ctx, e.Source().Program, e.problem()))
	subject := e.Subject()
	subject.Doubts = verify.DoubtsIn(e.Program.Program, e.warnings)
	return subject
}

// addVacuity adds the vacuous invariants to the doubts of a sweep that would otherwise pass.
func (e *session) addVacuity(ctx context.Context, subject *text.Subject, r *sweep.Result) (err error) {
	// A variant shifts the facts, so it is another program.
	if subject.Doubts != nil || sweepCode(r) != exitOK || len(r.Variants) != 1 || len(r.Variants[0].Variant) > 0 {
		return nil
	}
	if passes := r.Variants[0].Passes(); passes != nil {
		o := e.problem()
		o.Spec = passes[len(passes)-1].Spec
		subject.Doubts, err = doubt.AfterSweep(ctx, e.Source().Program, o)
	}
	return err
}

// vacuousGrid is why a grid for which [hasVacuousGrid] holds is no pass.
const vacuousGrid = "every cell is vacuous"

// hasVacuousGrid reports whether some variant has a grid in which no cell exercises an invariant.
func hasVacuousGrid(r *sweep.Result) bool {
	return slices.ContainsFunc(r.Variants, func(v sweep.Swept) bool {
		return len(v.Rows) > 0 && !gridHas(v, func(c sweep.Cell) bool { return !c.Vacuous })
	})
}

// hasGridWithError reports whether some variant has a grid with a program error, such as an overflow.
func hasGridWithError(r *sweep.Result) bool {
	return slices.ContainsFunc(r.Variants, func(v sweep.Swept) bool {
		return gridHas(v, func(c sweep.Cell) bool { return c.Answer == sweep.Overflow })
	})
}

func gridHas(v sweep.Swept, matches func(sweep.Cell) bool) bool {
	return slices.ContainsFunc(v.Rows, func(row sweep.Row) bool {
		return slices.ContainsFunc(slices.Concat(row.Cells...), matches)
	})
}

func (e *session) problem() verify.Options {
	return verify.Options{Spec: e.Spec, Nodes: e.Nodes, Outcomes: e.Outcomes, Solver: e.Solver, MaxFacts: e.MaxFacts}
}

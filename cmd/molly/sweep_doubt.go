package main

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/output/text"
	"molly/internal/warn"
	"molly/sweep"
	"molly/verify"
)

// sweptSubject searches briefly for the doubts about a spec, before a sweep prints its first cell.
func (e *session) sweptSubject(ctx context.Context) text.Subject {
	e.warn(doubt.Preview(ctx, e.Source().Program, e.problem()))
	subject := e.Subject()
	subject.Doubts = verify.DoubtsIn(e.Program.Program, e.warnings)
	return subject
}

// settleSweep gives a sweep that would otherwise pass the doubts of verify. Its largest cells include the runs of all
// others.
func (e *session) settleSweep(ctx context.Context, subject *text.Subject, r *sweep.Result) error {
	if subject.Doubts != nil || sweepCode(r) != exitOK {
		return nil
	}
	for _, swept := range r.Variants {
		shifted, err := swept.Variant.Shift(e.Source().Datalog())
		if err != nil {
			return err
		}
		if subject.Doubts, err = e.doubtsOfCells(ctx, shifted, swept.Maximal()); subject.Doubts != nil || err != nil {
			return err
		}
	}
	return nil
}

// doubtsOfCells returns the doubts of the first cell that has any, and shows their warnings. Only the last cell must
// exercise every invariant and node.
func (e *session) doubtsOfCells(ctx context.Context, p *datalog.Program, cells []sweep.Cell) (doubts verify.Doubts, _ error) {
	for i, cell := range cells {
		o := e.problem()
		o.Spec, o.Spec.Inputs, o.Properties = cell.Spec, nil, true
		v, err := doubt.Verify(ctx, e.Source().Program, decide.Given(p, o))
		if err != nil {
			return nil, err
		}
		for _, d := range v.Doubts {
			switch {
			case i < len(cells)-1 && !warn.ShownByOneRun(d.Code):
				continue
			case d.Code == verify.CodeVacuous:
				d.Message += " under " + cell.Spec.String()
			default:
				e.Show(dedalus.Diagnostics{d.Diagnostic})
			}
			doubts = append(doubts, d)
		}
		if doubts != nil {
			break
		}
	}
	return doubts, nil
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

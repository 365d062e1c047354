package sweep

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/decide"
)

// A violation at the largest EOT does not show that a protocol is broken, because it may recover later. This
// file follows it as molly verify does: first its own run, and then all runs with the same bounds on faults.

// longerWork determines the limit of the search of longer runs; see [decide.Lengthen].
const longerWork = meter.Second * decide.DefaultEffort / 4

// atLargestEOT classifies an EFF that has no good cell from start on. The error is the context's.
func (w *walk) atLargestEOT(start Cell) error {
	first := w.persistent(start)
	if first == nil {
		return nil
	}
	s, path := w.sweep, w.path
	last := s.known[s.spec(s.options.MaxEOT, first.Spec.EFF, path.Crashes)]
	problem := decide.Problem{Program: s.source(), Options: s.options.Verify}
	problem.Spec = last.Spec
	problem.Spec.Inputs = nil

	if shown, fails := neverRecovers(w.ctx, problem, last); fails {
		path.Minimal = first
		if shown.Spec.EOT > last.Spec.EOT {
			path.Lasting = &Cell{Spec: shown.Spec, Answer: Breaks, Scenario: last.Scenario}
		}
		return nil
	}
	if path.Unresolved != nil { // more faults only make the search harder
		return context.Cause(w.ctx)
	}
	switch longer := decide.Lengthen(w.ctx, problem, s.options.MaxEOT, longerWork); {
	case longer == nil && w.ctx.Err() != nil:
		return context.Cause(w.ctx)
	case longer == nil:
		path.Unresolved = first
	case longer.Lasting != nil:
		path.Minimal = first
		path.Lasting = &Cell{Spec: longer.Spec, Answer: Breaks, Scenario: longer.Lasting.Scenario}
	default:
		w.resolve()
		path.Transient = append(path.Transient, *first)
		path.ResolvedUnder = append(path.ResolvedUnder, longer.Spec)
	}
	return nil
}

// neverRecovers reports whether the counterexample of a cell fails however long it runs, and returns a
// run that shows it. A limit gives false.
func neverRecovers(ctx context.Context, p decide.Problem, c Cell) (shown decide.Run, fails bool) {
	p.OpenEOT = true
	shown, fails, err := decide.Judge(ctx, p, decide.Run{Spec: p.Spec, Faults: c.Scenario})
	return shown, fails && err == nil
}

// persistent returns the first cell, from start on, whose violation persists up to the largest EOT.
// It returns nil if there is none. All those cells must be decided.
func (w *walk) persistent(start Cell) (first *Cell) {
	for eot := w.sweep.options.MaxEOT; eot >= start.Spec.EOT; eot-- {
		c := w.sweep.known[w.sweep.spec(eot, start.Spec.EFF, w.path.Crashes)]
		if c.Answer != Breaks {
			break
		}
		first = &c
	}
	return first
}

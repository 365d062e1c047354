package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
)

// Time allowed to shrink and confirm the best counterexample so far after a timeout or an interrupt.
const (
	shrinkGrace  = 150 * time.Millisecond
	confirmGrace = 5 * time.Second
)

// The number of gates that may be evaluated instead, so that the result does not depend on the clock.
const (
	shrinkGates         = 10_000_000       // under a work limit
	shrinkGatesIfTooBig = 30 * shrinkGates // after a size limit, which leaves the user's time
)

// incumbent is the smallest counterexample that a solver has found so far.
type incumbent struct {
	circuit    *circuit.Circuit // nil if there is none yet
	violations []circuit.Lit    // the scenario makes one of them true
	scenario   failure.Scenario
}

func (in *incumbent) offer(sc failure.Scenario) {
	if sc.Compare(in.scenario) < 0 {
		in.scenario = sc
	}
}

// violating records a counterexample that the solver found after symbolic evaluation reached EOT.
func (s *search) violating(sc failure.Scenario) {
	s.claims.stop()
	in := &s.incumbent
	if in.circuit == nil {
		in.scenario = sc
	}
	in.circuit, in.violations = s.space.Circuit, s.query.bad
	in.offer(sc)
	s.emit(Event{Kind: Suspected, Scenario: in.scenario})
}

// shrink greedily removes faults and inputs that the violation does not need. A solver's model
// often has hundreds of them.
func (in *incumbent) shrink(more func() bool) failure.Scenario {
	sc := in.scenario
	for chunk := len(sc); chunk > 0; {
		before := len(sc)
		for end := len(sc); end > 0 && more(); end -= chunk {
			smaller := slices.Concat(sc[:max(0, end-chunk)], sc[end:])
			if slices.ContainsFunc(in.violations, in.circuit.Evaluate(smaller).Holds) {
				sc = smaller
			}
		}
		if len(sc) == before {
			chunk /= 2
		}
	}
	return sc
}

// errUnminimized ends a search at its first counterexample; see Options.NoMinimize.
var errUnminimized = errors.New("minimization is disabled")

func (s *search) skipsMinimization() bool { return s.options.NoMinimize && !s.options.All }

// unminimized shrinks the best counterexample so far and reports it without proving it minimal.
func (s *search) unminimized() error {
	sc := s.incumbent.shrink(func() bool { return s.ctx.Err() == nil })
	if err := s.report(s.ctx, sc); err != nil {
		return err
	}
	s.verdict.Complete = len(sc) == 0
	if !s.verdict.Complete {
		s.verdict.Reason = errUnminimized.Error()
	}
	return nil
}

// salvage reports the best counterexample so far if a limit ended the search before it reported any.
func (s *search) salvage() error {
	limit := s.options.MaxExecutions
	if len(s.verdict.Findings) > 0 || (limit > 0 && s.verdict.Executions >= limit) {
		return nil
	}
	if free := s.world.free; free != nil && s.checker != nil && len(s.checker.violated(free)) > 0 {
		s.found(s.checker.check(free), 1)
		return nil
	}
	if s.incumbent.circuit == nil {
		return nil
	}
	sc := s.incumbent.shrink(s.shrinkingGrace())
	ctx := context.WithoutCancel(s.ctx)
	if !meter.Limited(ctx) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(s.ctx, func() { time.AfterFunc(confirmGrace, cancel) })()
	}
	err := s.report(ctx, sc)
	s.verdict.Salvaged = err == nil
	return err
}

// shrinkingGrace returns a function that reports whether salvage may evaluate one more scenario.
func (s *search) shrinkingGrace() func() bool {
	limited := meter.Limited(s.ctx)
	if !limited && s.ctx.Err() != nil {
		deadline := time.Now().Add(shrinkGrace)
		return func() bool { return time.Now().Before(deadline) }
	}
	gates := shrinkGatesIfTooBig
	if limited {
		gates = shrinkGates
	}
	return func() bool {
		gates -= s.incumbent.circuit.Len()
		return gates > 0 && (limited || s.ctx.Err() == nil)
	}
}

// report confirms a counterexample by a concrete run and adds it to the verdict.
func (s *search) report(ctx context.Context, sc failure.Scenario) error {
	defer func(outer context.Context) { s.ctx = outer }(s.ctx)
	s.ctx = ctx
	s.propose(sc)
	j, err := s.run(sc)
	if err != nil {
		return err
	}
	if len(j.Violated) == 0 {
		return &InternalError{fmt.Sprintf(
			"the concrete run of %v satisfies the invariant, but symbolic evaluation disagrees", sc)}
	}
	s.found(j, 1)
	return nil
}

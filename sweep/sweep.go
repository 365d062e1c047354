package sweep

import (
	"context"
	"errors"
	"fmt"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/spec/implies"
	"molly/verify"
)

// Options configure a sweep.
type Options struct {
	MaxEOT                 int // the largest EOT to verify
	MinCrashes, MaxCrashes int
	// Verify configures each search. The sweep uses its Nodes, Outcomes, Solver and limits, and the
	// fault kinds of its Spec other than losses and crashes. In each cell, restarts are limited to
	// the number of crashes.
	Verify verify.Options

	// Known lists cells that an earlier sweep of the same program verified.
	Known []Cell
	// Asked, if set, is called for each newly verified cell. An error from it ends the sweep.
	Asked func(Cell) error
}

// Sweep verifies one program under many failure models, and caches the results.
type Sweep struct {
	program  *datalog.Program
	options  Options
	horizons *verify.Horizons
	traits   implies.Program
	known    map[failure.Spec]Cell // by canonical failure model; see normal
	asked    int
}

// New prepares a sweep.
func New(p *datalog.Program, o Options) (*Sweep, error) {
	if o.MinCrashes > o.MaxCrashes {
		return nil, fmt.Errorf("crashes from %d to %d: the first must not be larger", o.MinCrashes, o.MaxCrashes)
	}
	o.Verify.Spec.EOT, o.Verify.Spec.EFF, o.Verify.Spec.Crashes = o.MaxEOT, o.MaxEOT, o.MaxCrashes
	p, err := p.WithChoices(o.Verify.Nodes, o.Verify.Spec)
	if err != nil {
		return nil, err
	}
	o.Verify.Spec.Inputs = p.Choices()
	h, err := verify.NewHorizons(p, o.Verify)
	if err != nil {
		return nil, err
	}
	s := &Sweep{
		program: p, options: o, horizons: h,
		traits: implies.For(p, o.Verify.Nodes), known: map[failure.Spec]Cell{},
	}
	for _, c := range o.Known {
		c.Spec.Inputs = o.Verify.Spec.Inputs // journals do not store the inputs
		s.known[normal(c.Spec)] = c
	}
	return s, nil
}

// spec returns the failure model of a cell.
func (s *Sweep) spec(eot, eff, crashes int) failure.Spec {
	return cellSpec(s.options.Verify.Spec, eot, eff, crashes)
}

func cellSpec(spec failure.Spec, eot, eff, crashes int) failure.Spec {
	spec.EOT, spec.EFF, spec.Crashes, spec.Restarts = eot, eff, crashes, min(spec.Restarts, crashes)
	spec.Legacy = spec.Legacy && spec.Revised()
	return spec
}

// Asked returns the number of cells that were verified, not counting known ones.
func (s *Sweep) Asked() int { return s.asked }

// decide returns a cached cell or verifies it. The error is a resource limit, the context's, or an
// internal error.
func (s *Sweep) decide(ctx context.Context, spec failure.Spec) (Cell, error) {
	spec = normal(spec)
	if c, ok := s.known[spec]; ok {
		return c, nil
	}
	v, err := s.horizons.Verify(ctx, spec)
	c := Cell{Spec: spec}
	var program *verify.ProgramError
	switch {
	case errors.As(err, &program):
		c.Answer, c.Scenario, c.Error = Overflow, program.Scenario, program.Error()
	case err != nil:
		return Cell{Spec: spec, Answer: Undecided}, err
	case v.Kind == verify.Counterexample:
		c.Answer, c.Scenario = Breaks, v.Findings[0].Scenario
	default:
		c.Answer, c.Vacuous, c.OnlyUnder = Holds, v.Vacuous, v.Owed.First
	}
	s.known[spec] = c
	s.asked++
	if s.options.Asked != nil {
		return c, s.options.Asked(c)
	}
	return c, nil
}

// recoversLater reports whether the faults of a cell are certified at some EOT beyond the largest. Its
// work is limited, so false can also mean that this is unknown.
func (s *Sweep) recoversLater(ctx context.Context, spec failure.Spec) bool {
	problem := decide.Problem{Program: s.program, Options: s.options.Verify}
	problem.Spec = spec
	problem.Spec.EOT, problem.Spec.Inputs = s.options.MaxEOT, nil
	longer := decide.Lengthen(ctx, problem, s.options.MaxEOT, meter.Second*decide.DefaultEffort/4)
	// A sweep allows crashes until EOT, so a result that needs them to stop earlier does not count.
	return longer != nil && longer.Lasting == nil && longer.Spec.CrashUntil == spec.CrashUntil
}

// IsBound reports whether an error is a cancellation, a time limit or a limit on the program's
// size.
func IsBound(err error) bool {
	var limit *eval.LimitError
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) || errors.As(err, &limit)
}

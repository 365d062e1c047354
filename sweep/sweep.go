package sweep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/decide"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// Options configure a sweep.
type Options struct {
	MaxEOT                 int // the largest EOT to verify
	MinCrashes, MaxCrashes int
	// Verify configures each search. The sweep uses its Nodes, Outcomes, Solver and limits, and the
	// fault kinds of its Spec other than losses and crashes. In each cell, restarts are limited to
	// the number of crashes.
	Verify verify.Options
	// Source, if set, is the program before [datalog.Program.WithChoices] rewrote it for some bounds.
	// With it, a proof for every bound can decide a cell that exceeds a size limit.
	Source *datalog.Program

	// Known lists cells that an earlier sweep of the same program verified.
	Known []Cell
	// Asked, if set, is called for each newly verified cell. An error from it ends the sweep.
	Asked func(Cell) error
}

// Sweep verifies one program under many failure models, and caches the results.
type Sweep struct {
	program  *datalog.Program
	options  Options
	horizons *verify.Horizons // nil if the largest cell has too many inputs to list
	traits   implies.Program
	known    map[failure.Spec]Cell // by canonical failure model; see normal
	asked    int
}

// New prepares a sweep.
func New(p *datalog.Program, o Options) (*Sweep, error) { return prepare(context.Background(), p, o) }

// prepare is New with cancellation. If the context ends, the first cell reports that.
func prepare(ctx context.Context, p *datalog.Program, o Options) (*Sweep, error) {
	if o.MinCrashes > o.MaxCrashes {
		return nil, fmt.Errorf("crashes from %d to %d: the first must not be larger", o.MinCrashes, o.MaxCrashes)
	}
	o.Verify.Spec.EOT, o.Verify.Spec.EFF, o.Verify.Spec.Crashes = o.MaxEOT, o.MaxEOT, o.MaxCrashes
	s := &Sweep{program: p, traits: implies.For(p, o.Verify.Nodes), known: map[failure.Spec]Cell{}}
	listed, err := p.WithChoices(ctx, o.Verify.Nodes, o.Verify.Spec)
	if err == nil {
		s.program, o.Verify.Spec.Inputs = listed, listed.Choices()
		s.horizons, err = verify.NewHorizons(ctx, listed, o.Verify)
	}
	if err != nil && !IsBound(err) {
		return nil, err
	}
	s.options = o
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
	v, err := s.verify(ctx, spec)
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

// verify uses the shared evaluation or, at a size limit, the searches of molly verify.
func (s *Sweep) verify(ctx context.Context, spec failure.Spec) (*verify.Verdict, error) {
	if s.horizons != nil {
		if v, err := s.horizons.Verify(ctx, spec); !decide.TooLarge(err) {
			return v, err
		}
	}
	o := s.options.Verify
	o.Spec, o.All = spec, false
	problem := decide.Given(s.program, o)
	problem.Prover = nil
	if s.options.Source != nil {
		problem.Prover = prove.For(s.options.Source, o)
	}
	v, err := decide.Verify(ctx, problem)
	if err == nil && s.horizons != nil && len(v.Findings) > 0 { // all cells share the numbers of the inputs
		v.Findings[0].Scenario, err = spec.Inputs.FindAll(v.Findings[0].Scenario)
	}
	return v, err
}

// violatesNever reports whether no larger EOT can clear the counterexample of a cell.
func (s *Sweep) violatesNever(ctx context.Context, c Cell) (bool, error) {
	if s.horizons != nil {
		return s.horizons.ViolatesNever(ctx, c.Spec, c.Scenario)
	}
	o := s.options.Verify
	o.Spec = c.Spec
	run, err := decide.Replay(ctx, s.program, o, c.Scenario)
	final := func(v verify.Violation) bool { return v.Final(run.Run.Program()) }
	return err == nil && slices.ContainsFunc(run.Violated, final), err
}

// scenarios counts the admissible scenarios of a cell, or returns nil at a limit. The shared inputs
// would overstate the number, because they include those that only larger cells offer.
func (s *Sweep) scenarios(ctx context.Context, spec failure.Spec) *big.Int {
	nodes := s.options.Verify.Nodes
	listed, err := s.source().WithChoices(ctx, nodes, spec)
	if err != nil {
		return nil
	}
	spec.Inputs = listed.Choices()
	return spec.CountBriefly(nodes)
}

// source returns the program whose inputs can be listed for other bounds.
func (s *Sweep) source() *datalog.Program { return cmp.Or(s.options.Source, s.program) }

// IsBound reports whether an error is a cancellation, a time limit, a limit on the program's size,
// or an external solver's own limit.
func IsBound(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) ||
		decide.TooLarge(err) || errors.Is(err, solver.ErrUnknown)
}

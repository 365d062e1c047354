package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify/internal/symmetry"
)

// Horizons verifies one program under many failure models that differ in EOT, EFF, Crashes and
// Restarts. They share one symbolic evaluation: EFF and Crashes only restrict the faults, and EOT
// only selects the time at which pre and post are read. Except for warnings, the verdicts equal
// those of Verify with the Symbolic strategy.
//
// It is not safe for concurrent use.
type Horizons struct {
	options Options
	largest failure.Spec
	eval    *eval.Evaluator
	group   *symmetry.Group

	// The failure-free run and the symbolic evaluation up to the largest EOT so far; initially nil.
	free  *eval.Run
	space *eval.Space

	// The rules for transient relations depend on EFF, so each smaller EFF needs its own evaluation.
	byEFF map[int]*Horizons
}

// NewHorizons prepares to verify failure models whose bounds do not exceed those of o.Spec. It uses
// the options of the Symbolic strategy, except All.
func NewHorizons(ctx context.Context, p *datalog.Program, o Options) (*Horizons, error) {
	if err := o.Spec.Validate(len(o.Nodes)); err != nil {
		return nil, err
	}
	if err := o.Outcomes.Check(p); err != nil {
		return nil, err
	}
	p, err := o.bindInputs(ctx, p)
	if err != nil {
		return nil, err
	}
	o.Strategy, o.All = Symbolic, false
	return newHorizons(p, o)
}

// newHorizons requires a program whose inputs are bound.
func newHorizons(p *datalog.Program, o Options) (*Horizons, error) {
	// The invariant is read at several times, so its relations are derived in every round. SAT
	// sweeping under o.Spec is sound for smaller models, which admit a subset of its scenarios.
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts, SATSweep: o.satSweep(func(*sweeper) {}), Progress: o.growth()})
	if err != nil {
		return nil, err
	}
	return &Horizons{options: o, largest: o.Spec, eval: ev, group: symmetriesOf(p, o), byEFF: map[int]*Horizons{}}, nil
}

// Verify verifies one failure model. It fails like the function [Verify].
func (h *Horizons) Verify(ctx context.Context, spec failure.Spec) (*Verdict, error) {
	if err := spec.Validate(len(h.options.Nodes)); err != nil {
		return nil, err
	}
	if spec.Inputs == nil {
		spec.Inputs = h.largest.Inputs
	}
	if spec.EOT > h.largest.EOT || spec.EFF > h.largest.EFF || spec.Crashes > h.largest.Crashes || spec.Restarts > h.largest.Restarts {
		return nil, fmt.Errorf("%v is beyond %v", spec, h.largest)
	}
	resized := h.largest
	resized.EOT, resized.EFF, resized.Crashes, resized.Restarts = spec.EOT, spec.EFF, spec.Crashes, spec.Restarts
	if spec != resized {
		return nil, fmt.Errorf("%v and %v allow different kinds of faults", spec, h.largest)
	}
	h, err := h.forEFF(spec.EFF)
	if err != nil {
		return nil, err
	}
	o := h.options
	o.Spec = spec
	s := startSearch(ctx, &World{program: h.eval.Program(), options: o, eval: h.eval}, o)
	s.group = h.group
	return s.finish(h.decide(s))
}

// forEFF returns the Horizons whose program is right for an EFF. It has the same inputs as h.
func (h *Horizons) forEFF(eff int) (*Horizons, error) {
	p := h.eval.Program()
	if p.Transients == nil || eff == h.largest.EFF {
		return h, nil
	}
	if h.byEFF[eff] == nil {
		o := h.options
		o.Spec.EFF = eff
		other, err := newHorizons(p.WithEFF(eff), o)
		if err != nil {
			return nil, err
		}
		h.byEFF[eff] = other
	}
	return h.byEFF[eff], nil
}

func (h *Horizons) decide(s *search) error {
	if err := h.extendTo(s.ctx, s.options.Spec.EOT); err != nil {
		return err
	}
	s.checker = newChecker(h.free, s.options.Spec, s.options.Outcomes)
	free := s.checker.check(h.free).dropRun() // the run may extend past EOT
	s.verdict.Owed.FailureFree = !free.Vacuous
	s.verdict.Executions++ // the failure-free run, though it was shared
	if err := s.useSpace(h.space, free); err != nil {
		return err
	}
	return s.askAll(free)
}

// ViolatesNever reports whether a scenario derives a `never` tuple, or exceeds the bound of a transient
// relation. No larger EOT can fix that.
func (h *Horizons) ViolatesNever(ctx context.Context, spec failure.Spec, sc failure.Scenario) (bool, error) {
	h, err := h.forEFF(spec.EFF)
	if err != nil {
		return false, err
	}
	j := checker{program: h.eval.Program(), eot: spec.EOT, eff: spec.EFF, expectAll: true}
	if j.program.Never == datalog.NoRelation && j.program.Transients == nil {
		return false, nil
	}
	run, err := h.eval.Run(ctx, spec, sc)
	return err == nil && slices.ContainsFunc(j.violated(run), func(v Violation) bool { return v.Final(j.program) }), err
}

// extendTo evaluates the program symbolically at least up to eot. It goes further, if the size
// limit allows, so that a series of growing EOTs does not repeat the evaluation at every step.
func (h *Horizons) extendTo(ctx context.Context, eot int) error {
	if h.space != nil && h.space.Spec.EOT >= eot {
		return nil
	}
	horizon := max(2*eot, 8)
	if h.space != nil && h.space.Firings() > smallSpace {
		horizon = eot + eot/4 // the cost of a large evaluation can double with each round
	}
	err := h.ground(ctx, min(horizon, h.largest.EOT))
	var limit *eval.LimitError
	if errors.As(err, &limit) && eot < h.largest.EOT {
		err = h.ground(ctx, eot)
	}
	return err
}

func (h *Horizons) ground(ctx context.Context, eot int) error {
	spec := h.largest
	spec.EOT, spec.EFF = eot, min(eot, h.largest.EFF)
	free, err := h.eval.Run(ctx, spec, nil)
	if err != nil {
		return err
	}
	space, err := h.eval.Build(ctx, spec, eval.BuildOptions{Project: true})
	if err != nil {
		return tooLarge(err)
	}
	h.free, h.space = free, space
	return nil
}

package verify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
)

// A World is a caching evaluator for a program under a failure model, shared by searches and
// output. It caches the failure-free run, the latest other run that was requested or violated the
// invariant, and the symbolic evaluation of all executions ([eval.Space]).
//
// It is not safe for concurrent use.
type World struct {
	program  *datalog.Program
	options  Options // Spec, Nodes, Outcomes, Solver and the limits
	eval     *eval.Evaluator
	progress func(Event) // the current search's progress callback, or nil

	free, last *eval.Run // nil until evaluated
	checker    *checker  // nil until it is needed
	space      *eval.Space
	spaceFinal bool     // space has its full lineage, or is nil because it is too large
	expensive  bool     // CheapSpace found the symbolic evaluation too expensive
	satSweep   *sweeper // the SAT sweeping solver of the last symbolic evaluation, or nil

	evalOptions eval.Options
	contested   bool // an enumeration races the current search, and may win without a space
}

// NewWorld creates an evaluator. It uses the options Spec, Nodes, Outcomes, Solver and MaxFacts. For a
// program from [datalog.Program.WithScenario], searches fail with eval.ErrUnlisted.
func NewWorld(ctx context.Context, p *datalog.Program, o Options) (*World, error) {
	return newWorld(ctx, p, o, eval.Options{MaxFacts: o.MaxFacts})
}

// NewSearchWorld is like NewWorld, but derives relations that only the invariant reads at EOT only.
// That is enough to search and to explain verdicts.
func NewSearchWorld(ctx context.Context, p *datalog.Program, o Options) (*World, error) {
	return newWorld(ctx, p, o, eval.Options{MaxFacts: o.MaxFacts, SkipObservers: true})
}

func newWorld(ctx context.Context, p *datalog.Program, o Options, evalOptions eval.Options) (*World, error) {
	if err := o.Spec.Validate(len(o.Nodes)); err != nil {
		return nil, err
	}
	if err := o.Outcomes.Check(p); err != nil {
		return nil, err
	}
	if p.Unlisted() && !p.ChoicesMissing() && !p.FaultsMissing(o.Spec) {
		o.Spec.Inputs = p.Choices()
		return worldOf(p, o, evalOptions)
	}
	p, err := o.bindInputs(ctx, p)
	if err != nil {
		return nil, err
	}
	return worldOf(p, o, evalOptions)
}

// sibling returns a World for a rival search. It shares only the failure-free run with w.
func (w *World) sibling() *World {
	o := w.options
	if o.Solver == solver.Gophersat { // it solves one query at a time, and that of w may be suspended
		o.Solver = solver.CDCL
	}
	other, err := worldOf(w.program, o, w.evalOptions)
	if err != nil {
		panic(err) // it has succeeded for w
	}
	other.free = w.free
	return other
}

// worldOf creates an evaluator for a program whose inputs are bound.
func worldOf(p *datalog.Program, o Options, evalOptions eval.Options) (w *World, err error) {
	w = &World{program: p, options: o, evalOptions: evalOptions}
	evalOptions.SATSweep = o.satSweep(func(q *sweeper) { w.satSweep = q })
	evalOptions.Progress = func(g eval.Growth) {
		if w.progress != nil {
			w.progress(Event{Kind: Grounding, Growth: g})
		}
	}
	w.eval, err = eval.New(p, o.Nodes, evalOptions)
	return w, err
}

// bindInputs returns p with the inputs of its choose rules, and sets the inputs of o.Spec.
func (o *Options) bindInputs(ctx context.Context, p *datalog.Program) (*datalog.Program, error) {
	bound, err := p.WithChoices(ctx, o.Nodes, o.Spec)
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	if bound != p {
		o.Spec.Inputs = nil
	}
	o.Spec = withInputs(o.Spec, bound)
	return bound, nil
}

// withInputs returns spec with its inputs defaulting to those of the program.
func withInputs(spec failure.Spec, p *datalog.Program) failure.Spec {
	if spec.Inputs == nil {
		spec.Inputs = p.Choices()
	}
	return spec
}

// begin creates a search. The options that w was created with (see [NewWorld]) override those in o.
// Only one search may be active at a time.
func (w *World) begin(ctx context.Context, o Options) *search {
	o.Spec, o.Nodes, o.Outcomes, o.Solver, o.MaxFacts = w.options.Spec, w.options.Nodes, w.options.Outcomes, w.options.Solver, w.options.MaxFacts
	s := startSearch(ctx, w, o)
	w.progress = s.emit
	return s
}

// Free returns the failure-free run. It fails with an *eval.LimitError or the context's error.
func (w *World) Free(ctx context.Context) (*eval.Run, error) {
	if w.free == nil {
		free, err := w.eval.Run(ctx, w.options.Spec, nil)
		if err != nil {
			return nil, err
		}
		w.free = free
	}
	return w.free, nil
}

// Run executes one scenario without checking the invariant. It fails with an *eval.LimitError or
// the context's error, or if the scenario is not admissible.
func (w *World) Run(ctx context.Context, sc failure.Scenario) (*eval.Run, error) {
	run, err := w.run(ctx, sc)
	if err == nil && len(sc) > 0 {
		w.last = run
	}
	return run, err
}

// run is like Run but does not cache the result; the search decides what to keep.
func (w *World) run(ctx context.Context, sc failure.Scenario) (*eval.Run, error) {
	switch {
	case len(sc) == 0:
		return w.Free(ctx)
	case w.last != nil && slices.Equal(w.last.Scenario, sc):
		return w.last, nil
	}
	return w.eval.Run(ctx, w.options.Spec, sc)
}

// Judge is like the function [Judge] but reuses w.
func (w *World) Judge(ctx context.Context, sc failure.Scenario) (*Judged, error) {
	if err := w.initChecker(ctx); err != nil {
		return nil, err
	}
	run, err := w.Run(ctx, sc)
	if err != nil {
		return nil, err
	}
	return w.judge(run)
}

// JudgeCompact is like [World.Judge] with [eval.Evaluator.RunCompact], so the run explains nothing.
func (w *World) JudgeCompact(ctx context.Context, sc failure.Scenario) (*Judged, error) {
	free := sync.OnceValues(func() (*eval.Run, error) { return w.eval.RunCompact(ctx, w.options.Spec, nil) })
	if err := w.initCheckerFrom(free); err != nil {
		return nil, err
	}
	evaluate := free
	if len(sc) > 0 {
		evaluate = func() (*eval.Run, error) { return w.eval.RunCompact(ctx, w.options.Spec, sc) }
	}
	run, err := evaluate()
	if err != nil {
		return nil, err
	}
	return w.judge(run)
}

func (w *World) judge(run *eval.Run) (*Judged, error) {
	if over := run.Overflows(); len(over) > 0 {
		return nil, overflowError(w.program, reachedOverflow{run.Scenario, over[0]}, 64)
	}
	return new(w.checker.check(run)), nil
}

// initChecker creates the invariant checker. It needs the failure-free run only for the default
// invariant or for FailureFree outcomes.
func (w *World) initChecker(ctx context.Context) error {
	return w.initCheckerFrom(func() (*eval.Run, error) { return w.Free(ctx) })
}

func (w *World) initCheckerFrom(failureFree func() (*eval.Run, error)) error {
	if w.checker != nil {
		return nil
	}
	spec, outcomes := w.options.Spec, w.options.Outcomes
	if !w.program.JudgesPersistence() && (outcomes == AllRuns || !w.program.HasInvariant()) {
		w.checker = &checker{program: w.program, eot: spec.EOT, eff: spec.EFF, expectAll: true}
		return nil
	}
	free, err := failureFree()
	if err == nil {
		w.checker = newChecker(free, spec, outcomes)
	}
	return err
}

// Known returns the symbolic evaluation if it has been built with its full lineage, else nil.
func (w *World) Known() *eval.Space {
	if !w.spaceFinal {
		return nil
	}
	return w.space
}

// Evaluated is like [World.Known], but also returns an evaluation that is [eval.Space.Projected].
func (w *World) Evaluated() *eval.Space { return w.space }

// Space returns the symbolic evaluation of all executions, with the same SAT sweeping as in a
// search, or nil if it exceeds Options.MaxFacts. It fails only with the context's error.
func (w *World) Space(ctx context.Context) (*eval.Space, error) {
	return w.build(ctx, eval.BuildOptions{})
}

// CheapSpace returns the symbolic evaluation like [World.Space], or nil if it looks expensive. It is
// meant for explanations, which can do without the result.
func (w *World) CheapSpace(ctx context.Context) (*eval.Space, error) {
	if w.expensive {
		return w.Known(), nil
	}
	var r rounds
	errExpensive := errors.New("the space is expensive")
	round := func(time int, l *eval.Lineage, _ *circuit.Circuit) error {
		if r.advance(time, l, w.satSweep) {
			return errExpensive
		}
		return nil
	}
	space, err := w.build(ctx, eval.BuildOptions{Round: round})
	w.expensive = errors.Is(err, errExpensive)
	if w.expensive {
		err = nil
	}
	return space, err
}

func (w *World) build(ctx context.Context, o eval.BuildOptions) (*eval.Space, error) {
	if w.spaceFinal {
		return w.space, nil
	}
	w.progress = nil // no search is active
	space, err := w.eval.Build(ctx, w.options.Spec, o)
	var limit *eval.LimitError
	if errors.As(err, &limit) || errors.Is(err, eval.ErrUnlisted) {
		err = nil
	}
	if err == nil {
		w.space, w.spaceFinal = space, true
	}
	return space, err
}

// spaceOf returns a symbolic evaluation to which a search may add gates: a new one with its SAT
// solver, if any, or a copy of the cached one, so that results do not depend on earlier queries.
func (w *World) spaceOf(ctx context.Context, o eval.BuildOptions) (*eval.Space, *sweeper, error) {
	if w.space != nil && (o.Project || w.spaceFinal) {
		return w.space.Fresh(), nil, nil
	}
	space, err := w.eval.Build(ctx, w.options.Spec, o)
	if err != nil {
		return nil, nil, err
	}
	w.space, w.spaceFinal = space, !space.Projected
	swept := w.satSweep
	w.satSweep = nil
	return space, swept, nil
}

package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard"
	"molly/verify/internal/symmetry"
)

// search is the state shared by all strategies.
type search struct {
	ctx     context.Context
	options Options
	world   *World
	eval    *eval.Evaluator // the world's evaluator
	checker *checker
	verdict *Verdict
	bits    int // integer width

	candidates int
	minimizing bool

	// For strategies that use a solver.
	space *eval.Space
	query *violationQuery

	// For Symbolic and Options.Group.
	group    *symmetry.Group  // the program's symmetries, computed lazily
	asked    []*hazard.Search // the violation queries, for statistics
	satSweep *sweeper         // answers the evaluator's SAT sweeping queries, or nil

	classes *classes       // for Classes
	proved  *partialSpaces // for IC3, after the proof

	rounds    rounds
	incumbent incumbent
	clock     phaseClock
	claims    claimSearch
}

// Verify searches for counterexamples with o.Strategy.
//
// A *ProgramError or *InternalError comes without a verdict. If a resource limit or the context
// ends the search, or the error is ErrNegationIgnored, the verdict is partial, or nil if the inputs were
// not yet listed. For the context, the error is its cause.
func Verify(ctx context.Context, p *datalog.Program, o Options) (*Verdict, error) {
	w, err := NewSearchWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	return w.Verify(ctx, o)
}

// Verify is like the function [Verify] but reuses w. It uses only the search options: Strategy,
// All, Group, Width, IgnoreNegation, Seed, MaxExecutions, Prover and Progress.
func (w *World) Verify(ctx context.Context, o Options) (*Verdict, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	if w.program.Unlisted() {
		return nil, eval.ErrUnlisted
	}
	if o.IgnoreNegation {
		if err := w.supportsInexact(); err != nil {
			return nil, err
		}
	}
	if o.Strategy == Random && o.MaxExecutions == 0 {
		o.MaxExecutions = DefaultMaxExecutions
	}
	if err := w.checkHistories(ctx, o); err != nil {
		return nil, err
	}
	if o.Strategy == Auto {
		return w.race(ctx, o)
	}
	return w.decide(ctx, o)
}

// decide runs one strategy.
func (w *World) decide(ctx context.Context, o Options) (*Verdict, error) {
	s := w.begin(ctx, o)
	defer s.claims.stop()
	v, err := s.finish(s.search())
	if v != nil && !o.verdictOnly && !errors.Is(err, errOvertaken) {
		s.warn()
	}
	if v != nil && o.Properties && !errors.Is(err, errOvertaken) {
		if err := s.decideProperties(); err != nil {
			return nil, err
		}
	}
	return v, err
}

// validate rejects conflicting options.
func (o Options) validate() error {
	if o.Group && (!o.All || o.Strategy == Random) {
		return errors.New("grouping requires a complete search for all counterexamples")
	}
	if o.IgnoreNegation && (o.All || o.Strategy != LDFI) {
		return errors.New("ignoring negation requires the ldfi strategy and cannot list all counterexamples")
	}
	if o.Strategy == IC3 && o.Prover == nil {
		return errors.New("the ic3 strategy requires a prover")
	}
	return nil
}

// newSearch creates a search with a new evaluator (a [World]) that shares no cached results.
func newSearch(ctx context.Context, p *datalog.Program, o Options, how eval.Options) (*search, error) {
	w, err := newWorld(ctx, p, o, how)
	if err != nil {
		return nil, err
	}
	return w.begin(ctx, o), nil
}

// growth returns a callback that reports the size of the symbolic evaluation to o.Progress.
func (o Options) growth() func(eval.Growth) {
	if o.Progress == nil {
		return nil
	}
	return func(g eval.Growth) { o.Progress(Event{Kind: Grounding, Executions: 1, Growth: g}) }
}

func startSearch(ctx context.Context, w *World, o Options) *search {
	return &search{ctx: ctx, options: o, world: w, eval: w.eval, bits: 64, clock: startClock(), verdict: &Verdict{
		Kind: Unknown, Spec: o.Spec, Nodes: slices.Clone(o.Nodes), Strategy: o.Strategy, IgnoreNegation: o.IgnoreNegation,
		Unseen: findBlindSpots(w.program, o.Spec),
	}}
}

// begin runs and checks the failure-free execution.
func (s *search) begin() (Judged, error) {
	free, err := s.world.Free(s.ctx)
	if err != nil {
		return Judged{}, err
	}
	s.checker = newChecker(free, s.options.Spec, s.options.Outcomes)
	return s.checkRun(free)
}

func (s *search) search() error {
	free, err := s.begin()
	if err != nil {
		return err
	}
	switch s.options.Strategy {
	case Exhaustive:
		return s.exhaustive(free)
	case Classes:
		s.classes = &classes{}
		if !s.options.All {
			s.classes = newClasses(s.world.program, s.options)
		}
		return s.exhaustive(free)
	case IC3:
		return s.induction(free)
	case Random:
		return s.random(free)
	case LDFI:
		if s.options.IgnoreNegation {
			return s.inexact(free)
		}
		return s.ldfi(free)
	default:
		return s.symbolic(free)
	}
}

// run runs and checks one scenario, unless MaxExecutions is reached.
func (s *search) run(sc failure.Scenario) (Judged, error) {
	if limit := s.options.MaxExecutions; limit > 0 && s.verdict.Executions >= limit && !s.minimizing {
		return Judged{}, errExecutionLimit
	}
	if err := sc.Admissible(s.options.Spec, s.options.Nodes); err != nil {
		return Judged{}, &InternalError{fmt.Sprintf("the proposed scenario %v is not admissible: %v", sc, err)}
	}
	run, err := s.world.run(s.ctx, sc)
	if err != nil {
		return Judged{}, err
	}
	j, err := s.checkRun(run)
	if len(j.Violated) > 0 {
		s.world.last = run
	}
	return j, err
}

// runCrossChecked is like run, and also checks that the circuit predicts the same violations.
func (s *search) runCrossChecked(sc failure.Scenario) (Judged, error) {
	j, err := s.run(sc)
	if err != nil {
		return Judged{}, err
	}
	return j, s.crossCheck(j, s.space.Circuit.Evaluate(sc))
}

// checkRun counts a run and checks its invariant.
func (s *search) checkRun(run *eval.Run) (Judged, error) {
	if s.minimizing {
		s.verdict.MinimizationExecutions++
	} else {
		s.verdict.Executions++
	}
	if o := run.Overflows(); len(o) > 0 && s.space == nil {
		// Strategies that evaluate symbolically have already checked all scenarios for integer overflow.
		return Judged{}, s.overflowAt(reachedOverflow{run.Scenario, o[0]})
	}
	j := s.checker.check(run)
	if len(run.Scenario) == 0 {
		s.verdict.Owed.FailureFree = !j.Vacuous
	} else if !j.Vacuous {
		s.verdict.Owed.UnderFaults = true
	}
	s.emit(Event{Kind: Executed, Scenario: run.Scenario, Violated: len(j.Violated) > 0})
	return j, nil
}

func (s *search) emit(e Event) {
	s.clock.note(e.Kind)
	if s.options.Progress != nil {
		e.Executions = s.verdict.Executions + s.verdict.MinimizationExecutions
		e.Candidates, e.SafeUntil = s.candidates, s.rounds.safe
		s.options.Progress(e)
	}
}

// found adds a counterexample to the verdict. It represents orbitSize symmetric counterexamples.
func (s *search) found(j Judged, orbitSize int) {
	f := Finding{j.dropRun(), orbitSize}
	s.verdict.Findings = append(s.verdict.Findings, f)
	s.emit(Event{Kind: Confirmed, Scenario: f.Scenario, Violated: true, Finding: f})
}

// done marks the search as complete. If there is no counterexample, it first decides vacuity.
func (s *search) done() error {
	if len(s.verdict.Findings) == 0 && !s.options.verdictOnly {
		ask := s.checkVacuitySeparately // the concrete runs have decided the rest
		if s.space != nil {
			ask = s.checkVacuity
		}
		if err := ask(); err != nil {
			return err
		}
	}
	s.verdict.Complete = true
	return nil
}

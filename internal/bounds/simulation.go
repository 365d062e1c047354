package bounds

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/obligation"
	"molly/internal/simulate"
	"molly/verify"
)

// simulatedHorizons are the numbers of rounds, after the last time that the program names, for which random
// runs have faults and inputs. The runs take turns.
var simulatedHorizons = []int{24, 48}

// simulatedSlack is the first guess at the rounds that a protocol needs to recover.
const simulatedSlack = 16

// simulation is the random search for a problem.
type simulation struct {
	search     *search
	slack      int
	simulators []*simulate.Simulator // by horizon; nil until needed
}

// failingRun is a random run with a lasting violation or an error.
type failingRun struct {
	spec   failure.Spec
	faults []failure.Fault
	final  bool // see simulate.Run
}

// simulate tries random runs until one violates an invariant or the context ends.
func (s *search) simulate(ctx context.Context) {
	r := &simulation{search: s, simulators: make([]*simulate.Simulator, len(simulatedHorizons))}
	if s.eventual {
		r.slack = simulatedSlack
	}
	turns := len(r.simulators)
	for i := 0; ctx.Err() == nil && s.simulated == nil && s.err == nil; i++ {
		err := r.try(ctx, i%turns)
		switch {
		case errors.As(err, new(*verify.InternalError)):
			s.err = err
		case err != nil && i%turns == 0:
			return
		case err != nil: // the runs of this length and longer exceed a size limit
			turns = i % turns
		}
	}
}

// bounds returns the failure model of a turn, and the time after which its runs are left alone.
func (r *simulation) bounds(turn int) (spec failure.Spec, quiet int) {
	if !r.search.OpenEOT && !r.search.OpenEFF {
		return r.search.Spec, r.search.Spec.EOT
	}
	horizon := max(r.search.named, r.search.first.EFF) + simulatedHorizons[turn]
	if !r.search.OpenEOT {
		horizon = min(horizon, max(r.search.Spec.EOT-r.search.within-min(r.slack, r.search.Spec.EOT/2), 1))
	}
	spec = r.search.rungAt(horizon, r.slack)
	if r.search.eventual {
		return spec, horizon
	}
	return spec, spec.EOT
}

// try executes one run.
func (r *simulation) try(ctx context.Context, turn int) (err error) {
	spec, quiet := r.bounds(turn)
	o := r.search.options(spec)
	if r.simulators[turn] == nil {
		o.Seed = uint64(r.search.Simulated.Runs)
		if r.simulators[turn], err = simulate.New(ctx, r.search.Program, o, quiet); err != nil {
			return err
		}
	}
	run, err := r.simulators[turn].Next(ctx)
	if err != nil {
		return err
	}
	if r.search.Simulated.Growing == "" && r.search.Simulated.Runs == 0 { // until an exact search has a better guess
		if largest := run.Largest(); len(largest) > 0 {
			r.search.grows(largest[0].Name, datalog.Position{})
		}
	}
	if !run.Fails {
		r.search.Simulated.Runs++
		r.search.Simulated.Rounds = max(r.search.Simulated.Rounds, spec.EOT)
		return nil
	}
	found := &failingRun{spec, run.Faults, run.Final}
	if !found.final {
		if lasts, err := r.lasts(ctx, found); !lasts {
			return err
		}
	}
	r.search.simulated = found
	return nil
}

// lasts reports whether a violation outlasts a much longer run. If not, later runs get more time to recover.
func (r *simulation) lasts(ctx context.Context, run *failingRun) (bool, error) {
	later, violated, err := r.search.future(ctx, run)
	if !violated {
		return false, err
	}
	if later.Clears > 0 && r.search.OpenEOT {
		r.slack += later.Clears - run.spec.EOT + r.slack/2
		clear(r.simulators)
	}
	return later.Clears == 0, nil
}

// future replays a run on the ordinary evaluator, and follows its violation.
func (s *search) future(ctx context.Context, run *failingRun) (later obligation.Future, violated bool, err error) {
	p, err := s.Program.WithScenario(s.Nodes, run.spec, run.faults)
	if err != nil {
		return later, false, err
	}
	v, later, err := s.replayOn(ctx, p, run.spec, run.faults)
	return later, v != nil && err == nil, err
}

// lateShrinking is the work for shrinking a counterexample after the context has ended.
const lateShrinking = meter.Second / 16

// simulatedVerdict shrinks the failing run, which the ordinary evaluator confirms.
func (s *search) simulatedVerdict(ctx context.Context) (*verify.Verdict, error) {
	run, listing := s.simulated, ctx
	replay := func(spec failure.Spec, sc failure.Scenario) (*verify.Verdict, obligation.Future, error) {
		p, err := s.Program.ForRuns(listing, s.Nodes, spec, sc)
		if err != nil {
			return nil, obligation.Future{}, err
		}
		return s.replayOn(context.WithoutCancel(ctx), p, spec, sc) // a timeout must not discard the finding
	}
	if ctx.Err() != nil {
		late, cancel := meter.WithLimit(context.WithoutCancel(ctx), lateShrinking)
		defer cancel()
		ctx = late
	}
	s.progress(fmt.Sprint("shrinking a counterexample after ", numeral.Count(s.Simulated.Runs+1, "random run")))
	small, err := simulate.Shrink(ctx, s.Program, s.options(run.spec), run.faults, simulate.Fit{EOT: s.OpenEOT, EFF: s.OpenEFF})
	if err != nil {
		return nil, err
	}
	v, later, err := replay(small.Spec, small.Scenario)
	if err == nil && later.Clears > 0 { // the smaller scenario only ends too early
		v, later, err = replay(run.spec, run.faults)
	}
	if fatal(err) {
		err = &Error{small.Spec, err}
	}
	if v == nil || err != nil {
		return nil, cmp.Or(err, error(&verify.InternalError{Text: "the counterexample of a random run does not replay"}))
	}
	v.Strategy, v.Executions, v.MinimizationExecutions = verify.Random, s.Simulated.Runs+1, small.Runs
	v.Complete = len(v.Findings[0].Scenario) == 0
	if !v.Complete {
		v.Reason = "the solver did not minimize the counterexample of a random run"
	}
	s.Lasts, s.NoProof = later.Lasts, ""
	return v, nil
}

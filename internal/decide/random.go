package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/random"
	"molly/internal/spec/obligation"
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
	simulators []*random.Simulator // by horizon; nil until needed
}

// searchRandomly tries random runs until one violates an invariant or the context ends.
func (s *search) searchRandomly(ctx context.Context) {
	r := &simulation{search: s, simulators: make([]*random.Simulator, len(simulatedHorizons))}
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
	if s.simulated != nil && s.guide.finding == nil {
		s.awaitRivals(ctx)
	}
}

// awaitRivals follows the counterexample of a run. It gives the exact searches a little longer to find a minimal one.
func (s *search) awaitRivals(ctx context.Context) {
	if s.decided() {
		return
	}
	s.effortLeft.Lower(s.work/gracePart - s.exactWork)
	if s.given() && s.Limit == nil { // the exact search continues until the timeout, which leaves no time to shrink
		s.Verdict, s.err = s.simulatedVerdict(ctx)
	}
}

// bounds returns the failure model of a turn, and the time after which its runs are left alone.
func (r *simulation) bounds(turn int) (spec failure.Spec, quiet int) {
	if !r.search.open() {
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
		if r.simulators[turn], err = random.New(ctx, r.search.Program, o, quiet); err != nil {
			return err
		}
	}
	run, err := r.simulators[turn].Next(ctx)
	if err != nil {
		return err
	}
	if r.search.Simulated.Growing == "" && r.search.Simulated.Runs == 0 { // until an exact search has a better guess
		r.search.grows(largestVarying(run.Lineage), datalog.Position{})
	}
	if !run.Fails {
		r.search.samples.addRun(r.search.Program, run.Lineage)
		r.search.Simulated.Runs++
		r.search.Simulated.Rounds = max(r.search.Simulated.Rounds, spec.EOT)
		return nil
	}
	// Under given bounds, there is no longer run.
	found := &violation{spec: spec, faults: slices.Clone(run.Faults), final: run.Final || !r.search.open()}
	later, err := r.search.pursue(ctx, found)
	switch {
	case err != nil:
	case later.Clears == 0:
		r.search.accept(found)
	case r.search.OpenEOT: // later runs get more time to recover
		r.slack += later.Clears - spec.EOT + r.slack/2
		clear(r.simulators)
	}
	return err
}

// largestVarying names the largest relation of a run whose size changes, unlike that of a constant table, or "".
func largestVarying(run *eval.Lineage) string {
	for _, size := range run.Largest() {
		id, declared := run.Program().Lookup(size.Name)
		for time := 2; declared && time <= run.EOT(); time++ {
			if len(run.At(id, time)) != len(run.At(id, 1)) {
				return size.Name
			}
		}
	}
	return ""
}

// lateShrinking is the work for shrinking a counterexample after the context has ended.
const lateShrinking = meter.Second / 16

// simulatedVerdict shrinks the failing run, which the ordinary evaluator confirms.
func (s *search) simulatedVerdict(ctx context.Context) (*verify.Verdict, error) {
	run, listing := s.simulated, ctx
	if ctx.Err() != nil {
		late, cancel := meter.WithLimit(context.WithoutCancel(ctx), lateShrinking)
		defer cancel()
		ctx = late
	}
	runs := s.sampled().Runs + 1
	s.announce("shrinking it")
	var edits int
	if listing.Err() == nil {
		run, edits = s.shortened(ctx, run)
	}
	small, err := random.Shrink(ctx, s.Program, s.options(run.spec), run.faults, random.Fit{EOT: s.OpenEOT, EFF: s.OpenEFF})
	if err != nil {
		return nil, err
	}
	v, err := s.replay(listing, small.Spec, small.Scenario)
	s.noteFuture(obligation.Future{})
	if v != nil && !run.final && !s.lasts(ctx, v) {
		v, err = s.replay(listing, run.spec, run.faults)
		s.noteFuture(run.later)
	}
	if fatal(err) {
		err = &Error{small.Spec, err}
	}
	if v == nil || err != nil {
		return nil, cmp.Or(err, error(&verify.InternalError{Text: "the counterexample of a random run does not replay"}))
	}
	v.Strategy = verify.Random
	v.Executions = runs
	v.MinimizationExecutions = edits + small.Runs
	v.Complete = len(v.Findings[0].Scenario) == 0
	if !v.Complete {
		v.Reason = "the solver did not minimize the counterexample of a random run"
	}
	s.NoProof = ""
	return v, nil
}

// sampled describes the random runs, including the guided ones.
func (s *search) sampled() verify.Simulated {
	all := s.Simulated
	all.Runs += s.guide.passed
	all.Rounds = max(all.Rounds, s.guide.longest)
	return all
}

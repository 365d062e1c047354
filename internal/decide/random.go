package decide

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
)

// simulatedHorizons are the numbers of rounds, after the last time that the program names, for which random
// runs have faults and inputs. The runs take turns.
var simulatedHorizons = [stretched]int{24, 48}

// stretched is the turn of the runs that outlast the longest wait of a program, such as a window on the clock. Their
// optional inputs are as much rarer, so that one can stay pending for that long.
const stretched = 2

// simulatedSlack is the first guess at the rounds that a protocol needs to recover.
const simulatedSlack = 16

// simulation is the random search for a problem.
type simulation struct {
	problem *setup
	known   *findings

	found      bool
	slack      int
	simulators [stretched + 1]*random.Simulator // by turn; nil until needed
}

func newSimulation(problem *setup, known *findings) *simulation {
	r := &simulation{problem: problem, known: known}
	if problem.eventual {
		r.slack = simulatedSlack
	}
	return r
}

// run tries random runs until there is a counterexample or the context ends. It reports whether it has found one.
func (r *simulation) run(ctx context.Context) (found bool) {
	turns, stretches := len(simulatedHorizons), r.problem.reach > r.problem.named+simulatedHorizons[0]
	credit := 0 // the rounds that stretched runs may take, so that they get a third of all
	for i := 0; ctx.Err() == nil && r.known.simulated == nil && r.known.err == nil; i++ {
		err := r.try(ctx, i%turns)
		credit += r.horizon(i%turns) / 2
		if err == nil && !r.found && stretches && credit >= r.horizon(stretched) {
			credit = 0
			err = r.try(ctx, stretched)
			stretches = err == nil
			if !errors.As(err, new(*verify.InternalError)) {
				continue
			}
		}
		switch {
		case errors.As(err, new(*verify.InternalError)):
			r.known.fail(err)
		case err != nil && i%turns == 0:
			return false
		case err != nil: // the runs of this length and longer exceed a size limit
			turns = i % turns
		}
	}
	return r.found
}

// horizon returns the time until which the runs of a turn have faults and inputs, unless EOT is given.
func (r *simulation) horizon(turn int) int {
	if turn == stretched {
		return max(2*r.problem.reach, r.problem.first.EFF) + simulatedHorizons[0]
	}
	return max(r.problem.named, r.problem.first.EFF) + simulatedHorizons[turn]
}

// bounds returns the failure model of a turn, and the time after which its runs are left alone.
func (r *simulation) bounds(turn int) (spec failure.Spec, quiet int) {
	if !r.problem.IsOpen() {
		return r.problem.Spec, r.problem.Spec.EOT
	}
	horizon := r.horizon(turn)
	if !r.problem.OpenEOT {
		horizon = min(horizon, max(r.problem.Spec.EOT-r.problem.within-min(r.slack, r.problem.Spec.EOT/2), 1))
	}
	spec = r.problem.boundsAt(horizon, r.slack)
	if r.problem.eventual {
		return spec, horizon
	}
	return spec, spec.EOT
}

// try executes one run.
func (r *simulation) try(ctx context.Context, turn int) (err error) {
	spec, quiet := r.bounds(turn)
	o := r.problem.options(spec)
	if r.simulators[turn] == nil {
		o.Seed = uint64(r.known.random.Runs)
		if r.simulators[turn], err = random.New(ctx, r.problem.Program, o, quiet); err != nil {
			return err
		}
		if turn == stretched {
			r.simulators[turn].DelayOptions(r.problem.reach / 2)
		}
	}
	run, err := r.simulators[turn].Next(ctx)
	if err != nil {
		return err
	}
	if r.known.random.Growing == "" && r.known.random.Runs == 0 { // until an exact search has a better guess
		r.known.grows(largestVarying(run.Lineage), datalog.Position{})
	}
	if !run.Fails {
		r.known.addRandomRun(run.Lineage, spec, run.Faults)
		return nil
	}
	// Under given bounds, there is no longer run.
	found := &violation{spec: spec, faults: slices.Clone(run.Faults), final: run.Final || !r.problem.IsOpen()}
	later, err := r.known.pursue(ctx, found)
	switch {
	case err != nil:
	case later.Clears == 0:
		r.known.accept(ctx, found)
		r.found = true
	case r.problem.OpenEOT: // later runs get more time to recover
		r.slack += later.Clears - spec.EOT + r.slack/2
		clear(r.simulators[:])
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

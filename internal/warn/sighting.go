package warn

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// This file decides probes, under bounds and for a proof.

// counterexample returns a covered run that violates the invariant of a probe. It returns nil without an error only
// if there is none.
func (c *checker) counterexample(probe *datalog.Program) (*verify.Judged, error) {
	if c.worldErr != nil {
		return nil, c.worldErr
	}
	if c.Proof == nil {
		var prover verify.Prover
		if !c.Program.FaultsMissing(c.Spec) { // otherwise the probe has the rules for faults, which a prover adds itself
			prover = prove.For(probe, c.options(c.Spec))
		}
		return c.world.Probe(c.ctx, probe, c.Strategy, prover)
	}
	probe = probe.WithoutTransients()
	w, err := c.Proof.Probe(c.ctx, probe)
	return c.shrunk(probe, w, err)
}

// shrunk replays the witness of a search without its needless faults. If there is none, it returns the search's error.
func (c *checker) shrunk(p *datalog.Program, w *prove.Witness, err error) (*verify.Judged, error) {
	if w == nil {
		return nil, err
	}
	spec, scenario := w.Spec, w.Scenario
	spec.Inputs = nil
	if short, err := random.Shrink(c.ctx, p, c.options(spec), scenario, random.Fit{}); err == nil { // a longer run is evidence too
		spec, scenario = short.Spec, short.Scenario
	}
	return c.replay(p, spec, scenario)
}

// replay is [checker.run] for a finding, which a limit must not discard.
func (c *checker) replay(p *datalog.Program, spec failure.Spec, faults []failure.Fault) (*verify.Judged, error) {
	return c.run(context.WithoutCancel(c.ctx), p, spec, faults)
}

// run runs some faults on a program that may lack the rules for them.
func (c *checker) run(ctx context.Context, p *datalog.Program, spec failure.Spec, faults []failure.Fault) (*verify.Judged, error) {
	p, err := p.WithScenario(c.Nodes, spec, faults)
	if err != nil {
		return nil, err
	}
	spec.Inputs = p.Choices()
	scenario, err := spec.Inputs.FindAll(faults)
	if err != nil {
		return nil, err
	}
	return verify.Judge(ctx, p, c.options(spec), scenario)
}

func (c *checker) options(spec failure.Spec) verify.Options {
	return verify.Options{Spec: spec, Nodes: c.Nodes, Outcomes: c.Outcomes, Solver: c.Solver, MaxFacts: c.MaxFacts}
}

// sighting is a run in which the never relation of a probe has a tuple.
type sighting struct {
	run       *eval.Run
	time      int
	violation eval.FactID
	premises  []eval.FactID // of that tuple
}

// find is [checker.counterexample] for a probe with a never relation.
func (c *checker) find(probe *datalog.Program) (*sighting, error) {
	if c.Proof == nil {
		probe = probe.WithoutUnreadViews()
	}
	found, err := c.counterexample(probe)
	if found == nil {
		return nil, err
	}
	return firstSighting(found.Run), nil
}

// probeRun repeats a run with a probe for its program. It returns nil if the probe never fires.
func probeRun(ctx context.Context, probe *datalog.Program, of *eval.Run) (*sighting, error) {
	ev, err := eval.New(probe, of.Nodes(), eval.Options{})
	if err != nil {
		return nil, err
	}
	run, err := ev.Run(ctx, of.Spec, of.Scenario)
	if err != nil {
		return nil, err
	}
	return firstSighting(run), nil
}

// firstSighting returns the first violation of never in a run, or nil.
func firstSighting(run *eval.Run) *sighting {
	return firstSightingOf(run, func(eval.FactID) bool { return true })
}

// sightingOf returns the first firing of one of several probes in a run, which may be nil.
func sightingOf(found *verify.Judged, probe int) *sighting {
	if found == nil {
		return nil
	}
	run := found.Run
	return firstSightingOf(run, func(f eval.FactID) bool { return run.Args(f)[datalog.ProbeColumn] == datalog.Int(int64(probe)) })
}

func firstSightingOf(run *eval.Run, matches func(eval.FactID) bool) *sighting {
	for time := 1; time <= run.EOT(); time++ {
		violations := run.At(run.Program().Never, time)
		if i := slices.IndexFunc(violations, matches); i >= 0 {
			s := &sighting{run: run, time: time, violation: violations[i]}
			s.premises = s.derivation(s.violation).Premises
			return s
		}
	}
	return nil
}

func (s *sighting) derivation(f eval.FactID) eval.Firing {
	return s.run.Firing(slices.Min(slices.Collect(s.run.FiringsOf(f))))
}

// tuple formats a premise as a tuple of the relation that it serves.
func (s *sighting) tuple(premise int) string {
	f := s.premises[premise]
	return datalog.FormatTuple(s.run.Program().SourceName(s.run.Relation(f)), s.run.Args(f))
}

func (s *sighting) when() string {
	if len(s.run.Scenario) == 0 {
		return fmt.Sprintf("at time %d without faults", s.time)
	}
	return fmt.Sprintf("at time %d under %v", s.time, s.run.Scenario)
}

package verify

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// sighting is the first run in which a probe fires. A probe is a program whose never relation detects the
// subject of a warning.
type sighting struct {
	run      *eval.Run
	time     int
	premises []eval.FactID // of the tuple of never
}

// probeWith searches with a probe for [World.Program]. It returns nil if the probe never fires.
func (w *World) probeWith(
	ctx context.Context, p *datalog.Program, strategy Strategy, proverFor func(*datalog.Program) Prover,
) (*sighting, error) {
	var prover Prover
	if proverFor != nil && w.space == nil {
		prover = proverFor(p)
	}
	variant, found, err := w.searchVariant(ctx, p.WithoutUnreadViews(), strategy, prover)
	if found == nil {
		return nil, err
	}
	run, err := variant.Run(ctx, found.Scenario)
	if err != nil {
		return nil, err
	}
	fact := found.Violated[0].Fact
	violation, _ := run.Find(fact.Relation, fact.Time, fact.Args)
	return newSighting(run, violation, fact.Time), nil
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
	for time := 1; time <= run.EOT(); time++ {
		if violations := run.At(probe.Never, time); len(violations) > 0 {
			return newSighting(run, violations[0], time), nil
		}
	}
	return nil, nil
}

func newSighting(run *eval.Run, violation eval.FactID, time int) *sighting {
	s := &sighting{run: run, time: time}
	s.premises = s.derivation(violation).Premises
	return s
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

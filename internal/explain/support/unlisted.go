package support

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// A large program is prepared with only the faults of its run, because listing all others is slow.
// This file adds the faults that can change that run directly. They suffice to find most cuts, but
// a fault can give rise to further ones, so they never show that there is no cut.

var errUnlisted = errors.New("the listed faults have no cut, but the failure model has others")

// WithNearbyFaults repeats a run with a program that also lists its [nearbyFaults]. It returns the
// run itself if the program lists all faults.
func WithNearbyFaults(ctx context.Context, run *eval.Run) (*eval.Run, error) {
	spec := run.Spec
	if !spec.HasUnlistedFaults() {
		return run, nil
	}
	faults := slices.Concat(run.Scenario, nearbyFaults(run))
	p, err := run.Program().WithScenario(run.Nodes(), spec, faults)
	if err != nil {
		return nil, err
	}
	spec.Inputs = p.Choices()
	renumbered, err := spec.Inputs.FindAll(run.Scenario)
	if err != nil {
		return nil, err
	}
	roomForRun := max(eval.DefaultMaxFacts, 2*run.Facts()) // the user may have raised the limit
	evaluator, err := eval.New(p, run.Nodes(), eval.Options{MaxFacts: roomForRun})
	if err != nil {
		return nil, err
	}
	return evaluator.Run(ctx, spec, failure.NewScenario(renumbered...))
}

// nearbyFaults lists the faults that can change a run directly, of the kinds that need a list. Pauses
// and delays last as long as possible. Some of the faults may be inadmissible.
func nearbyFaults(run *eval.Run) (faults []failure.Fault) {
	p, spec := run.Program(), run.Spec
	for _, m := range run.Messages() {
		if !spec.Async || !m.Arrived || m.From == m.To {
			continue
		}
		name := p.MessageName(m.Relation, m.From, m.Args)
		if delay := spec.EFF - m.Sent - 1; spec.Reliable && delay > 0 {
			faults = append(faults, failure.HoldMessage(name, m.Sent, delay))
		} else if !spec.Reliable && m.Sent < spec.EFF {
			faults = append(faults, failure.LoseMessage(name, m.Sent))
		}
	}
	for time := 1; time < spec.EFF; time++ {
		faults = append(faults, offeredFaults(run, time)...)
		for _, node := range run.Nodes() {
			if spec.Pauses > 0 && spec.Pausable.Has(node) {
				faults = append(faults, failure.PauseOf(node, time, spec.EFF))
			}
		}
	}
	return faults
}

// offeredFaults lists the declared faults and lost writes whose rules can fire in a round of a run.
func offeredFaults(run *eval.Run, time int) (faults []failure.Fault) {
	p := run.Program()
	for id, r := range p.Relations {
		if r.Choice == nil || !r.Choice.Fault.IsDeclared() {
			continue
		}
		options, _ := p.Lookup(r.Choice.Options)
		for _, f := range run.At(options, time) {
			faults = append(faults, p.OptionFault(datalog.RelID(id), run.Args(f), time))
		}
	}
	return faults
}

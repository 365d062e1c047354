package offered

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// This file removes inputs without effect. A random run can name them, but the list of all inputs
// can lack them, and a scenario must replay whether or not there is time to make that list.

// WithoutDefaults removes the choices that spec.Inputs lacks although their run offers them. The
// list has every other option, so those are defaults.
func WithoutDefaults(
	ctx context.Context, source *datalog.Program, nodes []string, spec failure.Spec,
	faults []failure.Fault,
) []failure.Fault {
	unlisted := func(f failure.Fault) bool {
		if !f.IsChoice() {
			return false
		}
		_, err := spec.Inputs.Find(f)
		return err != nil
	}
	if !slices.ContainsFunc(faults, unlisted) {
		return faults
	}
	run, err := runValid(ctx, source, nodes, spec, faults)
	if err != nil {
		return faults // the caller reports the choice
	}
	return slices.DeleteFunc(slices.Clone(faults), func(f failure.Fault) bool {
		numbered, err := run.Spec.Inputs.Find(f)
		return err == nil && unlisted(f) && !isUnoffered(run, numbered)
	})
}

// WithoutUnoffered returns the scenario of a run without the options that the run does not offer.
func WithoutUnoffered(run *eval.Run) failure.Scenario {
	unoffered := func(f failure.Fault) bool { return isUnoffered(run, f) }
	return slices.DeleteFunc(slices.Clone(run.Scenario), unoffered)
}

// isUnoffered reports whether a numbered fault is an option that its rule lacks at that time.
func isUnoffered(run *eval.Run, f failure.Fault) bool {
	p, index := run.Program(), run.Spec.Inputs.Index(f)
	if index < 0 {
		return false
	}
	input := p.Inputs[index]
	point := p.Relations[input.Relation].Choice
	if point == nil {
		return false
	}
	if f.Time > run.EOT() {
		return true
	}
	options, _ := p.Lookup(point.Options)
	_, found := run.Find(options, f.Time, input.Args)
	return !found
}

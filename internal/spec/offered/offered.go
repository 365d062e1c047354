// Package offered matches the inputs of a scenario with the options that its run offers.
package offered

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// Number completes parsed faults that are written as [failure.Fault.Label] prints them. A name without
// a number means the first rule of its relation that offers the tuple at that time of the run.
//
// All other faults are unchanged, including invalid ones, which the caller's own run reports.
func Number(
	ctx context.Context, source *datalog.Program, nodes []string, spec failure.Spec,
	faults []failure.Fault,
) []failure.Fault {
	faults = slices.Clone(faults)
	var pending []*failure.Fault
	for i, f := range faults {
		if mayLackNumber(source, f) {
			pending = append(pending, &faults[i])
		}
	}
	slices.SortStableFunc(pending, func(a, b *failure.Fault) int { return cmp.Compare(a.Time, b.Time) })
	// Each completed input changes the options that follow, even in its own round.
	for len(pending) > 0 {
		run, err := runValid(ctx, source, nodes, spec.Allowing(faults), faults)
		if err != nil {
			break
		}
		i := slices.IndexFunc(pending, func(f *failure.Fault) bool { return nameIn(run, *f) != f.Node })
		if i < 0 {
			break
		}
		pending[i].Node = nameIn(run, *pending[i])
		pending = slices.Delete(pending, i, i+1)
	}
	return faults
}

// mayLackNumber is a cheap test that spares most scenarios an additional run.
func mayLackNumber(p *datalog.Program, f failure.Fault) bool {
	if !f.Kind.OfTuple() || f.Label() != f.Node {
		return false
	}
	isFact := func(in datalog.Input) bool {
		return p.Relations[in.Relation].Choice == nil && failure.SameName(p.InputName(in), f.Node)
	}
	isNumbered := func(r datalog.Relation) bool {
		return r.Choice != nil && r.Choice.Number > 1 && strings.Contains(f.Node, r.For)
	}
	return slices.ContainsFunc(p.Relations, isNumbered) && !slices.ContainsFunc(p.Inputs, isFact)
}

// runValid runs the faults that the program admits under their current names.
func runValid(
	ctx context.Context, source *datalog.Program, nodes []string, spec failure.Spec,
	faults []failure.Fault,
) (*eval.Run, error) {
	if err := spec.Validate(len(nodes)); err != nil {
		return nil, err
	}
	p, err := source.WithScenario(nodes, spec, faults)
	if err != nil {
		return nil, err
	}
	spec.Inputs = p.Choices()
	var valid []failure.Fault
	for _, f := range faults {
		if f, err := spec.Inputs.Find(f); err == nil && spec.Allows(f, nodes) == nil {
			valid = append(valid, f)
		}
	}
	evaluator, err := eval.New(p, nodes, eval.Options{})
	if err != nil {
		return nil, err
	}
	return evaluator.Run(ctx, spec, failure.NewScenario(valid...))
}

// nameIn returns the name of f in the first rule that offers it, or f.Node if that needs no number.
func nameIn(run *eval.Run, f failure.Fault) string {
	if f.Time < 1 || f.Time > run.EOT() {
		return f.Node
	}
	p, name, first := run.Program(), f.Node, 0
	for id, r := range p.Relations {
		if r.Choice == nil || (first > 0 && r.Choice.Number > first) {
			continue
		}
		options, _ := p.Lookup(r.Choice.Options)
		for _, tuple := range run.At(options, f.Time) {
			option := p.OptionFault(datalog.RelID(id), run.Args(tuple), f.Time)
			if option.Kind == f.Kind && failure.SameName(option.Label(), f.Node) {
				name, first = option.Node, r.Choice.Number
			}
		}
	}
	if first <= 1 {
		return f.Node
	}
	return name
}

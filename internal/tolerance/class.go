package tolerance

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/hazard"
	"molly/verify"
)

// classify splits the invariants into safety and progress. A never rule is safety. Specs write both
// classes with pre and post, so such an invariant is safety if runs of the failure model satisfy it,
// and none satisfies it late.
func classify(ctx context.Context, p *datalog.Program, o verify.Options) (safety, progress []string, err error) {
	if p.HasInvariant() {
		runs, err := newRunSet(ctx, p, o)
		if err != nil {
			return nil, nil, err
		}
		for _, q := range p.Invariants() {
			if q.Kind != datalog.PostProperty {
				continue
			}
			immediate, err := runs.satisfyAtOnce(ctx, q)
			if err != nil {
				return nil, nil, err
			}
			if !immediate {
				progress = append(progress, q.Name)
			}
		}
	}
	for _, q := range p.Invariants() {
		if !slices.Contains(progress, q.Name) && !slices.Contains(safety, q.Name) {
			safety = append(safety, q.Name)
		}
	}
	return safety, progress, nil
}

// runSet holds all runs of a failure model or, if that is expensive, the failure-free run.
type runSet struct {
	*eval.Lineage
	circuit *circuit.Circuit
	options verify.Options
}

func newRunSet(ctx context.Context, p *datalog.Program, o verify.Options) (*runSet, error) {
	world, err := verify.NewWorld(p, o)
	if err != nil {
		return nil, err
	}
	space, err := world.CheapSpace(ctx)
	if err != nil {
		return nil, err
	}
	if space != nil {
		o.Spec = space.Spec
		return &runSet{&space.Lineage, space.Circuit, o}, nil
	}
	free, err := world.Free(ctx)
	if err != nil {
		return nil, err
	}
	return &runSet{free.Lineage, circuit.New(), o}, nil
}

// satisfyAtOnce reports whether some run has a tuple in both pre and post, and no run adds a tuple
// to post in the round after it was missing.
func (r *runSet) satisfyAtOnce(ctx context.Context, q datalog.Property) (bool, error) {
	post := func(time int, args []datalog.Value) circuit.Lit {
		if f, found := r.Find(r.Program().Post, time, args); found {
			return r.Lit(f)
		}
		return circuit.False
	}
	c := r.circuit
	var satisfied, late []circuit.Lit
	for time := 1; time <= r.EOT(); time++ {
		for _, f := range r.At(q.Relation, time) {
			args := r.Args(f)
			if !q.Has(args) {
				continue
			}
			satisfied = append(satisfied, c.And(r.Lit(f), post(time, args)))
			if time < r.EOT() {
				missing := c.And(r.Lit(f), post(time, args).Not())
				late = append(late, c.And(missing, post(time+1, args)))
			}
		}
	}
	if found, err := r.some(ctx, late); found || err != nil {
		return false, err
	}
	return r.some(ctx, satisfied)
}

// some reports whether one of the conditions holds in some run.
func (r *runSet) some(ctx context.Context, conditions []circuit.Lit) (bool, error) {
	either := r.circuit.Or(conditions...)
	if either == circuit.True || either == circuit.False {
		return either == circuit.True, nil
	}
	search := hazard.NewSearch(r.circuit, r.options.Spec, r.options.Nodes, r.options.Solver)
	search.Within(ctx).Require(either)
	_, found, err := search.Any(ctx)
	return found, err
}

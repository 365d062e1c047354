package tolerance

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/verify"
)

// Classify splits the named invariants into safety and progress. A never rule is safety, and a transient
// relation is progress. Specs write both classes with pre and post, so such an invariant is safety if runs
// of the failure model satisfy it, none satisfies it late, and no run without faults violates it temporarily.
func Classify(ctx context.Context, p *datalog.Program, o verify.Options) (safety, progress []string, err error) {
	o.Spec.Inputs = nil
	undecided := slices.DeleteFunc(p.Invariants(), func(q datalog.Property) bool {
		return q.Keyword() != datalog.PostProperty
	})
	quiet := faultless(o.Spec)
	quiet.EFF = 0
	long := quiet
	long.EOT = longRun(quiet)
	// The last model has the violations that outlast EOT, but may be too large for all inputs.
	for i, spec := range []failure.Spec{o.Spec, quiet, long} {
		if len(undecided) == 0 {
			break
		}
		o.Spec = spec
		runs, err := newRunSet(ctx, p, o)
		if err != nil && (i == 0 || ctx.Err() != nil) {
			return nil, nil, err
		}
		if err != nil {
			continue // the rows report a limit or an overflow that concerns them
		}
		isProgress := runs.heal
		if i == 0 {
			isProgress = runs.lag
		}
		var rest []datalog.Property
		for _, q := range undecided {
			found, err := isProgress(ctx, q)
			if err != nil {
				return nil, nil, err
			}
			if !found {
				rest = append(rest, q)
			}
		}
		undecided = rest
	}
	safety, progress = split(p, undecided)
	return safety, progress, nil
}

// classify counts pre and post as progress in a large spec, whose runs cannot all be evaluated.
func (a *analysis) classify(ctx context.Context) (safety, progress []string, err error) {
	if !a.large {
		return Classify(ctx, a.Program, a.search)
	}
	safety, progress = split(a.Program, nil)
	return safety, progress, nil
}

// split returns the classes, given the invariants with pre and post that are safety.
func split(p *datalog.Program, safe []datalog.Property) (safety, progress []string) {
	for _, q := range p.Invariants() {
		immediate := slices.ContainsFunc(safe, func(other datalog.Property) bool { return other.Name == q.Name })
		if q.Kind == datalog.PostProperty && !immediate {
			progress = append(progress, q.Name)
		}
	}
	for _, q := range p.Invariants() {
		if !slices.Contains(progress, q.Name) && !slices.Contains(safety, q.Name) {
			safety = append(safety, q.Name)
		}
	}
	return safety, progress
}

// runSet holds all runs of a failure model or, if that is expensive, the failure-free run.
type runSet struct {
	lineage  *eval.Lineage
	circuit  *circuit.Circuit
	options  verify.Options
	onlyFree bool
}

func newRunSet(ctx context.Context, p *datalog.Program, o verify.Options) (*runSet, error) {
	world, err := verify.NewWorld(ctx, p, o)
	if err != nil {
		return nil, err
	}
	space, err := world.CheapSpace(ctx)
	if err != nil {
		return nil, err
	}
	if space != nil {
		o.Spec = space.Spec
		return &runSet{&space.Lineage, space.Circuit, o, false}, nil
	}
	free, err := world.Free(ctx)
	if err != nil {
		return nil, err
	}
	return &runSet{free.Lineage, circuit.New(), o, true}, nil
}

// holds returns the condition under which a tuple holds.
func (r *runSet) holds(relation datalog.RelID, time int, args []datalog.Value) circuit.Lit {
	if f, found := r.lineage.Find(relation, time, args); found {
		return r.lineage.Lit(f)
	}
	return circuit.False
}

// obligations returns a condition for each time and each tuple that an invariant can have in pre.
// Each is the conjunction of that tuple and the result of also.
func (r *runSet) obligations(q datalog.Property, also func(time int, args []datalog.Value) circuit.Lit) (list []circuit.Lit) {
	for time := 1; time <= r.lineage.EOT(); time++ {
		for _, f := range r.lineage.At(q.Relation, time) {
			if args := r.lineage.Args(f); q.Has(args) {
				list = append(list, r.circuit.And(r.lineage.Lit(f), also(time, args)))
			}
		}
	}
	return list
}

// endsViolation reports whether a tuple of pre is missing from post in some run, and ended holds
// for it in the next round.
func (r *runSet) endsViolation(ctx context.Context, q datalog.Property, ended func(int, []datalog.Value) circuit.Lit) (bool, error) {
	return r.some(ctx, r.obligations(q, func(time int, args []datalog.Value) circuit.Lit {
		if time == r.lineage.EOT() {
			return circuit.False
		}
		return r.circuit.And(r.post(time, args).Not(), r.crashAfter(time).Not(), ended(time+1, args))
	}))
}

// crashAfter returns the condition that the relation crash foretells a crash after a time. An invariant can then
// fail at that time, although it would hold if the run ended there.
func (r *runSet) crashAfter(time int) circuit.Lit {
	crash := r.lineage.Program().Crash
	if crash == datalog.NoRelation {
		return circuit.False
	}
	var later []circuit.Lit
	for _, f := range r.lineage.At(crash, time) {
		if r.lineage.Args(f)[2].Number() > int64(time) {
			later = append(later, r.lineage.Lit(f))
		}
	}
	return r.circuit.Or(later...)
}

func (r *runSet) post(time int, args []datalog.Value) circuit.Lit {
	return r.holds(r.lineage.Program().Post, time, args)
}

// lag reports whether some run adds a tuple to post in the round after it was missing, or no run has
// a tuple in both pre and post.
func (r *runSet) lag(ctx context.Context, q datalog.Property) (bool, error) {
	if late, err := r.endsViolation(ctx, q, r.post); late || err != nil {
		return late, err
	}
	satisfied, err := r.some(ctx, r.obligations(q, r.post))
	return !satisfied, err
}

// heal reports whether a violation ends in some run, because post gains the tuple or pre loses it.
func (r *runSet) heal(ctx context.Context, q datalog.Property) (bool, error) {
	return r.endsViolation(ctx, q, func(time int, args []datalog.Value) circuit.Lit {
		return r.circuit.Or(r.post(time, args), r.holds(q.Relation, time, args).Not())
	})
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

// longRun returns a time by which a run without faults has usually shown a temporary violation.
func longRun(spec failure.Spec) int { return 4*spec.EOT + 40 }

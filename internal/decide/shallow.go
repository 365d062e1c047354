package decide

import (
	"cmp"
	"context"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/spec/clause"
)

// This file finds the rules that a pass without a proof does not cover, in the evaluation of its largest bounds.

// outOfReach returns the value of [Answer.OutOfReach]. With the context's error, that can lack some rules.
func (c *conclusion) outOfReach(ctx context.Context, enabled []*datalog.Rule) ([]*datalog.Rule, error) {
	spec := c.known.largest().Spec
	covered := spec.EOT // the bounds admit the beginning of every run up to this time
	if c.problem.OpenEFF {
		covered = spec.EFF
	}
	firstFiring := func(r *datalog.Rule) int { return cmp.Or(c.known.samples.fired[r.Pos], math.MaxInt) }
	late := slices.DeleteFunc(c.withSampled(enabled), func(r *datalog.Rule) bool { return firstFiring(r) < covered })
	slices.SortStableFunc(late, func(a, b *datalog.Rule) int { return cmp.Compare(firstFiring(a), firstFiring(b)) })
	return c.turns.deepening.space.cannotFire(ctx, late)
}

// checksSafetyFurther returns the value of [Coverage.SafetyFurther].
func (c *conclusion) checksSafetyFurther() bool {
	return slices.ContainsFunc(c.coverage.Results, func(r Result) bool {
		return r.Strength == Proved || reachesFurther(r.Bounds, c.known.largest().Spec)
	})
}

// onlyInProgress returns the value of [Coverage.OnlyInProgress].
func (c *conclusion) onlyInProgress(ctx context.Context) []*datalog.Rule {
	if c.known.safe != nil {
		return c.OutOfReach
	}
	if !c.coverage.SafetyFurther || c.known.safeSpace.space == nil {
		return nil
	}
	// If the context ends, the undecided rules stay in the result, which claims less about them.
	nowhere, _ := c.known.safeSpace.cannotFire(ctx, c.OutOfReach)
	return slices.DeleteFunc(slices.Clone(c.OutOfReach), func(r *datalog.Rule) bool {
		return slices.Contains(nowhere, r)
	})
}

// withSampled adds the other clauses that a random run has fired, such as the views of an invariant.
func (c *conclusion) withSampled(clauses []*datalog.Rule) []*datalog.Rule {
	list, listed := slices.Clone(clauses), map[datalog.Position]bool{}
	for _, r := range clauses {
		listed[r.Pos] = true
	}
	for i, written := range c.known.samples.written {
		if r := &c.problem.Program.Rules[i]; written && c.known.samples.fired[r.Pos] > 0 && !listed[r.Pos] {
			listed[r.Pos] = true
			list = append(list, r)
		}
	}
	return list
}

// evaluation is the symbolic evaluation of a program under some bounds.
type evaluation struct {
	source *datalog.Program // before its faults were added
	space  *eval.Space      // nil if the search did not get that far
	nodes  []string
}

// cannotFire returns those of some clauses that are known to fire in no run. The error is the context's.
func (e evaluation) cannotFire(ctx context.Context, clauses []*datalog.Rule) (list []*datalog.Rule, err error) {
	c, firings := e.space.Circuit, map[datalog.Position][]circuit.Lit{}
	wanted := make([]bool, len(e.source.Rules))
	for i := range e.source.Rules {
		r := &e.source.Rules[i]
		listed := slices.ContainsFunc(clauses, func(other *datalog.Rule) bool { return other.Pos == r.Pos })
		// A search evaluates the rules that only pre and post read just in the last round.
		wanted[i] = listed && clause.IsWritten(e.source, r) && !e.space.Skips(r.Head.Relation, 1)
		if wanted[i] {
			firings[r.Pos] = []circuit.Lit{circuit.False}
		}
	}
	clauses = slices.DeleteFunc(slices.Clone(clauses), func(r *datalog.Rule) bool { return firings[r.Pos] == nil })
	if len(clauses) == 0 {
		return nil, nil
	}
	for id := range eval.FiringID(e.space.Firings()) {
		f := e.space.Firing(id)
		if f.Rule >= len(wanted) || !wanted[f.Rule] {
			continue
		}
		position := e.source.Rules[f.Rule].Pos
		firings[position] = append(firings[position], f.Lit)
	}
	var fires []circuit.Lit
	for _, r := range clauses {
		fires = append(fires, c.Or(firings[r.Pos]...))
	}
	possible, err := hazard.NewSearch(c, e.space.Spec, e.nodes, solver.CDCL).Within(ctx).Possible(ctx, fires)
	for i, r := range clauses {
		if fires[i] == circuit.False || (err == nil && !possible[i]) {
			list = append(list, r)
		}
	}
	return list, err
}

package support

import (
	"context"
	"errors"
	"slices"

	"molly/circuit"
	"molly/eval"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// Cut is a smallest set of admissible faults that removes a goal when it is added to a run.
type Cut struct {
	Faults  []failure.Fault // nil if there is no such set
	Run     *eval.Run       // the run with the faults, which confirms them
	Unknown bool            // the search exceeded its limit
}

// SmallestCut finds a cut for a goal that holds. The inputs and choices of the run stay as they are. The
// error is the context's.
func SmallestCut(ctx context.Context, run *eval.Run, goal Goal) (Cut, error) {
	cut, err := smallestCut(ctx, run, goal)
	if err != nil {
		cut = Cut{Unknown: true}
	}
	return cut, context.Cause(ctx)
}

func smallestCut(ctx context.Context, run *eval.Run, goal Goal) (cut Cut, err error) {
	if run.Spec.MaxFaults > 0 && run.Scenario.Size() >= run.Spec.MaxFaults {
		return cut, nil
	}
	c := circuit.New()
	l, err := run.UnderFaults(ctx, c, limited)
	if err != nil {
		return cut, err
	}
	// The faults of messages become constants, because the search never combines them with an outage
	// of their sender. The others stay variables, which count toward their bounds.
	model, kept := run.Spec, circuit.True
	known := map[circuit.Lit]circuit.Lit{}
	for _, f := range run.Scenario {
		if f.Kind.OfLink() || f.Kind.OfMessage() {
			known[c.Var(f)] = circuit.True
			model.MaxFaults = max(model.MaxFaults-1, 0)
		} else if f.Kind != failure.Input {
			kept = c.And(kept, c.Var(f))
		}
	}
	required := c.And(kept, substitute(c, goal.function(l, c), known).Not())
	best := func(spec failure.Spec) (failure.Scenario, bool, error) {
		search := hazard.NewSearch(c, spec, run.Nodes(), solver.CDCL).Within(ctx)
		search.Require(required)
		search.Limit(maxWork)
		return search.Best(ctx)
	}
	scenario, found, err := best(model)
	if err != nil || !found {
		return cut, err
	}
	// Of equally small cuts, one of losses is the easiest to find in a figure.
	lossy := model
	lossy.Crashes, lossy.Restarts, lossy.Delay, lossy.Twice, lossy.MaxFaults = 0, 0, 0, false, scenario.Size()
	if losses, found, err := best(lossy); err == nil && found && len(losses) == len(scenario) {
		scenario = losses
	}
	scenario = failure.NewScenario(slices.Concat(scenario, run.Scenario)...)
	if cut.Run, err = run.Evaluator.Run(ctx, run.Spec, scenario); err != nil {
		return cut, err
	}
	if goal.Holds(cut.Run) {
		return cut, errors.New("a concrete run does not confirm the cut")
	}
	cut.Faults = slices.DeleteFunc(slices.Clone(scenario), run.Scenario.Has)
	return cut, nil
}

// substitute rebuilds a function with other values for some of its nodes, and adds the results to known.
func substitute(c *circuit.Circuit, l circuit.Lit, known map[circuit.Lit]circuit.Lit) circuit.Lit {
	if l.Negated() {
		return substitute(c, l.Not(), known).Not()
	}
	if result, ok := known[l]; ok {
		return result
	}
	children := slices.Clone(c.Children(l))
	if len(children) == 0 {
		return l
	}
	for i, child := range children {
		children[i] = substitute(c, child, known)
	}
	known[l] = c.And(children...)
	return known[l]
}

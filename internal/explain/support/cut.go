package support

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// Cut is a smallest set of admissible faults that removes a goal when it is added to a run.
type Cut struct {
	Faults  []failure.Fault // nil if there is no such set
	Run     *eval.Run       // the run with the faults, which confirms them
	Unknown bool            // the search exceeded its limit, or could not try all faults
	Inexact bool            // a smaller cut may have faults that the search could not try
	// KeepsPre is set if the cut is only the smallest of those that leave a precondition true, and
	// Vacuous if there are no such cuts.
	KeepsPre, Vacuous bool
	// RemovesPre is set if the cut removes its preconditions too. Without Vacuous, the search for
	// another cut has failed.
	RemovesPre bool
}

// Precondition is a tuple of pre that makes an invariant require one pattern of a goal.
type Precondition struct{ Of, Pre datalog.Fact }

// Violated reports whether a run has the precondition, but not its pattern.
func (p Precondition) Violated(run *eval.Run) bool {
	return Goal{p.Pre}.Holds(run) && !Goal{p.Of}.Holds(run)
}

// SmallestCut finds a cut for a goal that holds. It prefers one that leaves a precondition true, because
// any other says nothing about the invariant. The inputs and choices of the run stay as they are. The
// error is the context's.
func SmallestCut(ctx context.Context, run *eval.Run, goal Goal, pre []Precondition) (Cut, error) {
	run, err := WithNearbyFaults(ctx, run)
	if err != nil {
		return Cut{Unknown: true}, context.Cause(ctx)
	}
	cut, err := smallestCut(ctx, run, goal, nil)
	if err != nil {
		return Cut{Unknown: true}, context.Cause(ctx)
	}
	violated := func(p Precondition) bool { return p.Violated(cut.Run) }
	removed := func(p Precondition) bool { return !Goal{p.Of}.Holds(cut.Run) }
	if cut.Faults != nil && slices.ContainsFunc(pre, removed) && !slices.ContainsFunc(pre, violated) {
		other, err := smallestCut(ctx, run, goal, pre)
		cut.Vacuous, cut.RemovesPre = err == nil, true
		if err == nil && other.Faults != nil {
			cut = other
			cut.KeepsPre = true
		}
	}
	return cut, context.Cause(ctx)
}

// smallestCut finds the fewest faults that remove a goal and, if there are preconditions, violate one.
func smallestCut(ctx context.Context, run *eval.Run, goal Goal, pre []Precondition) (Cut, error) {
	cut, err := solveCut(ctx, run, goal, pre)
	if err != nil && !errors.Is(err, errUnlisted) {
		if single, found := singleFaultCut(ctx, run, goal, pre); found {
			return single, nil
		}
	}
	return cut, err
}

// solveCut is smallestCut on the Boolean function of the goal, which may exceed the limits.
func solveCut(ctx context.Context, run *eval.Run, goal Goal, pre []Precondition) (cut Cut, err error) {
	if admitsNoFault(run) {
		return cut, nil
	}
	c := circuit.New()
	l, err := run.UnderFaults(ctx, c, limited)
	if err != nil {
		return cut, err
	}
	wanted := goal.function(l, c).Not()
	if pre != nil {
		var violations []circuit.Lit
		for _, p := range pre {
			violations = append(violations, c.And(Goal{p.Pre}.function(l, c), Goal{p.Of}.function(l, c).Not()))
		}
		wanted = c.Or(violations...)
	}
	scenario, found, err := fewestFaults(ctx, run, c, wanted)
	if err != nil || !found {
		return cut, err
	}
	if cut.Run, err = run.Evaluator.Run(ctx, run.Spec, scenario); err != nil {
		return cut, err
	}
	if goal.Holds(cut.Run) {
		return cut, errors.New("a concrete run does not confirm the cut")
	}
	cut.Faults = slices.DeleteFunc(slices.Clone(scenario), run.Scenario.Has)
	cut.Inexact = len(cut.Faults) > 1 && run.Spec.HasUnlistedFaults()
	return cut, nil
}

// admitsNoFault reports whether a run already has as many faults as its failure model allows.
func admitsNoFault(run *eval.Run) bool {
	return run.Spec.MaxFaults > 0 && run.Scenario.Size() >= run.Spec.MaxFaults
}

// fewestFaults returns the scenario of a run with the fewest further faults that satisfy a condition on
// [eval.Run.UnderFaults]. It fails with errUnlisted if only faults that it cannot try may do so.
func fewestFaults(
	ctx context.Context, run *eval.Run, c *circuit.Circuit, wanted circuit.Lit,
) (scenario failure.Scenario, found bool, err error) {
	model, required := extending(run, c, wanted)
	best := func(spec failure.Spec) (failure.Scenario, bool, error) {
		search := hazard.NewSearch(c, spec, run.Nodes(), solver.CDCL).Within(ctx)
		search.Require(required)
		search.Limit(maxWork)
		return search.Best(ctx)
	}
	scenario, found, err = best(model)
	if err == nil && !found && model.HasUnlistedFaults() {
		err = errUnlisted
	}
	if err != nil || !found {
		return nil, false, err
	}
	// Of equally small sets of faults, one of losses is the easiest to find in a figure.
	lossy := model
	lossy.Crashes, lossy.Restarts, lossy.Delay, lossy.Twice, lossy.MaxFaults = 0, 0, 0, false, scenario.Size()
	if losses, found, err := best(lossy); err == nil && found && len(losses) == len(scenario) {
		scenario = losses
	}
	return failure.NewScenario(slices.Concat(scenario, run.Scenario)...), true, nil
}

// extending returns the failure model and the condition for a search that adds faults to those of a run.
func extending(run *eval.Run, c *circuit.Circuit, wanted circuit.Lit) (failure.Spec, circuit.Lit) {
	// The faults of messages become constants, because the search never combines them with an outage
	// of their sender. The others stay variables, which count toward their bounds.
	model, kept := run.Spec, circuit.True
	known := map[circuit.Lit]circuit.Lit{}
	for _, f := range run.Scenario {
		if f.Kind.OfLink() || f.Kind.OfMessage() {
			for _, variable := range variablesOf(f) {
				known[c.Var(variable)] = circuit.True
			}
			model.MaxFaults = max(model.MaxFaults-1, 0)
		} else if f.Kind != failure.Input {
			kept = c.And(kept, c.Var(f))
		}
	}
	if len(known) > 0 {
		wanted = substitute(c, wanted, known)
	}
	return model, c.And(kept, wanted)
}

// variablesOf returns the variables that a fault makes true. That of a delay or a duplication means "by at
// least N rounds", so the fault includes the shorter ones.
func variablesOf(f failure.Fault) []failure.Fault {
	variables := []failure.Fault{f}
	for (f.Kind == failure.Late || f.Kind == failure.Twice) && f.D > 1 {
		f.D--
		variables = append(variables, f)
	}
	return variables
}

// substitute rebuilds a function with other values for some of its nodes, and adds the results to known.
func substitute(c *circuit.Circuit, l circuit.Lit, known map[circuit.Lit]circuit.Lit) circuit.Lit {
	if l.Negated() {
		return substitute(c, l.Not(), known).Not()
	}
	if result, ok := known[l]; ok {
		return result
	}
	old := c.Children(l)
	if len(old) == 0 {
		return l
	}
	var few [8]circuit.Lit // most gates then need no allocation
	children := few[:0]
	for _, child := range old {
		children = append(children, substitute(c, child, known))
	}
	result := l
	if !slices.Equal(children, old) {
		result = c.And(children...)
	}
	known[l] = result
	return result
}

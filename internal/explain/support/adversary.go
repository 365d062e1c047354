package support

import (
	"context"
	"slices"

	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/base/meter"
)

// Adversary searches the admissible executions of a weakened program. It either chooses whole
// scenarios, or adds faults to the scenario of one run.
type Adversary struct {
	*eval.Lineage // of all those executions
	Circuit       *circuit.Circuit

	run       *eval.Run
	anyInputs bool
}

// NewAdversary evaluates the executions in c, which has the conditions of the gates. It fails if they
// exceed the limits of a figure.
func NewAdversary(
	ctx context.Context, run *eval.Run, anyInputs bool, c *circuit.Circuit, g eval.Gates,
) (*Adversary, error) {
	run, err := WithNearbyFaults(ctx, run)
	if err != nil {
		return nil, err
	}
	l, err := run.UnderGates(ctx, c, g, anyInputs, limited)
	return &Adversary{Lineage: l, Circuit: c, run: run, anyInputs: anyInputs}, err
}

// Exhaustive reports whether the adversary can try all faults of the failure model.
func (a *Adversary) Exhaustive() bool { return !a.run.Spec.HasUnlistedFaults() }

// Reaches returns the condition under which an execution has a goal.
func (a *Adversary) Reaches(goal Goal) circuit.Lit { return goal.function(a.Lineage, a.Circuit) }

// Fair returns the condition that no queue starves a message. An invariant requires nothing otherwise.
func (a *Adversary) Fair() circuit.Lit {
	var starves []circuit.Lit
	for _, f := range a.Starvation(a.run.Spec.EFF, a.run.Spec.EOT) {
		starves = append(starves, a.Lit(f))
	}
	return a.Circuit.Or(starves...).Not()
}

// Substitute rebuilds a condition with other values for some variables. It caches its results in known.
func (a *Adversary) Substitute(ctx context.Context, l circuit.Lit, known map[circuit.Lit]circuit.Lit) circuit.Lit {
	const workPerGate = 4
	before := len(known)
	result := substitute(a.Circuit, l, known)
	meter.Charge(ctx, workPerGate*meter.Work(len(known)-before))
	return result
}

// Query asks for a scenario.
type Query struct {
	Condition circuit.Lit
	Fewer     int  // if not 0, the scenario has fewer faults than this
	Smallest  bool // no other scenario has fewer faults
	// Free are variables from [circuit.Circuit.Free]. The solution has the values that the solver gave them.
	Free []circuit.Lit
}

// Solution satisfies a query.
type Solution struct {
	Scenario failure.Scenario
	Free     []bool
}

// Solve returns nil if no scenario satisfies a query.
func (a *Adversary) Solve(ctx context.Context, q Query) (*Solution, error) {
	if err := context.Cause(ctx); err != nil { // the encoding alone takes a pass over the circuit
		return nil, err
	}
	model, required, given := a.run.Spec, q.Condition, failure.Scenario(nil)
	if !a.anyInputs {
		model, required = extending(a.run, a.Circuit, q.Condition)
		given = a.run.Scenario
		if admitsNoFault(a.run) {
			q.Fewer = given.Size() - (a.run.Spec.MaxFaults - model.MaxFaults) + 1
		}
	}
	search := hazard.NewSearch(a.Circuit, model, a.run.Nodes(), solver.CDCL).Within(ctx)
	values := make([]bool, len(q.Free))
	search.Observe(func(failure.Scenario) {
		for i, variable := range q.Free {
			values[i] = search.Chose(variable)
		}
	})
	search.Require(required)
	first := search.Any
	if q.Fewer > 0 {
		first = func(ctx context.Context) (failure.Scenario, bool, error) { return search.AtMost(ctx, q.Fewer-1) }
	}
	scenario, found, err := first(ctx)
	if found && q.Smallest {
		scenario, err = search.Least(ctx, scenario)
	}
	if err != nil || !found {
		return nil, err
	}
	return &Solution{failure.NewScenario(slices.Concat(scenario, given)...), values}, nil
}

// Run executes the scenario of a solution in the whole program.
func (a *Adversary) Run(ctx context.Context, s *Solution) (*eval.Run, error) {
	return a.run.Evaluator.Run(ctx, a.run.Spec, s.Scenario)
}

// Chosen returns the faults that the adversary has chosen for a run, without its inputs.
func (a *Adversary) Chosen(run *eval.Run) []failure.Fault {
	return slices.DeleteFunc(slices.Clone(run.Scenario), func(f failure.Fault) bool {
		return f.Kind == failure.Input || (!a.anyInputs && a.run.Scenario.Has(f))
	})
}

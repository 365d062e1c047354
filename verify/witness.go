package verify

import (
	"context"
	"math/bits"
	"math/rand/v2"
	"slices"

	"molly/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
)

// witness is the result of a query for a scenario.
type witness struct {
	scenario failure.Scenario
	found    bool
	err      error
}

// witness finds a scenario in which l holds: the first by Compare if best is set. It tries inputs
// without faults first, which usually succeeds and folds most of the circuit away.
func (o Options) witness(ctx context.Context, c *circuit.Circuit, l circuit.Lit, best bool) (w witness) {
	w.scenario, w.found = o.simpleWitness(c, l, best)
	if w.found {
		return w
	}
	specs := []failure.Spec{o.Spec}
	if quiet := withoutFaults(o.Spec); quiet != o.Spec && quiet.Inputs.HasOptional() {
		specs = slices.Insert(specs, 0, quiet)
	}
	for fewest, spec := range specs {
		q := hazard.NewSearch(c, spec, o.Nodes, o.incrementalSolver()).Within(ctx)
		q.AssumeFewest(fewest)
		q.Require(l)
		solve := q.Any
		if best {
			solve = q.Best
		}
		w.scenario, w.found, w.err = solve(ctx)
		if w.found || w.err != nil {
			break
		}
	}
	return w
}

// withoutFaults returns the failure model that has only the inputs of spec.
func withoutFaults(spec failure.Spec) failure.Spec {
	spec.EFF, spec.Crashes, spec.Restarts, spec.Skew = 0, 0, 0, 0
	return spec
}

// simpleWitness looks for a fault-free scenario in which l holds, by simulating the circuit. It tries
// the first scenarios by failure.Scenario.Compare, which have at most one input, and then, unless
// best is set, some with all inputs at random times.
func (o Options) simpleWitness(c *circuit.Circuit, l circuit.Lit, best bool) (failure.Scenario, bool) {
	inputs := o.Spec.Inputs.Until(o.Spec.EOT)
	list := []failure.Scenario{nil}
	for _, times := range inputs { // in the order of Compare
		for _, f := range times[:min(len(times), 4*circuit.LaneCount-len(list))] {
			list = append(list, failure.Scenario{f})
		}
	}
	sc, found := firstSatisfying(c, l, list)
	if found || best || len(inputs) < 2 {
		return sc, found
	}
	random := rand.New(rand.NewPCG(1, 0))
	list = nil
	for range circuit.LaneCount / 2 {
		var chosen []failure.Fault
		for _, times := range inputs {
			chosen = append(chosen, times[random.IntN(len(times))])
		}
		list = append(list, failure.NewScenario(chosen...))
	}
	return firstSatisfying(c, l, list)
}

// firstSatisfying returns the first scenario of a list in which l holds.
func firstSatisfying(c *circuit.Circuit, l circuit.Lit, list []failure.Scenario) (failure.Scenario, bool) {
	for part := range slices.Chunk(list, circuit.LaneCount) {
		lanes := circuit.NewLanes(part)
		c.Simulate(lanes)
		if lanes.Holds(l) != 0 {
			return part[bits.TrailingZeros64(lanes.Holds(l))], true
		}
	}
	return nil, false
}

// incrementalSolver returns the solver for a long series of related queries. It replaces Gini, the
// zero value, with CDCL, which keeps the consequences of assumptions between queries.
func (o Options) incrementalSolver() solver.Backend {
	if o.Solver == solver.Gini {
		return solver.CDCL
	}
	return o.Solver
}

package verify

import (
	"context"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"

	"molly/eval/circuit"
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
// best is set, some with many inputs at random times.
func (o Options) simpleWitness(c *circuit.Circuit, l circuit.Lit, best bool) (failure.Scenario, bool) {
	inputs := inputsRead(c, o.Spec)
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
	return randomWitness(c, l, inputs)
}

// randomWitness looks for a scenario in which l holds, among some that have one input of every group, or
// of about half of them. It builds only the scenario that it returns, because each can be very large.
func randomWitness(c *circuit.Circuit, l circuit.Lit, groups [][]failure.Fault) (failure.Scenario, bool) {
	each := func(visit func(input failure.Fault, scenarios uint64)) {
		random := rand.New(rand.NewPCG(1, 0))
		for _, times := range groups {
			taken := random.Uint64() | math.MaxUint32
			if len(times) == 1 {
				visit(times[0], taken)
				continue
			}
			for lane := range circuit.LaneCount {
				visit(times[random.IntN(len(times))], taken&(1<<lane))
			}
		}
	}
	lanes := circuit.NewLanes([]failure.Scenario{nil})
	each(lanes.Add)
	c.Simulate(lanes)
	if lanes.Holds(l) == 0 {
		return nil, false
	}
	first := uint64(1) << bits.TrailingZeros64(lanes.Holds(l))
	var chosen []failure.Fault
	each(func(input failure.Fault, scenarios uint64) {
		if scenarios&first != 0 {
			chosen = append(chosen, input)
		}
	})
	return failure.NewScenario(chosen...), true
}

// inputsRead is [failure.Inputs.Until] without the inputs that a circuit has no variable for.
func inputsRead(c *circuit.Circuit, spec failure.Spec) (groups [][]failure.Fault) {
	if !spec.Inputs.HasOptional() {
		return nil
	}
	read := map[failure.Fault]bool{}
	for node := 1; node < c.Len(); node++ {
		if f, isVariable := c.Fault(circuit.Lit(2 * node)); isVariable {
			read[f] = true
		}
	}
	for _, times := range spec.Inputs.Until(spec.EOT) {
		times = slices.DeleteFunc(times, func(f failure.Fault) bool { return !read[f] })
		if len(times) > 0 {
			groups = append(groups, times)
		}
	}
	return groups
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

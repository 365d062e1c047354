package support

import (
	"context"
	"errors"
	"slices"

	"molly/circuit"
	"molly/eval"
	"molly/failure"
)

// Need states after which faults a goal depends on some messages that it can otherwise do without.
type Need struct {
	// Faults are admissible further faults with which the goal holds, but not if the messages are lost too.
	// Two concrete runs have confirmed that.
	Faults []failure.Fault
	Run    *eval.Run // the run with the faults and the messages
	// Never is set if the failure model has no such faults. If neither field is set, the answer is unknown.
	Never bool
}

// maxNeedQueries limits the symbolic evaluations of one [Adversary].
const maxNeedQueries = 4

// Adversary adds admissible faults to a run that reaches a goal.
type Adversary struct {
	run     *eval.Run // nil if its faults cannot be listed
	goal    Goal
	queries int // how many more symbolic evaluations it may try
}

// NewAdversary returns the adversary of a goal whose [SmallestCut] is known.
func NewAdversary(ctx context.Context, run *eval.Run, goal Goal, cut Cut) *Adversary {
	a := &Adversary{goal: goal}
	if listed, err := withNearbyFaults(ctx, run); err == nil {
		a.run = listed
	}
	if !cut.large {
		a.queries = maxNeedQueries
	}
	return a
}

// With repeats the run with further faults. It returns nil unless they are admissible and the goal holds.
func (a *Adversary) With(ctx context.Context, faults ...failure.Fault) *eval.Run {
	if a.run == nil {
		return nil
	}
	scenario := failure.NewScenario(slices.Concat(a.run.Scenario, faults)...)
	if slices.Equal(scenario, a.run.Scenario) || scenario.Admissible(a.run.Spec, a.run.Nodes()) != nil {
		return nil
	}
	run, err := a.run.Evaluator.Run(ctx, a.run.Spec, scenario)
	if err != nil || !a.goal.Holds(run) {
		return nil
	}
	return run
}

// Need finds the fewest faults that make the goal depend on some messages. It first tries some likely
// single faults in order, which needs only concrete runs.
func (a *Adversary) Need(ctx context.Context, messages func(eval.Message) bool, likely []failure.Fault) Need {
	if a.run == nil {
		return Need{}
	}
	others := func(m eval.Message) bool { return !messages(m) }
	without, err := a.run.Restricted(ctx, others)
	if err != nil || !a.goal.Holds(without) {
		return Need{}
	}
	confirm := func(faults ...failure.Fault) Need {
		run := a.With(ctx, faults...)
		if run == nil {
			return Need{}
		}
		if restricted, err := run.Restricted(ctx, others); err != nil || a.goal.Holds(restricted) {
			return Need{}
		}
		return Need{Faults: faults, Run: run}
	}
	for _, f := range likely[:min(len(likely), maxSingleFaults)] {
		if need := confirm(f); need.Faults != nil {
			return need
		}
	}
	faults, found, err := a.solveNeed(ctx, without)
	if err != nil || !found {
		return Need{Never: err == nil}
	}
	return confirm(faults...)
}

// solveNeed searches for faults under which the run reaches the goal, and its restricted twin does not.
func (a *Adversary) solveNeed(
	ctx context.Context, without *eval.Run,
) (faults []failure.Fault, found bool, err error) {
	if admitsNoFault(a.run) {
		return nil, false, nil
	}
	if a.queries == 0 {
		return nil, false, errors.New("no queries are left")
	}
	a.queries--
	c := circuit.New()
	whole, err := a.run.UnderFaults(ctx, c, limited)
	if err != nil {
		return nil, false, err
	}
	restricted, err := without.UnderFaults(ctx, c, limited)
	if err != nil {
		return nil, false, err
	}
	depends := c.And(a.goal.function(whole, c), a.goal.function(restricted, c).Not())
	scenario, found, err := fewestFaults(ctx, a.run, c, depends)
	return slices.DeleteFunc(scenario, a.run.Scenario.Has), found, err
}

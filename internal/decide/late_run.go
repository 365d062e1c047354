package decide

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// This file examines and simplifies a run with late messages, by running variants of it.

// HasDuplicate reports whether a message of an asynchronous scenario arrives more often than it is sent.
func HasDuplicate(sc failure.Scenario) bool {
	surplus := map[string]int{}
	for _, f := range sc {
		if f.Kind == failure.Arrive {
			surplus[f.Node]++
		} else if f.Kind == failure.Lose {
			surplus[f.Node]--
		}
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(surplus)), func(n int) bool { return n > 0 })
}

func isOfNetwork(f failure.Fault) bool {
	return slices.Contains([]failure.Kind{failure.Late, failure.Lose, failure.Arrive, failure.Hold}, f.Kind)
}

// erroneousRun returns the run of an error in the program, or nil for any other error, such as a limit.
func erroneousRun(spec failure.Spec, err error) *prove.LateRun {
	wrong, inProgram := errors.AsType[*verify.ProgramError](err)
	if !inProgram || wrong.Inconclusive() {
		return nil
	}
	return &prove.LateRun{Spec: withoutInputs(spec), Scenario: wrong.Scenario, Err: wrong}
}

// failing returns a run if it has an error, or violates an invariant for good. Otherwise, and after a limit, it returns nil.
func (p Problem) failing(ctx context.Context, spec failure.Spec, faults []failure.Fault) *prove.LateRun {
	shown, fails, err := Judge(ctx, p, Run{Spec: spec, Faults: faults})
	if !fails {
		return erroneousRun(shown.Spec, err)
	}
	violated, _, err := p.judge(ctx, shown.Spec, shown.Faults)
	if violated == nil {
		return erroneousRun(shown.Spec, err)
	}
	return &prove.LateRun{Spec: shown.Spec, Scenario: failure.NewScenario(shown.Faults...), Violated: violated}
}

// needsLateMessage reports false for a run that also fails under the stated failure model, with punctual messages. Such
// a run lies beyond the caps or the bounds of the result.
func (p Problem) needsLateMessage(ctx context.Context, run *prove.LateRun, stated failure.Spec, work meter.Work) bool {
	if !slices.ContainsFunc(run.Scenario, isOfNetwork) {
		return false
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	var punctual []failure.Fault
	for _, f := range run.Scenario {
		if f.Kind == failure.Lose && !stated.NoLoss {
			f = failure.Omit(p.senderOf(f), f.Location(), f.Time)
		}
		if !isOfNetwork(f) && !slices.Contains(punctual, f) {
			punctual = append(punctual, f)
		}
	}
	stated.EOT, stated.EFF, stated.CrashUntil = run.Spec.EOT, run.Spec.EFF, run.Spec.CrashUntil
	return p.failing(ctx, stated, punctual) == nil
}

// isOnlySlow reports whether a run may only exceed the bound of a transient relation, as any delay can cause. A bound
// counts from EFF, so only a tuple that stays exceeds it under a much later EFF too.
func (p Problem) isOnlySlow(ctx context.Context, run *prove.LateRun, work meter.Work) bool {
	if run.Err != nil || len(p.Program.Transients) == 0 || !p.Program.Transients[0].Bounded {
		return false
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	later := run.Spec
	later.EFF = 2*(later.EOT+later.Delay+traitsOf(p).reach) + reactionRounds
	later.EOT = later.EFF + longestBound(p.Program) + 1
	violated, _, _ := p.judge(ctx, later, run.Scenario) // a limit leaves no evidence
	return violated == nil
}

// withFewerFaults removes the faults that a run does not need. The brief search has had little work for that.
func (p Problem) withFewerFaults(ctx context.Context, run *prove.LateRun, work meter.Work) *prove.LateRun {
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	for i := len(run.Scenario) - 1; i >= 0 && ctx.Err() == nil; i-- {
		rest := slices.Delete(slices.Clone(run.Scenario), i, i+1)
		if !slices.ContainsFunc(rest, isOfNetwork) || (HasDuplicate(rest) && !HasDuplicate(run.Scenario)) {
			continue
		}
		if smaller := p.failing(ctx, run.Spec, rest); smaller != nil && !p.isOnlySlow(ctx, smaller, work) {
			run = smaller
		}
	}
	return run
}

// withShortestDelay returns a variant of a run that delays whole links by few rounds, or else the run itself.
func (p Problem) withShortestDelay(ctx context.Context, run *prove.LateRun, work meter.Work) *prove.LateRun {
	if HasDuplicate(run.Scenario) {
		return run
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	spec, faults := p.onLinks(run)
	longest := 0
	for _, f := range failure.Scenario(faults).Of(failure.Late) {
		longest = max(longest, f.D)
	}
	try := func(delay int, faults []failure.Fault) (fails bool) {
		spec.Delay = delay
		shorter := p.failing(ctx, spec, withDelaysOf(faults, delay))
		if shorter == nil || p.isOnlySlow(ctx, shorter, work) {
			return false
		}
		run = shorter
		return true
	}
	if !run.Spec.Async {
		run.Spec.Delay = longest
	} else if !try(longest, faults) {
		return run
	}
	for passes := 0; passes+1 < run.Spec.Delay && ctx.Err() == nil; {
		if delay := (passes + run.Spec.Delay) / 2; !try(delay, faults) {
			passes = delay
		}
	}
	// Shorter delays can make rounds and faults needless.
	small, err := random.Shrink(ctx, p.Program, p.options(run.Spec), run.Scenario, random.Fit{EOT: true, EFF: true})
	if err == nil {
		spec = withoutInputs(small.Spec)
		try(run.Spec.Delay, small.Scenario)
	}
	return run
}

// onLinks replaces each fault of a single message by a delay of its link. A lost message arrives after the run.
func (p Problem) onLinks(run *prove.LateRun) (spec failure.Spec, faults []failure.Fault) {
	spec = run.Spec
	spec.Async, spec.Reliable = false, false
	for _, f := range run.Scenario {
		if f.Kind == failure.Lose || f.Kind == failure.Hold {
			f = failure.LateBy(p.senderOf(f), f.Location(), f.Time, roundsLate(run, f))
		}
		isKnown := slices.ContainsFunc(faults, func(g failure.Fault) bool {
			return g.Kind == failure.Late && f.Kind == failure.Late && g.Node == f.Node && g.To == f.To && g.Time == f.Time
		})
		if f.Kind != failure.Arrive && !isKnown {
			faults = append(faults, f)
		}
	}
	return spec, faults
}

// senderOf returns the node that sends the message of a fault.
func (p Problem) senderOf(f failure.Fault) string {
	return p.Nodes[max(slices.IndexFunc(p.Nodes, func(node string) bool {
		return strings.HasSuffix(f.Node, failure.MessageName(")", node))
	}), 0)]
}

// roundsLate returns the delay of a message that a run holds or loses.
func roundsLate(run *prove.LateRun, f failure.Fault) int {
	if f.Kind == failure.Hold {
		return f.D
	}
	for _, arrival := range run.Scenario.Of(failure.Arrive) {
		if arrival.Node == f.Node && arrival.Time > f.Time+1 {
			return arrival.Time - f.Time - 1
		}
	}
	return max(run.Spec.EOT-f.Time, 1)
}

// withDelaysOf returns a copy of some faults in which no delay is longer than the given one.
func withDelaysOf(faults []failure.Fault, delay int) []failure.Fault {
	faults = slices.Clone(faults)
	for i, f := range faults {
		if f.Kind == failure.Late {
			faults[i].D = min(f.D, delay)
		}
	}
	return faults
}

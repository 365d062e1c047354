package main

// This file chooses a fault for --lineage post if the goal holds from the start, as convergence does.

import (
	"context"
	"fmt"
	"slices"

	"molly"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/shell"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/routes"
)

// disturbanceWork limits the runs that look for such a fault.
const disturbanceWork = 2 * meter.Second

// disturb adds a fault to the flags if the lineage would show only the initial state, and reports whether it has.
// The figure then shows how the protocol restores the goal.
func (f *drawFlags) disturb(t *tool, p *molly.Program, o molly.Options) bool {
	isRefuted := conclusion.VerdictOf(f.conclusion).Counterexample != nil
	if f.faults.Given() || f.failureFree || f.counterexample || isRefuted {
		return false
	}
	ctx, cancel := meter.WithLimit(t.Context(), disturbanceWork)
	defer cancel()
	if !f.showsOnlyStart(ctx, p, o) {
		return false
	}
	var best failure.Fault
	latest := 1 // the longest recovery has the most of the protocol behind it
	for _, fault := range disturbances(f.verified) {
		if ctx.Err() != nil || (latest > 1 && fault.Kind != best.Kind) {
			break
		}
		if r := f.runGoal(ctx, p, o, fault); r != nil && holdsSince(r.run, r.goal) > latest {
			best, latest = fault, holdsSince(r.run, r.goal)
		}
	}
	if latest == 1 {
		return false
	}
	f.faults.Add(best)
	f.routes = nil
	t.Complain(fmt.Sprintf("note: post holds from the start, so the figure shows how it is restored after --%s %s; "+
		"fault flags select another run", best.Kind.Flag(), shell.Quote(best.Flag())))
	return true
}

// showsOnlyStart reports whether the goal holds in every round of the run, and has no other route.
func (f *drawFlags) showsOnlyStart(ctx context.Context, p *molly.Program, o molly.Options) bool {
	if found := f.routes; found != nil {
		first := found.Routes[0]
		return len(found.Routes) == 1 && first.Last == 0 && routes.HoldsSince(first.Run, found.Goal[0]) == 1
	}
	r := f.runGoal(ctx, p, o)
	return r != nil && holdsSince(r.run, r.goal) == 1
}

// disturbances returns one early fault of each kind at each node or link. Those of messages come last,
// because a protocol masks most of them.
func disturbances(q *molly.Question) []failure.Fault {
	type target struct {
		kind     failure.Kind
		node, to string
	}
	var list []failure.Fault
	index := map[target]int{}
	for _, fault := range q.Spec.Faults(q.Nodes) {
		key := target{fault.Kind, fault.Node, fault.To}
		i, known := index[key]
		switch {
		case !fault.Kind.IsFault():
		case !known:
			index[key] = len(list)
			list = append(list, fault)
		case list[i].Time == 1 && fault.Time == 2: // in round 1, a node has no state to lose
			list[i] = fault
		}
	}
	ofLink := func(fault failure.Fault) bool { return fault.To != "" || fault.Kind.OfMessage() }
	ofNode := func(fault failure.Fault) bool { return !ofLink(fault) }
	return slices.Concat(slices.DeleteFunc(slices.Clone(list), ofLink), slices.DeleteFunc(list, ofNode))
}

// Package idle tests whether the nodes that a larger size adds to a role take part in the protocol. If they do not, a
// pass for that size is only one for the smaller size.
package idle

import (
	"context"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/runs/random"
	"molly/internal/spec/clock"
	"molly/internal/spec/roles"
	"molly/verify"
)

const (
	usualRuns = 50
	// An idle node withholds a pass, so further runs must rule out that it is only unlucky.
	confirmingRuns = 500
	rounds         = 48 // after the last time that the spec names
	work           = meter.Second
)

// Nodes returns why the nodes that an instance adds to a role take no part in random runs, or "". role has the nodes
// before the change. The test has its own budget and ignores the end of the context, which must not give a pass.
func Nodes(ctx context.Context, role dedalus.Role, resized roles.Instance, maxFacts int) string {
	grown, err := roles.Named(resized.Source, role.Name)
	if err != nil || len(grown.Nodes) <= len(role.Nodes) {
		return ""
	}
	p, added := resized.Source.Datalog(), grown.Nodes[len(role.Nodes):]
	o := verify.Options{Spec: resized.Spec, Nodes: resized.Nodes, MaxFacts: maxFacts}
	o.Spec.EOT = min(clock.LastNamed(p)+rounds, dedalus.LargestEOT)
	o.Spec.EFF = o.Spec.EOT / 2
	ctx, cancel := meter.WithLimit(context.WithoutCancel(ctx), work)
	defer cancel()
	simulator, err := random.New(ctx, p, o, o.Spec.EOT)
	activities, why := roles.Activities{}, ""
	for runs := 1; err == nil && runs <= confirmingRuns; runs++ {
		var run random.Run
		if run, err = simulator.Next(ctx); err != nil {
			break // the earlier runs stand
		}
		activities.Add(run.Lineage)
		why = activities.Idle(role.Nodes, added, "in "+numeral.Count(runs, "random run"))
		if activities.AllSend(added) || (why == "" && runs >= usualRuns) {
			break
		}
	}
	if why == "" {
		return ""
	}
	return why + "; state facts for the role " + role.Name + ", and address it instead of single nodes"
}

package bysize

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/base/setting"
	"molly/internal/random"
	"molly/internal/spec/clock"
	"molly/internal/spec/counter"
	"molly/internal/spec/roles"
	"molly/verify"
)

// The random runs that show whether the added nodes take part.
const (
	activityRuns   = 50
	activityRounds = 48 // after the last time that the spec names
	activityWork   = meter.Second
)

// idleNodes returns why the nodes that a size adds do not test the spec, or "". A pass is hollow in that case.
func (t *Table) idleNodes(ctx context.Context, p Problem) string {
	if p.Size <= len(t.Role.Nodes) {
		return ""
	}
	role, _ := roles.Named(p.Program.Program, t.Role.Name)
	added := role.Nodes[len(t.Role.Nodes):]
	o := verify.Options{Spec: p.instance.Spec, Nodes: p.instance.Nodes, MaxFacts: p.Options.MaxFacts}
	o.Spec.EOT = min(clock.LastNamed(p.Program.Datalog())+activityRounds, dedalus.LargestEOT)
	o.Spec.EFF = o.Spec.EOT / 2
	ctx, cancel := meter.WithLimit(ctx, activityWork)
	defer cancel()
	simulator, err := random.New(ctx, p.Program.Datalog(), o, o.Spec.EOT)
	activities, why := roles.Activities{}, ""
	for runs := 1; err == nil && runs <= activityRuns; runs++ {
		var run random.Run
		if run, err = simulator.Next(ctx); err != nil {
			break // the earlier runs stand
		}
		activities.Add(run.Lineage)
		why = activities.Idle(t.Role.Nodes, added, "in "+numeral.Count(runs, "random run"))
	}
	if why == "" {
		return ""
	}
	return why + ", so this size may add nothing to the smaller ones"
}

// constantQuorum tests whether a counterexample is only due to constants that counts of nodes are compared with. It
// lets them grow like a majority, and describes the result if that is a pass. Otherwise it returns "".
func (t *Table) constantQuorum(ctx context.Context, p Problem, search Search) string {
	growth, thresholds := p.Size/2-len(t.Role.Nodes)/2, counter.Thresholds(p.Program.Datalog())
	var constants []dedalus.Constant
	var old, flags []string
	variant := *p.Program
	for _, k := range p.Program.Constants() {
		value, stated := k.Value.Number(), k.Name+"="+k.Value.String()
		couldBeQuorum := 1 <= value && value <= int64(len(t.Role.Nodes))
		if !couldBeQuorum || !slices.Contains(thresholds, stated) {
			continue
		}
		grown := dedalus.Constant{Name: k.Name, Value: datalog.Int(value + int64(growth))}
		definition := fmt.Sprint(k.Name, "=", grown.Value)
		constants, variant.Define = append(constants, grown), setting.Redefine(variant.Define, definition)
		old, flags = append(old, stated), append(flags, "-D "+definition)
	}
	if growth <= 0 || constants == nil {
		return ""
	}
	variant.Program, _ = p.Program.WithConstants(ctx, constants...)
	if variant.Program == nil {
		return ""
	}
	p.Program = &variant
	result, err := search(ctx, p, nil)
	if err != nil || (result.Verdict != Proved && result.Verdict != Certified) {
		return ""
	}
	return fmt.Sprintf("%s does not grow with the role; with %s, this size is %s",
		numeral.And(old), strings.Join(flags, " "), result.Claim.Short())
}

package explore

import (
	"context"
	"fmt"
	"slices"

	"molly/node"
	"molly/node/trace"
)

// A search replays prefixes, so its result is void if the nodes are not deterministic.
const (
	recheckInterval = 256 // executions between full re-executions
	recheckEvents   = 500 // spent on an execution that covers a new handler
)

// handler identifies a piece of node code.
type handler struct {
	node int
	kind node.Kind
	name string
}

func handlerOf(e *node.Event) handler {
	if e.Item != nil {
		return handler{e.Node, e.Kind, e.Item.Type}
	}
	return handler{e.Node, e.Kind, e.Type}
}

// collect adds the events since the last reset or replay to the coverage.
func (x *walk) collect() {
	x.coverage.Add(x.world, min(x.covered, len(x.world.Events())))
	x.covered = len(x.world.Events())
}

// recheck re-executes a sample of the executions, including each that runs a new handler.
func (x *walk) recheck(ctx context.Context) error {
	budget := 0
	if x.newHandler {
		budget = x.recheckBudget
	} else if x.resets%recheckInterval != 0 && x.resets&(x.resets-1) != 0 {
		return nil
	}
	x.newHandler = false
	return trace.CheckDeterminism(ctx, x.world, budget)
}

// sameOutputs is the inexpensive comparison that every replayed step gets.
func sameOutputs(a, b *node.Event) bool {
	sameID := func(x, y *node.Item) bool { return x.ID == y.ID }
	return slices.EqualFunc(a.Sent, b.Sent, sameID) && slices.EqualFunc(a.Set, b.Set, sameID) &&
		slices.EqualFunc(a.Gone, b.Gone, sameID) && (a.Broken == nil) == (b.Broken == nil)
}

// requireBounds requires that each named timer and each external event refers to something.
func (x *walk) requireBounds() {
	x.coverage.Require("events", x.count.Events > 0, func() string {
		return "no event is enabled after the setup: raise --fires, or add a command with --do"
	})
	for _, f := range x.space.Fires {
		if f.Type == "" {
			continue
		}
		x.coverage.RequireTimer(f.Type)
		if _, set := x.coverage.Timers[f.Type]; set && f.Node >= 0 && f.Most > 0 {
			name := x.space.System.Nodes[f.Node]
			x.coverage.Require(name+"."+f.Type, x.handlers[handler{f.Node, node.Fire, f.Type}], func() string {
				return fmt.Sprintf("timer %q never fires at %s", f.Type, name)
			})
		}
	}
	for i, a := range x.space.Externals {
		x.coverage.Require(fmt.Sprint("external ", i), x.injected.has(i), func() string {
			return fmt.Sprintf("external event %d (%v %s) is never enabled within the bounds",
				i+1, a.Kind, x.space.System.Nodes[a.Node])
		})
	}
}

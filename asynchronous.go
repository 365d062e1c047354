package molly

import (
	"context"
	"strings"

	"molly/internal/code/dedalus"
	"molly/internal/decide/doubt"
	"molly/node"
	"molly/node/trace"
)

// System returns the program as asynchronous nodes, each of which steps its own clock up to EOT. It
// fails with an *eval.RemoteRuleError if a rule spans several nodes.
func (q *Question) System(order node.Order) (*node.System, error) {
	return dedalus.System(strings.Join(q.Program.Files, " "), q.Datalog(), q.Nodes, dedalus.Options{
		Until: q.Spec.EOT, Order: order, MaxFacts: q.MaxFacts,
		Unchecked: doubt.OfSteps(q.Source().Program, q.Nodes, q.Spec.EOT).Describe(),
	})
}

// Trace converts the run of a scenario to a trace of node steps, which a debugger can open and
// branch from. It replays on [Question.System], and the node states are the same as in the run. The
// violations can differ, because nodes step one at a time and have no default invariant.
func (q *Question) Trace(ctx context.Context, sc Scenario) (*trace.Trace, error) {
	s, err := q.System(node.Any)
	if err != nil {
		return nil, err
	}
	w, err := node.Begin(s)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	if err := dedalus.Lockstep(w, q.Datalog(), q.Spec, sc); err != nil {
		return nil, err
	}
	return trace.Of(w, trace.Header{About: "under " + q.Spec.String() + ": " + sc.String()}), context.Cause(ctx)
}

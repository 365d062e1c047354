package tolerance

import (
	"context"
	"fmt"

	"molly/internal/spec/roles"
)

// idleNode returns why the nodes that a row adds do not test the spec, or "".
func (a *analysis) idleNode(ctx context.Context, row *Row) string {
	added, peers := row.Nodes[len(a.Nodes):], a.Nodes
	if len(added) == 0 || !row.Verdict.Holds() {
		return ""
	}
	if row.Roles != nil {
		role := row.Roles[0].Nodes
		peers = role[:len(role)-len(added)]
	}
	o := a.search
	o.Spec, o.Nodes = row.Spec, row.Nodes
	runs, err := newRunSet(ctx, row.program, o)
	if err != nil {
		return "the check that a new node takes part ended early: " + describeError(ctx, err)
	}
	scope := fmt.Sprint("under ", row.Spec)
	if runs.onlyFree {
		scope = "in the failure-free run"
	}
	activities := roles.Activities{}
	activities.Add(runs.lineage)
	return activities.Idle(peers, added, scope)
}

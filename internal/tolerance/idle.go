package tolerance

import (
	"context"
	"fmt"

	"molly/datalog"
	"molly/eval"
)

// activity is the most that a node does in some runs.
type activity int

const (
	inactive activity = iota
	holdsTuples
	sendsMessages
)

// idleNode returns why the nodes that a row adds do not test the spec, or "". That is so if a new node
// is inactive, or less active than every node that it joins.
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
	levels, usual, most := runs.activities(), sendsMessages, inactive
	for _, node := range peers {
		usual, most = min(usual, levels[node]), max(most, levels[node])
	}
	for _, node := range added {
		switch {
		case levels[node] == inactive && most > inactive:
			return fmt.Sprintf("the new node %s does nothing %s", node, scope)
		case levels[node] < usual:
			return fmt.Sprintf("the new node %s sends no message %s, unlike the others", node, scope)
		}
	}
	return ""
}

// activities returns an upper bound on the activity of each node.
func (r *runSet) activities() map[string]activity {
	p, levels := r.lineage.Program(), map[string]activity{}
	for f := range eval.FactID(r.lineage.Facts()) {
		id := r.lineage.Relation(f)
		observer := id == p.Pre || id == p.Post || p.Relations[id].Ghost
		if !observer && !p.BuiltIn(id) && p.Relations[id].For == "" {
			levels[r.lineage.Args(f)[0].Text()] = holdsTuples
		}
	}
	for id := range eval.FiringID(r.lineage.Firings()) {
		if p.Rule(r.lineage.Firing(id).Rule).Timing == datalog.Asynchronous {
			levels[r.lineage.Sender(id).Text()] = sendsMessages
		}
	}
	return levels
}

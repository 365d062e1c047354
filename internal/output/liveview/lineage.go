package liveview

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
	"molly/viz"
)

// Lineage explains a lost value: how it spread, and which faults kept it from the other nodes.
func Lineage(t *live.Trace) (viz.Graph, error) {
	v, inputs := t.Violation, live.ByID(t.Inputs)
	if v == nil || v.Kind != check.LostValue || len(v.Inputs) != 1 || inputs[v.Inputs[0]] == nil {
		return viz.Graph{}, errors.New("only a lost-value violation has a lineage diagram")
	}
	origin := inputs[v.Inputs[0]]
	id := origin.ID
	if origin.Op != nil { // it may repeat the value of an earlier operation
		taints := workload.Taints(origin.Op.Value)
		if len(taints) == 0 {
			return viz.Graph{}, fmt.Errorf("the lost value %s is too common to recognize in messages; "+
				"molly live uses only distinctive values", origin.Op.Value)
		}
		id = taints[0]
	}
	value := workload.Value(id)
	carries := func(e live.Event) bool { return slices.Contains(workload.Taints(e.Body), id) }
	g := viz.Graph{Title: v.Summary(), Places: places(t)}
	add := func(n viz.GraphNode, children ...int) int {
		n.Title, n.Children = n.Label, children
		g.Nodes = append(g.Nodes, n)
		return len(g.Nodes) - 1
	}

	first := map[string]live.Event{t.Config.Name(origin.Node): {}} // by node: the send that informed it
	drops := map[string][]live.Event{}
	for _, e := range t.Events {
		send := t.Events[e.Ref]
		_, informed := first[e.Node]
		_, traced := first[send.Node]
		sameSender := func(d live.Event) bool { return t.Events[d.Ref].Node == send.Node }
		switch {
		case !traced || !carries(send):
		case e.Kind == live.Deliver && !informed:
			first[e.Node] = send
		case e.Kind == live.Drop && !slices.ContainsFunc(drops[e.Node], sameSender):
			drops[e.Node] = append(drops[e.Node], e)
		}
	}
	message := func(send live.Event) viz.GraphNode {
		label := fmt.Sprintf("%s %s → %s", cmp.Or(send.Text, "message"), send.Node, send.To)
		return viz.GraphNode{Kind: viz.Sent, Label: label, Place: send.Node}
	}
	goals := map[string]int{}
	var received func(node string) int
	received = func(node string) int {
		if _, ok := goals[node]; !ok {
			goal := viz.GraphNode{Label: fmt.Sprintf("%s received %d", node, value), Place: node}
			if send := first[node]; send.Node != "" {
				goals[node] = add(goal, add(message(send), received(send.Node)))
			} else {
				goal.Label, goal.Given = origin.Describe(t.Config), true
				goals[node] = add(goal)
			}
		}
		return goals[node]
	}
	for _, node := range t.WitnessNodes() {
		var reasons []int
		for _, drop := range drops[node] {
			lost := message(t.Events[drop.Ref])
			lost.Absent, lost.Cut, lost.Faults = true, true, []string{node + " is down"}
			if fault := inputs[drop.Input]; fault != nil {
				lost.Faults[0] = fault.Describe(t.Config)
			}
			lost.Label += ": " + lost.Faults[0]
			reasons = append(reasons, add(lost, received(lost.Place)))
		}
		if _, informed := first[node]; informed {
			forgot := viz.GraphNode{Kind: viz.Rule, Label: "not retained", Place: node, Absent: true}
			reasons = append(reasons, add(forgot, received(node)))
		} else if reasons == nil {
			reasons = []int{add(viz.GraphNode{Kind: viz.Leaf, Label: "no message observed", Place: node})}
		}
		goal := viz.GraphNode{Label: fmt.Sprintf("%s has %d", node, value), Place: node, Absent: true}
		g.Roots = append(g.Roots, add(goal, reasons...))
	}
	for _, in := range t.Inputs {
		if in.Op == nil {
			g.Faults = append(g.Faults, viz.Fault{Text: in.Describe(t.Config)})
		}
	}
	return g, nil
}

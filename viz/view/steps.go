package view

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/facts"
	"molly/provenance"
	"molly/viz"
)

// pending is a goal whose children have not been added yet.
type pending struct {
	id      provenance.NodeID
	lacking bool // it is a required tuple that is absent, or a missing premise of one
}

// derivations adds a goal's successful or failed derivations, and returns the new goals.
func (f *graphBuilder) derivations(p pending) []pending {
	goal := f.number[p.id]
	var fresh []pending
	possible := slices.ContainsFunc(f.graph.Node(p.id).Children, func(c provenance.NodeID) bool { return f.graph.Node(c).Possible })
	for _, c := range f.graph.Node(p.id).Children {
		n := f.graph.Node(c)
		switch n.Kind {
		case provenance.Given:
			f.out.Nodes[goal].Given = true
			f.addFaults(goal, n)
		case provenance.Crashed:
			f.out.Nodes[goal].Crash = n.Fault.Kind == failure.Crash
			f.addFaults(goal, n)
		case provenance.NoRule: // an absent goal without children already shows this
		case provenance.Missing: // a tuple of a pattern
			fresh = append(fresh, f.premise(goal, c, p.lacking)...)
		case provenance.Blocked, provenance.Regrouped:
			if possible && !n.Possible {
				continue // no scenario would help
			}
			fresh = append(fresh, f.step(goal, p.id, c, p.lacking)...)
		case provenance.Fired, provenance.Grouped:
			fresh = append(fresh, f.step(goal, p.id, c, false)...)
		default:
			f.leaf(goal, c)
		}
	}
	return fresh
}

// premise links a goal below a step.
func (f *graphBuilder) premise(parent int, id provenance.NodeID, lacking bool) []pending {
	n := f.graph.Node(id)
	k, fresh := f.goal(id, lacking && n.Kind == provenance.Missing)
	if n.Relation == f.graph.Program.Crash || n.Relation == f.graph.Program.Outage { // timeless, so it is drawn at the time of its reader
		f.out.Nodes[k].Time = max(f.out.Nodes[k].Time, f.out.Nodes[parent].Time)
	}
	f.link(parent, k)
	if !fresh {
		return nil
	}
	return []pending{{id, lacking && n.Kind == provenance.Missing}}
}

// step adds a rule, or a message, below a goal or an aggregate.
func (f *graphBuilder) step(parent int, goal, id provenance.NodeID, lacking bool) []pending {
	n := f.graph.Node(id)
	rule := f.graph.Program.Rule(n.Rule)
	absent := n.Kind == provenance.Blocked || n.Kind == provenance.Regrouped
	head := f.relation(rule.Head.Relation)
	if f.titles[n.Rule] == "" {
		f.titles[n.Rule] = strings.TrimSpace(f.graph.Program.SourceRule(rule) + "  " + rule.Pos.Short())
	}
	node := viz.GraphNode{Kind: viz.Rule, Label: f.name(head), Relation: head, Time: n.Time, Absent: absent, Title: f.titles[n.Rule]}
	if at, ok := f.location(rule, n.Vars); ok {
		node.Place = at
	}
	node.Alike = strconv.Itoa(n.Rule) + " " + node.Place
	switch rule.Timing {
	case datalog.Inductive:
		node.Label += "@next"
		if n.Rule >= len(f.graph.Program.Rules) {
			node.Label = "on stable storage"
		}
		node.Keeps = f.keeps(goal, n)
	case datalog.Asynchronous:
		if n.Kind != provenance.Grouped && n.Kind != provenance.Regrouped {
			node.Kind = viz.Sent
			node.Label = f.linkLabel(node.Place, f.graph.Node(goal))
			node.Alike += " " + node.Label
			node.Title = fmt.Sprintf("%s %s@%d\n%s", f.name(head), node.Label, n.Time, node.Title)
		}
	}
	k := f.add(id, node)
	f.link(parent, k)
	var fresh []pending
	for _, c := range n.Children {
		switch below := f.graph.Node(c); below.Kind {
		case provenance.Arrived:
			f.arrived(k, below)
		case provenance.Lost:
			f.out.Nodes[k].Cut = len(n.Children) == 1 // otherwise it was never sent
			f.addFaults(k, below)
		case provenance.OtherTime:
			f.out.Nodes[k].Cut = len(n.Children) == 1 && len(below.Faults()) > 0
			f.arrived(k, below)
		case provenance.Down:
			f.out.Nodes[k].Cut = absent && len(n.Children) == 1
			f.addFaults(k, below)
		case provenance.Holds:
			if !facts.ReadsOnlyAsStamp(f.graph.Program, rule, below.Relation) {
				fresh = append(fresh, f.premise(k, c, lacking)...)
			}
		case provenance.Missing:
			fresh = append(fresh, f.premise(k, c, lacking)...)
		case provenance.Fired, provenance.Blocked:
			fresh = append(fresh, f.step(k, goal, c, lacking)...)
		default:
			f.leaf(k, c)
		}
	}
	return fresh
}

// location returns the node at which a rule fires.
func (f *graphBuilder) location(rule *datalog.Rule, vars []datalog.Value) (string, bool) {
	if rule.Location == nil || vars == nil {
		return "", false
	}
	v, ok := eval.Compute(*rule.Location, vars)
	if !ok || !isNode(f.nodes, v) {
		return "", false
	}
	return v.Text(), true
}

// linkLabel labels a message with its sender and receiver.
func (f *graphBuilder) linkLabel(from string, goal *provenance.Node) string {
	to := "_"
	if len(goal.Args) > 0 && goal.Args[0].Type() != datalog.Unknown {
		to = f.value(goal.Args[0])
		if isNode(f.nodes, goal.Args[0]) {
			to = f.name(goal.Args[0].Text())
		}
	}
	if from == "" {
		from = "_"
	}
	return f.name(from) + " → " + to
}

// keeps reports whether a step only persists its goal from the previous round, possibly on stable
// storage.
func (f *graphBuilder) keeps(goal provenance.NodeID, step *provenance.Node) bool {
	held := len(step.Children) == 2 && f.graph.Node(step.Children[1]).Kind == provenance.Down
	if len(step.Children) != 1 && !held {
		return false
	}
	now, before := f.graph.Node(goal), f.graph.Node(step.Children[0])
	return before.IsGoal() && before.Relation == now.Relation && slices.Equal(before.Args, now.Args)
}

// leaf adds a reason that has no premises.
func (f *graphBuilder) leaf(parent int, id provenance.NodeID) {
	n := f.graph.Node(id)
	label := f.notation(n.Text)
	title := label
	switch n.Kind {
	case provenance.NoNode:
		label = f.value(n.From) + " → " + f.value(n.To)
		title = label + ": endpoint is not a node"
	case provenance.Stated:
		label = f.absentLabel(n.Fact)
		title = label + ": the program states it for that time"
	case provenance.NotYet:
		label = f.absentLabel(n.Fact)
		title = label + ": only at that time"
	case provenance.Unchosen:
		label = f.absentLabel(n.Fact)
		title = label + ": input not supplied"
	case provenance.Down:
		label = f.name(n.From.Text()) + " is down"
		title = label + "\n" + f.fault(n.Fault)
	case provenance.Up:
		label = f.name(n.From.Text()) + " is not down"
		title = label + ": stable storage does not apply"
	case provenance.False:
		title += ": false"
	case provenance.Undefined:
		title += ": undefined"
	case provenance.Unmatched:
		title += ": nothing matches"
	case provenance.Cut:
		label, title = "…", "truncated"
	}
	k := f.add(id, viz.GraphNode{Kind: viz.Leaf, Label: label, Title: title, Time: f.out.Nodes[parent].Time, Absent: true})
	if n.Kind == provenance.Down {
		f.out.Nodes[k].Cut, f.out.Nodes[k].Faults = true, []string{f.fault(n.Fault)}
	}
	f.link(parent, k)
}

// addFaults adds the faults of a provenance node to a graph node.
func (f *graphBuilder) addFaults(k int, about *provenance.Node) {
	n := &f.out.Nodes[k]
	for _, fault := range about.Faults() {
		n.Title += "\n" + f.fault(fault)
		n.Faults = append(n.Faults, f.fault(fault))
	}
}

// arrived adds the arrival time to a message that does not arrive in the next round.
func (f *graphBuilder) arrived(k int, message *provenance.Node) {
	n := &f.out.Nodes[k]
	late := message.Kind == provenance.OtherTime || len(message.Faults()) > 0
	switch {
	case !late:
		return
	case message.Fault.Kind == failure.Twice:
		n.Label += fmt.Sprintf(", arrives again at %d", message.At)
	default:
		n.Label += fmt.Sprintf(", arrives at %d", message.At)
	}
	n.Alike += n.Label
	n.Late = !n.Absent && len(message.Faults()) > 0
	f.addFaults(k, message)
}

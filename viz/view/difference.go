package view

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/provenance"
	"molly/viz"
)

// compare marks the goals whose truth differs in another run. It also marks the frontier: each
// changed goal that has a derivation without changed premises, and those premises.
func (f *graphBuilder) compare(run *eval.Run) {
	changed := make([]bool, len(f.out.Nodes)) // goals
	for i := range f.out.Nodes {
		if p := f.graph.Node(f.source[i]); p.IsGoal() {
			holds := len(p.Goal.Matches(run)) > 0
			changed[i] = holds != (p.Kind == provenance.Holds)
		}
	}
	for i := range f.out.Nodes {
		n := &f.out.Nodes[i]
		switch {
		case changed[i]:
			n.Absent, n.Cut = !n.Absent, true
			f.label(n, f.graph.Node(f.source[i]).Fact)
		case n.Kind == viz.Rule, n.Kind == viz.Sent:
			intact := !slices.ContainsFunc(f.below(i), func(c int) bool { return changed[c] })
			lost := f.lostIn(run, i)
			n.Absent = n.Absent || !intact || lost != nil
			if lost != nil && intact {
				n.Cut = true
				n.Title += "\n" + strings.Join(lost, "\n")
				n.Faults = lost
			}
		}
	}
	for i := range f.out.Nodes {
		if !changed[i] {
			continue
		}
		n := &f.out.Nodes[i]
		n.Frontier = len(n.Children) == 0
		for _, w := range n.Children {
			below := f.below(w)
			if slices.ContainsFunc(below, func(c int) bool { return changed[c] }) {
				continue
			}
			n.Frontier = true
			for _, c := range below {
				f.out.Nodes[c].Frontier = true
			}
		}
	}
}

// below lists the goals that a step depends on.
func (f *graphBuilder) below(step int) []int {
	var list []int
	for _, c := range f.out.Nodes[step].Children {
		switch f.out.Nodes[c].Kind {
		case viz.Goal:
			list = append(list, c)
		case viz.Rule, viz.Sent: // a binding of an aggregate
			list = append(list, f.below(c)...)
		}
	}
	return list
}

// lostIn lists the faults of another run that prevent a step: those that keep its message from
// arriving at the same time, or the outage of its node.
func (f *graphBuilder) lostIn(run *eval.Run, step int) (faults []string) {
	p := f.graph.Node(f.source[step])
	for _, c := range p.Children {
		n := f.graph.Node(c)
		if n.Kind != provenance.Arrived || !isNode(f.nodes, n.From) || !isNode(f.nodes, n.To) {
			continue
		}
		list := run.DeliveriesOf(n.From, datalog.Fact{Relation: n.Relation, Args: n.Args, Time: n.Time})
		if slices.ContainsFunc(list, func(d failure.Delivery) bool { return d.Arrived() && d.Time == n.At }) {
			continue
		}
		for _, fault := range list[0].Faults() {
			faults = append(faults, f.fault(fault))
		}
	}
	if faults == nil && p.Kind == provenance.Fired {
		if fault, down := f.downIn(run, step, p); down {
			faults = append(faults, f.fault(fault))
		}
	}
	return faults
}

// downIn returns the outage that prevents a firing in another run: its node is down then or, for a
// volatile @next tuple, in the next round.
func (f *graphBuilder) downIn(run *eval.Run, step int, p *provenance.Node) (failure.Fault, bool) {
	rule := f.graph.Program.Rule(p.Rule)
	if (rule.Timing == datalog.Deductive && eval.Observed(f.graph.Program)[rule.Head.Relation]) || f.graph.Program.GhostRule(rule) {
		return failure.Fault{}, false
	}
	place := f.out.Nodes[step].Place
	fault, down := run.Scenario.OutageAt(place, p.Time)
	if !down && rule.Timing == datalog.Inductive && !slices.Contains(f.graph.Program.Stable, rule.Head.Relation) {
		fault, down = run.Scenario.OutageAt(place, p.Time+1)
	}
	return fault, down
}

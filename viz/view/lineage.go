package view

import (
	"molly/eval"
	"molly/provenance"
	"molly/viz"
	"molly/viz/lineage"
)

// Lineage converts an explanation of a run to a drawable graph. It omits the reasons for absences
// that involve no message or fault.
func Lineage(title string, run *eval.Run, graph *provenance.Graph) viz.Graph {
	return words{}.lineage(title, run, graph)
}

func (w words) lineage(title string, run *eval.Run, graph *provenance.Graph) viz.Graph {
	f := w.newGraphBuilder(title, run, graph)
	f.fill()
	f.prune()
	f.out.Faults = w.faultsOf(run.Scenario)
	for i := range f.out.Nodes {
		f.out.Nodes[i].Cut = f.out.Nodes[i].Cut && f.out.Faults != nil // otherwise it is merely absent
	}
	return f.out
}

// LineageWithin returns the whole [Lineage] and the graph to show first. If the whole graph exceeds
// the given number of boxes, that is one sufficient reason.
func LineageWithin(boxes int, title string, run *eval.Run, graph *provenance.Graph) (shown, whole viz.Graph) {
	return words{}.lineageWithin(boxes, title, run, graph)
}

func (w words) lineageWithin(boxes int, title string, run *eval.Run, graph *provenance.Graph) (shown, whole viz.Graph) {
	whole = w.lineage(title, run, graph)
	if boxes == 0 || lineage.Fits(whole, boxes) {
		return whole, whole
	}
	return w.lineage(title, run, graph.Reason()), whole
}

// Difference converts an explanation of the failure-free run to a drawable graph, and marks the
// parts that another run loses. It keeps all derivations, because no single one need include every
// loss.
func Difference(title string, run *eval.Run, before *provenance.Graph) viz.Graph {
	return words{}.difference(title, run, before)
}

func (w words) difference(title string, run *eval.Run, before *provenance.Graph) viz.Graph {
	f := w.newGraphBuilder(title, run, before)
	f.fill()
	f.compare(run)
	f.out.Faults = w.faultsOf(run.Scenario)
	return f.out
}

// fill adds the explanation's nodes breadth-first from its roots.
func (f *graphBuilder) fill() {
	var queue []pending
	for _, r := range f.graph.Roots {
		lacking := f.graph.Node(r).Kind == provenance.Missing
		if n, fresh := f.goal(r, lacking); fresh {
			queue = append(queue, pending{r, lacking})
			f.out.Roots = append(f.out.Roots, n)
		}
	}
	for i := 0; i < len(queue); i++ {
		queue = append(queue, f.derivations(queue[i])...)
	}
}

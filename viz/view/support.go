package view

import (
	"context"
	"maps"
	"slices"

	"molly/eval"
	"molly/failure"
	"molly/internal/explain/support"
	"molly/provenance"
)

// lineageOfSupports explains some goals. A message that they need can be missing from the lineage of
// one run, if it only raises a minimum or ends a negated view. The runs without it show its part.
func lineageOfSupports(
	ctx context.Context, run *eval.Run, supports []support.Support, goals []provenance.Goal,
) (*provenance.Graph, error) {
	g, err := provenance.Explain(ctx, run, nil, goals...)
	if err != nil || !slices.ContainsFunc(supports, func(s support.Support) bool { return omitsPart(g, s) }) {
		return g, err
	}
	space, err := support.Space(ctx, run)
	if err != nil { // above the size limit, the lineage of the run has to do
		return g, context.Cause(ctx)
	}
	return provenance.Explain(ctx, run, space, goals...)
}

// omitsPart reports whether a lineage derives its roots from a support without one of its transmissions.
func omitsPart(g *provenance.Graph, s support.Support) bool {
	nodes, derived := proofOf(g, s)
	used := map[failure.Fault]bool{}
	for id := range nodes {
		if n := g.Node(id); n.Kind == provenance.Arrived {
			used[transmissionOf(n)] = true
		}
	}
	return derived && slices.ContainsFunc(s, func(sent failure.Fault) bool { return !used[sent] })
}

// proof selects a derivation in a lineage that uses only the messages of a support.
type proof struct {
	graph   *provenance.Graph
	support support.Support
	nodes   map[provenance.NodeID]bool
	// premises has the chosen children of each node that the support derives.
	premises map[provenance.NodeID][]provenance.NodeID
}

// proofOf returns the nodes of a lineage that a support highlights, and whether they derive its roots. They
// may not, because the goal can hold in another way once the other messages are lost.
func proofOf(g *provenance.Graph, s support.Support) (nodes map[provenance.NodeID]bool, derived bool) {
	p := &proof{g, s, map[provenance.NodeID]bool{}, map[provenance.NodeID][]provenance.NodeID{}}
	for known := -1; known != len(p.premises); { // a cycle can hide a derivation from one pass
		known = len(p.premises)
		seen := map[provenance.NodeID]bool{}
		for _, root := range g.Roots {
			p.derive(root, seen)
		}
	}
	for _, root := range g.Roots {
		p.mark(root)
	}
	for _, sent := range s {
		p.reach(sent)
	}
	return p.nodes, !slices.ContainsFunc(g.Roots, func(root provenance.NodeID) bool {
		_, derived := p.premises[root]
		return !derived
	})
}

func transmissionOf(n *provenance.Node) failure.Fault {
	return failure.Omit(n.From.Text(), n.To.Text(), n.Time)
}

// derive reports whether the support derives a node. An aggregate takes the bindings that remain.
func (p *proof) derive(id provenance.NodeID, seen map[provenance.NodeID]bool) bool {
	if _, derived := p.premises[id]; derived || seen[id] {
		return derived
	}
	seen[id] = true
	n := p.graph.Node(id)
	chosen := slices.DeleteFunc(slices.Clone(n.Children), func(c provenance.NodeID) bool {
		return !p.derive(c, seen)
	})
	derived := true
	switch n.Kind {
	case provenance.Arrived:
		derived = n.From == n.To || slices.Contains(p.support, transmissionOf(n))
	case provenance.Holds:
		derived, chosen = len(chosen) > 0 || len(n.Children) == 0, chosen[:min(len(chosen), 1)]
	case provenance.Fired:
		derived = len(chosen) == len(n.Children)
	case provenance.Grouped:
		derived = len(chosen) > 0
	default:
		chosen = nil
	}
	if derived {
		p.premises[id] = chosen
	}
	return derived
}

func (p *proof) mark(id provenance.NodeID) {
	if !p.nodes[id] {
		p.nodes[id] = true
		for _, c := range p.premises[id] {
			p.mark(c)
		}
	}
}

// markObstacles adds the tuples of the support that keep a missing tuple from holding.
func (p *proof) markObstacles(id provenance.NodeID) {
	for _, attempt := range p.graph.Node(id).Children {
		for _, c := range p.graph.Node(attempt).Children {
			_, derived := p.premises[c]
			if derived && p.graph.Node(id).Kind == provenance.Missing && p.graph.Node(c).Kind == provenance.Holds {
				p.mark(attempt)
				p.mark(c)
			}
		}
	}
}

// reach adds the shortest path to a transmission that only matters through a negation, as a vote does
// in "no vote is missing".
func (p *proof) reach(sent failure.Fault) {
	work := slices.Sorted(maps.Keys(p.nodes))
	parent := map[provenance.NodeID]provenance.NodeID{}
	for ; len(work) > 0; work = work[1:] {
		id := work[0]
		if n := p.graph.Node(id); n.Kind == provenance.Arrived && transmissionOf(n) == sent {
			for ; !p.nodes[id]; id = parent[id] {
				p.mark(id)
				p.markObstacles(parent[id])
			}
			return
		}
		for _, c := range p.graph.Node(id).Children {
			_, derived := p.premises[c]
			if _, seen := parent[c]; !seen && !p.nodes[c] && derived {
				parent[c] = id
				work = append(work, c)
			}
		}
	}
}

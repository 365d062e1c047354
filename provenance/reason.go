package provenance

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/room"
)

// Reason returns a subgraph that is one sufficient explanation of the roots. A Holds node keeps
// its cheapest derivation, and a Blocked node its cheapest failing premise. Derivations that are
// impossible in every admissible scenario are dropped if possible ones exist.
//
// If the graph was built with an [eval.Space], the leaves form a conjunction of fault literals
// that is true in the run and implies the roots: an implicant of their circuits. For a minimal
// counterexample the result thus mentions every fault, because an unmentioned one could be removed
// without ending the violation.
//
// This is a least-cost derivation in an AND-OR graph (Knuth, "A generalization of Dijkstra's
// algorithm", 1977), and a goal's cost approximates its number of lines. Costs are computed per
// strongly connected component, in linear time except within components. There, Holds goals (a
// least fixpoint) use Bellman-Ford relaxation, and Missing goals (a greatest fixpoint) block each
// other if nothing else blocks them.
func (g *Graph) Reason() *Graph { return g.reason().out }

// InReason lists the nodes that [Graph.Reason] keeps, sorted.
func (g *Graph) InReason() []NodeID { return slices.Sorted(maps.Keys(g.reason().number)) }

func (g *Graph) reason() *extraction {
	c := &chooser{
		graph: g, cost: slices.Repeat([]float64{math.Inf(1)}, len(g.Nodes)),
		kept: make([][]NodeID, len(g.Nodes)), component: make([]int, len(g.Nodes)),
	}
	datalog.Components(len(g.Nodes), func(v int, yield func(int)) {
		for _, ch := range g.Nodes[v].Children {
			yield(int(ch))
		}
	}, c.settle)
	return c.extract()
}

// Costs of an explanation. Persisting a tuple for one round needs no line.
const (
	lineCost = 1
	keepCost = 1.0 / 64
	maxCost  = 1e200 // caps costs so that their sums stay finite
)

// chooser selects the children that [Graph.Reason] keeps for each node.
type chooser struct {
	graph     *Graph
	cost      []float64  // by node: the cost of its cheapest explanation; infinite until known
	kept      [][]NodeID // by node: the selected children, in their original order
	component []int      // by node: its strongly connected component, from 1; 0 until processed
	settled   int        // number of components processed
}

// settle computes the explanation costs in a strongly connected component, given those below it.
func (c *chooser) settle(members []int) {
	c.settled++
	for _, m := range members {
		c.component[m] = c.settled
	}
	if len(members) == 1 {
		c.update(NodeID(members[0]))
		return
	}
	if slices.ContainsFunc(members, func(m int) bool { return c.graph.Nodes[m].Kind == Missing }) {
		c.settleMissing(members)
		return
	}
	for changed := true; changed; {
		changed = false
		for _, m := range members {
			changed = c.update(NodeID(m)) || changed
		}
	}
}

// settleMissing handles a cycle of Missing goals. A Blocked node prefers a premise outside the
// component; otherwise one inside suffices.
func (c *chooser) settleMissing(members []int) {
	for _, m := range members { // only nodes outside the component have a cost yet
		if n := c.graph.Node(NodeID(m)); n.Kind == Blocked && !c.update(NodeID(m)) {
			for _, ch := range n.Children {
				if c.component[ch] == c.settled {
					c.kept[m] = []NodeID{ch}
					break
				}
			}
		}
	}
	for _, m := range members {
		if c.kept[m] == nil {
			c.kept[m] = c.children(c.graph.Node(NodeID(m)))
		}
	}
	sum := 0.0
	for _, m := range members {
		sum += c.own(c.graph.Node(NodeID(m)))
		for _, ch := range c.kept[m] {
			if c.component[ch] != c.settled {
				sum += c.cost[ch]
			}
		}
	}
	for _, m := range members {
		c.cost[m] = min(sum, maxCost)
	}
}

// update recomputes a node's cost and kept children, and reports whether the cost fell.
func (c *chooser) update(id NodeID) bool {
	n := c.graph.Node(id)
	cost, kept := c.own(n), c.children(n)
	for _, ch := range kept {
		cost += c.cost[ch]
	}
	if math.IsInf(cost, 1) || min(cost, maxCost) >= c.cost[id] {
		return false
	}
	c.cost[id], c.kept[id] = min(cost, maxCost), kept
	return true
}

// children returns the children that a node keeps at the current costs.
func (c *chooser) children(n *Node) []NodeID {
	switch n.Kind {
	case Holds:
		return c.cheapest(n.Children)
	case Blocked:
		return c.cheapest(c.obstacles(n))
	case Missing:
		return c.possible(n)
	case Regrouped:
		if c.graph.Node(n.Children[0]).Kind == Holds { // the group has another value
			return n.Children[:1]
		}
	}
	return n.Children
}

// own is the cost of a node without its children.
func (c *chooser) own(n *Node) float64 {
	if (n.Kind == Fired || n.Kind == Blocked) && len(n.Children) == 1 {
		if r := c.graph.Program.Rule(n.Rule); r.Timing == datalog.Inductive && len(r.Body) == 1 {
			return keepCost
		}
	}
	if n.IsGoal() {
		return keepCost // a goal shares a line with its derivation
	}
	return lineCost
}

func (c *chooser) cheapest(children []NodeID) []NodeID {
	if len(children) == 0 {
		return nil
	}
	byCost := func(x, y NodeID) int { return cmp.Compare(c.cost[x], c.cost[y]) }
	return []NodeID{slices.MinFunc(children, byCost)}
}

// obstacles returns the premises that can explain a Blocked node. A message loss does not count if
// the message was never sent.
func (c *chooser) obstacles(n *Node) []NodeID {
	return c.prefer(n.Children, func(ch *Node) bool { return ch.Kind != Lost && ch.Kind != OtherTime })
}

// possible returns the derivations of a Missing goal that some admissible scenario has, or all if
// there are none, as for a crash or an outage.
func (c *chooser) possible(n *Node) []NodeID {
	if !n.Possible {
		return n.Children
	}
	return c.prefer(n.Children, func(ch *Node) bool { return ch.Possible })
}

// prefer returns the children that satisfy a test, or all children if none does.
func (c *chooser) prefer(children []NodeID, test func(*Node) bool) []NodeID {
	list := slices.DeleteFunc(slices.Clone(children), func(ch NodeID) bool { return !test(c.graph.Node(ch)) })
	if len(list) == 0 {
		return children
	}
	return list
}

// extract builds the graph of the kept nodes.
func (c *chooser) extract() *extraction {
	g := c.graph
	out := &Graph{Program: g.Program, Spec: g.Spec, Scenario: g.Scenario, Space: g.Space}
	x := &extraction{chooser: c, out: out, number: map[NodeID]NodeID{}, wanted: map[NodeID][]NodeID{}, edges: map[[2]NodeID]bool{}}
	for _, r := range g.Roots {
		out.Roots = append(out.Roots, x.want(r, c.kept[r]))
	}
	for i := 0; i < len(x.queue); i++ {
		x.follow(x.queue[i])
	}
	for old, id := range x.number {
		out.Nodes[id].Children = nil
		for _, ch := range x.wanted[old] {
			out.Nodes[id].Children = append(out.Nodes[id].Children, x.number[ch])
		}
	}
	return x
}

// extraction copies nodes with their selected children.
type extraction struct {
	*chooser
	out    *Graph
	number map[NodeID]NodeID   // old ID to new ID
	wanted map[NodeID][]NodeID // the selected children, by old ID
	edges  map[[2]NodeID]bool  // the pairs of a node and a child in wanted
	queue  []NodeID
}

// want copies a node to the output graph, once, and adds children to those that the copy keeps.
func (x *extraction) want(id NodeID, children []NodeID) NodeID {
	have, known := x.wanted[id]
	more := have
	for _, ch := range children {
		if edge := [2]NodeID{id, ch}; !x.edges[edge] {
			x.edges[edge] = true
			more = append(more, ch)
		}
	}
	if !known {
		x.number[id] = NodeID(len(x.out.Nodes))
		x.out.Nodes = append(room.For(x.out.Nodes, 1), *x.graph.Node(id))
	}
	if !known || len(more) > len(have) {
		x.wanted[id] = more
		x.queue = append(x.queue, id)
	}
	return x.number[id]
}

// follow copies the children selected for a node. Below a Regrouped node, the goal for the
// aggregate's actual value keeps its derivation by that aggregate, even if it has others.
func (x *extraction) follow(id NodeID) {
	n := x.graph.Node(id)
	for _, ch := range x.wanted[id] {
		if n.Kind == Regrouped && x.graph.Node(ch).Kind == Holds {
			x.want(ch, x.grouped(ch, n))
		} else {
			x.want(ch, x.kept[ch])
		}
	}
}

// grouped returns the Grouped child of goal that has the rule and time of the Regrouped node n.
func (x *extraction) grouped(goal NodeID, n *Node) []NodeID {
	for _, ch := range x.graph.Node(goal).Children {
		if w := x.graph.Node(ch); w.Kind == Grouped && w.Rule == n.Rule && w.Time == n.Time {
			return []NodeID{ch}
		}
	}
	panic("provenance: a group has a value instead that it does not have")
}

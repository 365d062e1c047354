// Package counter finds the rules that make integers grow, such as terms, ballots and log indexes.
//
// Values flow between columns through the variables of rules, and can grow without end only on a cycle of
// that graph. Most increments on such cycles merely follow a counter, as a follower's next index follows the
// leader's log. So of the increments in one strongly connected component, the counters are those that read their
// own result back most directly: through the fewest messages, and then the fewest rules.
package counter

import (
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/clause"
)

// Counter is a rule that increases a variable.
type Counter struct {
	Rule     *datalog.Rule
	Variable datalog.VarID
	Result   datalog.Term // the increased value
	Column   int          // of the head, which gets that value
}

// Limit returns the comparison of the rule that keeps the variable below a constant, or nil.
func (c Counter) Limit() *datalog.Literal {
	variable := datalog.Term{Kind: datalog.Variable, Var: c.Variable}
	for i, l := range c.Rule.Body {
		lower, upper, ordered := sides(l)
		if ordered && lower == variable && upper.Kind == datalog.Constant {
			return &c.Rule.Body[i]
		}
	}
	return nil
}

// sides returns the smaller and the larger term of a literal, if it orders two.
func sides(l datalog.Literal) (lower, upper datalog.Term, ordered bool) {
	ordered = l.Kind == datalog.Comparison && l.Op != datalog.Equal && l.Op != datalog.NotEqual
	if l.Op == datalog.Greater || l.Op == datalog.GreaterEqual {
		return l.Right, l.Left, ordered
	}
	return l.Left, l.Right, ordered
}

// messageCost is the length of an edge through a message. That through another written rule is 1.
const messageCost = 1000

// edge is a flow from a column of a premise to a column of the head.
type edge struct {
	from, to, cost int
	temporal       bool     // it leads to a later round
	increment      *Counter // nil if the value does not grow
}

// graph has a vertex for each column of a program.
type graph struct {
	first []int    // by relation: the vertex of its first column
	edges [][]edge // by origin
}

// Find returns the counters of a program, in the order of its rules.
func Find(p *datalog.Program) (list []Counter) {
	g := newGraph(p)
	datalog.Components(len(g.edges), g.successors, func(members []int) {
		if counters, isTable := g.shortestIncrements(members); !isTable {
			list = append(list, counters...)
		}
	})
	slices.SortStableFunc(list, func(a, b Counter) int { return a.Rule.ID - b.Rule.ID })
	return slices.CompactFunc(list, func(a, b Counter) bool { return a.Rule.Pos == b.Rule.Pos && a.Variable == b.Variable })
}

func newGraph(p *datalog.Program) *graph {
	g := &graph{}
	for _, r := range p.Relations {
		g.first = append(g.first, len(g.edges))
		g.edges = append(g.edges, make([][]edge, r.Arity())...)
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		for column, a := range r.Head.Args {
			isInteger := p.Relations[r.Head.Relation].Types[column] == datalog.Integer
			if isInteger && a.Aggregate != datalog.Count {
				g.addFlows(p, r, column)
			}
		}
	}
	return g
}

// addFlows adds the edges to one column of a rule's head.
func (g *graph) addFlows(p *datalog.Program, r *datalog.Rule, column int) {
	e := edge{to: g.first[r.Head.Relation] + column, temporal: r.Timing != datalog.Deductive}
	written := clause.IsWritten(p, r)
	if r.Timing == datalog.Asynchronous {
		e.cost = messageCost
	} else if written {
		e.cost = 1
	}
	connect := func(t datalog.Term) (found bool) {
		for _, l := range r.Body {
			i := slices.IndexFunc(l.Atom.Args, func(u datalog.Term) bool { return sameTerm(t, u) })
			if l.Kind == datalog.Positive && i >= 0 && p.Relations[l.Atom.Relation].Choice == nil {
				e.from = g.first[l.Atom.Relation] + i
				g.edges[e.from] = append(g.edges[e.from], e)
				found = true
			}
		}
		return found
	}
	// A value that a premise already has is not new, even if the rule computes it.
	result := r.Head.Args[column].Term
	if connect(result) {
		return
	}
	result = definition(r, result)
	grows := written && result.Kind == datalog.Expression && (result.Op == datalog.Add || result.Op == datalog.Mul)
	result.Variables(func(v datalog.VarID) {
		if grows {
			e.increment = &Counter{Rule: r, Variable: v, Result: result, Column: column}
		}
		if variable := (datalog.Term{Kind: datalog.Variable, Var: v}); !connect(variable) {
			connect(definition(r, variable)) // as in K == count<…>
		}
	})
}

// definition returns the term that a rule equates with a variable, or else t.
func definition(r *datalog.Rule, t datalog.Term) datalog.Term {
	for _, l := range r.Body {
		switch {
		case t.Kind != datalog.Variable || l.Kind != datalog.Comparison || l.Op != datalog.Equal:
		case l.Left == t:
			return l.Right
		case l.Right == t:
			return l.Left
		}
	}
	return t
}

func sameTerm(a, b datalog.Term) bool {
	if a.Kind != datalog.Expression || b.Kind != datalog.Expression {
		return a == b
	}
	return a.Op == b.Op && sameTerm(*a.Left, *b.Left) && sameTerm(*a.Right, *b.Right)
}

func (g *graph) successors(v int, yield func(int)) {
	for _, e := range g.edges[v] {
		yield(e.to)
	}
}

// shortestIncrements returns the increments on the shortest increasing cycles of a component. A recursion
// within one round only builds a table.
func (g *graph) shortestIncrements(members []int) (list []Counter, isTable bool) {
	var inside []edge
	for _, v := range members {
		for _, e := range g.edges[v] {
			if _, found := slices.BinarySearch(members, e.to); found {
				inside = append(inside, e)
			}
		}
	}
	shortest := math.MaxInt
	for _, e := range inside {
		if e.increment == nil {
			continue
		}
		length := e.cost + g.distance(e.to, e.from)
		if length < shortest {
			shortest = length
			list = nil
		}
		if length == shortest {
			list = append(list, *e.increment)
		}
	}
	return list, !slices.ContainsFunc(inside, func(e edge) bool { return e.temporal })
}

// distance returns the length of the shortest path between two vertices of one component.
func (g *graph) distance(from, to int) int {
	known := map[int]int{from: 0}
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		for _, e := range g.edges[queue[0]] {
			length := known[e.from] + e.cost
			if before, seen := known[e.to]; !seen || length < before {
				known[e.to] = length
				queue = append(queue, e.to)
			}
		}
	}
	return known[to]
}

package counter

import (
	"fmt"
	"iter"
	"slices"

	"molly/dedalus/datalog"
)

// Limits describes what can stop the counters of a program: each named constant that the protocol
// compares with a counter, such as MaxTerm=4, or that stops an input at some count, and each other [Counter.Limit] with its position.
func Limits(p *datalog.Program) (list []string) {
	add := func(limits ...string) {
		for _, limit := range limits {
			if !slices.Contains(list, limit) {
				list = append(list, limit)
			}
		}
	}
	p = p.WithoutFaults()
	g := newGraph(p)
	counts := g.addCounts(p, anyType)
	counting := g.counting()
	for r, l := range namedComparisons(p) {
		lower, _, ordered := sides(l)
		offersInput := p.Relations[r.Head.Relation].Purpose == datalog.PossibleHelper
		limitsInputs := offersInput && ordered && g.reads(r, lower, counts)
		if limitsInputs || g.reads(r, l.Left, counting) || g.reads(r, l.Right, counting) {
			add(p.ComparedConstants[l.Pos]...)
		}
	}
	for _, c := range Find(p) {
		if l := c.Limit(); l != nil && p.ComparedConstants[l.Pos] == nil {
			add(fmt.Sprintf("%s (%s)", p.FormatLiteral(c.Rule, *l), c.Rule.Pos.Short()))
		}
	}
	return list
}

// Thresholds lists, as NAME=VALUE, the constants that the protocol compares with a count, such as the size of a quorum.
func Thresholds(p *datalog.Program) []string { return thresholds(p, anyType) }

// Quorums lists the [Thresholds] for counts of strings, which are usually nodes.
func Quorums(p *datalog.Program) []string {
	return thresholds(p, func(counted datalog.Type) bool { return counted != datalog.Integer })
}

func anyType(datalog.Type) bool { return true }

func thresholds(p *datalog.Program, wanted func(counted datalog.Type) bool) (names []string) {
	p = p.WithoutFaults()
	g := newGraph(p)
	counts := g.addCounts(p, wanted)
	for r, l := range namedComparisons(p) {
		if g.reads(r, l.Left, counts) || g.reads(r, l.Right, counts) {
			names = append(names, p.ComparedConstants[l.Pos]...)
		}
	}
	return names
}

// namedComparisons yields the comparisons with a named constant, except for those of properties.
func namedComparisons(p *datalog.Program) iter.Seq2[*datalog.Rule, datalog.Literal] {
	properties := []datalog.RelID{p.Never, p.Pre, p.Post, p.Sometimes()}
	return func(yield func(*datalog.Rule, datalog.Literal) bool) {
		for i := range p.Rules {
			r := &p.Rules[i]
			for _, l := range r.Body {
				named := l.Kind == datalog.Comparison && p.ComparedConstants[l.Pos] != nil
				if named && !slices.Contains(properties, r.Head.Relation) && !yield(r, l) {
					return
				}
			}
		}
	}
}

// addCounts adds an edge from each counted column to its count, through which a length can feed its own growth.
// It marks the columns whose values come from a count of a wanted type.
func (g *graph) addCounts(p *datalog.Program, wanted func(counted datalog.Type) bool) []bool {
	marked := make([]bool, len(g.edges))
	var added []edge
	for i := range p.Rules {
		r := &p.Rules[i]
		for column, a := range r.Head.Args {
			if a.Aggregate != datalog.Count {
				continue
			}
			count := g.first[r.Head.Relation] + column
			isWanted := true
			for _, l := range r.Body {
				if index := slices.Index(l.Atom.Args, a.Term); l.Kind == datalog.Positive && index >= 0 {
					added = append(added, edge{from: g.first[l.Atom.Relation] + index, to: count})
					isWanted = wanted(p.Relations[l.Atom.Relation].Types[index])
				}
			}
			if isWanted {
				g.mark(marked, count)
			}
		}
	}
	for _, e := range added {
		g.edges[e.from] = append(g.edges[e.from], e)
	}
	return marked
}

// mark marks a column, and those to which its values flow.
func (g *graph) mark(marked []bool, column int) {
	if !marked[column] {
		marked[column] = true
		g.successors(column, func(next int) { g.mark(marked, next) })
	}
}

// counting marks the columns whose values come from an increasing cycle. That includes a table
// of numbers, because a protocol can take its ballots from one.
func (g *graph) counting() []bool {
	marked := make([]bool, len(g.edges))
	datalog.Components(len(g.edges), g.successors, func(members []int) {
		for _, v := range members {
			for _, e := range g.edges[v] {
				if e.increment != nil && slices.Contains(members, e.to) {
					g.mark(marked, v)
				}
			}
		}
	})
	return marked
}

// reads reports whether a term of a rule takes a value from a marked column.
func (g *graph) reads(r *datalog.Rule, t datalog.Term, marked []bool) (found bool) {
	visit := func(v datalog.VarID) {
		for _, l := range r.Body {
			i := slices.Index(l.Atom.Args, datalog.Term{Kind: datalog.Variable, Var: v})
			if l.Kind == datalog.Positive && i >= 0 && marked[g.first[l.Atom.Relation]+i] {
				found = true
			}
		}
	}
	t.Variables(visit)
	definition(r, t).Variables(visit)
	return found
}

package counter

import (
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
)

// Sequence is a kind of growing number that nodes exchange, such as terms or log indexes. Either
// its constant or a cap on its store stops it.
type Sequence struct {
	Counters []Counter // the rules that increase it
	// Store is the relation that first carries a new value into a later round. It is "" for a table of numbers,
	// which a recursion builds within one round. Only its constant stops that.
	Store string
	// Constant names the spec's own upper limit, or is "". Limit is its value.
	Constant string
	Limit    int64
}

// IsLimited reports whether the spec compares the sequence with a constant, which may stop it.
func (s Sequence) IsLimited() bool {
	return s.Constant != "" || slices.ContainsFunc(s.Counters, func(c Counter) bool { return c.Limit() != nil })
}

// Sequences returns those of a program, in the order of their rules. It leaves out the counters
// whose values are never sent, because most are timers.
func Sequences(p *datalog.Program) (list []Sequence) {
	g := newGraph(p)
	datalog.Components(len(g.edges), g.successors, func(members []int) {
		counters, isTable := g.shortestIncrements(members)
		if counters == nil || !g.sends(members[0], map[int]bool{}) {
			return
		}
		slices.SortStableFunc(counters, func(a, b Counter) int { return a.Rule.ID - b.Rule.ID })
		s := Sequence{Counters: counters}
		s.Constant, s.Limit = g.upperLimit(p, members)
		if !isTable {
			s.Store = p.SourceName(g.store(p, counters[0], members))
		}
		if s.Store != "" || s.Constant != "" {
			list = append(list, s)
		}
	})
	slices.SortStableFunc(list, func(a, b Sequence) int { return a.Counters[0].Rule.ID - b.Counters[0].Rule.ID })
	return list
}

// sends reports whether the values of a column can reach a message.
func (g *graph) sends(v int, visited map[int]bool) bool {
	if visited[v] {
		return false
	}
	visited[v] = true
	return slices.ContainsFunc(g.edges[v], func(e edge) bool { return e.cost == messageCost || g.sends(e.to, visited) })
}

// store returns the head of the temporal rule that is closest to a counter, within its component. It
// skips the helpers of a timer, which remember the value too, but which no cap limits.
func (g *graph) store(p *datalog.Program, c Counter, members []int) datalog.RelID {
	head := c.Rule.Head.Relation
	if c.Rule.Timing != datalog.Deductive {
		return head
	}
	closest, shortest := head, math.MaxInt
	for _, v := range members {
		distance := g.distance(g.first[head]+c.Column, v)
		for _, e := range g.edges[v] {
			stores := e.temporal && p.Relations[g.relation(e.to)].Purpose.HasTuples()
			if stores && slices.Contains(members, e.to) && distance+e.cost < shortest {
				closest, shortest = g.relation(e.to), distance+e.cost
			}
		}
	}
	return closest
}

// relation returns the relation whose column a vertex is.
func (g *graph) relation(vertex int) datalog.RelID {
	following, _ := slices.BinarySearch(g.first, vertex+1)
	return datalog.RelID(following - 1)
}

// upperLimit returns the largest named constant that the protocol requires to exceed the values of
// a component. A smaller one is more likely a threshold, such as for a snapshot.
func (g *graph) upperLimit(p *datalog.Program, members []int) (name string, limit int64) {
	inside := make([]bool, len(g.edges))
	for _, v := range members {
		inside[v] = true
	}
	for r, l := range namedComparisons(p) {
		lower, upper, ordered := sides(l)
		if !ordered || upper.Kind != datalog.Constant || !g.reads(r, lower, inside) {
			continue
		}
		for _, definition := range p.ComparedConstants[l.Pos] {
			constant, isUpper := strings.CutSuffix(definition, "="+upper.Value.String())
			if isUpper && upper.Value.Number() > limit {
				name, limit = constant, upper.Value.Number()
			}
		}
	}
	return name, limit
}

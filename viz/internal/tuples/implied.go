package tuples

import "slices"

// DropImplied removes an edge if its head also has a later premise at the same place, which depends
// on its tail. In a graph without stored state, each message would otherwise have an edge from every
// earlier message of its sender. An edge of the support gives way only to a path in the support.
func (g *Graph) DropImplied() {
	premises := g.premises()
	var reaches func(from int, e Edge, seen map[int]bool) bool
	reaches = func(from int, e Edge, seen map[int]bool) bool {
		if seen[from] {
			return false
		}
		seen[from] = true
		return from == e.To || slices.ContainsFunc(premises[from], func(next Edge) bool {
			return (next.Strong || !e.Strong) && reaches(next.To, e, seen)
		})
	}
	g.Edges = slices.DeleteFunc(g.Edges, func(e Edge) bool {
		return slices.ContainsFunc(premises[e.From], func(other Edge) bool {
			tail, via := g.Nodes[e.To], g.Nodes[other.To]
			later := via.Place == tail.Place && via.Time > tail.Time
			sameKind := other.Message == e.Message && other.Fault == e.Fault && (other.Strong || !e.Strong)
			return later && sameKind && reaches(other.To, e, map[int]bool{e.From: true})
		})
	})
}

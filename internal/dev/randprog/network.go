package randprog

import "strconv"

// network adds the topology and other static relations.
func (g *generator) network() {
	mesh := g.declare("node", 0, location, location)
	g.links = append(g.links, mesh)
	self := g.chance(0.5)
	for _, from := range g.nodes {
		for _, to := range g.nodes {
			if from != to || self {
				g.fact(mesh, 1, strconv.Quote(from), strconv.Quote(to))
			}
		}
	}
	if g.chance(0.75) {
		g.persist(mesh)
	} else {
		g.meshTime = "@1"
	}
	if g.chance(0.35) {
		g.partial()
	}
	if g.chance(0.4) {
		w := g.declare("weight", 0, location, location, number)
		for _, from := range g.nodes {
			for _, to := range g.nodes {
				if g.chance(0.6) {
					g.fact(w, 1, strconv.Quote(from), strconv.Quote(to), pick(g, "1", "2", "2", "3", "-1"))
				}
			}
		}
		g.persist(w)
	}
}

// partial adds a partial link relation, with self-loops and links to locations that are not nodes.
func (g *generator) partial() {
	to := g.declare("to", 0, location, location)
	g.links = append(g.links, to)
	for i, from := range g.nodes {
		if g.chance(0.7) {
			g.fact(to, 1, strconv.Quote(from), strconv.Quote(g.nodes[(i+1)%len(g.nodes)]))
		}
		if g.chance(0.3) {
			g.fact(to, 1, strconv.Quote(from), strconv.Quote(from))
		}
		if g.chance(0.3) {
			g.fact(to, pick(g, 1, 1, 2), strconv.Quote(from), `"zz"`)
		}
	}
	if g.chance(0.8) {
		g.persist(to)
	}
}

// link returns an atom that connects two locations.
func (g *generator) link(from, to string) string {
	rel := g.links[0]
	if g.chance(0.15) {
		rel = pick(g, g.links...)
	}
	if rel == g.links[0] {
		return atom(rel, from, to) + g.meshTime
	}
	return atom(rel, from, to)
}

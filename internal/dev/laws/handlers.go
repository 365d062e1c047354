package laws

import (
	"fmt"
	"slices"
	"strings"
)

// planRoles declares two roles, and uses them in one of the possible ways.
func planRoles(g *generator) {
	g.add("role front = %s", g.of(`"a"`, `"a", "b"`))
	g.add(`role back = "b"`)
	g.roles = []string{"front", "back"}
	switch g.IntN(4) {
	case 0:
		g.stage(func(g *generator) {
			g.add("%s@%s", g.origin("assigned").atom(g.role(), g.value()), g.of("1", "2", "1.."))
		})
	case 1:
		g.stage(roleRule)
	case 2:
		g.stage(func(g *generator) {
			c := g.derive("addressed", "", g.term(), "@async")
			c.premises = []string{g.role() + "(To)", c.premises[0]}
		})
	}
	g.guards = append(g.guards, func(*rule) string {
		return fmt.Sprintf(g.of("%s(N)", "notin %s(N)", "count<R : %s(R)> > V"), g.role())
	})
}

func (g *generator) role() string { return g.of(g.roles...) }

// roleRule adds a rule that takes its location from a role.
func roleRule(g *generator) {
	head := g.of("", "may ") + g.relation("resident", 1).atom("N", g.value()) + g.of("", "@next")
	g.clauses = append(g.clauses, clause{head: head, premises: []string{g.role() + "(N)"}})
}

// queue adds one or two message relations to a queue, and usually a rule that reads it.
func queue(g *generator) {
	var names []string
	for range pick(g.Rand, 1, 2, 2) {
		c := g.derive("request", "", g.of("V", "V % 2"), "@async")
		if !g.oneIn(4) {
			c.premises = append(c.premises[:2], `To == "b"`)
		}
		r := g.relations[len(g.relations)-1]
		r.queued = true
		names = append(names, r.name)
	}
	g.add("queue %s", strings.Join(names, ", "))
}

// parts adds a header that determines its part, and usually queues it.
func parts(g *generator) {
	c := g.derive("header", "", "V", "@async")
	header := g.relations[len(g.relations)-1]
	part := g.relation("piece", header.first)
	part.extra, part.numbered = true, true
	header.parceled, part.parceled = true, true
	c.head += ", " + part.tuple("To", "V", "(V + 1) % 3") + "@async"
	g.add("part %s of %s", part.tuple("N", "V", "_"), header.atom("N", "V"))
	if !g.oneIn(4) {
		g.add("queue %s", header.name)
	}
}

// severalHeads adds a rule that derives two relations.
func severalHeads(g *generator) {
	keywords := g.of("", "", "may ", "fault ")
	c := g.derive("effect", keywords, g.term(), g.timing())
	first := g.relations[len(g.relations)-1]
	other, timing := g.relation("companion", first.first), g.timing()
	if timing == "@async" {
		c.head += ", " + other.atom(g.node(), g.term()) + timing
	} else {
		c.head += ", " + other.atom("N", g.term()) + timing
	}
	if keywords != "" {
		g.atOneNode(c)
	}
}

// extremeTuple adds a relation with the largest or smallest pair: in a head, or as stored columns.
func extremeTuple(g *generator) {
	from, aggregate := g.source(), g.of("max", "min")+"<K"
	r := g.relation("extreme", from.first+1)
	r.extra = true
	switch g.IntN(3) {
	case 0:
		r.keyed = true
		g.add("persistent %s%s", r.tuple("N", aggregate, "V>"), g.of("", " default (1, 0)"))
		g.rule(r, r.tuple("N", "K", "V")+g.of("", "@next"), from, "K == V % 2")
	case 1:
		r.numbered = true
		g.rule(r, r.tuple("To", aggregate, "V>")+"@async", from, "member(N, To)", "K == V % 2")
	default:
		r.numbered = true
		g.rule(r, r.tuple("N", aggregate, "V>")+g.of("", "@next"), from, "K == V % 2")
	}
}

// withoutHead returns p with one of a rule's two heads in a separate rule that never fires.
func (p *program) withoutHead(i int, head string) *program {
	return p.edited(func(q *program) {
		c := &q.clauses[i]
		c.head = strings.Replace(strings.Replace(c.head, head+", ", "", 1), ", "+head, "", 1)
		q.clauses = append(q.clauses, clause{head: head, premises: append(slices.Clip(c.premises), "0 > 1")})
	})
}

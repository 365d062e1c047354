package laws

import "strings"

// timer adds a rule with after or every, on a stored copy of a relation so that it has time to fire.
func timer(g *generator) {
	g.derive("pending", "", "V", g.of("", "@next"))
	pending := g.relations[len(g.relations)-1]
	g.rule(pending, pending.atom("N", "V")+"@next", pending)
	keywords, value := "", g.of("V", "V", "0", "count<V>", "choose<V>")
	if g.oneIn(4) {
		keywords, value = "may ", "V"
	}
	c := g.derive("timed", keywords, value, g.timing())
	c.premises[0] = pending.atom("N", "V")
	c.timer = g.of(" after 1", " every 2", " after 1 every 2", " after V % 2", " every V % 2 + 1")
}

// linearizable lets each node run one operation on a register. One relation starts it, and another ends it.
func linearizable(g *generator) {
	add := func(head string, premises ...string) {
		g.clauses = append(g.clauses, clause{head: head, premises: premises})
	}
	for i, c := range g.clauses { // the first column of never must be able to hold a name
		if columns, ok := strings.CutPrefix(c.head, "never("); ok && !strings.ContainsAny(columns[:1], `"NM`) {
			g.clauses[i].head = `never("number", ` + columns
		}
	}
	start, end := g.source(), g.source()
	g.add("ghost invoke")
	add(`invoke("a", 1, "write", 1)`, start.atom(`"a"`, "_"))
	add(`invoke("b", 1, "read", 0)`, g.of(start.atom("_", "_"), end.atom("_", "_")))
	add("reply(N, 1, "+g.of("0", "1", "V % 2")+")", end.atom(g.of("N", "_"), "V"), "V >= 0", "invoke(N, 1, _, _)")
	g.add("linearizable invoke, reply as register from 0")
}

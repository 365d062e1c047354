package randprog

import "fmt"

// invariantLevel is above the level of every other relation.
const invariantLevel = 1000

// invariant adds pre, which reads a carrier, and post, which should follow from it.
func (g *generator) invariant() {
	subject, support := g.subject(), g.subject()
	if g.chance(0.35) {
		support = subject
	}
	pre := &relation{name: "pre", level: invariantLevel + 1}
	post := &relation{name: "post", level: invariantLevel + 3}
	columns := pick(g, "P", `"all", P`, "N, P", "N, P", "N, P")
	preHead, postHead := atom(pre, columns), atom(post, columns)
	g.rule(preHead, atom(subject, "N", "P"), g.some(0.45, observerRule, pre))
	if g.chance(0.12) {
		g.rule(preHead, atom(g.subject(), "N", "P"), g.some(0.5, observerRule, pre))
	}

	for i := range 1 + g.r.IntN(4)/3 {
		from := pick(g, subject, subject, support)
		switch g.r.IntN(6) {
		case 0, 1: // nobody lacks it
			missing := g.observer(fmt.Sprintf("missing%d", i), invariantLevel+2, location, g.payload)
			g.rule(atom(missing, "M", "P"), atom(subject, "_", "P"), atom(g.links[0], "_", "M")+g.meshTime, "notin "+atom(support, "M", "P"), g.when(g.crashing(0.5), "notin crash(_, M, _)"))
			g.rule(postHead, atom(subject, "N", "P"), "notin "+atom(missing, "_", "P"))
		case 2: // a certain node has it
			g.rule(postHead, atom(from, "N", "P"), atom(support, g.constant(location), "P"))
			if g.o.Wide && g.chance(0.3) {
				g.rule(postHead, atom(from, "N", "P"), "outage(_, "+pick(g, "N", g.constant(location))+", _, _)")
			}
			if g.chance(g.crashing(0.5)) {
				g.rule(postHead, atom(from, "N", "P"), "crash(_, "+pick(g, "N", g.constant(location))+", _)")
			}
		case 3: // enough nodes have it
			if g.o.NoAggregates {
				g.rule(postHead, atom(support, "N", "P"))
				break
			}
			count := g.observer(fmt.Sprintf("have%d", i), invariantLevel+2, location, g.payload, number)
			g.rule(atom(count, `"all"`, "P", "count<M>"), atom(support, "M", "P"))
			g.rule(postHead, atom(subject, "N", "P"), atom(count, "_", "P", "C"), fmt.Sprintf("C >= %s", pick(g, "1", "2", "2", "3")))
		case 4: // the node itself has it
			g.rule(postHead, atom(support, "N", "P"), g.some(0.5, observerRule, post))
		default: // random guards
			g.rule(postHead, atom(from, "N", "P"), g.some(0.9, observerRule, post))
		}
	}
}

// subject picks a carrier for the invariant.
func (g *generator) subject() *relation {
	if g.chance(0.7) {
		// Later carriers depend on more of the protocol.
		return g.carriers[len(g.carriers)-1-g.r.IntN((len(g.carriers)+1)/2)]
	}
	return pick(g, g.carriers...)
}

// observer declares a relation that the protocol does not read.
func (g *generator) observer(stem string, level int, columns ...kind) *relation {
	rel := g.declare(stem, level, columns...)
	rel.observer = true
	return rel
}

// crashing returns p, or 0 if crash is disabled.
func (g *generator) crashing(p float64) float64 {
	if g.o.NoCrash {
		return 0
	}
	return p
}

package randprog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// This file has the parts of wide programs: gadgets that are sensitive to reordering, duplication
// and restarts, more built-ins, never, inputs and facts with time ranges.

// timely makes arrival order and duplication matter: the source later sends another payload.
func (g *generator) timely(source *relation) {
	if g.chance(0.7) {
		g.fact(source, pick(g, 2, 2, 3), strconv.Quote(g.nodes[g.r.IntN(2)]), g.constant(g.payload))
	}
	if g.chance(0.5) {
		pick(g, g.again, g.again, g.counter, g.counter, g.first, g.last)(source, source)
	}
}

// received declares a message relation to which a carrier is sent.
func (g *generator) received(stem string, c *relation) *relation {
	in := g.declare(stem, 0, location, g.payload)
	g.rule(atom(in, "M", "P")+"@async", atom(c, "N", "P"), g.link("N", "M"), g.some(0.15, protocolRule, in))
	return in
}

// first keeps only the payload that arrives first.
func (g *generator) first(c, _ *relation) {
	in := g.received("in", c)
	d := g.carrier("first", 1)
	g.sensitive = append(g.sensitive, d)
	g.rule(atom(d, "N", pick(g, "P", "P", g.least()))+"@next", atom(in, "N", "P"), "notin "+atom(d, "N", "_"))
	g.persist(d)
}

// least returns a head column for the smallest payload, or for any if aggregates are disabled.
func (g *generator) least() string {
	if g.o.NoAggregates {
		return "P"
	}
	return "min<P>"
}

// last keeps only the payload that arrives last.
func (g *generator) last(c, _ *relation) {
	in := g.received("in", c)
	d := g.carrier("last", 1)
	g.sensitive = append(g.sensitive, d)
	g.rule(atom(d, "N", "P")+"@next", atom(in, "N", "P"))
	g.persist(d, "notin "+atom(in, "X1", "_"))
}

// again detects duplicates.
func (g *generator) again(c, _ *relation) {
	in := g.received("in", c)
	seen := g.carrier("seen", 1)
	d := g.carrier("again", 2)
	g.sensitive = append(g.sensitive, d)
	g.rule(atom(seen, "N", "P")+"@next", atom(in, "N", "P"))
	g.persist(seen)
	g.rule(atom(d, "N", "P"), atom(in, "N", "P"), pick(g, "", "", "notin ")+atom(seen, "N", "P"))
	g.mostlyKept(d)
}

// counter counts arrivals, up to a bound.
func (g *generator) counter(c, _ *relation) {
	in := g.received("in", c)
	n := g.declare("total", 1, location, number)
	for _, node := range g.nodes {
		g.fact(n, 1, strconv.Quote(node), "0")
	}
	g.rule(atom(n, "N", "K + 1")+"@next", atom(n, "N", "K"), atom(in, "N", "_"), "K < 4")
	g.persist(n, "notin "+atom(in, "X1", "_"))
	d := g.carrier("enough", 2)
	g.sensitive = append(g.sensitive, d)
	g.rule(atom(d, "N", "P"), "P == "+g.constant(g.payload), atom(n, "N", "K"), fmt.Sprintf("K %s %s", pick(g, ">=", "==", "<"), pick(g, "1", "2", "2", "3")))
}

// rebooted fires when a node starts.
func (g *generator) rebooted(c, c2 *relation) {
	d := g.carrier("booted", above(c, c2))
	switch g.r.IntN(4) {
	case 0:
		g.rule(atom(d, "N", "P"), "boot(N)", atom(c, "N", "P"))
	case 1: // resend
		g.rule(atom(d, "M", "P")+"@async", atom(c, "N", "P"), "boot(N)", g.link("N", "M"))
	case 2:
		g.rule(atom(d, "N", "P"), atom(c, "N", "P"), "notin boot("+pick(g, "N", "N", "_")+")")
	default: // a constant at each start
		g.rule(atom(d, "N", "P"), "boot(N)", "P == "+g.constant(g.payload))
	}
	g.mostlyKept(d)
}

// dated reads the current time.
func (g *generator) dated(c, _ *relation) {
	d := g.carrier("dated", above(c, c))
	if g.payload == number && g.chance(0.5) {
		g.rule(atom(d, "N", "T")+pick(g, "", "@next"), atom(c, "N", "_"), "now(N, T)")
	} else {
		g.rule(atom(d, "N", "P"), atom(c, "N", "P"), fmt.Sprintf("now(N, T), T %s %s", pick(g, "==", ">=", "<="), pick(g, "2", "3", "3")))
	}
	g.mostlyKept(d)
}

// toMembers broadcasts to all nodes, ignoring the topology.
func (g *generator) toMembers(c, _ *relation) {
	d := g.carrier("all", above(c, c))
	g.rule(atom(d, "M", "P")+"@async", atom(c, "N", "P"), "member(N, M)", g.when(0.3, "N != M"))
	g.mostlyKept(d)
}

// durable stores a carrier, usually on stable storage, and reads it back.
func (g *generator) durable(c, _ *relation) {
	disk := g.carrier("disk", above(c, c))
	g.rule(atom(disk, "N", "P")+"@next", atom(c, "N", "P"))
	g.persist(disk)
	if g.chance(0.6) {
		g.stable = append(g.stable, disk.name)
	}
	d := g.carrier("read", above(disk, disk))
	if g.chance(0.5) {
		g.rule(atom(d, "M", "P")+"@async", atom(disk, "N", "P"), g.link("N", "M"))
		g.mostlyKept(d)
	} else {
		g.rule(atom(d, "N", "P"), atom(disk, "N", "P"), g.some(0.4, localRule, d))
	}
}

// builtin returns a premise about a built-in relation.
func (g *generator) builtin(s *scope, kind ruleKind) string {
	locations := s.of(location)
	if len(locations) == 0 {
		return ""
	}
	here, other := s.here, pick(g, locations...)
	switch g.r.IntN(6) {
	case 0:
		return g.when(0.7, "notin ") + fmt.Sprintf("boot(%s)", here)
	case 1:
		return fmt.Sprintf("member(%s, %s)", here, other)
	case 2:
		return g.when(0.5, "notin ") + fmt.Sprintf("now(%s, %s)", here, pick(g, "1", "2", "3"))
	case 3:
		time := s.fresh(number)
		return fmt.Sprintf("now(%s, %s), %s %s 2", here, time, time, pick(g, "<", ">", "!="))
	case 4:
		if kind == observerRule {
			here = "_"
		}
		return g.when(0.75, "notin ") + fmt.Sprintf("outage(%s, %s, _, _)", here, other)
	default:
		return fmt.Sprintf("notin outage(%s, %s, %s, _)", here, other, pick(g, "1", "2"))
	}
}

// never adds rules for never.
func (g *generator) never() {
	never := &relation{name: "never", level: invariantLevel + 1}
	if len(g.sensitive) > 0 && g.chance(0.6) {
		rel := pick(g, g.sensitive...)
		g.rule(atom(never, "N", "P"), atom(rel, "N", "P"), g.when(0.4, "P == "+g.constant(g.payload)),
			g.when(0.3, "notin "+atom(g.carriers[0], "_", "P")+"@1"))
		return
	}
	c, c2 := g.subject(), g.subject()
	if c == c2 && len(g.carriers) > 1 {
		c2 = pick(g, g.carriers...)
	}
	for range 1 + g.r.IntN(4)/3 {
		switch g.r.IntN(5) {
		case 0: // two values at a node
			g.rule(atom(never, "N", "P"), atom(c, "N", "P"), atom(c, pick(g, "N", "M"), "Q"), "P < Q")
		case 1: // one without the other
			g.rule(atom(never, "N", "P"), atom(c, "N", "P"), "notin "+atom(c2, pick(g, "N", "N", "_"), "P"), g.some(0.6, observerRule, never))
		case 2: // both
			g.rule(atom(never, "N", "P"), atom(c, "N", "P"), atom(c2, pick(g, "N", "M"), "P"), g.some(0.7, observerRule, never))
		case 3: // random guards
			g.rule(atom(never, "N", "P"), atom(c, "N", "P"), join(g.guard(g.scope("N", "P"), observerRule, never)))
		default: // a tuple has disappeared
			g.rule(atom(never, "N", "P"), atom(c, "N", "P")+pick(g, "@1", "@2"), "notin "+atom(c, "N", "P"), g.when(0.5, "notin outage(_, N, _, _)"))
		}
	}
}

// widen makes some relations stable, and turns some facts into ranges or optional inputs.
func (g *generator) widen() {
	forgets := g.chance(0.3) // configuration facts hold only at their time
	inputs := 0
	for i, f := range g.facts {
		at := strings.LastIndexByte(f, '@')
		tuple, time := f[:at], strings.TrimSuffix(f[at+1:], ";")
		carrier := slices.ContainsFunc(g.carriers, func(r *relation) bool { return strings.HasPrefix(f, r.name+"(") })
		switch {
		case !carrier && !forgets:
			g.facts[i] = tuple + "@" + time + "..;"
		case g.chance(0.06):
			g.facts[i] = tuple + "@" + time + pick(g, "..;", "..2;", "..3;")
			if time > "2" {
				g.facts[i] = tuple + "@" + time + "..;"
			}
		case inputs < 3 && g.chance(map[bool]float64{true: 0.4, false: 0.04}[carrier]) && !g.given(tuple, i):
			inputs++
			g.facts[i] = "may " + tuple + "@" + time + pick(g, ";", "..3;", ".."+time+";")
			if time > "3" {
				g.facts[i] = "may " + f
			}
		}
	}
	var stable []string
	for _, r := range g.relations {
		kept := slices.ContainsFunc(g.rules, func(rule string) bool {
			head, _, _ := strings.Cut(rule, " :- ")
			return strings.HasPrefix(head, r.name+"(") && strings.HasSuffix(head, "@next")
		})
		if kept && (slices.Contains(g.stable, r.name) || g.chance(0.4)) { // trim may have dropped the rule
			stable = append(stable, r.name)
		}
	}
	if len(stable) > 0 {
		g.rules = append(g.rules, "stable "+strings.Join(stable, ", ")+";")
	}
}

// given reports whether a fact other than number i has the same tuple.
func (g *generator) given(tuple string, i int) bool {
	for j, f := range g.facts {
		if j != i && strings.HasPrefix(strings.TrimPrefix(f, "may "), tuple+"@") {
			return true
		}
	}
	return false
}

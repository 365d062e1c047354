package laws

import (
	"fmt"
	"regexp"
	"strings"
)

// mistakes lists edits that provoke diagnostics. Some make the program invalid.
var mistakes = []func(*generator){
	replace(`^(.*)@1$`, "$1"),
	replace(`@next`, "@nxt"),
	replace(`@async`, "@next"),
	replace(`\(To,`, "(N,"),
	replace(` == `, " = "),
	replace(`"a"`, "a"),
	replace(`"(a|b)"`, `"${1}x"`),
	replace(`"(small|large)"`, `"${1}r"`),
	replace(`\b(store|message|start|carried)(\d+)\b`, "${1}s$2"),
	replace(`\bst(ore|art)(\d+)\b`, "St$1$2"),
	replace(`\bV\b`, "v"),
	replace(`\b_\b`, "Unused"),
	replace(`\b(max|min|count)<`, "${1}t<"),
	replace(`\bBound`, "BOUND"),
	replace(`\(N, N, _`, "(N, _, _"),
	replace(`^ghost `, "persistent "),
	replace(`^stable persistent (\w+).*`, "persistent $1"),
	replace(`^(?:stable )?persistent (\w+).*`, "stable $1"),
	replace(`^(store\d+\(.*\))@1$`, "$1@1.."),
	replace(`@\d$`, "@6"),
	dropDeclaration,
	dropClause,
	contradiction,
	restatement,
	steadyWriter,
	trivialInvariant,
	configuration,
}

// replace returns a mistake that replaces one match of a pattern, if there is any.
func replace(pattern, replacement string) func(*generator) {
	re := regexp.MustCompile(pattern)
	return func(g *generator) {
		var matching []*string
		consider := func(text *string) {
			if re.MatchString(*text) {
				matching = append(matching, text)
			}
		}
		for i := range g.clauses {
			consider(&g.clauses[i].head)
			for j := range g.clauses[i].premises {
				consider(&g.clauses[i].premises[j])
			}
		}
		if matching != nil {
			text := pick(g.Rand, matching...)
			at := re.FindStringSubmatchIndex(*text)
			*text = (*text)[:at[0]] + string(re.ExpandString(nil, replacement, *text, at)) + (*text)[at[1]:]
		}
	}
}

func dropDeclaration(g *generator) {
	for i, c := range g.clauses {
		if strings.HasPrefix(c.head, "persistent ") || strings.HasPrefix(c.head, "ghost ") {
			g.program = *g.withoutClause(i)
			return
		}
	}
}

func dropClause(g *generator) { g.program = *g.withoutClause(g.IntN(len(g.clauses))) }

// contradiction adds premises that conflict, or that only seem to.
func contradiction(g *generator) {
	r := pick(g.Rand, g.rules...)
	c := &g.clauses[r.clause]
	c.premises = append(c.premises, g.conflictsWith(c.premises[0], pick(g.Rand, r.readable...))...)
}

// conflictsWith returns premises that may conflict with one that binds N and V.
func (g *generator) conflictsWith(premise string, other *relation) []string {
	return pick(g.Rand,
		[]string{"V < 1", "V > " + g.of("0", "1", "0 - 1")},
		[]string{strings.Replace(premise, "V)", "Other)", 1), "Other " + g.operator() + " V"},
		[]string{other.atom("N", "V"), "notin " + other.atom("N", g.of("V", "_", "1")) + g.of("", "", "@1")},
		[]string{other.atom("N", "X"), other.atom("N", "Y"), "X < Y"},
	)
}

// restatement keeps tuples under a condition, although a declaration may keep them anyway.
func restatement(g *generator) {
	r := g.protocolRelation()
	tuple := r.tuple("N", "K", "V")
	condition := g.of("V > 0", "notin "+g.relations[0].atom("N", "_"))
	g.clauses = append(g.clauses, clause{head: tuple + "@next", premises: []string{tuple, condition}})
}

// steadyWriter derives a tuple in every round.
func steadyWriter(g *generator) {
	if r := g.protocolRelation(); !r.extra {
		g.clauses = append(g.clauses, clause{head: r.atom("N", g.value()), premises: []string{"member(N, N)"}})
	}
}

// protocolRelation returns a relation of the protocol, and prefers stores.
func (g *generator) protocolRelation() *relation {
	for _, r := range g.relations[:g.protocols] {
		if strings.HasPrefix(r.name, "store") && !g.oneIn(3) {
			return r
		}
	}
	return pick(g.Rand, g.relations[:g.protocols]...)
}

// trivialInvariant replaces the premises of a never rule with some that may conflict.
func trivialInvariant(g *generator) {
	for i, c := range g.clauses {
		if strings.HasPrefix(c.head, "never(") {
			premise := g.protocolRelation().atom("N", "V")
			g.clauses[i].premises = append([]string{premise}, g.conflictsWith(premise, g.observed())...)
			return
		}
	}
}

// configuration makes a rule depend on a fact that a restart would erase, or that expires.
func configuration(g *generator) {
	name := g.name("enabled")
	c := &g.clauses[pick(g.Rand, g.rules...).clause]
	c.premises = append(c.premises, name+"(N)")
	g.add("%s(%s)@1", name, g.of(`"a"`, "*"))
	if g.oneIn(2) {
		g.add("%s", g.of("persistent "+name, fmt.Sprintf("%s(N)@next :- %[1]s(N)", name)))
	}
}

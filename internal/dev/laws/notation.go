package laws

import (
	"fmt"
	"strings"
)

// namedColumns declares the columns of the first relation and of a new one. Later clauses name their
// arguments.
func namedColumns(g *generator) {
	g.derive("record", "", g.term(), g.timing())
	for _, r := range []*relation{g.relations[0], g.relations[len(g.relations)-1]} {
		r.named = true
		if r.extra {
			g.add("relation %s(node, origin, amount)", r.name)
		} else {
			g.add("relation %s(node, amount)", r.name)
		}
	}
}

// namedTuple is like tuple, with named arguments. It omits a wildcard in the middle.
func (r *relation) namedTuple(node, extra string, value any) string {
	if r.extra && extra != "_" {
		return fmt.Sprintf("%s(%s, amount: %v, origin: %s)", r.name, node, value, extra)
	}
	return fmt.Sprintf("%s(%s, amount: %v)", r.name, node, value)
}

// anonymousMessage adds a rule whose sender is written _. It takes no guard, because it does not bind N.
func anonymousMessage(g *generator) {
	from := g.source()
	head := g.relation("anonymous", from.first+1).atom(g.node(), g.term())
	head = g.of("", "", "may ") + head + "@async"
	g.clauses = append(g.clauses, clause{head: head, premises: []string{from.atom("_", "V")}})
}

// planDisjunctions gives one rule a second source of its variables, and another a disjunctive guard.
func planDisjunctions(g *generator) {
	g.guards = append(g.guards, func(r *rule) string {
		first := &g.clauses[r.clause].premises[0]
		bindsOnlyNAndV := strings.HasSuffix(*first, "V)") && strings.Contains(*first, "(N, ")
		if bindsOnlyNAndV && !g.sums(r) {
			*first = fmt.Sprintf("(%s or %s)", *first, pick(g.Rand, r.readable...).atom("N", "V"))
		}
		return "V >= 0"
	})
	g.guards = append(g.guards, func(r *rule) string {
		conditions := []func(*generator, *rule) string{negation, count, tupleComparison, valueTest, valueTest}
		if !g.sums(r) {
			conditions = append(conditions, absoluteTime)
		}
		condition := func() string { return pick(g.Rand, conditions...)(g, r) }
		return fmt.Sprintf(g.of("(%s or %s)", "(%s or %s, V < 2)", "(%s or (%s or V == 2))"), condition(), condition())
	})
}

// sums reports whether a rule has a sum, so that its branches cannot have wildcards.
func (g *generator) sums(r *rule) bool { return strings.Contains(g.clauses[r.clause].head, "sum<") }

func valueTest(g *generator, _ *rule) string { return fmt.Sprint("V ", g.operator(), " ", g.value()) }

// replacedInBody returns p with other text in place of the excerpt of a rule that begins in a column.
func (p *program) replacedInBody(i, column int, old, text string) *program {
	return p.edited(func(q *program) {
		c := &q.clauses[i]
		body := strings.Join(c.premises, ", ")
		start := column - 1 - len(c.head+" :- ")
		c.premises = []string{body[:start] + text + body[start+len(old):]}
	})
}

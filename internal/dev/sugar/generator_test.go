package sugar

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// The relations are r0, r1 and so on. A deductive rule reads only lower relations.
const (
	view      = 4 // an observer relation; the lower ones belong to the protocol
	history   = 5 // a ghost relation
	relations = 6
)

// shape describes a generated relation. Its columns are a node, a key and a value.
type shape struct {
	persistent, stable, keyed bool
	narrow                    bool // it has no key column
}

type generator struct {
	*rand.Rand
	text   strings.Builder
	shapes [relations]shape
	faults bool // use fault rules, synced by, localtime and paused
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) of(list ...string) string { return pick(g.Rand, list...) }

func (g *generator) clause(format string, args ...any) { fmt.Fprintf(&g.text, format+";\n", args...) }

func (g *generator) atom(id int, node string, key, value any) string {
	if g.shapes[id].narrow {
		return fmt.Sprintf("r%d(%s, %v)", id, node, value)
	}
	return fmt.Sprintf("r%d(%s, %v, %v)", id, node, key, value)
}

// generate returns a random program with the properties p0, p1 and p2.
func generate(r *rand.Rand, faults bool) string {
	g := &generator{Rand: r, faults: faults}
	if faults {
		g.clause("flush(N) :- %s", g.of("now(N, 1)", "now(N, 2)", "now(N, 3)", "now(N, 9)", "r0(N, 0, _)"))
	}
	for id := 1; id < relations; id++ {
		g.declare(id)
	}
	for range 3 {
		from := 1 + g.IntN(2)
		g.clause("%s@%d..%s", g.tuple(0), from, g.of(fmt.Sprint(from), fmt.Sprint(from+1), ""))
	}
	if g.oneIn(3) {
		g.clause("may %s@%s%s", g.tuple(0), g.of("1..3", "2..", "1.."), g.of("", " up to 2 times", " up to 3 times"))
	}
	for id := 1; id < relations; id++ {
		for range g.IntN(3) {
			if at := 1 + g.IntN(3); id != view && (at == 1 || !g.shapes[id].stable) {
				g.clause("%s@%d", g.tuple(id), at)
			}
		}
		for range pick(r, 1, 1, 2) {
			g.rule(id, false)
		}
		if g.shapes[id].persistent && g.oneIn(3) {
			g.rule(id, true)
		}
	}
	for i, kind := range []string{"never", "never", "sometimes"} {
		g.clause(`%s("p%d", N) :- %s%s`, kind, i, g.atom(1+g.IntN(history), "N", "_", g.IntN(4)), g.of("", "", ", notin now(N, _)"))
	}
	return g.text.String()
}

func (g *generator) tuple(id int) string {
	return g.atom(id, g.of(`"a"`, `"a"`, `"a"`, `"b"`, "*"), g.IntN(2), g.IntN(3))
}

func (g *generator) declare(id int) {
	s := &g.shapes[id]
	s.persistent, s.stable = id == history || id < view && !g.oneIn(3), id < view && g.oneIn(2)
	if g.faults && id == 1 {
		s.persistent, s.stable = true, true
	}
	words := ""
	if s.stable {
		words = "stable "
	}
	if !s.persistent {
		if s.stable {
			g.clause("stable r%d", id)
		}
		if id < view && !g.oneIn(4) {
			g.clause("used(N)@next :- r%d(N, _, _)", id) // otherwise it can be an observer relation
		}
		return
	}
	columns := g.of("", "", "", "(N, K, V) key(N)", "(N, K, V) key(N, K)", "(N, K, V) key(N) default (1, 2)",
		"(N, K, max<V>)", "(N, K, min<V>)", "(N, V) key(N) default 0", "(N, max<V>) default 1")
	s.keyed, s.narrow = columns != "", columns != "" && !strings.Contains(columns, "K")
	if words += "persistent"; id == history {
		words = "ghost"
	}
	if g.faults && s.stable {
		columns += g.of("", " synced by flush", " synced by flush", " synced by flush")
	}
	g.clause("%s r%d%s", words, id, columns)
}

// operand returns one of the variables A to D, or a function of one.
func (g *generator) operand() string {
	return fmt.Sprintf(g.of("%c", "%c", "%c", "%c", "%c", "%c", "%c", "(%c + 1) %% 4", "2 / %c"), 'A'+g.IntN(4))
}

func (g *generator) rule(id int, deletes bool) {
	s, timing := g.shapes[id], ""
	switch {
	case id == view:
	case deletes, s.stable && s.keyed:
		timing = "@next"
	case s.keyed || id == history:
		timing = g.of("", "@next")
	default:
		timing = g.of("", "@next", "@async")
	}
	readable := id
	if timing != "" {
		readable = max(view, id+1)
	}
	// Observers join two nodes, and derive tuples at either.
	node, other := "N", "N"
	if id >= view && g.oneIn(2) {
		other = "M"
		node = g.of("N", "M")
	}
	first := g.IntN(id)
	body := append(g.bind(first, "N", "A", "B"), g.bind(pick(g.Rand, first, g.IntN(readable)), other, "C", "D")...)
	if timing == "@async" {
		node, body = "To", append(body, "member(N, To)")
	}
	key, value := g.operand(), g.operand()
	if g.oneIn(4) {
		var premise string
		premise, value = g.count(readable, other, value)
		body = append(body, premise)
	}
	body = append(body, g.guards(id, readable)...)

	prefix, limit, suffix := "", "", ""
	variable := func() string { return g.of("A", "B", "C", "D") }
	switch n := g.IntN(9); {
	case n < 3 && id != history && !strings.Contains(strings.Join(body, ""), "G"):
		key, value = g.of(key, "choose<"+variable()+">"), "choose<"+variable()+">"
		if timing == "@async" {
			node = g.of(node, "choose<To>")
		}
	case n == 3 && timing != "@async" && !deletes && value != "G":
		value = g.of("min", "max", "count") + "<" + variable() + ">"
	case (n == 4 || g.faults && n == 5) && id != history:
		prefix, limit = "may ", g.of("", " up to 1 times", " up to 2 times")
		if g.faults && !g.oneIn(3) {
			prefix = "fault "
		}
		body = append(body, g.of(`N == "a"`, `N == "a", A == 0`))
		if g.oneIn(2) {
			limit, suffix = "", limit
		}
	case n > 6 && deletes && value != "G":
		value = "_"
	}
	if deletes {
		prefix += "delete "
	}
	g.clause("%s%s%s%s :- %s%s", prefix, g.atom(id, node, key, value), timing, limit, strings.Join(body, ", "), suffix)
}

// bind returns premises that bind a key and a value.
func (g *generator) bind(id int, node, key, value string) []string {
	if g.shapes[id].narrow {
		return []string{g.atom(id, node, key, value), key + " == " + value + " % 2"}
	}
	return []string{g.atom(id, node, key, value)}
}

// count returns a premise with a count, and a term for the head: the given one, or a variable that
// the premise binds. Variables that are local to the count begin with L.
func (g *generator) count(readable int, node, value string) (premise, term string) {
	id := g.IntN(readable)
	inner := g.atom(id, node, g.of("_", "A", "LK"), "LV") + g.of("", "", ", LV > B", ", LV != 1",
		", notin "+g.atom(g.IntN(readable), node, "_", "LV"))
	switch n := g.IntN(5); {
	case n == 0:
		return "K == count<LV : " + inner + ">", "K"
	case n == 1 && !g.shapes[id].narrow:
		return "count<LV : " + g.atom(id, node, "G", "LV") + "> >= " + g.of("1", "2"), "G"
	case n == 2:
		return "count<LV : " + inner + "> + 1 > count<LV : " + g.atom(g.IntN(readable), node, "_", "LV") + ">", value
	case n == 3 && node == "M":
		return "count<LN : " + g.atom(id, "LN", "_", g.of("_", "B")) + "> " + g.of(">= 2", "< 2"), value
	}
	return "count<LV : " + inner + "> " + g.of(">= 1", ">= 2", "== 0", "< 2", "> D", "!= 1"), value
}

func (g *generator) guards(id, readable int) (list []string) {
	if g.faults && g.oneIn(4) {
		list = append(list, "localtime(N, Clock), Clock "+g.of("== 3", "> 2", "< 4", "!= 4", "!= 3"))
	}
	if g.faults && id >= view && g.oneIn(4) {
		list = append(list, g.of("paused(N)", "notin paused(N)"))
	}
	if id < view && g.oneIn(10) {
		list = append(list, "boot(N)")
	}
	if g.oneIn(5) {
		list = append(list, "notin "+g.atom(g.IntN(readable), "N", "A", "_"))
	}
	for range pick(g.Rand, 0, 0, 0, 0, 1, 1, 2) {
		var left, right []string
		for range 2 + g.IntN(2) {
			left, right = append(left, g.operand()), append(right, g.operand())
		}
		op := g.of("<", "<=", ">", ">=", "!=", "==")
		list = append(list, fmt.Sprintf("(%s) %s (%s)", strings.Join(left, ", "), op, strings.Join(right, ", ")))
	}
	return list
}

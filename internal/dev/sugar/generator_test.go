package sugar

import (
	"fmt"
	"math/rand/v2"
	"slices"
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
	named                     bool // it has a relation declaration
	narrow                    bool // it has no key column
	queued, gathered          bool // only messages define it; it has a queue, or one rule with max<T, I>
}

type generator struct {
	*rand.Rand
	text     strings.Builder
	shapes   [relations]shape
	roles    bool
	branches bool // use disjunctions
	faults   bool // use fault rules, synced by, localtime and paused
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) of(list ...string) string { return pick(g.Rand, list...) }

func (g *generator) clause(format string, args ...any) { fmt.Fprintf(&g.text, format+";\n", args...) }

func (g *generator) head(id int, node string, key, value any) string {
	return g.write(id, node, key, value, false)
}

func (g *generator) atom(id int, node string, key, value any) string {
	return g.write(id, node, key, value, true)
}

func (g *generator) write(id int, node string, key, value any, isPremise bool) string {
	args := []string{node, fmt.Sprint(key), fmt.Sprint(value)}
	if g.shapes[id].narrow {
		args = slices.Delete(args, 1, 2)
	}
	if g.shapes[id].named {
		return g.namedAtom(id, args, isPremise)
	}
	return fmt.Sprintf("r%d(%s)", id, strings.Join(args, ", "))
}

// generate returns a random program with the properties p0, p1 and p2.
func generate(r *rand.Rand, faults bool) string {
	g := &generator{Rand: r, faults: faults, roles: r.IntN(3) == 0, branches: r.IntN(2) == 0}
	if g.roles {
		g.clause(`role left = "a"; role right = "b"; role both = "b", "a"`)
	}
	if faults {
		g.clause("flush(N) :- %s", g.of("now(N, 1)", "now(N, 2)", "now(N, 3)", "now(N, 9)", "r0(N, 0, _)"))
	}
	for id := 1; id < relations; id++ {
		g.declare(id)
	}
	g.nameColumns()
	g.queues()
	for range 3 {
		from := 1 + g.IntN(2)
		g.clause("%s@%d..%s", g.tuple(0), from, g.of(fmt.Sprint(from), fmt.Sprint(from+1), ""))
	}
	if g.oneIn(3) {
		g.clause("may %s@%s%s", g.tuple(0), g.of("1..3", "2..", "1.."), g.of("", " up to 2 times", " up to 3 times"))
	}
	for id := 1; id < relations; id++ {
		if g.shapes[id].onlyMessages() {
			g.messages(id)
			continue
		}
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
	node := g.of(`"a"`, `"a"`, `"a"`, `"b"`, "*")
	if g.roles && g.oneIn(3) {
		node = g.role()
	}
	return g.head(id, node, g.IntN(2), g.IntN(3))
}

func (g *generator) role() string { return g.of("left", "left", "right", "both") }

func (s shape) onlyMessages() bool { return s.queued || s.gathered }

// queues puts some relations without keys into one or two queues.
func (g *generator) queues() {
	var names []string
	queued := g.oneIn(2)
	for _, i := range g.Perm(view - 1) {
		s := &g.shapes[i+1]
		s.queued, s.gathered = queued && !s.keyed && !g.oneIn(4), !s.keyed && g.oneIn(10)
		if s.queued {
			names = append(names, fmt.Sprint("r", i+1))
		}
	}
	if names != nil {
		g.clause("queue %s", strings.Join(names, g.of(", ", ", ", ", ", "; queue ")))
	}
}

// messages generates the rule of a relation that only messages define. A queue gets few distinct
// tuples, because each is an input in every round.
func (g *generator) messages(id int) {
	body := g.bind(pick(g.Rand, 0, 0, g.IntN(id)), "N", "A", "B")
	body = append(body, "member(N, To)", g.of("now(N, 1)", "now(N, 2)", "B >= 0"))
	key, value := "0", g.of("A", "B % 2", "0", "1")
	if g.shapes[id].queued {
		body = append(body, g.of(`To == "a"`, `To == "b"`, `To == "b"`))
	}
	if g.oneIn(5) {
		body = append(g.either(0, 1, "_", "A", "B"), g.of(`To == "a"`, `To == "b"`))
	}
	if g.shapes[id].gathered {
		key, value = g.of("max", "min")+"<A", "B>"
	}
	g.clause("%s@async :- %s", g.head(id, "To", key, value), strings.Join(body, ", "))
}

// timing returns a valid time for a head of a relation.
func (g *generator) timing(id int, deletes bool) string {
	switch s := g.shapes[id]; {
	case id == view:
		return ""
	case deletes, s.stable && s.keyed:
		return "@next"
	case s.keyed || id == history:
		return g.of("", "@next")
	}
	return g.of("", "@next", "@async")
}

// furtherHead returns another head, with its comma, for a protocol rule that reads the relations below
// readable. It may return "".
func (g *generator) furtherHead(readable int, optional bool) string {
	id := pick(g.Rand, 1, 2, 3, 3, history)
	deletes := g.shapes[id].persistent && g.oneIn(4)
	timing, node, keyword := g.timing(id, deletes), "N", ""
	if g.shapes[id].onlyMessages() || (timing == "" && id < readable) || (id == history && optional) {
		return ""
	}
	if deletes {
		keyword = "delete "
	}
	if timing == "@async" {
		node = g.of(`"a"`, `"b"`)
	}
	return ", " + keyword + g.head(id, node, g.operand(), g.operand()) + timing
}

func (g *generator) declare(id int) {
	s := &g.shapes[id]
	s.persistent, s.stable = id == history || (id < view && !g.oneIn(3)), id < view && g.oneIn(2)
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
		"(N, K, max<V>)", "(N, K, min<V>)", "(N, V) key(N) default 0", "(N, max<V>) default 1",
		"(N, max<K, V>)", "(N, min<K, V>) default (1, 1)")
	if g.roles && strings.Contains(columns, "default") && !g.oneIn(4) {
		second := " at left default " + g.of("0", "2") + " at right"
		if strings.Contains(columns, "K") {
			second = " at left default (0, 2) at right"
		}
		columns += g.of(" at "+g.role(), second)
	}
	s.keyed, s.narrow = columns != "", columns != "" && !strings.Contains(columns, "K")
	words += "persistent"
	if id == history {
		words = "ghost"
	}
	if g.faults && s.stable {
		columns += g.of("", " synced by flush", " synced by flush", " synced by flush")
	}
	g.clause("%s r%d%s", words, id, columns)
}

// operand returns one of the variables A to D, or a function of one.
func (g *generator) operand() string {
	return fmt.Sprintf(g.of("%c", "%c", "%c", "%c", "%c", "%c", "%c", "(%c + 1) %% 4", "2 / (%c + 1)"), 'A'+g.IntN(4))
}

func (g *generator) rule(id int, deletes bool) {
	timing := g.timing(id, deletes)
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
	body := g.either(first, id, "N", "A", "B")
	body = append(body, g.either(pick(g.Rand, first, g.IntN(readable)), readable, other, "C", "D")...)
	if timing == "@async" {
		node, body = "To", append(body, "member(N, To)")
	}
	if g.roles {
		body = g.withRoles(body, id)
	}
	key, value := g.operand(), g.operand()
	if g.oneIn(4) {
		var premise string
		premise, value = g.count(readable, other, value)
		body = append(body, premise)
	}
	body = append(body, g.guards(id, readable)...)

	prefix, limit, suffix, further := "", "", "", ""
	variable := func() string { return g.of("A", "B", "C", "D") }
	switch n := g.IntN(9); {
	case n < 3 && id != history && !strings.Contains(strings.Join(body, ""), "G"):
		key, value = g.of(key, "choose<"+variable()+">"), "choose<"+variable()+">"
		if timing == "@async" {
			node = g.of(node, "choose<To>")
		}
	case n == 3 && timing != "@async" && !deletes && value != "G":
		value = g.of("min", "max", "count") + "<" + variable() + ">"
		if !g.shapes[id].narrow && g.oneIn(2) && !strings.Contains(strings.Join(body, ""), "K ==") {
			key, value = g.of("min", "max")+"<"+variable(), variable()+">"
		}
	case (n == 4 || (g.faults && n == 5)) && id != history:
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
	if id < view && !strings.Contains(value, ">") && value != "G" && (prefix != "" || g.oneIn(2)) {
		further = g.furtherHead(readable, prefix != "") + g.of("", "", g.furtherHead(readable, prefix != ""))
	}
	if deletes {
		prefix += "delete "
	}
	g.clause("%s%s%s%s%s :- %s%s", prefix, g.head(id, node, key, value), timing, further, limit, strings.Join(body, ", "), suffix)
}

// withRoles adds premises with roles to a body that binds N and the variables A to D.
func (g *generator) withRoles(body []string, id int) []string {
	if last := len(body) - 1; body[last] == "member(N, To)" && g.oneIn(2) {
		return append([]string{g.role() + "(To)"}, body[:last]...)
	}
	switch g.IntN(8) {
	case 0:
		return append([]string{g.role() + "(N)"}, body...)
	case 1:
		return append(body, "notin "+g.role()+"(N)")
	case 2:
		return append(body, "count<LN : "+g.role()+"(LN)> "+g.of("> A", ">= 2"))
	case 3:
		if id < view && body[len(body)-1] != "member(N, To)" {
			return []string{"right(Other)", g.role() + "(N)", "A == 0", "B == 1", "C == 1", "D == 2"}
		}
	}
	return body
}

// bind returns premises that bind a key and a value.
func (g *generator) bind(id int, node, key, value string) []string {
	if g.shapes[id].narrow {
		return []string{g.atom(id, node, key, value), key + " == " + value + " % 2"}
	}
	return []string{g.atom(id, node, key, value)}
}

// either is like bind, but may offer other ways to bind the variables, from the relations below readable.
func (g *generator) either(id, readable int, node, key, value string) []string {
	premises := g.bind(id, node, key, value)
	if !g.branches || !g.oneIn(5) {
		return premises
	}
	other := g.either(g.IntN(readable), readable, node, key, value)
	if g.oneIn(3) {
		other = append(other, g.of(key+" != "+value, "notin "+g.atom(g.IntN(readable), node, "_", key)))
	}
	return []string{disjunction(premises, other)}
}

func disjunction(first, second []string) string {
	return "(" + strings.Join(first, ", ") + " or " + strings.Join(second, ", ") + ")"
}

// condition returns a branch that binds none of the rule's variables.
func (g *generator) condition(readable int) []string {
	switch id := g.IntN(readable); g.IntN(5) {
	case 0:
		return []string{g.atom(id, "N", "_", "Own"), "Own > " + g.operand()}
	case 1:
		return []string{"notin " + g.atom(id, "N", "_", "B")}
	case 2:
		return []string{g.of("1", "2") + " > count<LV : " + g.atom(id, "N", "_", "LV") + ">"}
	case 3:
		return []string{"(A, B) " + g.of("<", ">=", "!=") + " (C, D)"}
	}
	return []string{g.operand() + g.of(" == 0", " > 1")}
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
		if g.IntN(2) == 0 {
			return "count<LN, LV : " + g.atom(id, "LN", "_", "LV") + "> " + g.of(">= 2", "< 3"), value
		}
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
	if g.branches && g.oneIn(6) {
		list = append(list, disjunction(g.condition(readable), g.condition(readable)))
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

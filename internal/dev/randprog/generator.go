package randprog

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Program returns a random program. It is deterministic given r and o.
func Program(r *rand.Rand, o Options) string {
	g := &generator{r: r, o: o, names: map[string]int{}}
	n := o.Nodes
	if n == 0 {
		n = 2 + r.IntN(2)
	}
	for i := range n {
		g.nodes = append(g.nodes, string(rune('a'+i)))
	}
	g.payload = pick(g, number, number, text)
	g.network()
	if o.Kind == Pure || (o.Kind == Mixed && g.chance(0.35)) {
		g.pure()
	} else {
		g.protocol()
	}
	switch {
	case o.Wide && !o.NoInvariant && !o.WithInvariant && g.chance(0.4):
		g.never()
		if g.chance(0.4) {
			g.invariant()
		}
	case o.NoInvariant || (!o.WithInvariant && g.chance(0.07)):
		g.persistAll()
	default:
		g.invariant()
	}
	g.trim()
	if o.Wide {
		g.widen()
	}
	return strings.Join(g.facts, "\n") + "\n" + strings.Join(g.rules, "\n") + "\n"
}

// kind is the type of a column.
type kind uint8

const (
	location kind = iota // a location, which need not be a node
	text                 // any other string
	number               // a small integer
	huge                 // an integer that must not be used in arithmetic
)

type relation struct {
	name    string
	columns []kind
	// level is the stratum. A deductive rule reads relations up to its head's level, and negates or
	// aggregates only lower ones.
	level    int
	observer bool // only observer rules may read it
}

func (r *relation) String() string { return r.name }

type generator struct {
	r       *rand.Rand
	o       Options
	nodes   []string
	payload kind // text or number

	relations []*relation
	links     []*relation // pairs of nodes; the first is the full mesh
	meshTime  string      // "@1" if the mesh is not persistent
	carriers  []*relation // relations of a node and a payload
	facts     []string
	rules     []string
	names     map[string]int
	stable    []string    // relations that a gadget wants to be stable
	sensitive []*relation // carriers that depend on reordering or duplication
}

// declare adds a relation with a unique name that begins with stem.
func (g *generator) declare(stem string, level int, columns ...kind) *relation {
	g.names[stem]++
	name := stem
	if n := g.names[stem]; n > 1 {
		name = fmt.Sprintf("%s%d", stem, n)
	}
	rel := &relation{name: name, columns: columns, level: level}
	g.relations = append(g.relations, rel)
	return rel
}

// carrier declares a relation of a node and a payload.
func (g *generator) carrier(stem string, level int) *relation {
	rel := g.declare(stem, level, location, g.payload)
	g.carriers = append(g.carriers, rel)
	return rel
}

func (g *generator) fact(rel *relation, time int, args ...string) {
	f := fmt.Sprintf("%s(%s)@%d;", rel, strings.Join(args, ", "), time)
	if !slices.Contains(g.facts, f) {
		g.facts = append(g.facts, f)
	}
}

// rule adds a rule, ignoring empty premises.
func (g *generator) rule(head string, body ...string) {
	body = slices.DeleteFunc(body, func(l string) bool { return l == "" })
	body = append(body, divisionGuards(head+" :- "+strings.Join(body, ", "))...)
	rule := fmt.Sprintf("%s :- %s;", head, strings.Join(body, ", "))
	if !slices.Contains(g.rules, rule) {
		g.rules = append(g.rules, rule)
	}
}

// persist adds a persistence rule, with optional further premises.
func (g *generator) persist(rel *relation, further ...string) {
	vars := make([]string, len(rel.columns))
	for i := range vars {
		vars[i] = fmt.Sprintf("X%d", i+1)
	}
	g.rule(atom(rel, vars...)+"@next", append([]string{atom(rel, vars...)}, further...)...)
}

// persistAll makes some carriers persistent, for the default invariant.
func (g *generator) persistAll() {
	for _, c := range g.carriers {
		if g.chance(0.5) || c == g.carriers[len(g.carriers)-1] {
			g.persist(c)
		}
	}
}

// trim drops random rules down to the limit. The program stays valid because the invariant's rules
// remain.
func (g *generator) trim() {
	for len(g.rules) > g.o.maxRules() {
		i := g.r.IntN(len(g.rules))
		if !strings.HasPrefix(g.rules[i], "pre(") && !strings.HasPrefix(g.rules[i], "post(") && !strings.HasPrefix(g.rules[i], "never(") {
			g.rules = slices.Delete(g.rules, i, i+1)
		}
	}
}

// room reports whether n more rules leave enough for the invariant.
func (g *generator) room(n int) bool { return len(g.rules)+n+5 <= g.o.maxRules() }

func (g *generator) chance(p float64) bool { return g.r.Float64() < p }

func pick[T any](g *generator, from ...T) T { return from[g.r.IntN(len(from))] }

// when returns s with probability p, and otherwise "".
func (g *generator) when(p float64, s string) string {
	if g.chance(p) {
		return s
	}
	return ""
}

func atom(rel *relation, args ...string) string {
	return fmt.Sprintf("%s(%s)", rel, strings.Join(args, ", "))
}

func (g *generator) constant(k kind) string {
	switch k {
	case location:
		return fmt.Sprintf("%q", pick(g, g.nodes...))
	case text:
		return pick(g, `"x"`, `"x"`, `"y"`)
	default:
		return pick(g, "-1", "0", "1", "1", "1", "2", "2", "2", "3")
	}
}

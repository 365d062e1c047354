package laws

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"

	"molly/failure"
)

// A generator builds one program. The selected features first plan their parts, and build then
// connects the parts in random order, so that one feature's output is another's input.
//
// Every relation has a location and a value from 0 to 2, which rules call N and V. A rule reads only
// earlier relations unless it takes a round, so programs are stratified.
type generator struct {
	*rand.Rand
	program
	preferences
	loader loader

	stores    []*store
	stages    []func()             // each derives a protocol relation
	guards    []func(*rule) string // each returns an additional premise
	observers []func()             // each derives a relation that only properties read
	finishers []func()             // each edits the complete program

	sends            bool // a stage sends messages
	never, pre       bool // the kinds of invariant to generate
	roles            []string
	relations        []*relation
	rules            []*rule
	names, protocols int // the numbers of names in use, and of protocol relations
}

// A relation is a generated relation.
type relation struct {
	name     string
	extra    bool // it has a column between the location and the value
	keyed    bool
	numbered bool // that column holds a number, as in a keyed relation, instead of a node
	queued   bool
	named    bool // it has a relation declaration
	parceled bool // it is a header or a part
	first    int  // an estimate of the first round in which it holds
}

// atom matches the tuples with a location and a value.
func (r *relation) atom(node string, value any) string { return r.tuple(node, "_", value) }

func (r *relation) tuple(node, extra string, value any) string {
	if r.named {
		return r.namedTuple(node, extra, value)
	}
	if r.extra {
		return fmt.Sprintf("%s(%s, %s, %v)", r.name, node, extra, value)
	}
	return fmt.Sprintf("%s(%s, %v)", r.name, node, value)
}

// A rule is a generated rule that binds N and V, and so can take more premises.
type rule struct {
	clause   int         // its index in the program
	readable []*relation // the relations that it can negate or aggregate
}

func randomFor(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 0)) }

// generate returns the program of a seed. An error means that Molly rejects a valid program.
func generate(from loader, seed uint64, prefer preferences) (*program, error) {
	random := randomFor(seed)
	for {
		g := &generator{Rand: random, preferences: prefer, loader: from}
		err := g.generate(prefer.choose(seed, random))
		if err == nil && prefer.mistakes && g.oneIn(2) {
			pick(random, mistakes...)(g)
		}
		if err == nil && prefer.additions != nil && !g.oneIn(3) {
			pick(random, prefer.additions...)(g)
		}
		if !tooLarge(err) {
			return &g.program, err
		}
	}
}

func (g *generator) generate(features []feature) error {
	g.nodes = []string{"a", "b", "c"}[:pick(g.Rand, 2, 2, 2, 2, 2, 3)]
	eot := pick(g.Rand, 3, 4, 4, 4, 5)
	g.spec = failure.Spec{EOT: eot, EFF: pick(g.Rand, 2, 3, eot-1, eot), NoLoss: true}
	for _, f := range features {
		g.features = append(g.features, f.name)
		f.plan(g)
	}
	g.varyFaults()
	g.build()
	if err := g.addInvariants(); err != nil {
		return err
	}
	for _, finish := range g.finishers {
		finish()
	}
	return nil
}

// build generates the planned parts, except for the invariants.
func (g *generator) build() {
	start := g.relation("start", 1)
	g.add("%s@1", start.atom(`"a"`, g.value()))
	if g.oneIn(2) {
		g.add("%s@%d", start.atom(g.node(), g.value()), 1+g.IntN(3))
	}
	if len(g.stages) < 2 {
		g.stage(localRule)
	}
	g.Shuffle(len(g.stages), reflect.Swapper(g.stages))
	for _, stage := range g.stages {
		stage()
	}
	if len(g.rules) == 0 {
		localRule(g)
	}
	g.protocols = len(g.relations)
	g.Shuffle(len(g.observers), reflect.Swapper(g.observers))
	for _, observer := range g.observers {
		observer()
	}
	for _, guard := range g.guards {
		r := pick(g.Rand, g.rules...)
		premise := guard(r)
		g.clauses[r.clause].premises = append(g.clauses[r.clause].premises, premise)
	}
}

func (g *generator) stage(f func(*generator)) { g.stages = append(g.stages, func() { f(g) }) }

// name returns an unused name.
func (g *generator) name(stem string) string {
	g.names++
	return fmt.Sprint(stem, g.names)
}

func (g *generator) relation(stem string, first int) *relation {
	r := &relation{name: g.name(stem), first: first}
	g.relations = append(g.relations, r)
	return r
}

// source returns a relation to read. It prefers recent relations, which makes chains of rules, and
// avoids those that first hold at the end of the run.
func (g *generator) source() *relation {
	for _, r := range slices.Backward(g.relations) {
		if r.first < g.spec.EOT-1 && g.oneIn(2) {
			return r
		}
	}
	return pick(g.Rand, g.relations...)
}

// add adds a fact or a declaration.
func (g *generator) add(format string, args ...any) {
	g.clauses = append(g.clauses, clause{head: fmt.Sprintf(format, args...)})
}

// rule adds a rule for head that reads from(N, V), and returns its clause for immediate use.
func (g *generator) rule(head *relation, text string, from *relation, more ...string) *clause {
	earlier := g.relations[:slices.Index(g.relations, head)]
	g.rules = append(g.rules, &rule{len(g.clauses), earlier})
	premises := append([]string{from.atom("N", "V")}, more...)
	g.clauses = append(g.clauses, clause{head: text, premises: premises})
	return &g.clauses[len(g.clauses)-1]
}

// derive adds a relation with one rule, whose head has the given keywords, value and timing.
func (g *generator) derive(stem, keywords, value, timing string) *clause {
	from := g.source()
	r := g.relation(stem, from.first)
	if timing != "" {
		r.first++
	}
	if timing != "@async" {
		return g.rule(r, keywords+r.atom("N", value)+timing, from)
	}
	receiver := []string{"member(N, To)", "To != N"}[:pick(g.Rand, 1, 2, 2)]
	r.extra = g.oneIn(3)
	return g.rule(r, keywords+r.tuple("To", "N", value)+timing, from, receiver...)
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func (g *generator) of(list ...string) string { return pick(g.Rand, list...) }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) value() int { return g.IntN(3) }

func (g *generator) node() string { return fmt.Sprintf("%q", pick(g.Rand, g.nodes...)) }

func (g *generator) timing() string { return g.of("", "@next", "@async") }

// term returns V or a function of it.
func (g *generator) term() string { return g.of("V", "V", "V", "(V + 1) % 3") }

func (g *generator) operator() string { return g.of("<", "<=", ">", ">=", "!=", "!=", "==") }

package certify

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// Plain is the direct CNF encoding of a question, as docs/internals/certificate-format.md specifies. It has a
// model for every admissible scenario that violates the invariant or overflows. Literals are as in
// DIMACS.
type Plain struct {
	Faults     []failure.Fault // variable i+1 means that Faults[i] happens
	Facts      []*Fact         // except crash facts; their variables follow those of Faults
	Variables  int
	Clauses    [][]int
	Impossible []string // see Certificate.Impossible

	network   *network
	byName    map[string]*Fact
	overflows []int // overflow conditions, which count as violations
	ctx       context.Context
	err       error // why encoding stopped
	seen      []int // by index(literal): the last round that saw it, for deduplication
	round     int
}

// plain grounds the question and encodes it as CNF.
func (k *check) plain(ctx context.Context) (*Plain, error) {
	p := k.program
	g, err := k.ground(ctx)
	if err != nil {
		return nil, err
	}
	e := newPlain(ctx, g.network)
	e.facts(g)
	e.admissible()
	e.outages()
	e.arrivals()
	// Define the supports of each round, then its facts. A run satisfies these clauses, because a
	// fact holds in it exactly if it is given or one of its supports holds.
	rest := e.Facts
	for t := 1; t <= k.Spec.EOT; t++ {
		var now []*Fact
		for ; len(rest) > 0 && rest[0].Time == t; rest = rest[1:] {
			now = append(now, rest[0])
		}
		for _, f := range now {
			e.stated(f)
		}
		for i := range p.Rules {
			if e.ended() {
				return nil, e.err
			}
			b := g.batch(i, t)
			for _, f := range b.firings {
				f.Literal = e.both(e.body(f)...)
				if f.overflow {
					e.overflows = append(e.overflows, f.Literal)
				}
			}
			for _, group := range b.groups {
				e.group(group)
			}
		}
		for _, f := range now {
			e.fact(f)
		}
	}
	// Require a violation. If none is possible, this is the empty clause.
	e.clause(append(e.violations(g), e.overflows...)...)
	if e.ended() {
		return nil, e.err
	}
	return e, nil
}

// newPlain returns an encoding that has only the fault variables.
func newPlain(ctx context.Context, n *network) *Plain {
	e := &Plain{Faults: n.spec.Faults(n.nodes), network: n, byName: map[string]*Fact{}, seen: make([]int, 2), ctx: ctx}
	for _, f := range e.Faults {
		n.fault[f] = e.variable()
	}
	return e
}

// ended reports whether there are too many clauses, or the context has ended.
func (e *Plain) ended() bool {
	if e.err == nil {
		e.err = context.Cause(e.ctx)
	}
	if e.err == nil && len(e.Clauses) > 10*maxHeld {
		e.err = &SizeError{fmt.Sprintf("%d clauses", len(e.Clauses))}
	}
	return e.err != nil
}

// facts numbers the facts by time, relation name and tuple. A crash or outage fact uses its fault's
// variable.
func (e *Plain) facts(g *grounder) {
	for _, f := range g.facts {
		if f.Time == 0 {
			f.Literal = e.network.fault[f.is]
			continue
		}
		e.Facts = append(e.Facts, f)
		e.byName[f.Name] = f
	}
	name := func(f *Fact) string { return g.program.Relations[f.Relation].Name }
	slices.SortFunc(e.Facts, func(x, y *Fact) int {
		return cmp.Or(cmp.Compare(x.Time, y.Time), strings.Compare(name(x), name(y)), datalog.CompareTuples(x.Args, y.Args))
	})
	for _, f := range e.Facts {
		f.Literal = e.variable()
	}
}

// body lists the literals that a firing requires.
func (e *Plain) body(f *firing) (needs []int) {
	for _, p := range f.Premises {
		needs = append(needs, p.Literal)
	}
	for _, a := range f.absent {
		needs = append(needs, -a.Literal)
	}
	for _, n := range f.needs {
		needs = append(needs, e.literals(n)...)
	}
	return needs
}

// stated defines a fact's supports that have no rule: a program fact, an input, or stable storage
// during an outage.
func (e *Plain) stated(f *Fact) {
	for _, s := range []*Support{f.stated, f.input, f.kept} {
		if s == nil {
			continue
		}
		var needs []int
		if s == f.kept {
			// The tuple must have been on stable storage in the previous round.
			var written []int
			for _, w := range s.Premises[0].Supports {
				if w.keeps {
					written = append(written, w.Literal)
				}
			}
			slices.Sort(written)
			needs = append(needs, e.some(written...))
		}
		for _, n := range s.needs {
			needs = append(needs, e.literals(n)...)
		}
		s.Literal = e.both(needs...)
	}
}

// fact defines a fact as true if it is given, and otherwise as the OR of its supports.
func (e *Plain) fact(f *Fact) {
	var supports []int
	for _, s := range f.Supports {
		supports = append(supports, s.Literal)
	}
	slices.Sort(supports)
	if f.Given {
		e.clause(f.Literal)
	} else {
		e.define(f.Literal, supports)
	}
}

// group defines the rows of an aggregate group.
func (e *Plain) group(of *group) {
	var results []map[string]int
	for _, c := range of.columns {
		reached := e.column(c)
		results = append(results, reached)
		for _, s := range c.results() {
			if _, fits := c.value(s); !fits {
				e.overflows = append(e.overflows, reached[s.String()])
			}
		}
	}
	for _, r := range of.rows {
		var needs []int
		for i, s := range r.choices {
			needs = append(needs, results[i][s.String()])
		}
		r.Literal = e.both(needs...)
	}
}

// column encodes one aggregate and returns the literal of each result, by state.
func (e *Plain) column(c *column) map[string]int {
	// reached has, for each partial result, the literal "the items so far give this result". In a
	// run, exactly one of them holds. The initial result is nil: no item has occurred.
	reached := map[string]int{(*big.Int)(nil).String(): e.both()}
	for i, t := range c.items {
		if e.ended() {
			break
		}
		var members []int
		for _, m := range t.members {
			members = append(members, m.Literal)
		}
		occurs := e.some(members...)
		ways := map[string][]int{}
		c.step(i, func(from, to *big.Int, taken bool) {
			l := occurs
			if !taken {
				l = -l
			}
			ways[to.String()] = append(ways[to.String()], e.both(reached[from.String()], l))
		})
		reached = map[string]int{}
		for _, s := range c.states[i+1] {
			reached[s.String()] = e.some(ways[s.String()]...)
		}
	}
	return reached
}

// violations lists the literal of each possible violation.
func (e *Plain) violations(g *grounder) (list []int) {
	p := g.program
	// A missing tuple counts only in a fair run, in which no queue starves a message from EFF on.
	// Impossible facts and `never` tuples count in every run.
	var fair []int
	starving := p.Starving()
	for _, f := range e.Facts {
		if f.Relation == starving && f.Time >= g.Spec.EFF {
			fair = append(fair, -f.Literal)
		}
	}
	for _, f := range e.Facts {
		switch {
		case f.pruned:
			list = append(list, f.Literal)
			e.Impossible = append(e.Impossible, f.Name)
		case f.Relation == p.Never:
			list = append(list, e.both(f.Literal))
		case f.Time != g.Spec.EOT: // the other invariants apply only at EOT
		case g.invariant == Persistent && slices.Contains(p.Persistent, f.Relation) && g.free.Holds(f.Relation, f.Time, f.Args):
			list = append(list, e.both(append([]int{-f.Literal}, fair...)...))
		case f.Relation == p.Pre && g.required(f.Args):
			needs := []int{f.Literal}
			// If grounding did not find the post tuple, pre alone is a violation.
			if post := g.facts[naive.Tuple{Relation: p.Post, Time: f.Time, Args: f.Args}.Key()]; post != nil {
				needs = append(needs, -post.Literal)
			}
			list = append(list, e.both(append(needs, fair...)...))
		}
	}
	return list
}

// AddLoop adds the loop formula for a set of facts, given by Fact.Name: none holds unless one has a
// support with no premise in the set.
//
// The formula holds in every run, for any set: the first of its facts to be derived has such a
// support. A given fact needs no support, so the set must not contain one.
func (e *Plain) AddLoop(names []string) error {
	var loop []*Fact
	in := map[*Fact]bool{}
	for _, name := range names {
		f := e.byName[name]
		if f == nil || f.Given {
			return fmt.Errorf("%s is a fact of the program, or of no admissible run", name)
		}
		loop = append(loop, f)
		in[f] = true
	}
	var outside []int
	for _, f := range loop {
		for _, s := range f.Supports {
			if !slices.ContainsFunc(s.Premises, func(p *Fact) bool { return in[p] }) {
				outside = append(outside, s.Literal)
			}
		}
	}
	slices.Sort(outside)
	outside = slices.Compact(outside)
	for _, f := range loop {
		e.clause(append([]int{-f.Literal}, outside...)...)
	}
	return nil
}

// DIMACS prints the clauses, with the names of faults and facts in comments.
func (e *Plain) DIMACS() string {
	var b strings.Builder
	for i, f := range e.Faults {
		fmt.Fprintf(&b, "c %d %v\n", i+1, f)
	}
	for _, f := range e.Facts {
		fmt.Fprintf(&b, "c %d %s\n", f.Literal, f.Name)
	}
	fmt.Fprintf(&b, "p cnf %d %d\n", e.Variables, len(e.Clauses))
	var line []byte
	for _, c := range e.Clauses {
		line = line[:0]
		for _, l := range c {
			line = append(strconv.AppendInt(line, int64(l), 10), ' ')
		}
		b.Write(append(line, "0\n"...))
	}
	return b.String()
}

func (e *Plain) variable() int {
	e.Variables++
	e.seen = append(e.seen, 0, 0)
	return e.Variables
}

// some returns a new variable that is the OR of the literals, or false if there are none.
func (e *Plain) some(literals ...int) int {
	v := e.variable()
	e.define(v, literals)
	return v
}

// both returns a new variable that is the AND of the literals, or true if there are none.
func (e *Plain) both(literals ...int) int {
	v := e.variable()
	negated := make([]int, len(literals))
	for i, l := range literals {
		negated[i] = -l
	}
	e.define(-v, negated) // De Morgan's law
	return v
}

// define makes v equivalent to the OR of the literals.
func (e *Plain) define(v int, literals []int) {
	distinct := []int{-v}
	e.round++
	for _, l := range literals {
		if e.seen[index(l)] != e.round {
			e.seen[index(l)] = e.round
			distinct = append(distinct, l)
		}
	}
	for _, l := range distinct[1:] {
		e.clause(-l, v)
	}
	e.clause(distinct...)
}

// clause adds a clause unless it is a tautology.
func (e *Plain) clause(literals ...int) {
	e.round++
	for _, l := range literals {
		if e.seen[index(-l)] == e.round {
			return
		}
		e.seen[index(l)] = e.round
	}
	e.Clauses = append(e.Clauses, literals)
}

// index maps a literal to a distinct non-negative integer.
func index(literal int) int { return max(2*literal, 1-2*literal) }

package verify

import (
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// Pattern selects tuples. A zero value or a missing column matches anything.
type Pattern []datalog.Value

// Matches reports whether a tuple has the pattern's values.
func (p Pattern) Matches(args []datalog.Value) bool {
	for i, v := range p {
		if v.Type() != datalog.Unknown && v != args[i] {
			return false
		}
	}
	return true
}

// Ever returns the condition that a relation has a matching tuple at some time.
type Ever func(datalog.RelID, Pattern) circuit.Lit

// Exercised returns a function for the condition under which an execution makes a `never` rule
// non-vacuous. Its first call analyzes all rules, so use one function for all of them.
func Exercised(p *datalog.Program, c *circuit.Circuit, ever Ever) func(*datalog.Rule) circuit.Lit {
	solved := sync.OnceValue((&antecedents{program: p, circuit: c, precise: true, ever: ever}).solve)
	return func(r *datalog.Rule) circuit.Lit { return solved().exercised(r) }
}

// antecedents holds the conditions under which each premise of a `never` rule matches some tuple at
// some time; without such matches the rule is vacuous. A relation that only invariants read may
// itself describe the forbidden state, so it also counts as matched if all positive premises of one
// of its rules match. The conditions are the least fixpoint of one such equation per relation.
type antecedents struct {
	program *datalog.Program
	eot     int
	lineage *eval.Lineage
	circuit *circuit.Circuit
	ever    Ever
	precise bool              // use the stricter check described at premise
	state   []bool            // by relation: it is part of the protocol's state
	banned  []bool            // by relation: a tuple alone can derive `never`
	rules   [][]*datalog.Rule // by head
	order   []datalog.RelID   // the relations with an equation, premises first

	nonempty, matched map[datalog.RelID]circuit.Lit // for the relations that `never` depends on
}

// antecedentHolds returns the condition under which every positive premise of some `never` rule
// matches a tuple. l's literals must belong to c; for a concrete run they are constants.
func (j *checker) antecedentHolds(l *eval.Lineage, c *circuit.Circuit) circuit.Lit {
	return j.antecedents(l, c, false).matched[j.program.Never]
}

func (j *checker) antecedents(l *eval.Lineage, c *circuit.Circuit, precise bool) *antecedents {
	n := &antecedents{program: j.program, eot: j.eot, lineage: l, circuit: c, precise: precise}
	n.ever = func(r datalog.RelID, p Pattern) circuit.Lit { return c.Or(n.byTime(r, p.Matches)...) }
	return n.solve()
}

func (n *antecedents) solve() *antecedents {
	n.state = stateRelations(n.program)
	n.rules = make([][]*datalog.Rule, len(n.program.Relations))
	for i := range n.program.Rules {
		rule := &n.program.Rules[i]
		n.rules[rule.Head.Relation] = append(n.rules[rule.Head.Relation], rule)
	}
	n.nonempty, n.matched = map[datalog.RelID]circuit.Lit{}, map[datalog.RelID]circuit.Lit{}
	if n.program.Never != datalog.NoRelation {
		alone := func(r *datalog.Rule, _ *datalog.Literal) bool { return len(r.Body) == 1 }
		n.banned = n.program.Cone([]datalog.RelID{n.program.Never}, alone)
		n.exemptFlags()
		n.visit(n.program.Never)
	}
	// Iterate to the fixpoint. Without recursion, the first pass reaches it.
	for range n.order {
		changed := false
		for _, r := range n.order {
			now := n.equation(r)
			changed = changed || now != n.matched[r]
			n.matched[r] = now
		}
		if !changed {
			break
		}
	}
	return n
}

// exemptFlags treats a stored relation that an invariant forbids altogether like a view. It is the forbidden state, so
// only the premises of its rules must match.
func (n *antecedents) exemptFlags() {
	p, flags := n.program, map[string]bool{}
	for id, r := range p.Relations {
		flags[r.Name] = r.For == "" && n.banned[id] && p.CarriesOver(datalog.RelID(id))
	}
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing == datalog.Asynchronous {
			flags[p.SourceName(r.Head.Relation)] = false
		}
	}
	for id := range p.Relations {
		n.state[id] = n.state[id] && !flags[p.SourceName(datalog.RelID(id))]
	}
}

// visit appends r to n.order, the evaluation order, after the relations that its rules read.
func (n *antecedents) visit(r datalog.RelID) {
	if _, seen := n.nonempty[r]; seen {
		return
	}
	n.nonempty[r] = n.ever(r, nil)
	n.matched[r] = n.nonempty[r]
	if n.program.Relations[r].Purpose == datalog.UnorderedHelper {
		n.matched[r] = circuit.True // it describes the forbidden state
	}
	if n.state[r] || n.program.Relations[r].Purpose.OfMonitor() {
		return
	}
	for _, rule := range n.rules[r] {
		for _, l := range rule.Body {
			if l.Kind == datalog.Positive {
				n.visit(l.Atom.Relation)
			}
		}
	}
	n.order = append(n.order, r)
}

// equation returns the condition that r has a tuple or all premises of one of its rules match.
func (n *antecedents) equation(r datalog.RelID) circuit.Lit {
	disjuncts := []circuit.Lit{n.nonempty[r]}
	for _, rule := range n.rules[r] {
		var premises []circuit.Lit
		for _, l := range rule.Body {
			if l.Kind != datalog.Positive {
				continue
			}
			matches := n.premise(rule, l.Atom) // stored certificates have a latch for every premise
			if n.program.Relations[l.Atom.Relation].Purpose == datalog.OccursHelper {
				matches = n.mayBeAbsent(r)
			}
			premises = append(premises, matches)
		}
		disjuncts = append(disjuncts, n.circuit.And(premises...))
	}
	return n.circuit.Or(disjuncts...)
}

// mayBeAbsent stands for the input of a may rule for r. The input itself is no evidence, because
// each search offers different inputs without effect. The event must occur, unless it is forbidden.
func (n *antecedents) mayBeAbsent(r datalog.RelID) circuit.Lit {
	if n.banned[r] {
		return circuit.True
	}
	return circuit.False
}

// exercised returns the condition that each positive premise of r matches a tuple. It ignores
// premises on compiler-generated relations.
func (n *antecedents) exercised(r *datalog.Rule) circuit.Lit {
	var all []circuit.Lit
	for _, l := range r.Body {
		if n.mustMatch(l) {
			all = append(all, n.premise(r, l.Atom))
		}
	}
	return n.circuit.And(all...)
}

// mustMatch reports whether a rule is vacuous unless a premise matches a tuple.
func (n *antecedents) mustMatch(l datalog.Literal) bool {
	r := &n.program.Relations[l.Atom.Relation]
	return l.Kind == datalog.Positive && (r.For == "" || r.Purpose == datalog.JudgedHelper)
}

// byTime returns, for each time, the condition that a relation has a tuple that the filter accepts.
func (n *antecedents) byTime(r datalog.RelID, accept func([]datalog.Value) bool) []circuit.Lit {
	when := make([]circuit.Lit, n.eot)
	for t := range when {
		var tuples []circuit.Lit
		for _, f := range n.lineage.At(r, t+1) {
			if !accept(n.lineage.Args(f)) {
				continue
			}
			tuples = append(tuples, n.lineage.Lit(f))
			if n.lineage.Lit(f) == circuit.True {
				break
			}
		}
		when[t] = n.circuit.Or(tuples...)
	}
	return when
}

// premise returns the condition that atom a of rule r matches a tuple. The precise check, used for
// individual invariants, requires the tuple to have the atom's constants. It exempts atoms that may
// themselves describe the forbidden state: the only atom of a rule, and derived relations that only
// invariants read. If r joins such a relation with itself, the relation must be non-empty.
func (n *antecedents) premise(r *datalog.Rule, a datalog.Atom) circuit.Lit {
	if !n.precise {
		return n.matched[a.Relation]
	}
	observed := !n.state[a.Relation] && slices.ContainsFunc(n.rules[a.Relation], func(d *datalog.Rule) bool {
		return d.Timing == datalog.Deductive
	})
	atoms, occurrences := 0, 0
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison {
			atoms++
		}
		if l.Kind == datalog.Positive && l.Atom.Relation == a.Relation {
			occurrences++
		}
	}
	if observed && occurrences > 1 {
		return n.nonempty[a.Relation]
	}
	if atoms == 1 || observed {
		return n.matched[a.Relation]
	}
	pattern := make(Pattern, len(a.Args))
	for i, t := range a.Args {
		if v, fixed := r.Fixed(t); fixed {
			pattern[i] = v
		}
	}
	return n.ever(a.Relation, pattern)
}

// stateRelations marks the relations that @next and @async rules read, directly or through
// deductive rules. Rules that derive `never` are ignored.
func stateRelations(p *datalog.Program) []bool {
	var roots []datalog.RelID
	for i := range p.Rules {
		r := &p.Rules[i]
		stores := r.Timing != datalog.Deductive && r.Head.Relation != p.Never
		// A timer remembers its premises, but its expiry may be the forbidden state.
		if purpose := p.Relations[r.Head.Relation].Purpose; purpose.OfTimer() {
			stores = purpose == datalog.ArmedHelper
		}
		if !stores {
			continue
		}
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison {
				roots = append(roots, l.Atom.Relation)
			}
		}
	}
	state := p.Cone(roots, func(r *datalog.Rule, _ *datalog.Literal) bool { return r.Head.Relation != p.Never })
	if p.Never != datalog.NoRelation {
		state[p.Never] = false
	}
	return state
}

// separately checks the premises of `never` rules for vacuity one by one: each may match in a
// different execution. In a correct protocol, premises such as commit and abort never match in the
// same one. The resulting conditions are constants. The result is nil if the search strategy cannot
// decide them.
func (s *search) separately(precise bool) (*antecedents, error) {
	p := s.world.program
	var probes []*probe
	byAtom := map[string]*probe{}
	evaluate := func() *antecedents {
		n := &antecedents{program: p, circuit: circuit.New(), precise: precise}
		n.ever = func(r datalog.RelID, pattern Pattern) circuit.Lit {
			if r == p.Never {
				return circuit.False // the search has proved that no execution derives `never`
			}
			atom := datalog.FormatTuple(p.Relations[r].Name, pattern)
			if byAtom[atom] == nil {
				byAtom[atom] = &probe{when: func(n *antecedents) []circuit.Lit { return n.byTime(r, pattern.Matches) }}
				probes = append(probes, byAtom[atom])
			}
			if byAtom[atom].found {
				return circuit.True
			}
			return circuit.False
		}
		return n.solve()
	}
	evaluate() // this first pass only collects the queries in probes
	if err := s.decideProbes(slices.Clone(probes)); err != nil || len(undecided(probes)) > 0 {
		return nil, err
	}
	return evaluate(), nil
}

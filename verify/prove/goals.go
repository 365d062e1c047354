package prove

import (
	"slices"
	"strconv"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/verify"
)

// goal is a condition that some execution should reach: a `sometimes` claim, or a condition without
// which an invariant is vacuous. The goals of one property are adjacent.
type goal struct {
	datalog.Property
	lit circuit.Lit
	// For a `never` rule: the rule, and the condition that each atom has matched a tuple so far.
	rule  *datalog.Rule
	atoms map[string]circuit.Lit
}

// checkProperties builds the conditions for violations and non-vacuity, taking this round as EOT.
func (s *system) checkProperties(run, twin *eval.Round) {
	c, p := s.Circuit, s.program
	const failed = "[never held or an integer overflowed]"
	unsafe := c.Or(s.get(failed), run.Overflow, s.some(run.Tuples(p.Never), nil))
	s.set(failed, c.Or(unsafe, run.OverflowNext))
	s.unsafe = c.And(unsafe, s.canEnd)

	required, held := s.requirements(run, twin)
	if starving := p.Starving(); starving != datalog.NoRelation {
		name := s.about("[a queue was unfair after EFF]", "unfair") // "a" is not a node
		unfair := s.ever(name, c.And(s.stopped, s.some(run.Tuples(starving), nil)))
		for i := range required {
			required[i].Lit = c.And(required[i].Lit, unfair.Not())
		}
	}
	var missing []circuit.Lit
	s.late = map[string]circuit.Lit{}
	for _, f := range required {
		lacks := c.And(f.Lit, f.In(held).Not())
		missing = append(missing, lacks)
		if t := p.TransientOf(datalog.Fact{Relation: f.Relation, Args: f.Args}); t != nil && t.Bounded {
			s.unsafe = c.Or(s.unsafe, c.And(lacks, s.canEnd))
		} else if t != nil {
			s.late[p.Relations[t.Relation].Name] = c.And(lacks, s.canEnd)
		}
	}
	s.violation = c.And(c.Or(missing...), s.canEnd, s.reached(s.earliestEnd))
	if !s.withoutGoals {
		s.addGoals(run, required)
	}
}

// addGoals builds the goals of all properties, given the tuples that must hold at EOT.
func (s *system) addGoals(run *eval.Round, required []eval.Conditional) {
	c, p := s.Circuit, s.program
	for _, q := range append(p.Invariants(), p.Claims()...) {
		var lit circuit.Lit
		switch q.Kind {
		case datalog.PostProperty:
			lit = s.some(required, q.Has)
		case datalog.NeverProperty:
			for _, r := range p.RulesOf(q) {
				s.goals = append(s.goals, s.exercised(run, q, r))
			}
			lit = circuit.True
		default:
			lit = s.ever("[sometimes "+strconv.Quote(q.Name)+"]", s.some(run.Tuples(q.Relation), q.Has))
		}
		s.goals = append(s.goals, goal{Property: q, lit: c.And(lit, s.canEnd)})
	}
	if p.JudgesPersistence() && (len(p.Persistent) > 0 || len(s.goals) == 0) {
		q := datalog.Property{Name: "persistence", Kind: datalog.PostProperty}
		s.goals = append(s.goals, goal{Property: q, lit: c.And(s.some(required, nil), s.canEnd)})
	}
}

// requirements returns the tuples that must hold at EOT, and the sorted tuples that do.
func (s *system) requirements(run, twin *eval.Round) (required, held []eval.Conditional) {
	p := s.program
	if p.JudgesPersistence() {
		for _, r := range slices.Sorted(slices.Values(p.Persistent)) {
			required, held = append(required, twin.Tuples(r)...), append(held, run.Tuples(r)...)
		}
		return required, held
	}
	expected := twin.Tuples(p.Post)
	for _, f := range run.Tuples(p.Pre) {
		f.Relation = p.Post
		if s.needsTwin() {
			f.Lit = s.Circuit.And(f.Lit, f.In(expected))
		}
		required = append(required, f)
	}
	return required, run.Tuples(p.Post)
}

// some returns the condition that one of the tuples holds. A nil filter accepts all.
func (s *system) some(tuples []eval.Conditional, filter func([]datalog.Value) bool) circuit.Lit {
	var lits []circuit.Lit
	for _, f := range tuples {
		if filter == nil || filter(f.Args) {
			lits = append(lits, f.Lit)
		}
	}
	return s.Circuit.Or(lits...)
}

// exercised returns the goal that the rounds so far make a `never` rule non-vacuous.
func (s *system) exercised(run *eval.Round, q datalog.Property, r *datalog.Rule) goal {
	if _, found := s.program.Unmatchable(r, s.Nodes); found {
		return goal{Property: q, lit: circuit.False}
	}
	g := goal{Property: q, rule: r, atoms: map[string]circuit.Lit{}}
	seen := func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		atom := datalog.FormatTuple(s.program.Relations[relation].Name, pattern)
		s.labelSeen("[seen "+atom+"]", relation, pattern)
		g.atoms[atom] = s.ever("[seen "+atom+"]", s.some(run.Tuples(relation), pattern.Matches))
		return g.atoms[atom]
	}
	verify.Exercised(s.program, r, s.Circuit, seen) // stored certificates have these latches
	g.lit = s.exercisedWhen(r, s.Circuit, seen)
	if _, dead := s.program.CannotFire(r, s.Nodes, s.Spec); dead { // stored certificates have the latches above
		return goal{Property: q, lit: circuit.False}
	}
	g.lit = s.Circuit.And(g.lit, s.canEnd)
	return g
}

// exercisedWhen is [verify.Exercised] for the rules that a bounded search sees. Those of the network
// would turn every message into protocol state.
func (m *model) exercisedWhen(
	r *datalog.Rule, c *circuit.Circuit, ever func(datalog.RelID, verify.Pattern) circuit.Lit,
) circuit.Lit {
	added := func(l datalog.Literal) bool { return int(l.Atom.Relation) >= len(m.source.Relations) }
	if !m.Spec.Async || slices.ContainsFunc(r.Body, added) {
		return verify.Exercised(m.program, r, c, ever)
	}
	return verify.Exercised(m.source, r, c, ever)
}

// exercisedSeparately reports whether each premise of a `never` rule matches in some execution.
func (s *system) exercisedSeparately(g goal, reachable func(circuit.Lit) bool) bool {
	return circuit.True == s.exercisedWhen(g.rule, circuit.New(), func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if reachable(g.atoms[datalog.FormatTuple(s.program.Relations[relation].Name, pattern)]) {
			return circuit.True
		}
		return circuit.False
	})
}

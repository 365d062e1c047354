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

// addGoals builds the goals of all properties, given the tuples that must hold at EOT.
func (s *system) addGoals(run *eval.Round, required []eval.Conditional) {
	c, p := s.Circuit, s.Program
	for _, q := range append(p.Invariants(), p.Claims()...) {
		var lit circuit.Lit
		switch q.Kind {
		case datalog.PostProperty:
			lit = s.Some(required, q.Has)
		case datalog.NeverProperty:
			for _, r := range p.RulesOf(q) {
				s.goals = append(s.goals, s.exercised(run, q, r))
			}
			lit = circuit.True
		default:
			lit = s.Ever("[sometimes "+strconv.Quote(q.Name)+"]", s.Some(run.Tuples(q.Relation), q.Has))
		}
		s.goals = append(s.goals, goal{Property: q, lit: c.And(lit, s.CanEnd)})
	}
	if p.JudgesPersistence() && (len(p.Persistent) > 0 || len(s.goals) == 0) {
		q := datalog.Property{Name: "persistence", Kind: datalog.PostProperty}
		s.goals = append(s.goals, goal{Property: q, lit: c.And(s.Some(required, nil), s.CanEnd)})
	}
}

// exercised returns the goal that the rounds so far make a `never` rule non-vacuous.
func (s *system) exercised(run *eval.Round, q datalog.Property, r *datalog.Rule) goal {
	if _, found := s.Program.Unmatchable(r, s.Nodes); found {
		return goal{Property: q, lit: circuit.False}
	}
	g := goal{Property: q, rule: r, atoms: map[string]circuit.Lit{}}
	seen := func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		atom := datalog.FormatTuple(s.Program.Relations[relation].Name, pattern)
		s.model.labelSeen("[seen "+atom+"]", relation, pattern)
		g.atoms[atom] = s.Ever("[seen "+atom+"]", s.Some(run.Tuples(relation), pattern.Matches))
		return g.atoms[atom]
	}
	verify.Exercised(s.Program, r, s.Circuit, seen) // stored certificates have these latches
	g.lit = s.model.exercisedWhen(r, s.Circuit, seen)
	if _, dead := s.Program.CannotFire(r, s.Nodes, s.Spec); dead { // stored certificates have the latches above
		return goal{Property: q, lit: circuit.False}
	}
	g.lit = s.Circuit.And(g.lit, s.CanEnd)
	return g
}

// exercisedWhen is [verify.Exercised] for the rules that a bounded search sees. Those of the network
// would turn every message into protocol state.
func (m *model) exercisedWhen(
	r *datalog.Rule, c *circuit.Circuit, ever func(datalog.RelID, verify.Pattern) circuit.Lit,
) circuit.Lit {
	added := func(l datalog.Literal) bool { return int(l.Atom.Relation) >= len(m.Source.Relations) }
	if !m.Spec.Async || slices.ContainsFunc(r.Body, added) {
		return verify.Exercised(m.Program, r, c, ever)
	}
	return verify.Exercised(m.Source, r, c, ever)
}

// exercisedSeparately reports whether each premise of a `never` rule matches in some execution.
func (s *system) exercisedSeparately(g goal, reachable func(circuit.Lit) bool) bool {
	ever := func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if reachable(g.atoms[datalog.FormatTuple(s.Program.Relations[relation].Name, pattern)]) {
			return circuit.True
		}
		return circuit.False
	}
	return s.model.exercisedWhen(g.rule, circuit.New(), ever) == circuit.True
}

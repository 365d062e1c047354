package prove

import (
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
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
	c, p, exercised := s.Circuit, s.Program, s.exercised(run)
	for _, q := range append(p.Invariants(), p.Claims()...) {
		var lit circuit.Lit
		switch q.Kind {
		case datalog.PostProperty:
			lit = s.Some(required, q.Has)
		case datalog.NeverProperty:
			for _, r := range p.RulesOf(q) {
				s.goals = append(s.goals, exercised(q, r))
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

// exercised returns a function for the goal that the rounds so far make a `never` rule non-vacuous.
func (s *system) exercised(run *eval.Round) func(datalog.Property, *datalog.Rule) goal {
	atoms := map[string]circuit.Lit{}
	seen := func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		atom := datalog.FormatTuple(s.Program.Relations[relation].Name, pattern)
		if _, known := atoms[atom]; !known {
			s.model.labelSeen("[seen "+atom+"]", relation, pattern)
			atoms[atom] = s.Ever("[seen "+atom+"]", s.Some(run.Tuples(relation), pattern.Matches))
		}
		return atoms[atom]
	}
	addLatches, when := verify.Exercised(s.Program, s.Circuit, seen), s.model.exercisedWhen(s.Circuit, seen)
	return func(q datalog.Property, r *datalog.Rule) goal {
		if _, found := s.Program.Unmatchable(r, s.Nodes); found {
			return goal{Property: q, lit: circuit.False}
		}
		addLatches(r) // stored certificates have them, also for a rule that cannot fire
		lit := when(r)
		if _, dead := s.Program.CannotFire(r, s.Nodes, s.Spec); dead {
			return goal{Property: q, lit: circuit.False}
		}
		return goal{Property: q, lit: s.Circuit.And(lit, s.CanEnd), rule: r, atoms: atoms}
	}
}

// exercisedWhen is [verify.Exercised] for the rules that a bounded search sees. Those of the network
// would turn every message into protocol state.
func (m *model) exercisedWhen(c *circuit.Circuit, ever verify.Ever) func(*datalog.Rule) circuit.Lit {
	added := func(l datalog.Literal) bool { return int(l.Atom.Relation) >= len(m.Source.Relations) }
	inProgram, inSource := verify.Exercised(m.Program, c, ever), verify.Exercised(m.Source, c, ever)
	return func(r *datalog.Rule) circuit.Lit {
		if !m.Spec.Async || slices.ContainsFunc(r.Body, added) {
			return inProgram(r)
		}
		return inSource(r)
	}
}

// exercisedSeparately reports whether each premise of a `never` rule matches in some execution.
func (s *system) exercisedSeparately(g goal, reachable func(circuit.Lit) bool) bool {
	ever := func(relation datalog.RelID, pattern verify.Pattern) circuit.Lit {
		if reachable(g.atoms[datalog.FormatTuple(s.Program.Relations[relation].Name, pattern)]) {
			return circuit.True
		}
		return circuit.False
	}
	return s.model.exercisedWhen(circuit.New(), ever)(g.rule) == circuit.True
}

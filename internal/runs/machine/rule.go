package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// term is a datalog.Term with interned constants.
type term struct {
	kind        datalog.TermKind
	slot        int
	value       value
	op          datalog.Operator
	left, right *term
}

// premise is a datalog.Literal whose arguments can be evaluated when a join reaches it.
type premise struct {
	kind     datalog.LiteralKind
	relation datalog.RelID
	args     []term // of a comparison: its two sides
	op       datalog.CompareOp
	source   *datalog.Literal // nil if the source has no such premise
}

// operand is a relation that a premise reads.
type operand struct {
	relation datalog.RelID
	negated  bool
}

// rule is a compiled rule.
type rule struct {
	*datalog.Rule
	id       uint32
	head     datalog.RelID
	body     []premise // in join order
	operands []operand // of the atoms in body
	slots    int
	// result has the columns of the head. For a sum, all variables follow, so that equal addends
	// stay distinct.
	result     []term
	aggregates bool
	copies     bool // the result is the relation of its only premise
	clause     int  // its index in Spec.Clauses, or -1
}

// persists reports whether a rule only carries all tuples of its head to the next round.
func (r *rule) persists() bool {
	return r.Timing == datalog.Inductive && r.copies && !r.aggregates && r.body[0].relation == r.head
}

// stratum is a datalog.Stratum with its rules.
type stratum struct {
	datalog.Stratum
	rules  []*rule
	choice *choice // set if the stratum is the input of a choose or may rule
}

// choice is a nondeterministic decision that each step makes.
type choice struct {
	*datalog.ChoicePoint
	options datalog.RelID
	// sendsOnly means that taking an option only sends more messages, so a step can take them all.
	sendsOnly bool
}

func (s *Spec) term(t datalog.Term) term {
	c := term{kind: t.Kind, slot: int(t.Var), op: t.Op}
	switch t.Kind {
	case datalog.Constant:
		c.value = s.constants.id(t.Value)
	case datalog.Expression:
		c.left, c.right = new(s.term(*t.Left)), new(s.term(*t.Right))
	}
	return c
}

func (t *term) known(bound []bool) bool {
	switch t.kind {
	case datalog.Variable:
		return bound[t.slot]
	case datalog.Expression:
		return t.left.known(bound) && t.right.known(bound)
	}
	return true
}

// compile orders the premises of a rule: atoms keep their order, and each test runs as early as it
// can.
func (s *Spec) compile(source *datalog.Rule) *rule {
	s.rules++
	r := &rule{Rule: source, id: s.rules, head: source.Head.Relation, aggregates: source.Aggregates(), clause: -1}
	sums := slices.ContainsFunc(source.Head.Args, func(a datalog.HeadTerm) bool {
		return a.Aggregate == datalog.Sum
	})
	var atoms, tests []premise
	for i := range source.Body {
		l := &source.Body[i]
		p := premise{kind: l.Kind, relation: l.Atom.Relation, op: l.Op, source: l}
		for _, t := range l.Atom.Args {
			p.args = append(p.args, s.term(t))
		}
		if l.Kind == datalog.Comparison {
			p.args = []term{s.term(l.Left), s.term(l.Right)}
		}
		if l.Kind == datalog.Positive {
			atoms = append(atoms, p)
		} else {
			tests = append(tests, p)
		}
	}
	bound := make([]bool, len(source.Vars))
	for _, p := range atoms {
		tests = r.addReady(tests, bound)
		for i, t := range p.args {
			// An expression with unbound variables gets a new variable, and a later equality test.
			// In a sum, a wildcard gets a variable too, because each of its values adds a term.
			deferred := t.kind == datalog.Expression && !t.known(bound)
			summed := t.kind == datalog.Wildcard && sums
			if deferred || summed {
				p.args[i] = term{kind: datalog.Variable, slot: len(bound)}
				bound = append(bound, false)
			}
			if deferred {
				tests = append(tests, premise{kind: datalog.Comparison, args: []term{p.args[i], t}})
			}
		}
		for _, t := range p.args {
			if t.kind == datalog.Variable {
				bound[t.slot] = true
			}
		}
		r.body = append(r.body, p)
	}
	r.addReady(tests, bound)
	for _, p := range r.body {
		if p.kind != datalog.Comparison {
			r.operands = append(r.operands, operand{p.relation, p.kind == datalog.Negative})
		}
	}
	r.slots = len(bound)
	for _, a := range source.Head.Args {
		r.result = append(r.result, s.term(a.Term))
	}
	// A repeated variable would filter the tuples. With one slot per column, none is repeated.
	oneAtom := len(r.body) == 1 && r.body[0].kind == datalog.Positive
	onlyVariables := !slices.ContainsFunc(r.result, func(t term) bool { return t.kind != datalog.Variable })
	distinctVariables := onlyVariables && len(r.result) == r.slots
	r.copies = oneAtom && distinctVariables && !sums && slices.Equal(r.result, r.body[0].args)
	// The variables keep equal addends of a sum distinct.
	for slot, is := range bound {
		if is && sums {
			r.result = append(r.result, term{kind: datalog.Variable, slot: slot})
		}
	}
	return r
}

// addReady appends the tests whose variables are bound, and returns the others.
func (r *rule) addReady(tests []premise, bound []bool) []premise {
	for i := 0; i < len(tests); i++ {
		p := tests[i]
		if p.kind == datalog.Comparison && p.op == datalog.Equal {
			for side, t := range p.args {
				if t.kind == datalog.Variable && p.args[1-side].known(bound) {
					bound[t.slot] = true
				}
			}
		}
		if !slices.ContainsFunc(p.args, func(t term) bool { return !t.known(bound) }) {
			r.body, tests = append(r.body, p), slices.Delete(tests, i, i+1)
			i = -1
		}
	}
	return tests
}

// stratify groups deductive rules by stratum, and omits the strata that have nothing to compute.
func (s *Spec) stratify(rules []*datalog.Rule, choices map[datalog.RelID]*choice) ([]stratum, error) {
	var edges []datalog.Dependency
	for _, r := range rules {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison {
				edges = append(edges, datalog.Dependency{Head: r.Head.Relation, Body: l.Atom.Relation})
			}
		}
	}
	for id := range s.Program.Relations {
		if c := choices[datalog.RelID(id)]; c != nil {
			edges = append(edges, datalog.Dependency{Head: datalog.RelID(id), Body: c.options})
		}
	}
	components, _ := datalog.Stratify(s.relations, edges) // the loader has rejected strict cycles
	var strata []stratum
	for _, component := range components {
		t := stratum{Stratum: component}
		for _, id := range component.Relations {
			if choices[id] != nil {
				t.choice = choices[id]
			}
		}
		if t.choice != nil && t.Recursive {
			return nil, refuse(t.choice.Pos, "a may rule that depends on its own head", "add @next")
		}
		for _, r := range rules {
			if slices.Contains(component.Relations, r.Head.Relation) {
				t.rules = append(t.rules, s.compile(r))
			}
		}
		if t.rules != nil || t.choice != nil {
			strata = append(strata, t)
		}
	}
	return strata, nil
}

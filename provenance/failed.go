package provenance

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Why-not provenance of one rule consists of its failed derivations of a tuple: variable
// assignments with the premises that fail under them (Köhler, Ludäscher and Zinn, "First-order
// provenance games", 2013; Lee, Ludäscher and Glavic, "PUG", 2019). There are too many to show, so
// the search keeps those that satisfy the most premises, and leaves a variable unassigned if the
// failure does not depend on it.
//
// It uses backtracking with forward checking and fail-first ordering (Haralick and Elliott,
// "Increasing tree search efficiency for constraint satisfaction problems", 1980). The premises are
// the constraints, and an atom's domain is its matching facts. After each step, it evaluates every
// decidable premise and computes the remaining domains. Empty domains and false premises end the
// branch and are its failures. Otherwise the atom with the smallest domain is assigned next.

const (
	maxShown      = 8         // the most failed derivations shown per rule and absent tuple
	maxSteps      = 20_000    // the most facts tried per rule and absent tuple
	maxTotalSteps = 5_000_000 // the most facts tried per graph
)

// ruleSearch finds one rule's failed derivations of a pattern.
type ruleSearch struct {
	source *datalog.Program
	rule   *datalog.Rule
	time   int // the time at which the premises should hold
	// tuples returns the tuples that match a pattern, in a fixed order.
	tuples func(pattern datalog.Fact) [][]datalog.Value
	// undelivered returns why the head does not hold under a binding that satisfies the body.
	undelivered func(vars []datalog.Value) []failedPremise

	tried        int // the number of facts tried so far
	maxSatisfied int // number of satisfied premises in each entry of failed
	failed       []failedDerivation
	seen         map[string]bool // the sets of failing premises that are already in failed
}

// assignment is a partial assignment of a rule's variables.
type assignment struct {
	vars      []datalog.Value
	satisfied []bool     // by body literal: it holds under the assignment
	columns   []equation // constraints from arithmetic columns whose variables are not bound yet
}

// equation requires a computed column of a matched atom or of the head to have a given value.
type equation struct {
	datalog.Literal     // Left is the column's expression
	premise         int // the atom's index, or the number of premises for the head
}

// failedDerivation is an assignment with its failing premises, in body order.
type failedDerivation struct {
	vars     []datalog.Value
	failures []failedPremise
}

// failedPremise is a premise that fails. Index len(Body) stands for an undefined head, and
// len(Body)+1 for a message that does not arrive or a node that is down.
type failedPremise struct {
	kind    Kind
	premise int
	text    string
}

// unify matches a rule's head against a tuple or pattern. It returns false if the rule can never
// derive it.
func unify(rule *datalog.Rule, want []datalog.Value) (assignment, bool) {
	a := assignment{vars: make([]datalog.Value, len(rule.Vars)), satisfied: make([]bool, len(rule.Body))}
	for i, t := range rule.Head.Args[:len(want)] { // want may lack the envelope of a queue
		if t.Aggregate != datalog.NoAggregate || want[i].Type() == datalog.Unknown {
			continue
		}
		if !a.equate(t.Term, want[i], len(rule.Body)) {
			return assignment{}, false
		}
	}
	return a, true
}

// equate constrains a column to a value and reports whether that is consistent.
func (a *assignment) equate(t datalog.Term, v datalog.Value, premise int) bool {
	switch t.Kind {
	case datalog.Constant:
		return t.Value == v
	case datalog.Variable:
		if have := a.vars[t.Var]; have.Type() != datalog.Unknown {
			return have == v
		}
		a.vars[t.Var] = v
	case datalog.Expression:
		value := datalog.Term{Kind: datalog.Constant, Value: v}
		a.columns = append(a.columns, equation{datalog.Literal{Kind: datalog.Comparison, Op: datalog.Equal, Left: t, Right: value}, premise})
	}
	return true
}

// match constrains an atom to read a tuple and reports whether that is consistent.
func (a *assignment) match(atom *datalog.Atom, args []datalog.Value, premise int) bool {
	for column, v := range args {
		if !a.equate(atom.Args[column], v, premise) {
			return false
		}
	}
	return true
}

func (a *assignment) clone() assignment {
	return assignment{slices.Clone(a.vars), slices.Clone(a.satisfied), slices.Clone(a.columns)}
}

// extend searches all extensions of an assignment.
func (s *ruleSearch) extend(a assignment) {
	failures := s.propagate(&a)
	next, domain := -1, []assignment(nil)
	for i, l := range s.rule.Body {
		if l.Kind != datalog.Positive || a.satisfied[i] {
			continue
		}
		found, why := s.domain(&a, i)
		switch {
		case len(found) == 0:
			failures = append(failures, failedPremise{why, i, s.text(l, a.vars)})
		case next < 0 || len(found) < len(domain):
			next, domain = i, found
		}
	}
	if len(failures) == 0 && next < 0 {
		failures = s.conclusion(&a)
	}
	if len(failures) > 0 {
		s.record(a, failures)
		return
	}
	for _, b := range domain {
		if s.tried > maxSteps {
			return
		}
		s.extend(b)
	}
}

// propagate evaluates the comparisons, negations and expressions whose variables are bound, and
// returns those that fail.
func (s *ruleSearch) propagate(a *assignment) (failures []failedPremise) {
	eval.BindByEqualities(s.rule, a.vars)
	for i, l := range s.rule.Body {
		if a.satisfied[i] || l.Kind == datalog.Positive {
			continue
		}
		kind, decided, want := Kind(0), false, Holds
		if l.Kind == datalog.Comparison {
			kind, decided = compare(&l, a.vars)
		} else {
			kind, decided = s.negated(&l.Atom, a.vars)
			want = Missing
		}
		a.satisfied[i] = decided && kind == want
		if decided && kind != want {
			failures = append(failures, failedPremise{kind, i, s.text(l, a.vars)})
		}
	}
	a.columns = slices.DeleteFunc(a.columns, func(e equation) bool {
		kind, decided := compare(&e.Literal, a.vars)
		if decided && kind != Holds {
			failures = append(failures, failedPremise{kind, e.premise, s.text(e.Literal, a.vars)})
			if e.premise < len(a.satisfied) {
				a.satisfied[e.premise] = false
			}
		}
		return decided
	})
	return failures
}

// negated evaluates a negated atom to Missing, Holds or Undefined.
func (s *ruleSearch) negated(atom *datalog.Atom, vars []datalog.Value) (kind Kind, decided bool) {
	for _, t := range atom.Args {
		if t.Kind == datalog.Wildcard {
			continue
		}
		if !eval.Known(t, vars) {
			return 0, false
		}
		if _, ok := eval.Compute(t, vars); !ok {
			return Undefined, true
		}
	}
	if atom.At <= s.time && len(s.tuples(atomAt(atom, vars, s.time))) > 0 {
		return Holds, true
	}
	return Missing, true
}

// domain returns the extensions of a that match one more atom, or the reason why there are none.
func (s *ruleSearch) domain(a *assignment, premise int) (list []assignment, why Kind) {
	atom := &s.rule.Body[premise].Atom
	if atom.At > s.time {
		return nil, NotYet
	}
	for _, t := range atom.Args {
		if _, ok := eval.Compute(t, a.vars); !ok && t.Kind == datalog.Expression && eval.Known(t, a.vars) {
			return nil, Undefined
		}
	}
	why = Missing
	for _, args := range s.tuples(atomAt(atom, a.vars, s.time)) {
		s.tried++
		why = Unmatched
		b := a.clone()
		if b.match(atom, args, premise) {
			b.satisfied[premise] = true
			list = append(list, b)
		}
	}
	return list, why
}

// conclusion returns why an assignment that satisfies the whole body still fails: the head is
// undefined, or its tuple does not arrive. If nothing fails, the assignment is a binding of an
// aggregate.
func (s *ruleSearch) conclusion(a *assignment) []failedPremise {
	for _, t := range s.rule.Head.Args {
		if _, ok := eval.Compute(t.Term, a.vars); !ok {
			return []failedPremise{{Undefined, len(s.rule.Body), t.Term.Format(eval.ShownVars(s.rule, a.vars))}}
		}
	}
	return s.undelivered(a.vars)
}

// record keeps a failed derivation unless another satisfies more premises or has the same failures.
func (s *ruleSearch) record(a assignment, failures []failedPremise) {
	satisfied := 0
	for _, ok := range a.satisfied {
		if ok {
			satisfied++
		}
	}
	if satisfied < s.maxSatisfied {
		return
	}
	if satisfied > s.maxSatisfied {
		s.maxSatisfied, s.failed = satisfied, nil
		clear(s.seen)
	}
	if s.seen == nil {
		s.seen = map[string]bool{}
	}
	slices.SortStableFunc(failures, func(x, y failedPremise) int { return x.premise - y.premise })
	if key := fmt.Sprint(failures); !s.seen[key] {
		s.seen[key] = true
		s.failed = append(s.failed, failedDerivation{a.vars, failures})
	}
}

// text formats a literal with values for its variables.
func (s *ruleSearch) text(l datalog.Literal, vars []datalog.Value) string {
	if l.Kind != datalog.Comparison && s.source.Relations[l.Atom.Relation].For != "" && !s.source.TestsRole(l) {
		l.Kind = datalog.Positive // show a generated premise as the source relation whose terms it repeats
		l.Atom.Relation, _ = s.source.Lookup(s.source.Relations[l.Atom.Relation].For)
	}
	return s.source.FormatLiteral(eval.Shown(s.rule, vars), l)
}

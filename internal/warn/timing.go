package warn

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// timingBlocker checks whether a rule never fires because of timing: in the failure-free run its premises
// all hold for the same values, but never at the same time, because one is not persisted. It
// returns that premise.
func (c *checker) timingBlocker(r *datalog.Rule) (expiredTuple, bool, error) {
	p := *c.Program
	probe, vars, ok := atAnyTime(&p, r)
	if !ok {
		return expiredTuple{}, false, nil
	}
	w, err := c.worldOf(&p)
	if err != nil {
		return expiredTuple{}, false, err
	}
	ever, err := w.Free(c.ctx)
	if err != nil {
		return expiredTuple{}, false, err
	}
	free, err := c.failureFree()
	if err != nil {
		return expiredTuple{}, false, err
	}
	var first expiredTuple
	found := false
	rows := slices.Clone(ever.At(probe, c.Spec.EOT))
	slices.SortFunc(rows, func(a, b eval.FactID) int { return datalog.CompareTuples(ever.Args(a), ever.Args(b)) })
	for _, row := range rows {
		m := &bindingTimes{checker: c, run: free.Run, rule: r, values: map[datalog.VarID]datalog.Value{}}
		for i, v := range vars {
			m.values[v] = ever.Args(row)[i+1]
		}
		g, missed, together := m.expiredPremise()
		if together {
			return expiredTuple{}, false, nil // then something else blocks it
		}
		if missed && !found {
			first, found = g, true
		}
	}
	return first, found, nil
}

// bindingTimes examines when a rule's premises hold under one variable binding.
type bindingTimes struct {
	checker *checker
	run     *eval.Run
	rule    *datalog.Rule
	values  map[datalog.VarID]datalog.Value
}

// expiredPremise finds the premise that no longer holds when the last one becomes true. together reports
// that all hold at some time.
func (m *bindingTimes) expiredPremise() (g expiredTuple, missed, together bool) {
	eot := m.checker.Spec.EOT
	var latest *datalog.Literal
	need := 0
	common := make([]bool, eot+1)
	for t := range common {
		common[t] = t > 0
	}
	facts := map[*datalog.Literal][]eval.FactID{} // by premise, in time order
	for i := range m.rule.Body {
		lit := &m.rule.Body[i]
		if lit.Kind != datalog.Positive {
			continue
		}
		first := 0
		for t := 1; t <= eot; t++ {
			f, holds := m.at(lit, t)
			if !holds {
				common[t] = false
				continue
			}
			if first == 0 {
				first = t
			}
			facts[lit] = append(facts[lit], f)
		}
		if first == 0 {
			return g, false, false
		}
		if latest == nil || first > need {
			latest, need = lit, first
		}
	}
	if slices.Contains(common, true) {
		return g, false, true
	}
	for i := range m.rule.Body {
		lit := &m.rule.Body[i]
		if lit.Kind != datalog.Positive || lit == latest || lit.Atom.At > 0 {
			continue
		}
		list := facts[lit]
		last := list[len(list)-1]
		if m.run.Time(last) >= need {
			continue
		}
		other := facts[latest][0]
		name, _ := m.checker.name(latest.Atom.Relation)
		n := expiredTuple{need: need, with: datalog.FormatTuple(name, m.run.Args(other))}
		if g, missed = m.checker.lost(m.run, lit, last, n, map[eval.FactID]bool{}); missed {
			return g, true, false
		}
	}
	return g, false, false
}

// at finds a tuple that makes a premise true at a time.
func (m *bindingTimes) at(lit *datalog.Literal, t int) (eval.FactID, bool) {
	when := t
	if lit.Atom.At > 0 {
		if when = lit.Atom.At; when > t {
			return 0, false
		}
	}
	for _, f := range m.run.At(lit.Atom.Relation, when) {
		if m.matches(lit.Atom.Args, m.run.Args(f)) {
			return f, true
		}
	}
	return 0, false
}

func (m *bindingTimes) matches(terms []datalog.Term, args []datalog.Value) bool {
	for i, t := range terms {
		switch {
		case t.Kind == datalog.Constant && t.Value != args[i]:
			return false
		case t.Kind == datalog.Variable && m.values[t.Var] != args[i]:
			return false
		}
	}
	return true
}

// atAnyTime adds a probe relation to a copy of the program. At the end of a run it holds the
// bindings for which each positive premise of r held at some time; negations are ignored. ok is
// false if a premise computes a value or reads a builtin relation.
func atAnyTime(p *datalog.Program, r *datalog.Rule) (probe datalog.RelID, vars []datalog.VarID, ok bool) {
	latches := map[datalog.RelID]datalog.RelID{}
	var body []datalog.Literal
	types := typesOf(p, r)
	bound := make([]bool, len(r.Vars))
	for _, lit := range r.Body {
		if lit.Kind == datalog.Negative {
			continue
		}
		if lit.Kind == datalog.Comparison {
			body = append(body, lit)
			continue
		}
		if p.BuiltIn(lit.Atom.Relation) || slices.ContainsFunc(lit.Atom.Args, func(t datalog.Term) bool { return t.Kind == datalog.Expression }) {
			return 0, nil, false
		}
		for _, t := range lit.Atom.Args {
			if t.Kind == datalog.Variable && !bound[t.Var] {
				bound[t.Var] = true
				vars = append(vars, t.Var)
			}
		}
		if lit.Atom.At == 0 {
			latch, made := latches[lit.Atom.Relation]
			if !made {
				latch = addLatch(p, lit.Atom.Relation)
				latches[lit.Atom.Relation] = latch
			}
			lit.Atom.Relation = latch
		}
		body = append(body, lit)
	}
	if len(body) == 0 {
		return 0, nil, false
	}
	rule := datalog.Rule{Body: body, Vars: r.Vars, Head: datalog.Head{Args: []datalog.HeadTerm{nowhere}}}
	columns := []datalog.Type{datalog.Text}
	for _, v := range vars {
		rule.Head.Args = append(rule.Head.Args, datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Variable, Var: v}})
		columns = append(columns, types[v])
	}
	return addRule(p, columns, rule), vars, true
}

// addLatch adds a relation that accumulates every tuple of another.
func addLatch(p *datalog.Program, of datalog.RelID) datalog.RelID {
	types := p.Relations[of].Types
	rule := datalog.Rule{}
	from := datalog.Literal{Atom: datalog.Atom{Relation: of}}
	for i := range types {
		x := datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(i)}
		rule.Vars = append(rule.Vars, "X")
		rule.Head.Args = append(rule.Head.Args, datalog.HeadTerm{Term: x})
		from.Atom.Args = append(from.Atom.Args, x)
	}
	rule.Body = []datalog.Literal{from}
	rule.Location = &from.Atom.Args[0]
	latch := addRule(p, types, rule)
	keep := rule
	from.Atom.Relation = latch
	keep.ID, keep.Head.Relation, keep.Timing, keep.Body = len(p.Rules), latch, datalog.Inductive, []datalog.Literal{from}
	p.Rules = append(slices.Clone(p.Rules), keep)
	return latch
}

package datalog

import "slices"

// maxImplied limits the premises from which the comparisons of one rule are derived.
const maxImplied = 100

// guards finds the comparisons that a rule inherits from the views that it reads. If one rule tests
// last(N, I), I < 3, and a second reads that rule's head and last(N, J), then J < 3 because an aggregate
// has one result for each group. The analysis of single tuples would pair any I with any J.
type guards struct {
	definitions []*Rule // by relation: its rule, if that is deductive and the only source of its tuples
}

func newGuards(p *Program) guards {
	sources := make([]int, len(p.Relations))
	for f := range p.AllFacts() {
		sources[f.Relation]++
	}
	for _, in := range p.Inputs {
		sources[in.Relation]++
	}
	for _, r := range p.Rules {
		sources[r.Head.Relation]++
	}
	g := guards{make([]*Rule, len(p.Relations))}
	for i, r := range p.Rules {
		if sources[r.Head.Relation] == 1 && r.Timing == Deductive {
			g.definitions[r.Head.Relation] = &p.Rules[i]
		}
	}
	return g
}

func (g guards) definition(l Literal) *Rule {
	if l.Kind != Positive || l.Atom.At > 0 {
		return nil
	}
	return g.definitions[l.Atom.Relation]
}

// added returns a rule with the comparisons that its premises imply. It has the same firings.
func (g guards) added(r Rule) *Rule {
	implied := g.expand(r)
	same := g.equalVariables(implied)
	own := func(t Term) bool {
		known := true
		t.Variables(func(v VarID) { known = known && int(v) < len(r.Vars) })
		return known
	}
	r.Body = slices.Clip(r.Body)
	for _, l := range implied.Body[len(r.Body):] {
		left, right := same.rename(l.Left), same.rename(l.Right)
		if l.Kind == Comparison && own(left) && own(right) && (left != right || l.Op != Equal) {
			r.Body = append(r.Body, compare(left, l.Op, right))
		}
	}
	return &r
}

// expand adds to a rule the premises of the views that it reads, and of their views.
func (g guards) expand(r Rule) Rule {
	for i := 0; i < len(r.Body) && len(r.Body) < maxImplied; i++ {
		view := g.definition(r.Body[i])
		if view == nil {
			continue
		}
		a := r.Body[i].Atom
		a.Args = slices.Clone(a.Args)
		for column, h := range view.Head.Args {
			if h.Aggregate != NoAggregate { // no single binding need have these values
				a.Args[column] = wildcardTerm
			}
		}
		r = withDerivation(r, a, *view)
	}
	return r
}

// equalVariables joins the variables that equalities or the results of one group make equal.
func (g guards) equalVariables(r Rule) variableClasses {
	same := make(variableClasses, len(r.Vars))
	for v := range same {
		same[v] = VarID(v)
	}
	for changed := true; changed; {
		changed = false
		for i, l := range r.Body {
			if l.Kind == Comparison && l.Op == Equal {
				changed = same.join(l.Left, l.Right) || changed
			}
			view := g.definition(l)
			for _, m := range r.Body[:i] {
				if view == nil || g.definition(m) != view || !same.group(view, l.Atom, m.Atom) {
					continue
				}
				for column := range l.Atom.Args {
					changed = same.join(l.Atom.Args[column], m.Atom.Args[column]) || changed
				}
			}
		}
	}
	return same
}

// variableClasses maps each variable to a smaller or equal one that has the same value.
type variableClasses []VarID

// rename replaces each variable by the smallest that equals it.
func (c variableClasses) rename(t Term) Term {
	if t.Kind == Expression {
		t.Left, t.Right = new(c.rename(*t.Left)), new(c.rename(*t.Right))
	}
	for t.Kind == Variable && c[t.Var] != t.Var {
		t.Var = c[t.Var]
	}
	return t
}

func (c variableClasses) join(s, t Term) (changed bool) {
	s, t = c.rename(s), c.rename(t)
	if s.Kind != Variable || t.Kind != Variable || s.Var == t.Var {
		return false
	}
	c[max(s.Var, t.Var)] = min(s.Var, t.Var)
	return true
}

// group reports whether two atoms of a view agree in all columns that are not aggregates.
func (c variableClasses) group(view *Rule, a, b Atom) bool {
	for column, h := range view.Head.Args {
		s, t := c.rename(a.Args[column]), c.rename(b.Args[column])
		if h.Aggregate == NoAggregate && (s.Kind == Wildcard || s != t) {
			return false
		}
	}
	return true
}

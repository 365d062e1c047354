package clock

import (
	"slices"

	"molly/dedalus/datalog"
)

// flow follows constants and readings of the clock through the rules. It ignores negation and the
// correlation between columns.
type flow struct {
	program *datalog.Program
	columns map[Column]values
}

// flowOf is like newFlow, but its result is empty if the program reads no clock.
func flowOf(p *datalog.Program) *flow {
	if !readsClock(p) {
		return &flow{program: p}
	}
	return newFlow(p)
}

func readsClock(p *datalog.Program) bool {
	localTime, _ := p.Lookup(p.LocalTime)
	return p.Now != datalog.NoRelation || localTime != datalog.NoRelation
}

func newFlow(p *datalog.Program) *flow {
	f := &flow{program: p, columns: map[Column]values{}}
	localTime, _ := p.Lookup(p.LocalTime)
	now := only(currentTime)
	f.add(Column{p.Now, 1}, now)
	f.add(Column{localTime, 1}, now)
	for _, c := range []Column{{p.Crash, 2}, {p.Outage, 2}, {p.Outage, 3}} {
		f.add(c, now.later())
	}
	given := slices.Concat(p.Facts, p.Lasting)
	for _, in := range p.Inputs {
		given = append(given, datalog.Fact{Relation: in.Relation, Args: in.Args})
	}
	for _, fact := range given {
		for i, v := range fact.Args {
			f.add(Column{fact.Relation, i}, valuesOf(v))
		}
	}
	for grew := true; grew; {
		grew = false
		for i := range p.Rules {
			grew = f.apply(&p.Rules[i]) || grew
		}
	}
	return f
}

func valuesOf(v datalog.Value) values {
	if v.Type() != datalog.Integer {
		return values{}
	}
	return only(constant(v.Number()))
}

func (f *flow) add(c Column, more values) (grew bool) {
	known := f.columns[c]
	if grew = known.addAll(more); grew {
		f.columns[c] = known
	}
	return grew
}

// read returns the values of a column as a premise sees them.
func (f *flow) read(a datalog.Atom, index int) values {
	column := f.columns[Column{a.Relation, index}]
	if a.At > 0 {
		return column.later()
	}
	return column
}

// apply adds the values that a rule derives.
func (f *flow) apply(r *datalog.Rule) (grew bool) {
	if disabled(r) {
		return false
	}
	variables := f.bind(r)
	for i, h := range r.Head.Args {
		derived := variables.of(h.Term).derivedBy(r.ID)
		if h.Aggregate == datalog.Count || h.Aggregate == datalog.Sum {
			derived = values{open: true}
		}
		if r.Timing != datalog.Deductive {
			derived = derived.later()
		}
		grew = f.add(Column{r.Head.Relation, i}, derived) || grew
	}
	return grew
}

// disabled reports whether a comparison of constants keeps a rule from firing.
func disabled(r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		constants := l.Left.Kind == datalog.Constant && l.Right.Kind == datalog.Constant
		return l.Kind == datalog.Comparison && constants && !l.Op.Holds(l.Left.Value.Compare(l.Right.Value))
	})
}

// binding has the values of the variables of a rule.
type binding struct {
	rule      int
	variables []values
	// definitions are the equalities that give a variable its value, and so cannot fail.
	definitions []*datalog.Literal
}

func (f *flow) bind(r *datalog.Rule) binding {
	b := binding{rule: r.ID, variables: make([]values, len(r.Vars))}
	bound := make([]bool, len(r.Vars))
	var comparisons []*datalog.Literal
	for premise, l := range r.Body {
		if l.Kind == datalog.Comparison {
			comparisons = append(comparisons, &r.Body[premise])
		}
		for i, t := range l.Atom.Args {
			if l.Kind == datalog.Positive && t.Kind == datalog.Variable {
				b.variables[t.Var].addAll(f.read(l.Atom, i))
				bound[t.Var] = true
			}
		}
	}
	define := func(l *datalog.Literal, t, from datalog.Term) {
		known := true
		from.Variables(func(v datalog.VarID) { known = known && bound[v] })
		if known && t.Kind == datalog.Variable && !bound[t.Var] {
			b.variables[t.Var], bound[t.Var] = b.of(from), true
			b.definitions = append(b.definitions, l)
		}
	}
	for range comparisons { // an equality can use a variable that a later one defines
		for _, l := range comparisons {
			switch l.Op {
			case datalog.Equal, datalog.NotEqual:
			case datalog.Less, datalog.LessEqual:
				b.limit(l.Left, l.Right, l.Op == datalog.LessEqual)
			case datalog.Greater, datalog.GreaterEqual:
				b.limit(l.Right, l.Left, l.Op == datalog.GreaterEqual)
			}
		}
		for _, l := range comparisons {
			if l.Op == datalog.Equal {
				define(l, l.Left, l.Right)
				define(l, l.Right, l.Left)
			}
		}
	}
	return b
}

func (b binding) limit(t, limit datalog.Term, orEqual bool) {
	if t.Kind == datalog.Variable {
		b.variables[t.Var] = b.variables[t.Var].below(b.of(limit), orEqual)
	}
}

// of returns the values of a term. It does not calculate again with a value that has returned to its rule,
// as that of a counter does, so the number of values is finite.
func (b binding) of(t datalog.Term) (result values) {
	switch t.Kind {
	case datalog.Constant:
		return valuesOf(t.Value)
	case datalog.Variable:
		return b.variables[t.Var]
	case datalog.Wildcard:
		return result
	}
	left, right := b.of(*t.Left), b.of(*t.Right)
	result.open = left.open || right.open
	for _, x := range left.all() {
		for _, y := range right.all() {
			if slices.Contains(x.via, b.rule) || slices.Contains(y.via, b.rule) {
				result.open = true
			} else {
				result.add(calculate(x, t.Op, y))
			}
		}
	}
	return result
}

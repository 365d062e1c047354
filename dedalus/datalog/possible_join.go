package datalog

import "slices"

// plan is a rule with its premises in the order in which to join them.
type plan struct {
	rule       *Rule
	aggregates bool
	steps      []joinStep
	variables  int // those of the rule, and one for each expression in a positive atom
}

// joinStep is a premise. An equality binds its left side if binds is set.
type joinStep struct {
	Literal
	binds bool
	known []int // the columns of an atom whose values are known before this step
	free  []int // the columns that bind a variable
	// repeated lists the columns with a variable that an earlier column of the atom binds.
	repeated []int
	// projects means that rows which differ only under wildcards give the same firings, so one stands for all.
	projects bool
}

// newPlan tests each premise as soon as possible, and otherwise joins the atom with the fewest
// unknown columns.
func newPlan(r *Rule) *plan {
	p := &plan{rule: r, aggregates: r.Aggregates(), variables: len(r.Vars)}
	var left []Literal
	for _, l := range r.Body {
		l.Atom.Args = slices.Clone(l.Atom.Args)
		for i, t := range l.Atom.Args {
			if l.Kind == Positive && t.Kind == Expression {
				l.Atom.Args[i] = variableTerm(p.variables)
				left = append(left, compare(l.Atom.Args[i], Equal, t))
				p.variables++
			}
		}
		left = append(left, l)
	}
	bound := make(boundVariables, p.variables)
	sums := slices.ContainsFunc(r.Head.Args, func(a HeadTerm) bool { return a.Aggregate == Sum }) // each firing counts
	for len(left) > 0 {
		best := 0
		for i := range left {
			if bound.cost(left[i]) < bound.cost(left[best]) {
				best = i
			}
		}
		s := bound.take(left[best])
		s.projects = !sums && s.repeated == nil && len(s.known)+len(s.free) < len(s.Atom.Args)
		p.steps = append(p.steps, s)
		left = slices.Delete(left, best, best+1)
	}
	return p
}

type boundVariables []bool

func (b boundVariables) knows(t Term) bool {
	known := true
	t.Variables(func(v VarID) { known = known && b[v] })
	return known
}

// cost ranks the premises that could come next.
func (b boundVariables) cost(l Literal) int {
	const unconnected, impossible = 1 << 16, 1 << 20
	unknown := 0
	for _, t := range l.Atom.Args {
		if !b.knows(t) {
			unknown++
		}
	}
	switch {
	case l.Kind == Positive && len(l.Atom.Args) == unknown:
		return unconnected + unknown
	case l.Kind == Positive:
		return 1 + unknown
	case l.Kind == Negative && unknown == 0:
		return 0
	case l.Kind == Negative:
		return impossible
	case b.knows(l.Left) && b.knows(l.Right):
		return 0
	case l.Op == Equal && ((l.Left.Kind == Variable && b.knows(l.Right)) || (l.Right.Kind == Variable && b.knows(l.Left))):
		return 0
	}
	return impossible
}

// take returns the step for a premise, and marks the variables that it binds.
func (b boundVariables) take(l Literal) joinStep {
	s := joinStep{Literal: l}
	if l.Kind == Comparison {
		if !b.knows(l.Right) {
			s.Left, s.Right = l.Right, l.Left
		}
		s.binds = !b.knows(s.Left)
		if s.binds {
			b[s.Left.Var] = true
		}
		return s
	}
	before := slices.Clone(b)
	for i, t := range l.Atom.Args {
		switch {
		case t.Kind == Wildcard:
		case before.knows(t):
			s.known = append(s.known, i)
		case b.knows(t):
			s.repeated = append(s.repeated, i)
		default:
			s.free, b[t.Var] = append(s.free, i), true
		}
	}
	return s
}

// binding holds the values of a rule's variables.
type binding []Value

// value reports false after a division by zero.
func (b binding) value(t Term) (Value, bool) {
	switch t.Kind {
	case Variable:
		return b[t.Var], true
	case Expression:
		left, leftDefined := b.value(*t.Left)
		right, rightDefined := b.value(*t.Right)
		n, defined := t.Op.Apply(left.Number(), right.Number())
		return Int(n), defined && leftDefined && rightDefined
	}
	return t.Value, true
}

// joining enumerates the possible firings of a rule in the current round.
type joining struct {
	possibilities *possibilities
	rule          *plan
	binding       binding
	buffer        []Value
	yield         func(location Value, head []Value, sure bool)
}

// join yields the location and head of each possible firing. The head is valid only during the call.
func (x *possibilities) join(r *plan, yield func(location Value, head []Value, sure bool)) {
	j := joining{possibilities: x, rule: r, binding: make(binding, r.variables), yield: yield}
	j.from(0, true)
}

func (j *joining) from(step int, sure bool) {
	j.possibilities.work++
	if j.possibilities.exhausted() {
		return
	}
	if step == len(j.rule.steps) {
		j.fire(sure)
		return
	}
	s := &j.rule.steps[step]
	if s.Kind == Comparison {
		if j.compares(s) {
			j.from(step+1, sure)
		}
		return
	}
	table, rows, defined := j.lookup(s)
	switch {
	case !defined:
	case s.Kind == Positive:
		if s.projects && len(rows) > 1 {
			distinct := table.distinct(rows, s.free)
			j.possibilities.work += len(rows) - len(distinct)
			rows = distinct
		}
		for _, i := range rows {
			if j.bind(s, table.rows[i]) {
				j.from(step+1, sure && table.sure[i])
			}
		}
	case !slices.ContainsFunc(rows, func(i int) bool { return table.sure[i] }):
		j.possibilities.work += len(rows)
		j.from(step+1, sure && len(rows) == 0)
	}
}

func (j *joining) compares(s *joinStep) bool {
	right, defined := j.binding.value(s.Right)
	if s.binds {
		j.binding[s.Left.Var] = right
		return defined
	}
	left, leftDefined := j.binding.value(s.Left)
	return defined && leftDefined && s.Op.Holds(left.Compare(right))
}

// lookup returns the rows that agree with the known columns of an atom.
func (j *joining) lookup(s *joinStep) (table *tupleTable, rows []int, defined bool) {
	j.buffer = j.buffer[:0]
	for _, column := range s.known {
		v, defined := j.binding.value(s.Atom.Args[column])
		if !defined {
			return nil, nil, false
		}
		j.buffer = append(j.buffer, v)
	}
	time := j.possibilities.now
	if s.Atom.At > j.possibilities.now {
		return nil, nil, true
	} else if s.Atom.At > 0 {
		time = s.Atom.At
	}
	table = j.possibilities.at(s.Atom.Relation, time)
	return table, table.matching(s.known, j.buffer), true
}

func (j *joining) bind(s *joinStep, row []Value) bool {
	for _, column := range s.free {
		j.binding[s.Atom.Args[column].Var] = row[column]
	}
	return !slices.ContainsFunc(s.repeated, func(column int) bool {
		return j.binding[s.Atom.Args[column].Var] != row[column]
	})
}

func (j *joining) fire(sure bool) {
	j.buffer = j.buffer[:0]
	for _, a := range j.rule.rule.Head.Args {
		v, defined := j.binding.value(a.Term)
		if !defined {
			return
		}
		j.buffer = append(j.buffer, v)
	}
	// A location that is a wildcard needs no test, because a sure premise is at a node that is up.
	location := j.buffer[0]
	if l := j.rule.rule.Location; l != nil {
		location, _ = j.binding.value(*l)
	}
	j.yield(location, j.buffer, sure)
}

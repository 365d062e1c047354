package symmetry

import (
	"molly/dedalus/datalog"
	"slices"
)

// ordered reports for each node whether its name can reach <, <=, >, >=, min or max. All other
// operations only test names for equality.
//
// It is a dataflow analysis of the names that each column can hold in any run.
func ordered(p *datalog.Program, number map[string]int32) []bool {
	f := &flow{program: p, number: number}
	if !f.compares() {
		return make([]bool, len(number))
	}
	f.columns = make([][]names, len(p.Relations))
	for i, r := range p.Relations {
		f.columns[i] = make([]names, r.Arity())
		for j := range f.columns[i] {
			f.columns[i][j] = f.none()
		}
	}
	for _, builtin := range []struct {
		relation datalog.RelID
		nodes    int // the number of leading columns that hold nodes
	}{{p.Crash, 2}, {p.Outage, 2}, {p.Boot, 1}, {p.Member, 2}, {p.Now, 1}} {
		if builtin.relation != datalog.NoRelation {
			for j := range builtin.nodes {
				f.columns[builtin.relation][j].addAll()
			}
		}
	}
	f.addSupplied()
	holds := func(r datalog.RelID, args []datalog.Value) {
		for j, v := range args {
			f.columns[r][j].add(f.constant(v))
		}
	}
	for fact := range p.AllFacts() {
		holds(fact.Relation, fact.Args)
	}
	for _, in := range p.Inputs {
		holds(in.Relation, in.Args)
	}
	for again := true; again; {
		again = false
		for i := range p.Rules {
			again = f.derive(&p.Rules[i]) || again
		}
	}
	all := f.none()
	for i := range p.Rules {
		f.order(&p.Rules[i], all)
	}
	return all
}

// names is a set of nodes.
type names []bool

// add merges other into n and reports whether n changed.
func (n names) add(other names) bool {
	changed := false
	for i, in := range other {
		if in && !n[i] {
			n[i], changed = true, true
		}
	}
	return changed
}

func (n names) addAll() {
	for i := range n {
		n[i] = true
	}
}

// flow records the node names that each column can hold.
type flow struct {
	program *datalog.Program
	number  map[string]int32
	columns [][]names // the possible node names, indexed by relation and column
}

func (f *flow) none() names { return make(names, len(f.number)) }

// addSupplied lets the helpers for choices and faults hold any node. In a program for runs of any length,
// the caller supplies their tuples, and the inputs do not list them.
func (f *flow) addSupplied() {
	derived := make([]bool, len(f.columns))
	for _, r := range f.program.Rules {
		derived[r.Head.Relation] = true
	}
	for id, r := range f.program.Relations {
		supplied := r.Choice != nil || (r.Purpose != "" && !derived[id])
		for j, t := range r.Types {
			if supplied && t == datalog.Text {
				f.columns[id][j].addAll()
			}
		}
	}
}

// compares reports whether the program has any order comparison, min or max.
func (f *flow) compares() bool {
	for _, r := range f.program.Rules {
		for _, t := range r.Head.Args {
			if t.Aggregate == datalog.Min || t.Aggregate == datalog.Max {
				return true
			}
		}
		if slices.ContainsFunc(r.Body, byOrder) {
			return true
		}
	}
	return false
}

func byOrder(l datalog.Literal) bool {
	return l.Kind == datalog.Comparison && l.Op != datalog.Equal && l.Op != datalog.NotEqual
}

func (f *flow) constant(v datalog.Value) names {
	set := f.none()
	if n, isNode := f.number[v.Text()]; isNode && v.Type() == datalog.Text {
		set[n] = true
	}
	return set
}

// term returns the node names that a term can evaluate to. Expressions evaluate to integers.
func (f *flow) term(t datalog.Term, variables []names) names {
	switch t.Kind {
	case datalog.Variable:
		return variables[t.Var]
	case datalog.Constant:
		return f.constant(t.Value)
	default:
		return f.none()
	}
}

// variables returns the node names that each variable of a rule can hold: the intersection over the
// columns that bind it or, if there are none, the union over the terms that it is equated with.
func (f *flow) variables(r *datalog.Rule) []names {
	variables := make([]names, len(r.Vars))
	for _, l := range r.Body {
		if l.Kind != datalog.Positive {
			continue
		}
		for j, t := range l.Atom.Args {
			if t.Kind != datalog.Variable {
				continue
			}
			column := f.columns[l.Atom.Relation][j]
			if variables[t.Var] == nil {
				variables[t.Var] = append(f.none()[:0], column...)
				continue
			}
			for i := range column {
				variables[t.Var][i] = variables[t.Var][i] && column[i]
			}
		}
	}
	read := make([]bool, len(variables))
	for v := range variables {
		read[v] = variables[v] != nil
		if !read[v] {
			variables[v] = f.none()
		}
	}
	for again := true; again; {
		again = false
		equal := func(t, to datalog.Term) {
			if t.Kind == datalog.Variable && !read[t.Var] {
				again = variables[t.Var].add(f.term(to, variables)) || again
			}
		}
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison && l.Op == datalog.Equal {
				equal(l.Left, l.Right)
				equal(l.Right, l.Left)
			}
		}
	}
	return variables
}

// derive propagates names to a rule's head and reports whether any were new.
func (f *flow) derive(r *datalog.Rule) bool {
	variables := f.variables(r)
	changed := false
	for j, t := range r.Head.Args {
		if t.Aggregate != datalog.Count && t.Aggregate != datalog.Sum {
			changed = f.columns[r.Head.Relation][j].add(f.term(t.Term, variables)) || changed
		}
	}
	return changed
}

// order adds the names that a rule may compare by order.
func (f *flow) order(r *datalog.Rule, all names) {
	variables := f.variables(r)
	for _, t := range r.Head.Args {
		if t.Aggregate == datalog.Min || t.Aggregate == datalog.Max {
			all.add(f.term(t.Term, variables))
		}
	}
	for _, l := range r.Body {
		if byOrder(l) {
			all.add(f.term(l.Left, variables))
			all.add(f.term(l.Right, variables))
		}
	}
}

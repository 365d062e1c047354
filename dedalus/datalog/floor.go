package datalog

import "slices"

// A floor is a lower bound of an integer. Larger bounds than maxFloor are rounded down to it.
type floor int64

const (
	signed   floor = -1 // the integer may be negative
	maxFloor floor = 64
)

func floorOf(n int64) floor { return floor(min(max(n, int64(signed)), int64(maxFloor))) }

// floors has a floor for each column of each relation, which holds in every run.
type floors [][]floor

// columnFloors lowers the floors until every fact and rule respects them.
func (p *Program) columnFloors() floors {
	f := make(floors, len(p.Relations))
	for id, r := range p.Relations {
		start := maxFloor
		switch {
		case r.Choice != nil, r.Name == p.LocalTime: // their tuples depend on the failure model
			start = signed
		case RelID(id) == p.Now:
			start = 1
		case RelID(id) == p.Crash, RelID(id) == p.Outage:
			start = 0
		}
		f[id] = slices.Repeat([]floor{start}, r.Arity())
	}
	state := func(id RelID, args []Value) {
		for i, v := range args {
			if v.Type() == Integer {
				f[id][i] = min(f[id][i], floorOf(v.Number()))
			}
		}
	}
	for fact := range p.AllFacts() {
		state(fact.Relation, fact.Args)
	}
	for _, in := range p.Inputs {
		state(in.Relation, in.Args)
	}
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			changed = f.derive(&p.Rules[i]) || changed
		}
	}
	return f
}

// derive lowers the floors of a rule's head, and reports whether any has changed.
func (f floors) derive(r *Rule) (changed bool) {
	vars, head := f.variables(r), f[r.Head.Relation]
	for i, h := range r.Head.Args {
		least := vars.term(h.Term)
		if h.Aggregate == Count {
			least = 1
		}
		if least < head[i] {
			head[i], changed = least, true
		}
	}
	return changed
}

// variableFloors has a floor for each variable of a rule.
type variableFloors []floor

// variables returns the floors that the premises of a rule imply.
func (f floors) variables(r *Rule) variableFloors {
	vars := slices.Repeat(variableFloors{signed}, len(r.Vars))
	changed := true
	raise := func(t Term, to floor) {
		if t.Kind == Variable && min(to, maxFloor) > vars[t.Var] {
			vars[t.Var], changed = min(to, maxFloor), true
		}
	}
	bound := func(t Term, op CompareOp, other Term) {
		switch least := vars.term(other); {
		case least == signed:
		case op == Equal, op == GreaterEqual:
			raise(t, least)
		case op == Greater, op == NotEqual && other.Kind == Constant && other.Value == Int(int64(vars.term(t))):
			raise(t, least+1)
		}
	}
	for changed {
		changed = false
		for _, l := range r.Body {
			switch l.Kind {
			case Positive:
				for i, t := range l.Atom.Args {
					raise(t, f[l.Atom.Relation][i])
				}
			case Comparison:
				bound(l.Left, l.Op, l.Right)
				bound(l.Right, converse[l.Op], l.Left)
			}
		}
	}
	return vars
}

func (vars variableFloors) term(t Term) floor {
	switch {
	case t.Kind == Variable:
		return vars[t.Var]
	case t.Kind == Constant && t.Value.Type() == Integer:
		return floorOf(t.Value.Number())
	case t.Kind != Expression:
		return signed
	}
	x, y := vars.term(*t.Left), vars.term(*t.Right)
	switch {
	case x == signed, y == signed && t.Op != Rem:
		return signed
	case t.Op == Add:
		return min(x+y, maxFloor)
	case t.Op == Mul:
		return min(x*y, maxFloor)
	case t.Op.Divides():
		return 0
	case t.Right.Kind == Constant:
		return floorOf(int64(x) - t.Right.Value.Number())
	}
	return signed
}

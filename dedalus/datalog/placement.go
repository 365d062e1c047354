package datalog

import (
	"math/big"
	"slices"
)

// Placement overapproximates the nodes that each column can hold in any run. Unlike
// [Program.Strings], it intersects the columns that a variable joins.
type Placement struct {
	nodes   []string
	index   map[string]int
	all     *big.Int     // bit i stands for nodes[i], and the last bit for all other values
	columns [][]*big.Int // by relation; a set is replaced, never modified
}

// Placement computes the placement of a program's tuples on the given nodes.
func (p *Program) Placement(nodes []string) *Placement {
	x := &Placement{nodes: nodes, index: map[string]int{}, all: new(big.Int)}
	for i, n := range nodes {
		x.index[n] = i
	}
	x.all.SetBit(x.all, len(nodes)+1, 1)
	x.all.Sub(x.all, big.NewInt(1))

	defined, readers := make([]bool, len(p.Relations)), make([][]*Rule, len(p.Relations))
	var todo []*Rule
	for i := range p.Rules {
		r := &p.Rules[i]
		defined[r.Head.Relation], todo = true, append(todo, r)
		for _, l := range r.Body {
			if l.Kind == Positive {
				readers[l.Atom.Relation] = append(readers[l.Atom.Relation], r)
			}
		}
	}
	for _, r := range p.Relations {
		x.columns = append(x.columns, slices.Repeat([]*big.Int{new(big.Int)}, r.Arity()))
	}
	state := func(id RelID, args []Value) {
		defined[id] = true
		for i, v := range args {
			if x.columns[id][i].Bit(x.bit(v)) == 0 { // most facts add nothing
				x.add(id, i, x.only(v))
			}
		}
	}
	for f := range p.AllFacts() {
		state(f.Relation, f.Args)
	}
	for _, in := range p.Inputs {
		state(in.Relation, in.Args)
	}
	for id, r := range p.Relations {
		if !defined[id] || r.Choice != nil { // built in, or defined only for a failure model
			x.columns[id] = slices.Repeat([]*big.Int{x.all}, r.Arity())
		}
	}
	for ; len(todo) > 0; todo = todo[1:] {
		if r := todo[0]; x.derive(r) {
			todo = append(todo, readers[r.Head.Relation]...)
		}
	}
	return x
}

// Nodes returns a superset of the nodes that a term of a rule can stand for when the rule fires.
func (x *Placement) Nodes(r *Rule, t Term) []string { return x.names(x.values(r, t)) }

// Locations returns a superset of the nodes at which a relation can have tuples.
func (x *Placement) Locations(id RelID) []string { return x.names(x.columns[id][0]) }

// Apart reports whether two premises have the same variable as their location, but never the same
// location. It also returns a superset of the nodes of each.
func (x *Placement) Apart(a, b Atom) (nodesA, nodesB []string, apart bool) {
	if a.Args[0].Kind != Variable || a.Args[0] != b.Args[0] {
		return nil, nil, false
	}
	atA, atB := x.columns[a.Relation][0], x.columns[b.Relation][0]
	return x.names(atA), x.names(atB), new(big.Int).And(atA, atB).Sign() == 0
}

func (x *Placement) names(set *big.Int) (nodes []string) {
	for i, n := range x.nodes {
		if set.Bit(i) == 1 {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

func (x *Placement) only(v Value) *big.Int { return new(big.Int).SetBit(new(big.Int), x.bit(v), 1) }

func (x *Placement) bit(v Value) int {
	if i, isNode := x.index[v.Text()]; isNode && v.Type() == Text {
		return i
	}
	return len(x.nodes)
}

// add extends a column, and reports whether it grew.
func (x *Placement) add(id RelID, column int, values *big.Int) bool {
	old := x.columns[id][column]
	x.columns[id][column] = new(big.Int).Or(old, values)
	return old.Cmp(x.columns[id][column]) != 0
}

// derive adds the values of a rule's head, and reports whether any is new.
func (x *Placement) derive(r *Rule) (grew bool) {
	for i, a := range r.Head.Args {
		values := x.values(r, a.Term)
		if a.Aggregate == Count || a.Aggregate == Sum {
			values = x.only(Int(0))
		}
		grew = x.add(r.Head.Relation, i, values) || grew
	}
	return grew
}

// values intersects the columns and constants that a term must equal.
func (x *Placement) values(r *Rule, t Term) *big.Int {
	set := new(big.Int).Set(x.all)
	equal := []Term{t}
	for k := 0; k < len(equal); k++ {
		t := equal[k]
		if t.Kind == Constant {
			set.And(set, x.only(t.Value))
		}
		if t.Kind != Variable {
			continue
		}
		for _, l := range r.Body {
			for i, arg := range l.Atom.Args {
				if l.Kind == Positive && arg == t {
					set.And(set, x.columns[l.Atom.Relation][i])
				}
			}
			for _, pair := range [][2]Term{{l.Left, l.Right}, {l.Right, l.Left}} {
				if l.Kind == Comparison && l.Op == Equal && pair[0] == t && !slices.Contains(equal, pair[1]) {
					equal = append(equal, pair[1])
				}
			}
		}
	}
	return set
}

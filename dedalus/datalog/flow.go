package datalog

import "slices"

// maxFlowWork bounds the rules and facts that the queries about one program visit.
const maxFlowWork = 5_000_000

// flows finds the strings that can reach the columns of a program.
type flows struct {
	program *Program
	nodes   []string  // nil if any string may name a node
	rules   [][]*Rule // by head; nil until the first query
	stated  [][][]Value
	known   map[[2]int]*flow
	work    int
}

// flow collects the strings that can reach one column.
type flow struct {
	*flows
	seen      map[[2]int]bool
	strings   map[string]bool
	open      bool // other strings can reach it too
	undefined bool // it takes values from an undefined relation
}

func newFlows(p *Program, nodes []string) *flows {
	return &flows{program: p, nodes: nodes, known: map[[2]int]*flow{}}
}

func (x *flows) index() {
	p := x.program
	x.rules, x.stated = make([][]*Rule, len(p.Relations)), make([][][]Value, len(p.Relations))
	for i := range p.Rules {
		head := p.Rules[i].Head.Relation
		x.rules[head] = append(x.rules[head], &p.Rules[i])
	}
	for _, facts := range [][]Fact{p.Facts, p.Lasting} {
		for _, f := range facts {
			x.stated[f.Relation] = append(x.stated[f.Relation], f.Args)
		}
	}
	for _, in := range p.Inputs {
		x.stated[in.Relation] = append(x.stated[in.Relation], in.Args)
	}
}

// strings returns a superset of the strings that a column can hold, or nil if none is known.
func (x *flows) strings(id RelID, column int) *flow {
	if x.rules == nil {
		x.index()
	}
	key := [2]int{int(id), column}
	f, known := x.known[key]
	if !known {
		f = &flow{flows: x, seen: map[[2]int]bool{}, strings: map[string]bool{}}
		f.column(id, column)
		f.seen, x.known[key] = nil, f
	}
	if f.open {
		return nil
	}
	return f
}

func (f *flow) column(id RelID, i int) {
	p, key := f.program, [2]int{int(id), i}
	if f.seen[key] {
		return
	}
	f.seen[key] = true
	f.work += len(f.rules[id]) + len(f.stated[id])
	switch {
	case f.work > maxFlowWork, p.Relations[id].Choice != nil:
		f.open = true
		return
	case p.BuiltIn(id):
		f.open = f.open || f.nodes == nil
		for _, n := range f.nodes {
			f.strings[n] = true
		}
	case f.rules[id] == nil && f.stated[id] == nil:
		f.undefined = true
	}
	for _, args := range f.stated[id] {
		f.strings[args[i].Text()] = true
	}
	for _, r := range f.rules[id] {
		f.head(r, i)
	}
}

// head adds the strings that a rule derives in a column.
func (f *flow) head(r *Rule, column int) {
	t := r.Head.Args[column].Term
	if v, fixed := r.Fixed(t); fixed {
		if !r.repeats(column, v) {
			f.strings[v.Text()] = true
		}
		return
	}
	equal := []Term{t}
	for k := 0; k < len(equal); k++ {
		for _, l := range r.Body {
			i := slices.Index(l.Atom.Args, equal[k])
			if l.Kind == Positive && i >= 0 && f.program.Relations[l.Atom.Relation].Choice == nil {
				f.column(l.Atom.Relation, i)
				return
			}
			for _, pair := range [][2]Term{{l.Left, l.Right}, {l.Right, l.Left}} {
				if l.Kind == Comparison && l.Op == Equal && pair[0] == equal[k] &&
					pair[1].Kind == Variable && !slices.Contains(equal, pair[1]) {
					equal = append(equal, pair[1])
				}
			}
		}
	}
	f.open = true
}

// repeats reports whether a rule fires only if a column of its head relation already has a value.
func (r *Rule) repeats(column int, v Value) bool {
	return slices.ContainsFunc(r.Body, func(l Literal) bool {
		if l.Kind != Positive || l.Atom.Relation != r.Head.Relation {
			return false
		}
		own, fixed := r.Fixed(l.Atom.Args[column])
		return fixed && own == v
	})
}

// Strings returns a superset of the strings that a column can hold, or nil if none is known.
func (p *Program) Strings(id RelID, column int, nodes []string) map[string]bool {
	return p.ColumnStrings(nodes)(id, column)
}

// ColumnStrings returns [Program.Strings] as a function that caches its results.
func (p *Program) ColumnStrings(nodes []string) func(id RelID, column int) map[string]bool {
	x := newFlows(p, nodes)
	return func(id RelID, column int) map[string]bool {
		if p.Relations[id].Types[column] != Text {
			return nil
		}
		if f := x.strings(id, column); f != nil {
			return f.strings
		}
		return nil
	}
}

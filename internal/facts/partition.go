package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// Partitions are the columns that divide a protocol into instances, such as its shards or the keys of a store. The
// rules only pass such a value on: none compares it, computes with it, or has two of them.
type Partitions struct {
	schema *Schema
	parent map[columnOf]columnOf // a union-find structure without entries for its roots
	mixed  map[columnOf]bool     // by root
}

// Part is one value of a partitioning column, and of all the columns to which the rules pass it.
type Part struct {
	Kind  PartKind
	Value datalog.Value
}

// PartKind identifies the columns of a [Part].
type PartKind columnOf

// Partitions finds the partitioning columns.
func (s *Schema) Partitions() *Partitions {
	p := &Partitions{schema: s, parent: map[columnOf]columnOf{}, mixed: map[columnOf]bool{}}
	for i := range s.Program.Rules {
		for _, columns := range p.columnsOf(&s.Program.Rules[i]) {
			for _, c := range columns[1:] {
				if p.root(c) != p.root(columns[0]) {
					p.parent[p.root(c)] = p.root(columns[0])
				}
			}
		}
	}
	for r := range datalog.RelID(len(s.Program.Relations)) {
		if s.IsSource(r) && !s.Observer[r] {
			p.mixed[p.root(columnOf{r, 0})] = true // nodes are no instances
		}
	}
	for i := range s.Program.Rules {
		if rule := &s.Program.Rules[i]; rule.Pos.IsValid() && !rule.Generated() {
			p.markMixed(rule)
		}
	}
	return p
}

func (p *Partitions) root(c columnOf) columnOf {
	for parent, has := p.parent[c]; has; parent, has = p.parent[c] {
		c = parent
	}
	return c
}

// columnsOf returns the columns in which each variable of a rule stands alone. It omits the head of a property, because
// the columns of different properties have nothing in common.
func (p *Partitions) columnsOf(rule *datalog.Rule) map[datalog.VarID][]columnOf {
	columns := map[datalog.VarID][]columnOf{}
	add := func(r datalog.RelID, index int, t datalog.Term) {
		if t.Kind == datalog.Variable {
			columns[t.Var] = append(columns[t.Var], p.schema.sourceColumn(r, index))
		}
	}
	program, head := p.schema.Program, rule.Head.Relation
	for i, column := range rule.Head.Args {
		if !slices.Contains([]datalog.RelID{program.Never, program.Pre, program.Post, program.Sometimes()}, head) {
			add(head, i, column.Term)
		}
	}
	for _, l := range rule.Body {
		for i, t := range l.Atom.Args {
			add(l.Atom.Relation, i, t)
		}
	}
	return columns
}

// markMixed records the columns whose values a rule does more with than to pass one on.
func (p *Partitions) markMixed(rule *datalog.Rule) {
	columns := p.columnsOf(rule)
	mix := func(v datalog.VarID) {
		for _, c := range columns[v] {
			p.mixed[p.root(c)] = true
		}
	}
	seen := map[columnOf]bool{}
	for v, list := range columns {
		if seen[p.root(list[0])] {
			mix(v)
		}
		seen[p.root(list[0])] = true
	}
	for _, column := range rule.Head.Args {
		if column.Aggregate != datalog.NoAggregate || column.Term.Kind == datalog.Expression {
			column.Term.Variables(mix)
		}
	}
	for _, l := range rule.Body {
		if l.Kind == datalog.Comparison {
			l.Left.Variables(mix)
			l.Right.Variables(mix)
		}
	}
}

// Of returns the parts of a tuple or pattern of a source relation. A column outside its declared key has none, because
// one value replaces another there.
func (p *Partitions) Of(f datalog.Fact) (parts []Part) {
	if f.Relation == datalog.NoRelation {
		return nil
	}
	key := p.schema.Program.Relations[f.Relation].Key
	for i, v := range f.Args {
		root := p.root(columnOf{f.Relation, i})
		if i > 0 && !p.mixed[root] && !IsAny(v) && (key == nil || slices.Contains(key, i)) {
			parts = append(parts, Part{PartKind(root), v})
		}
	}
	return parts
}

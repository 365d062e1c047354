package datalog

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"molly/internal/base/nearest"
)

// Mismatch is a positive premise that matches no tuple in any run of any length.
type Mismatch struct {
	Pos       Position
	Relation  RelID
	Undefined bool   // nothing defines the relation; otherwise a column cannot hold a string
	Text      string // a human-readable description
	Meant     string // the string that was probably misspelled, or empty
}

// Unmatchable finds a positive premise of r whose relation is undefined, or that requires a string
// in a column that the string cannot reach. If nodes is nil, any string may name a node.
func (p *Program) Unmatchable(r *Rule, nodes []string) (m Mismatch, found bool) {
	for _, l := range r.Body {
		if l.Kind != Positive {
			continue
		}
		m = Mismatch{Pos: l.Atom.Pos, Relation: l.Atom.Relation}
		name := p.Relations[m.Relation].Name
		if !p.defines(m.Relation) {
			m.Undefined, m.Text = true, name+" is not defined"
			return m, true
		}
		for i, t := range l.Atom.Args {
			v, fixed := r.Fixed(t)
			if !fixed || v.Type() != Text {
				continue
			}
			f := flow{program: p, nodes: nodes, seen: map[[2]int]bool{}, strings: map[string]bool{}}
			if f.column(m.Relation, i); !f.open && !f.strings[v.Text()] {
				m.Text = fmt.Sprintf("column %d of %s never holds %v", i+1, name, v)
				m.Meant = nearest.Typo(v.Text(), slices.Collect(maps.Keys(f.strings)))
				return m, true
			}
		}
	}
	return Mismatch{}, false
}

// Fixed returns the value of a constant, or of a variable that the rule equates with a constant.
func (r *Rule) Fixed(t Term) (Value, bool) {
	for _, l := range r.Body {
		switch {
		case t.Kind != Variable || l.Kind != Comparison || l.Op != Equal:
		case l.Left == t && l.Right.Kind == Constant:
			t = l.Right
		case l.Right == t && l.Left.Kind == Constant:
			t = l.Left
		}
	}
	return t.Value, t.Kind == Constant
}

func (p *Program) defines(id RelID) bool {
	derives := func(r Rule) bool { return r.Head.Relation == id }
	if p.BuiltIn(id) || p.Relations[id].For != "" || slices.ContainsFunc(p.Rules, derives) {
		return true
	}
	for range p.stated(id) {
		return true
	}
	return false
}

// stated yields the tuples of a relation's facts and inputs.
func (p *Program) stated(id RelID) iter.Seq[[]Value] {
	return func(yield func([]Value) bool) {
		for _, facts := range [][]Fact{p.Facts, p.Lasting} {
			for i := range facts {
				if facts[i].Relation == id && !yield(facts[i].Args) {
					return
				}
			}
		}
		for _, in := range p.Inputs {
			if in.Relation == id && !yield(in.Args) {
				return
			}
		}
	}
}

// flow collects the strings that can reach a column.
type flow struct {
	program *Program
	nodes   []string
	seen    map[[2]int]bool
	strings map[string]bool
	open    bool // other strings can reach it too
}

func (f *flow) column(id RelID, i int) {
	p, key := f.program, [2]int{int(id), i}
	if f.seen[key] {
		return
	}
	f.seen[key] = true
	if p.BuiltIn(id) {
		f.open = f.open || f.nodes == nil
		for _, n := range f.nodes {
			f.strings[n] = true
		}
	}
	for args := range p.stated(id) {
		f.strings[args[i].Text()] = true
	}
	for j := range p.Rules {
		if r := &p.Rules[j]; r.Head.Relation == id {
			f.term(r, r.Head.Args[i].Term)
		}
	}
}

func (f *flow) term(r *Rule, t Term) {
	if v, fixed := r.Fixed(t); fixed {
		f.strings[v.Text()] = true
		return
	}
	for _, l := range r.Body {
		if i := slices.Index(l.Atom.Args, t); l.Kind == Positive && i >= 0 {
			f.column(l.Atom.Relation, i)
			return
		}
	}
	f.open = true
}

// Strings returns a superset of the strings that a column can hold, or nil if none is known.
func (p *Program) Strings(id RelID, column int, nodes []string) map[string]bool {
	if p.Relations[id].Types[column] != Text {
		return nil
	}
	f := flow{program: p, nodes: nodes, seen: map[[2]int]bool{}, strings: map[string]bool{}}
	if f.column(id, column); f.open {
		return nil
	}
	return f.strings
}

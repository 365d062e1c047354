package datalog

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"molly/failure"
	"molly/internal/base/nearest"
)

// Mismatch is a positive premise that matches no tuple in any run of any length.
type Mismatch struct {
	Pos       Position
	Relation  RelID
	Undefined bool   // nothing defines the relation; otherwise a column cannot hold a string
	Text      string // a human-readable description
	Meant     string // the string that was probably misspelled, or empty
	Timely    bool   // it applies only if no fault delays a message or a node, or restarts one
}

// UnmatchedString is a comparison of a column with a string that cannot reach it.
type UnmatchedString struct {
	Mismatch
	Wanted  string
	Held    []string // a superset of the strings that the column can hold, sorted
	Negated bool     // the premise tests that the string is absent, so that test always succeeds
}

// CannotFire is [Program.Unmatchable], but also reports a dead rule of an invariant.
func (p *Program) CannotFire(r *Rule, nodes []string, spec failure.Spec) (m Mismatch, found bool) {
	if m, found = p.Unmatchable(r, nodes); found || r.Dead == nil {
		return m, found
	}
	return *r.Dead, !r.Dead.Timely || (!spec.Untimely() && spec.Pauses == 0 && spec.Restarts == 0)
}

// Unmatchable finds a positive premise of r whose relation is undefined, or that requires a string
// in a column that the string cannot reach. If nodes is nil, any string may name a node.
func (p *Program) Unmatchable(r *Rule, nodes []string) (m Mismatch, found bool) {
	flows := newFlows(p, nodes)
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
			if held := flows.strings(m.Relation, i); held != nil && !held.strings[v.Text()] {
				return p.unmatched(l.Atom, i, v, held).Mismatch, true
			}
		}
	}
	return Mismatch{}, false
}

func (p *Program) unmatched(a Atom, column int, v Value, held *flow) UnmatchedString {
	m := UnmatchedString{Wanted: v.Text(), Held: slices.Sorted(maps.Keys(held.strings))}
	m.Pos, m.Relation = a.Pos, a.Relation
	m.Text = fmt.Sprintf("column %d of %s never holds %v", column+1, p.SourceName(a.Relation), v)
	m.Meant = nearest.Typo(m.Wanted, m.Held)
	return m
}

// UnmatchedStrings finds the premises and deletions, in all rules, that compare a column with a
// string that cannot reach it. It omits columns that no string reaches or that depend on an
// undefined relation, because the mistake is then elsewhere.
func (p *Program) UnmatchedStrings(nodes []string) (found []UnmatchedString) {
	type use struct {
		clause Position
		value  Value
	}
	flows, seen, reported := newFlows(p, nodes), map[use]bool{}, map[Position]bool{}
	check := func(r *Rule, a Atom, negated bool) {
		if p.Relations[a.Relation].For != "" {
			return
		}
		for column, t := range a.Args {
			required, excluded := r.comparedStrings(t)
			for i, v := range slices.Concat(required, excluded) {
				held := flows.strings(a.Relation, column)
				if held == nil || held.undefined || len(held.strings) == 0 || held.strings[v.Text()] ||
					seen[use{r.Pos, v}] || reported[a.Pos] {
					continue
				}
				m := p.unmatched(a, column, v, held)
				m.Negated = negated || i >= len(required)
				seen[use{r.Pos, v}], reported[a.Pos] = !m.Negated, !m.Negated
				found = append(found, m)
			}
		}
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, l := range r.Body {
			if l.Kind != Comparison && !r.Generated() {
				check(r, l.Atom, l.Kind == Negative)
			}
		}
		if h := p.Relations[r.Head.Relation]; h.Purpose == DeleteHelper {
			deleted, _ := p.Lookup(h.For)
			check(&Rule{Pos: r.Pos}, Atom{Relation: deleted, Args: r.Head.terms(), Pos: r.Head.Pos}, false)
		}
	}
	return found
}

// UnreadStrings finds the facts with a string that no rule mentions, although a premise compares its column with a
// string that is one typo away. If nothing has that string, [Program.UnmatchedStrings] reports the premise instead.
func (p *Program) UnreadStrings(nodes []string) (found []Mismatch) {
	mentioned, tested := map[string]bool{}, map[[2]int][]string{}
	mention := func(t Term) { mentioned[t.Value.Text()] = mentioned[t.Value.Text()] || t.Kind == Constant }
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, t := range r.Head.terms() {
			mention(t)
		}
		for _, l := range r.Body {
			for _, t := range l.terms() {
				mention(t)
			}
			for column, t := range l.Atom.Args {
				required, excluded := r.comparedStrings(t)
				for _, v := range slices.Concat(required, excluded) {
					key := [2]int{int(l.Atom.Relation), column}
					tested[key] = append(tested[key], v.Text())
				}
			}
		}
	}
	flows := newFlows(p, nodes)
	for f := range p.AllFacts() {
		for column, v := range f.Args {
			similar := tested[[2]int{int(f.Relation), column}]
			if similar == nil || column == 0 || mentioned[v.Text()] || slices.Contains(nodes, v.Text()) {
				continue
			}
			mentioned[v.Text()] = true // one warning is enough
			meant := nearest.Typo(v.Text(), similar)
			if meant == "" {
				continue
			}
			if held := flows.strings(f.Relation, column); held == nil || held.strings[meant] {
				text := fmt.Sprintf("no rule reads %v in column %d of %s", v, column+1, p.SourceName(f.Relation))
				found = append(found, Mismatch{Pos: f.Pos, Relation: f.Relation, Text: text, Meant: meant})
			}
		}
	}
	return found
}

// comparedStrings returns the strings that a term must equal, and those that it must differ from.
func (r *Rule) comparedStrings(t Term) (required, excluded []Value) {
	if v, fixed := r.Fixed(t); fixed && v.Type() == Text {
		return []Value{v}, nil
	}
	for _, l := range r.Body {
		for _, pair := range [][2]Term{{l.Left, l.Right}, {l.Right, l.Left}} {
			other := pair[1]
			if l.Kind == Comparison && l.Op == NotEqual && t.Kind == Variable && pair[0] == t &&
				other.Kind == Constant && other.Value.Type() == Text {
				excluded = append(excluded, other.Value)
			}
		}
	}
	return nil, excluded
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
	return p.BuiltIn(id) || p.Relations[id].For != "" || slices.ContainsFunc(p.Rules, derives) || p.hasStated(id)
}

func (p *Program) hasStated(id RelID) bool {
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

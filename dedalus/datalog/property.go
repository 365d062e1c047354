package datalog

import (
	"fmt"
	"slices"

	"molly/internal/base/nearest"
)

// PropertyKind is the form in which a program states a property.
type PropertyKind string

// The kinds of properties.
const (
	NeverProperty     PropertyKind = "never"
	PostProperty      PropertyKind = "post"
	SometimesProperty PropertyKind = "sometimes"
	TransientProperty PropertyKind = "transient" // only a result of [Property.Keyword]
)

// Property is an invariant or a reachability claim. A string constant in the first column of a rule
// for never, pre or sometimes is its name. The remaining rules form a property named after its kind.
type Property struct {
	Name     string
	Kind     PropertyKind
	Relation RelID // never, pre or sometimes
	Rules    []int
	Pos      Position
	// Transient is set if the property is the declaration of a transient relation. Its kind is PostProperty.
	Transient *Transient

	others []string // for the unnamed property: the names of the others of its kind
}

// Named reports whether the program gives the property a name.
func (q Property) Named() bool { return q.Name != string(q.Kind) }

// Keyword returns the word with which the program states the property.
func (q Property) Keyword() PropertyKind {
	if q.Transient != nil {
		return TransientProperty
	}
	return q.Kind
}

// Has reports whether a tuple of the property's relation belongs to the property.
func (q Property) Has(args []Value) bool {
	if q.Named() {
		return args[0] == String(q.Name)
	}
	return !slices.Contains(q.others, args[0].Text())
}

// Sometimes returns the relation of the reachability claims, or NoRelation.
func (p *Program) Sometimes() RelID {
	return RelID(slices.IndexFunc(p.Relations, func(r Relation) bool { return r.Claims }))
}

// Invariants returns the invariants that never and pre state.
func (p *Program) Invariants() []Property {
	return append(p.properties(NeverProperty, p.Never), p.properties(PostProperty, p.Pre)...)
}

// Claims returns the reachability claims.
func (p *Program) Claims() []Property { return p.properties(SometimesProperty, p.Sometimes()) }

// OnlyClaims reports whether the program has reachability claims but no invariant, not even the
// default one.
func (p *Program) OnlyClaims() bool {
	return p.JudgesPersistence() && len(p.Persistent) == 0 && p.Sometimes() != NoRelation
}

func (p *Program) properties(kind PropertyKind, id RelID) (list []Property) {
	if id == NoRelation {
		return nil
	}
	var names []string
	separable := p.separable(id)
	for _, r := range p.Rules {
		if r.Head.Relation != id {
			continue
		}
		name := string(kind)
		if t := r.Head.Args[0].Term; separable && t.Kind == Constant && t.Value.Text() != "" {
			name = t.Value.Text()
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
			list = append(list, Property{Name: name, Kind: kind, Relation: id, Pos: r.Pos, Transient: p.TransientNamed(name)})
		}
		q := &list[slices.Index(names, name)]
		q.Rules = append(q.Rules, r.ID)
	}
	if len(list) == 0 {
		return []Property{{Name: string(kind), Kind: kind, Relation: id, Pos: p.Defined(id)}}
	}
	if i := slices.Index(names, string(kind)); i >= 0 {
		list[i].others = slices.Delete(names, i, i+1)
	}
	return list
}

// separable reports whether a rule for a relation can be removed without affecting other rules.
// Only post may read pre, and only under the same name.
func (p *Program) separable(id RelID) bool {
	for _, r := range p.Rules {
		if r.Head.Relation == id && r.Timing != Deductive {
			return false
		}
		for _, l := range r.Body {
			if l.Kind != Comparison && l.Atom.Relation == id &&
				(id != p.Pre || r.Head.Relation != p.Post || l.Atom.Args[0] != r.Head.Args[0].Term || !p.separable(p.Post)) {
				return false
			}
		}
	}
	for range p.stated(id) {
		return false
	}
	return true
}

// Select returns the program with only the named invariants and claims. Relations and inputs keep
// their numbers; rules do not. Without names it returns p.
func (p *Program) Select(names ...string) (*Program, error) {
	if len(names) == 0 {
		return p, nil
	}
	var known []string
	kept, removed := map[RelID][]Property{}, map[RelID][]Property{}
	for _, q := range append(p.Invariants(), p.Claims()...) {
		known = append(known, q.Name)
		if slices.Contains(names, q.Name) {
			kept[q.Relation] = append(kept[q.Relation], q)
		} else {
			removed[q.Relation] = append(removed[q.Relation], q)
		}
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("the program has no invariant or claim %q%s", name, nearest.Hint(name, known))
		}
	}
	s := *p
	s.Rules, s.Relations = nil, slices.Clone(p.Relations)
	for _, r := range p.Rules {
		id := r.Head.Relation
		for _, part := range p.restrict(r, kept[id], removed[id]) {
			part.ID = len(s.Rules)
			s.Rules = append(s.Rules, part)
		}
	}
	s.keepTransients(func(t Transient) bool { return slices.Contains(names, p.Relations[t.Relation].Name) })
	s.keepLinearizables(names)
	if kept[p.Never] == nil {
		s.Never = NoRelation
	}
	if kept[p.Pre] == nil {
		s.Pre, s.Post = NoRelation, NoRelation
	}
	if id := p.Sometimes(); id != NoRelation && kept[id] == nil {
		s.Relations[id].Claims = false
	}
	if s.JudgesPersistence() {
		s.Persistent = nil // selecting only claims must not enable the default invariant
	}
	return &s, nil
}

// restrict returns rules that derive those tuples of r that belong to the kept properties.
func (p *Program) restrict(r Rule, kept, removed []Property) (parts []Rule) {
	name := r.Head.Args[0].Term
	with := func(r Rule, op CompareOp, q Property) Rule {
		test := Literal{Kind: Comparison, Op: op, Left: name, Pos: r.Pos}
		test.Right = Term{Kind: Constant, Value: String(q.Name)}
		r.Body = append(slices.Clip(r.Body), test)
		return r
	}
	if kept == nil || removed == nil {
		return []Rule{r}
	}
	for _, q := range kept {
		switch {
		case name.Kind == Constant:
			if slices.Contains(q.Rules, r.ID) {
				return []Rule{r}
			}
		case q.Transient != nil: // only its own rule derives its name
		case q.Named():
			if p.mayDeriveName(&r, q.Name) { // with its variable, the rule would remain an invariant of its own
				part := with(r, Equal, q)
				part.Head.Args = slices.Concat([]HeadTerm{{Term: stringTerm(q.Name)}}, r.Head.Args[1:])
				parts = append(parts, part)
			}
		default:
			for _, other := range removed {
				r = with(r, NotEqual, other)
			}
			return []Rule{r}
		}
	}
	return parts
}

// mayDeriveName reports whether a rule can derive the name of a property in its first column.
func (p *Program) mayDeriveName(r *Rule, name string) bool {
	x := newFlows(p, append([]string{}, p.Places()...))
	x.index()
	f := &flow{flows: x, seen: map[[2]int]bool{}, strings: map[string]bool{}}
	f.head(r, 0)
	return f.open || f.strings[name]
}

package machine

import (
	"slices"

	"molly/datalog"
)

// observer holds the rules that can be evaluated over the observed state of all nodes.
type observer struct {
	strata     []stratum
	next       []*rule // of ghost relations
	properties []Property
	// incremental has the variants of the rules whose heads keep all their tuples.
	incremental map[*rule][]variant
}

// Property is a never or sometimes rule.
type Property struct {
	Claim bool   // it is a sometimes rule
	Name  string // such as never("two leaders")
	Pos   datalog.Position

	rule *rule
	// If the rule has derived nothing so far, a new tuple needs a change in one of its atoms. Each
	// variant begins with the changes of one atom, so it avoids the rest of the join.
	variants []variant
}

type variant struct {
	*rule
	changed *datalog.Literal
}

func (s *Spec) variants(r *datalog.Rule) (list []variant) {
	for i, l := range r.Body {
		if l.Kind == datalog.Comparison {
			continue
		}
		first := datalog.Literal{Atom: datalog.Atom{Relation: s.delta, Args: l.Atom.Args}}
		v := *r
		v.Body = slices.Clone(r.Body)
		if l.Kind == datalog.Positive {
			v.Body = slices.Delete(v.Body, i, i+1)
		}
		v.Body = slices.Insert(v.Body, 0, first)
		list = append(list, variant{s.compile(&v), &r.Body[i]})
	}
	return list
}

// Unevaluated is a property that reads a relation whose tuples the mapping does not determine.
type Unevaluated struct {
	Property
	Reads string
}

// Properties returns the rules that Observe evaluates.
func (s *Spec) Properties() []Property { return s.observer.properties }

// hiddenSources returns for each relation one on which it depends and that is neither observed nor
// constant, or NoRelation.
func (s *Spec) hiddenSources() []datalog.RelID {
	p := s.Program
	hidden := slices.Repeat([]datalog.RelID{datalog.NoRelation}, len(p.Relations))
	hide := func(id, source datalog.RelID) bool {
		if id == datalog.NoRelation || hidden[id] != datalog.NoRelation || slices.Contains(s.Observed, id) {
			return false
		}
		hidden[id] = source
		return true
	}
	for _, id := range []datalog.RelID{p.Crash, p.Outage, p.Boot, p.Now} {
		hide(id, id)
	}
	for i, r := range p.Relations {
		if id := datalog.RelID(i); r.Choice != nil || p.BuiltIn(id) && id != p.Member {
			hide(id, id)
		}
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		lasts := slices.ContainsFunc(p.Lasting, f.Equal) || p.Relations[f.Relation].Purpose == datalog.FactHelper
		if f.Time > 1 || !lasts {
			hide(f.Relation, f.Relation)
		}
	}
	for _, in := range p.Inputs {
		hide(in.Relation, in.Relation)
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		timed := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Atom.At > 0 })
		if timed && r.Head.Relation != p.Never || r.Timing != datalog.Deductive && !p.GhostRule(r) {
			hide(r.Head.Relation, r.Head.Relation)
		}
	}
	for again := true; again; {
		again = false
		for i := range p.Rules {
			for _, id := range bodyRelations(&p.Rules[i]) {
				again = hidden[id] != datalog.NoRelation && hide(p.Rules[i].Head.Relation, hidden[id]) || again
			}
		}
	}
	return hidden
}

func (s *Spec) compileObserver() {
	p, hidden := s.Program, s.hiddenSources()
	var rules []*datalog.Rule
	var roots []datalog.RelID
	for i := range p.Rules {
		r := &p.Rules[i]
		head := r.Head.Relation
		if head != p.Never && head != p.Sometimes() {
			if hidden[head] == datalog.NoRelation && !slices.Contains(s.Observed, head) {
				rules = append(rules, r)
			}
			continue
		}
		q := Property{Claim: head != p.Never, Name: p.Relations[head].Name, Pos: r.Pos}
		if first := r.Head.Args[0].Term; first.Kind == datalog.Constant {
			q.Name += "(" + first.Value.String() + ")"
		}
		k := slices.IndexFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && (hidden[l.Atom.Relation] != datalog.NoRelation || l.Atom.At > 0)
		})
		if k < 0 {
			whole := *r
			whole.Head.Args = slices.Concat(r.Head.Args, r.Head.Omitted)
			q.rule, q.variants = s.compile(&whole), s.variants(r)
			s.observer.properties, roots = append(s.observer.properties, q), append(roots, bodyRelations(r)...)
		} else if a := r.Body[k].Atom; a.At > 0 {
			s.Unevaluated = append(s.Unevaluated, Unevaluated{q, "an absolute time"})
		} else {
			s.Unevaluated = append(s.Unevaluated, Unevaluated{q, p.SourceName(hidden[a.Relation])})
		}
	}
	read := p.Cone(roots, nil)
	for _, r := range rules {
		if r.Timing == datalog.Inductive && read[r.Head.Relation] {
			s.observer.next, roots = append(s.observer.next, s.compile(r)), append(roots, bodyRelations(r)...)
		}
	}
	needed, _ := s.needed(roots, rules, nil)
	s.observer.strata, _ = s.stratify(needed, nil) // only choices can fail
	s.observer.incremental = map[*rule][]variant{}
	for _, t := range s.observer.strata {
		for _, r := range t.rules {
			if !t.Recursive && !r.aggregates && len(r.operands) > 1 && s.observer.keeps(r.head) {
				s.observer.incremental[r] = s.variants(r.Rule)
			}
		}
	}
}

// keeps reports whether an @next rule carries all tuples of a relation to the next round.
func (o *observer) keeps(id datalog.RelID) bool {
	return slices.ContainsFunc(o.next, func(r *rule) bool { return r.head == id && r.persists() })
}

// Observer evaluates the properties in one execution.
type Observer struct {
	m            *Machine
	views        [][]*Set // by node
	merged       []*Set   // by observed relation: the union of the views, or nil if it has changed
	up           []bool
	fixed        database // the program's facts at the nodes that are up
	ghosts       database
	db, previous database
	held         []bool // by property
}

// NewObserver returns an observer of nodes that have not started.
func (m *Machine) NewObserver() *Observer {
	n := len(m.Nodes)
	return &Observer{
		m: m, views: make([][]*Set, n), up: make([]bool, n), ghosts: make(database, m.relations),
		held: make([]bool, len(m.observer.properties)), merged: make([]*Set, len(m.Observed)),
	}
}

// Set records the observed state of a node, or with nil that it is down and shows only its stable
// relations. It reports whether that changes anything.
func (o *Observer) Set(node int, view []*Set) bool {
	if up := view != nil; up != o.up[node] {
		o.up[node], o.fixed = up, nil
	} else if !up || slices.Equal(view, o.views[node]) {
		return false
	}
	if view == nil {
		view = slices.Clone(o.views[node])
		for i, id := range o.m.Observed {
			if !o.m.survives(id) {
				view[i] = nil
			}
		}
	}
	for i, s := range view {
		if old := o.views[node]; old == nil || old[i] != s {
			o.merged[i] = nil
		}
	}
	o.views[node] = view
	return true
}

// Ready reports whether all nodes have started, as they have in the first round of a spec.
func (o *Observer) Ready() bool {
	return !slices.ContainsFunc(o.views, func(view []*Set) bool { return view == nil })
}

func (s *Spec) survives(id datalog.RelID) bool {
	return slices.ContainsFunc(s.Program.Stable, func(stable datalog.RelID) bool {
		h := &s.Program.Relations[stable]
		return stable == id || h.Purpose == datalog.StoredHelper && h.For == s.Program.Relations[id].Name
	})
}

func (o *Observer) facts() database {
	m := o.m
	db := make(database, m.relations)
	for _, f := range slices.Concat(m.Program.Facts, m.Program.Lasting) {
		if f.Args[0].Type() == datalog.Integer || !slices.Contains(m.Nodes, f.Args[0].Text()) {
			db[f.Relation] = m.Union(db[f.Relation], m.SetOf(f.Args))
		}
	}
	for node, up := range o.up {
		for id, s := range m.round(node, 1).db {
			if up {
				db[id] = m.Union(db[id], s)
			}
		}
	}
	for _, id := range m.Observed {
		db[id] = nil
	}
	return db
}

// mayHold reports whether the changes since the previous round can make a property hold.
func (o *Observer) mayHold(q *Property) bool {
	if o.previous == nil {
		return true
	}
	return slices.ContainsFunc(q.variants, func(v variant) bool { return o.applyToChanges(v) != nil })
}

// applyToChanges returns the tuples that a variant derives from the changes since the previous round.
func (o *Observer) applyToChanges(v variant) *Set {
	now, before := o.db[v.changed.Atom.Relation], o.previous[v.changed.Atom.Relation]
	if now == before {
		return nil
	}
	if v.changed.Kind == datalog.Negative {
		now, before = before, now
	}
	o.db[o.m.delta] = o.m.Difference(now, before)
	return o.m.apply(v.rule, o.db, o.db, mode{})
}

// derive returns the result of a rule, but may omit tuples that its head has kept from earlier rounds.
func (o *Observer) derive(r *rule) (result *Set) {
	variants := o.m.observer.incremental[r]
	if variants == nil || o.previous == nil {
		return o.m.derive(r, o.db)
	}
	for _, v := range variants {
		result = o.m.Union(result, o.applyToChanges(v))
	}
	return result
}

// observed returns the tuples of the i-th observed relation at all nodes.
func (o *Observer) observed(i int) *Set {
	if o.merged[i] == nil {
		sets := make([]*Set, 0, 8)
		for _, view := range o.views {
			if view != nil && view[i] != nil {
				sets = append(sets, view[i])
			}
		}
		o.merged[i] = o.m.concatenate(sets)
	}
	return o.merged[i]
}

// Evaluate runs the observer rules for two rounds, so that the @next rules of ghosts take effect. It
// yields the index and the smallest tuple of each property that holds for the first time.
func (o *Observer) Evaluate(yield func(property int, tuple []datalog.Value)) error {
	m := o.m
	if o.fixed == nil {
		o.fixed = o.facts()
	}
	for range 2 {
		o.db, o.previous = append(o.previous[:0], o.fixed...), o.db
		db := o.db
		for i, id := range m.Observed {
			db[id] = o.observed(i)
		}
		for _, r := range m.observer.next {
			db[r.head] = m.Union(db[r.head], o.ghosts[r.head])
		}
		for i := range m.observer.strata {
			m.close(&m.observer.strata[i], db, o.derive)
		}
		for i := range m.observer.properties {
			q := &m.observer.properties[i]
			if o.held[i] || !o.mayHold(q) {
				continue
			}
			if tuples := m.derive(q.rule, db); tuples != nil && m.err == nil {
				o.held[i] = true
				yield(i, m.tuple(m.rows(tuples)[0]))
			}
		}
		clear(o.ghosts)
		settled := true
		for _, r := range m.observer.next {
			o.ghosts[r.head] = m.Union(o.ghosts[r.head], m.derive(r, db))
		}
		for _, r := range m.observer.next {
			settled = settled && o.ghosts[r.head] == db[r.head]
		}
		if settled {
			break
		}
	}
	return m.finish()
}

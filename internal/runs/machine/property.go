package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// observer holds the rules that can be evaluated over the observed state of all nodes.
type observer struct {
	strata     []stratum
	next       []*rule // of ghost relations
	properties []Property
	// incremental has the variants of the rules whose heads keep all their tuples.
	incremental map[*rule][]variant
	// stepwise lists the ghosts that @next rules change from the state of their own node. Such a rule
	// takes effect once per step of that node, however long the code stays in a state.
	stepwise []datalog.RelID
	fates    []fate // by observed relation
}

// Property is a never or sometimes rule.
type Property struct {
	Claim bool   // it is a sometimes rule
	Name  string // such as never("two leaders")
	Pos   datalog.Position

	// NeedsAllSteps means that the rule can hold only because a ghost has missed a step.
	NeedsAllSteps bool

	rule *rule
	// If the rule has derived nothing so far, a new tuple needs a change in one of its atoms. Each
	// variant begins with the changes of one atom, so it avoids the rest of the join.
	variants []variant
}

// Premises returns the relations that the rule reads.
func (q Property) Premises() (list []datalog.RelID) {
	for _, l := range q.rule.Body {
		if l.Kind != datalog.Comparison {
			list = append(list, l.Atom.Relation)
		}
	}
	return list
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

// sources has for each relation one that keeps the observer from knowing it, or NoRelation.
type sources []datalog.RelID

// spread passes the sources on to the heads of the rules that read them, except for known relations.
func (list sources) spread(p *datalog.Program, known func(datalog.RelID) bool) {
	for again := true; again; {
		again = false
		for i := range p.Rules {
			head := p.Rules[i].Head.Relation
			for _, id := range bodyRelations(&p.Rules[i]) {
				if list[id] != datalog.NoRelation && list[head] == datalog.NoRelation && !known(head) {
					list[head], again = list[id], true
				}
			}
		}
	}
}

// momentarySources marks the relations that depend on received tuples. The observer sees those only
// within steps, so ghosts can record them, but properties cannot read them.
func (s *Spec) momentarySources(received []datalog.RelID) sources {
	p := s.Program
	momentary := slices.Repeat(sources{datalog.NoRelation}, len(p.Relations))
	for _, id := range received {
		momentary[id] = id
	}
	momentary.spread(p, func(id datalog.RelID) bool { return p.Relations[id].Ghost || slices.Contains(s.Observed, id) })
	return momentary
}

// hiddenSources marks the relations that depend on one that is neither known nor constant.
func (s *Spec) hiddenSources(known func(datalog.RelID) bool, momentary sources) sources {
	p := s.Program
	hidden := slices.Repeat(sources{datalog.NoRelation}, len(p.Relations))
	hide := func(id, source datalog.RelID) {
		if id != datalog.NoRelation && hidden[id] == datalog.NoRelation && !known(id) {
			hidden[id] = source
		}
	}
	for _, id := range []datalog.RelID{p.Crash, p.Outage, p.Boot, p.Now} {
		hide(id, id)
	}
	for i, r := range p.Relations {
		if id := datalog.RelID(i); r.Choice != nil || (p.BuiltIn(id) && id != p.Member) {
			hide(id, id)
		}
	}
	for f := range p.AllFacts() {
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
		if (timed && r.Head.Relation != p.Never) || (r.Timing != datalog.Deductive && !p.GhostRule(r)) {
			hide(r.Head.Relation, r.Head.Relation)
		}
		for _, l := range r.Body {
			// Between two steps, a message seems absent even if the next step receives it.
			if l.Kind == datalog.Negative && momentary[l.Atom.Relation] != datalog.NoRelation {
				hide(r.Head.Relation, momentary[l.Atom.Relation])
			}
		}
	}
	hidden.spread(p, known)
	return hidden
}

// compileObserver finds the properties that a mapping determines, and sets s.shown.
func (s *Spec) compileObserver(mapping Mapping) {
	p := s.Program
	s.shown = slices.Clone(s.Observed)
	for _, c := range s.clocks {
		s.shown = append(s.shown, c.relation)
	}
	received := slices.DeleteFunc(slices.Clone(mapping.Received), func(id datalog.RelID) bool {
		return !mapping.Explained || slices.Contains(s.Observed, id)
	})
	known := func(id datalog.RelID) bool { return slices.Contains(s.shown, id) || slices.Contains(received, id) }
	cone := func(roots []datalog.RelID) []bool {
		return p.Cone(roots, func(r *datalog.Rule, _ *datalog.Literal) bool { return !known(r.Head.Relation) })
	}
	momentary := s.momentarySources(received)
	hidden := s.hiddenSources(known, momentary)
	var rules []*datalog.Rule
	var roots []datalog.RelID
	for i := range p.Rules {
		r := &p.Rules[i]
		if head := r.Head.Relation; head == p.Never || head == p.Sometimes() {
			if s.addProperty(r, hidden, momentary) {
				roots = append(roots, bodyRelations(r)...)
			}
		} else if hidden[head] == datalog.NoRelation && !known(head) {
			rules = append(rules, r)
		}
	}
	for i := range s.observer.properties {
		q := &s.observer.properties[i]
		q.NeedsAllSteps = s.negatesGhost(q.rule.Rule, cone)
	}
	read := cone(roots)
	for _, id := range received {
		if read[id] {
			s.shown = append(s.shown, id)
		}
	}
	s.findFates(read)
	s.compileObserverRules(slices.DeleteFunc(rules, func(r *datalog.Rule) bool { return !read[r.Head.Relation] }))
}

// addProperty compiles a never or sometimes rule, and reports whether the observer can evaluate it.
func (s *Spec) addProperty(r *datalog.Rule, unknown ...sources) bool {
	p, head := s.Program, r.Head.Relation
	q := Property{Claim: head != p.Never, Name: p.Relations[head].Name, Pos: r.Pos}
	if first := r.Head.Args[0].Term; first.Kind == datalog.Constant {
		q.Name += "(" + first.Value.String() + ")"
	}
	if slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Atom.At > 0 }) {
		s.Unevaluated = append(s.Unevaluated, Unevaluated{q, "an absolute time"})
		return false
	}
	for _, list := range unknown {
		for _, id := range bodyRelations(r) {
			if source := list[id]; source != datalog.NoRelation {
				s.Unevaluated = append(s.Unevaluated, Unevaluated{q, p.SourceName(source)})
				return false
			}
		}
	}
	whole := *r
	whole.Head.Args = slices.Concat(r.Head.Args, r.Head.Omitted)
	q.rule, q.variants = s.compile(&whole), s.variants(r)
	s.observer.properties = append(s.observer.properties, q)
	return true
}

// negatesGhost reports whether a property depends on a ghost through negation or aggregation.
func (s *Spec) negatesGhost(property *datalog.Rule, cone func([]datalog.RelID) []bool) bool {
	p, read := s.Program, cone(bodyRelations(property))
	var negated []datalog.RelID
	for _, r := range p.Rules {
		for _, l := range r.Body {
			nonmonotone := l.Kind == datalog.Negative || (l.Kind == datalog.Positive && r.Aggregates())
			if nonmonotone && (read[r.Head.Relation] || r.Pos == property.Pos) {
				negated = append(negated, l.Atom.Relation)
			}
		}
	}
	for id, is := range cone(negated) {
		if is && p.Relations[id].Ghost {
			return true
		}
	}
	return false
}

// isLocal reports whether a rule reads only the node of its head.
func (s *Spec) isLocal(r *datalog.Rule) bool {
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !s.Program.TestsRole(l) && l.Atom.Args[0] != r.Head.Args[0].Term
	})
}

func (s *Spec) compileObserverRules(rules []*datalog.Rule) {
	var deductive []*datalog.Rule
	for _, r := range rules {
		if r.Timing == datalog.Deductive {
			deductive = append(deductive, r)
			continue
		}
		next := s.compile(r)
		s.observer.next = append(s.observer.next, next)
		remote := func(other *datalog.Rule) bool {
			return s.Program.SourceName(other.Head.Relation) == s.Program.SourceName(next.head) &&
				isRule(other) && !s.isLocal(other)
		}
		if !next.persists() && !slices.ContainsFunc(rules, remote) && !slices.Contains(s.observer.stepwise, next.head) {
			s.observer.stepwise = append(s.observer.stepwise, next.head)
		}
	}
	s.observer.strata, _ = s.stratify(deductive, nil) // only choices can fail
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

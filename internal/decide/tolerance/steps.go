package tolerance

import (
	"slices"

	"molly/dedalus/datalog"
)

// steps estimates from the rules which effects one step of a node can have together.
type steps struct {
	program   *datalog.Program
	nodes     []string
	placement *datalog.Placement                // nil until it is needed
	rules     [][]*datalog.Rule                 // by head
	matters   []bool                            // the relations on which an invariant depends
	lasting   []bool                            // the relations whose tuples can outlast a round
	sets      map[datalog.RelID]bool            // the known results of isSet
	events    map[*datalog.Rule][]datalog.RelID // the known results of triggers
}

func newSteps(p *datalog.Program, nodes []string) *steps {
	n := len(p.Relations)
	s := &steps{program: p, nodes: nodes, rules: make([][]*datalog.Rule, n), lasting: make([]bool, n)}
	roots := []datalog.RelID{p.Pre, p.Post, p.Never}
	if p.JudgesPersistence() {
		roots = p.Persistent
	}
	s.matters = p.Cone(roots, nil)
	for i := range p.Rules {
		r := &p.Rules[i]
		s.rules[r.Head.Relation] = append(s.rules[r.Head.Relation], r)
	}
	for _, f := range p.Lasting {
		s.lasting[f.Relation] = true
	}
	for i, r := range p.Relations {
		id := datalog.RelID(i)
		clock := id == p.Now || r.Name == p.LocalTime
		s.lasting[i] = s.lasting[i] || clock || id == p.Member || r.Key != nil || slices.ContainsFunc(s.rules[i], carries)
	}
	s.sets, s.events = s.setsOfFacts(), map[*datalog.Rule][]datalog.RelID{}
	return s
}

// setsOfFacts marks the relations that have several facts at one node and time.
func (s *steps) setsOfFacts() map[datalog.RelID]bool {
	type place struct {
		relation datalog.RelID
		node     datalog.Value
		time     int
	}
	sets, first := map[datalog.RelID]bool{}, map[place][]datalog.Value{}
	for _, f := range slices.Concat(s.program.Facts, s.program.Lasting) {
		at := place{f.Relation, f.Args[0], f.Time}
		if s.lasting[f.Relation] {
			at.time = 0
		}
		if first[at] == nil {
			first[at] = f.Args
		} else if !slices.Equal(first[at], f.Args) {
			sets[f.Relation] = true
		}
	}
	return sets
}

// carries reports whether a rule only keeps tuples of its relation for another round.
func carries(r *datalog.Rule) bool {
	return r.Timing == datalog.Inductive && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		same := func(t datalog.Term, h datalog.HeadTerm) bool { return t == h.Term }
		return l.Kind == datalog.Positive && l.Atom.Relation == r.Head.Relation && slices.EqualFunc(l.Atom.Args, r.Head.Args, same)
	})
}

// at returns the nodes that a term of a rule can stand for.
func (s *steps) at(r *datalog.Rule, t datalog.Term) []string {
	if s.placement == nil {
		s.placement = s.program.Placement(s.nodes)
	}
	return s.placement.Nodes(r, t)
}

// triggers returns the short-lived relations, such as messages and inputs, that fire a rule. It is
// empty if the rule can fire on lasting state alone.
func (s *steps) triggers(r *datalog.Rule) []datalog.RelID {
	events, known := s.events[r]
	if known {
		return events
	}
	seen := map[datalog.RelID]bool{}
	for todo := []*datalog.Rule{r}; len(todo) > 0; todo = todo[1:] {
		for _, l := range todo[0].Body {
			id := l.Atom.Relation
			if l.Kind != datalog.Positive || l.Atom.At > 0 || s.lasting[id] || seen[id] {
				continue
			}
			seen[id] = true
			if s.isEvent(id) {
				events = append(events, id)
			}
			for _, other := range s.rules[id] {
				if other.Timing == datalog.Deductive {
					todo = append(todo, other)
				}
			}
		}
	}
	s.events[r] = events
	return events
}

// isEvent reports whether a relation that does not last has a source other than deductive rules.
func (s *steps) isEvent(id datalog.RelID) bool {
	return s.rules[id] == nil || slices.ContainsFunc(s.rules[id], func(r *datalog.Rule) bool {
		return r.Timing != datalog.Deductive || s.program.Dequeues(r)
	})
}

// together reports whether two rules belong to one handler: they share a trigger, or one needs none.
func (s *steps) together(a, b *datalog.Rule) bool {
	first, second := s.triggers(a), s.triggers(b)
	return first == nil || second == nil || slices.ContainsFunc(first, func(id datalog.RelID) bool { return slices.Contains(second, id) })
}

// fansOut reports whether a rule can derive several tuples at a node in one step, if the given terms
// have one value.
func (s *steps) fansOut(r *datalog.Rule, given ...datalog.Term) bool {
	fixed := make([]bool, len(r.Vars))
	fix := func(terms ...datalog.Term) {
		for _, t := range terms {
			t.Variables(func(v datalog.VarID) { fixed[v] = true })
		}
	}
	known := func(t datalog.Term) bool {
		all := t.Kind != datalog.Wildcard
		t.Variables(func(v datalog.VarID) { all = all && fixed[v] })
		return all
	}
	fix(given...)
	if r.Location != nil {
		fix(*r.Location)
	}
	for range r.Body { // each pass fixes another premise, or is the last to change anything
		for _, l := range r.Body {
			switch {
			case l.Kind == datalog.Positive && s.unique(r, l.Atom, known):
				fix(l.Atom.Args...)
			case l.Kind == datalog.Comparison && l.Op == datalog.Equal && (known(l.Left) || known(l.Right)):
				fix(l.Left, l.Right)
			}
		}
	}
	return slices.ContainsFunc(r.Head.Args, func(h datalog.HeadTerm) bool {
		return h.Aggregate == datalog.NoAggregate && !known(h.Term)
	})
}

// unique reports whether a premise matches at most one tuple in a step, given its known terms.
func (s *steps) unique(r *datalog.Rule, a datalog.Atom, known func(datalog.Term) bool) bool {
	relation := s.program.Relations[a.Relation]
	switch {
	case relation.Key != nil:
		return !slices.ContainsFunc(relation.Key, func(column int) bool { return !known(a.Args[column]) })
	case a.Relation == s.program.Now || relation.Name == s.program.LocalTime:
		return true
	case a.Relation == s.program.Member || relation.Purpose == datalog.RoleHelper:
		return len(s.at(r, a.Args[1])) <= 1
	}
	return !s.isSet(a.Relation)
}

// isSet reports whether one step of a node can read several tuples of a relation. Each message and
// each input counts as a step of its own.
func (s *steps) isSet(id datalog.RelID) bool {
	if set, known := s.sets[id]; known {
		return set
	}
	s.sets[id] = false // a recursive rule fans out only through its other premises
	set := s.lasting[id] && slices.ContainsFunc(s.program.Inputs, func(in datalog.Input) bool { return in.Relation == id })
	var local []effect
	for _, r := range s.rules[id] {
		set = set || (s.lasting[id] && !carries(r))
		if !set && r.Timing != datalog.Asynchronous && !s.program.Dequeues(r) && !carries(r) {
			local = append(local, effect{r, s.fansOut(r)})
		}
	}
	s.sets[id] = set || s.several(local)
	return s.sets[id]
}

// effect is a rule that can send or write at a node. Several means that it can do so more than once.
type effect struct {
	rule    *datalog.Rule
	several bool
}

// several reports whether a node can have more than one of some effects in one step.
func (s *steps) several(effects []effect) bool {
	for i, e := range effects {
		accompanies := func(other effect) bool {
			variant := other.rule.Head.Pos == e.rule.Head.Pos // desugaring has split one rule
			return !variant && s.together(other.rule, e.rule)
		}
		if e.several || slices.ContainsFunc(effects[:i], accompanies) {
			return true
		}
	}
	return false
}

package datalog

import "slices"

// survivors rewrites pre and post so that they do not read the state of crashed nodes.
type survivors struct {
	w       *rewriter
	theory  *theory
	strings func(RelID, int) map[string]bool
	crashes func(node string) bool
	copies  map[RelID]RelID
	guards  func(*Rule, Atom) bool // selects the premises that must not be at a crashed node
	guarded []Premise
}

// Premise is a positive premise of a rule.
type Premise struct {
	Rule *Rule
	Atom Atom
}

// WithSurvivorsOnly returns a program that is violated if a tuple is in both pre and post of p, but
// post lacks it without the state of crashed nodes. A tuple that names a crashed node is exempt,
// because it is an obligation of that node, and so is one that pre derives from the same state.
//
// It also returns the premises through which post can read such state. Without any, the program
// is nil.
func (p *Program) WithSurvivorsOnly(nodes []string, crashes func(node string) bool) (*Program, []Premise) {
	if !p.StatesPrePost() {
		return nil, nil
	}
	q := *p
	q.Relations, q.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	s := &survivors{
		w: &rewriter{Program: &q}, theory: newTheory(p),
		strings: p.ColumnStrings(nodes), crashes: crashes, copies: map[RelID]RelID{},
	}
	s.w.builtin(&q.Crash, "crash", p.Post, Text, Text, Integer)
	s.guards = s.mayReadCrashed
	post := s.copyOf(p.Post)
	read := s.guarded
	if read == nil {
		return nil, nil
	}
	s.copies, s.guards = map[RelID]RelID{}, func(_ *Rule, a Atom) bool {
		return slices.ContainsFunc(read, func(x Premise) bool { return x.Atom.Relation == a.Relation })
	}
	x := s.w.tuple(p.Pre)
	body := []Literal{holds(p.Pre, x...), holds(p.Post, x...), holds(s.copyOf(p.Pre), x...)}
	for column, t := range p.Relations[p.Pre].Types {
		if t == Text {
			body = append(body, s.survives(x[column]))
		}
	}
	q.Pre, q.Post, q.Never = s.w.helper(p.Pre, "owed"), post, NoRelation
	s.w.add(Deductive, holds(q.Pre, x...), body...)
	for i := range q.Rules {
		q.Rules[i].ID = i
	}
	q.Strata, _ = Stratify(len(q.Relations), q.Dependencies())
	return &q, read
}

// isView reports whether observer rules derive all tuples of a relation in the current round.
func (s *survivors) isView(id RelID) bool { return s.theory.observed[id] && s.theory.derived[id] }

// copyOf returns a view with the tuples that do not need the guarded premises at crashed nodes.
// Negated premises are unchanged, because they take no support from a node's state.
func (s *survivors) copyOf(id RelID) RelID {
	if !s.isView(id) {
		return id
	}
	if known, found := s.copies[id]; found {
		return known
	}
	copied := s.w.helper(id, "surviving")
	s.copies[id] = copied
	for _, source := range s.theory.rules[id] {
		r := *source
		r.Head.Relation, r.Body, r.Vars = copied, slices.Clone(r.Body), slices.Clone(r.Vars)
		for i, l := range source.Body {
			switch a := l.Atom; {
			case l.Kind != Positive || a.At > 0:
			case s.isView(a.Relation) && s.w.Relations[a.Relation].Name != s.w.LocalTime:
				r.Body[i].Atom.Relation = s.copyOf(a.Relation)
			case s.guards(source, a):
				s.guarded = append(s.guarded, Premise{source, a})
				node := a.Args[0]
				if node.Kind == Wildcard {
					node, r.Vars = variableTerm(len(r.Vars)), append(r.Vars, "_Node")
					r.Body[i].Atom.Args = slices.Concat([]Term{node}, a.Args[1:])
				}
				r.Body = append(r.Body, s.survives(node))
			}
		}
		s.w.Rules = append(s.w.Rules, r)
	}
	return copied
}

func (s *survivors) survives(node Term) Literal {
	return not(holds(s.w.Crash, Term{Kind: Wildcard}, node, Term{Kind: Wildcard}))
}

// mayReadCrashed reports whether a premise of post can match the state of a crashed node, which
// the rule neither excludes nor names in the tuple of post.
func (s *survivors) mayReadCrashed(r *Rule, a Atom) bool {
	p, node := s.theory.program, a.Args[0]
	excludes := func(l Literal) bool {
		return l.Kind == Negative && l.Atom.Relation == p.Crash && node.Kind != Wildcard &&
			l.Atom.Args[1] == node && l.Atom.Args[2].Kind == Wildcard
	}
	named := r.Head.Relation == p.Post && slices.Contains(r.Head.Args, HeadTerm{Term: node})
	if named || slices.ContainsFunc(r.Body, excludes) || !s.isState(a.Relation) || s.asksForEvent(a) {
		return false
	}
	if v, fixed := r.Fixed(node); fixed {
		return s.crashes(v.Text())
	}
	locations := s.strings(a.Relation, 0)
	for location := range locations {
		if s.crashes(location) {
			return true
		}
	}
	return locations == nil
}

// asksForEvent reports whether a premise only asks if something has happened, as led(_, _) does:
// it constrains no value, and the protocol does not read its relation.
func (s *survivors) asksForEvent(a Atom) bool {
	p := s.theory.program
	constrains := slices.ContainsFunc(a.Args, func(t Term) bool { return t.Kind != Wildcard })
	return !constrains && slices.Contains(p.Persistent, a.Relation) && !p.ReadByProtocol(a.Relation)
}

// isState reports whether nodes receive or store the tuples of a relation, unlike history, configuration and
// built-ins.
func (s *survivors) isState(id RelID) bool {
	p := s.theory.program
	if r := p.Relations[id]; r.Ghost || r.For != "" || r.Types[0] != Text {
		return false
	}
	sources := p.Cone([]RelID{id}, nil)
	return slices.ContainsFunc(p.Rules, func(r Rule) bool {
		head := r.Head.Relation
		stores := !r.Generated() && !r.Keeps() && (r.Timing == Inductive || p.CarriesOver(head))
		return sources[head] && (r.Timing == Asynchronous || stores)
	})
}

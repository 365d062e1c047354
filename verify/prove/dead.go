package prove

import (
	"errors"
	"fmt"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
)

// Each stored value takes a rank, so a state must forget the tuples that can no longer matter. Those are all
// tuples of the relations on which no property depends, and the old tuples of a set such as voted(N, T).
//
// Each node has a mark, which only rises. A tuple of such a set is old if its value is below the mark of its node.
// A rule may read the set in two ways:
//
//	count(N, T, count<M>) :- vote(N, M, T);                           // passes N and T on
//	grants(N, T) :- ask(N, T), term(N, U), T >= U, notin voted(N, T);  // looks them up
//
// The first only changes old tuples of its head, which then counts as such a set too. For the second, the proof
// shows that the other premises never ask for an old tuple:
//
//	alive(N) :- ask(N, T), term(N, U), T >= U, mark(N, M), T < M;
//
// Until that rule fires, all other tuples are those of the real run. So any choice of sets and marks is sound.

// relevantRelations marks those on which a property or an error depends.
func (m *model) relevantRelations() (marked []bool) {
	p := m.program
	roots := append(propertyRelations(p), p.Starving())
	for i, r := range p.Rules {
		if m.canFail(&p.Rules[i]) {
			roots = append(roots, r.Head.Relation)
		}
	}
	// No rule shows that the circuit finds its inputs among the options of a choice.
	for known := -1; known < len(roots); {
		known, marked = len(roots), p.Cone(roots, nil)
		for id, r := range p.Relations {
			if !marked[id] || r.Choice == nil {
				continue
			}
			for _, name := range []string{r.Choice.Options, r.Choice.Taken} {
				if read, exists := p.Lookup(name); exists && !marked[read] {
					roots = append(roots, read)
				}
			}
		}
	}
	return marked
}

func propertyRelations(p *datalog.Program) []datalog.RelID {
	return []datalog.RelID{p.Pre, p.Post, p.Never, p.Sometimes()}
}

// canFail reports whether a rule can abort or overflow. Shifts of a ranked value need over 2^40 rounds for that.
func (m *model) canFail(r *datalog.Rule) bool {
	computes := func(h datalog.HeadTerm) bool { return h.Aggregate == datalog.Sum || m.computes(r, h.Term) }
	return r.Aborts || slices.ContainsFunc(r.Head.Args, computes) ||
		slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return m.computes(r, termsOf(l)...) })
}

// computes reports whether some term is an expression, other than a ranked value plus or minus a small constant.
func (m *model) computes(r *datalog.Rule, terms ...datalog.Term) bool {
	return slices.ContainsFunc(terms, func(t datalog.Term) bool {
		if t.Kind != datalog.Expression {
			return false
		}
		step, isConstant := constant(r, *t.Right)
		isShift := (t.Op == datalog.Add || t.Op == datalog.Sub) && isConstant && -maxTime < step && step < maxTime
		return !isShift || t.Left.Kind != datalog.Variable ||
			!slices.ContainsFunc(occurrences(r, t.Left.Var, datalog.Positive), m.isRanked)
	})
}

func termsOf(l datalog.Literal) []datalog.Term {
	if l.Kind == datalog.Comparison {
		return []datalog.Term{l.Left, l.Right}
	}
	return l.Atom.Args
}

// oldTuples has the sets whose old tuples are dropped, and the rules that read them.
type oldTuples struct {
	sets    map[datalog.RelID]oldSet
	lookups []lookup

	marks  map[*ranks]datalog.RelID // with the tuples (node, value)
	guards map[*ranks][]column      // see [Ranking.Marks]
	alive  datalog.RelID            // with the tuples (node, index of a lookup)
}

// oldSet is the column that makes the tuples of a relation old.
type oldSet struct {
	column
	origin string // the column of [Ranking.Dead] from which it follows
}

func (m *model) oldSet(relation datalog.RelID) (set oldSet, isSet bool) {
	if m.old != nil {
		set, isSet = m.old.sets[relation]
	}
	return set, isSet
}

func (m *model) isMark(relation datalog.RelID) bool {
	return m.old != nil && slices.ContainsFunc(m.ranked, func(k *ranks) bool { return m.old.marks[k] == relation })
}

// lookup is a premise that reads a set, with the premises that determine its node and value.
type lookup struct {
	set         oldSet
	node, value datalog.Term
	others      datalog.Rule
}

// findLookups extends some columns to all sets that they pass values to. It returns nil if a rule reads one of
// them in another way.
func (m *model) findLookups(dead []column) *oldTuples {
	p, old := m.program, &oldTuples{sets: map[datalog.RelID]oldSet{}}
	add := func(c column, origin string) bool {
		_, known := old.sets[c.relation]
		located := c.index > 0 && p.Relations[c.relation].Types[0] == datalog.Text
		judged := slices.Contains(propertyRelations(p), c.relation) || c.relation == p.Starving()
		if known || !located || judged || !m.isRanked(c) {
			return false
		}
		old.sets[c.relation] = oldSet{c, origin}
		return true
	}
	for _, c := range dead {
		if !add(c, c.name(p)) {
			return nil
		}
	}
	for known := 0; known < len(old.sets); {
		known, old.lookups = len(old.sets), nil
		for i, r := range p.Rules {
			if m.relevant[r.Head.Relation] && !m.classifyReads(old, &p.Rules[i], add) {
				return nil
			}
		}
	}
	return old
}

// classifyReads adds the lookups of a rule, or its head as a further set. It reports whether that covers all reads.
func (m *model) classifyReads(old *oldTuples, r *datalog.Rule, add func(column, string) bool) bool {
	for _, l := range r.Body {
		set, isSet := old.sets[l.Atom.Relation]
		if l.Kind == datalog.Comparison || !isSet {
			continue
		}
		node, value := l.Atom.Args[0], l.Atom.Args[set.index]
		passes := func(index int) bool {
			return !r.MayOverflow() && copies(r.Head.Args[0], node) && copies(r.Head.Args[index], value)
		}
		if head, isSet := old.sets[r.Head.Relation]; isSet && passes(head.index) {
			continue
		}
		if others := m.exactPremises(old, r); areBound(others.Bound(), node, value) && !m.computes(r, node, value) {
			old.lookups = append(old.lookups, lookup{set, node, value, others})
			continue
		}
		index := slices.IndexFunc(r.Head.Args, func(h datalog.HeadTerm) bool { return copies(h, value) })
		if index < 0 || !passes(index) || !add(column{r.Head.Relation, index}, set.origin) {
			return false
		}
	}
	return true
}

func copies(head datalog.HeadTerm, t datalog.Term) bool {
	return head.Aggregate == datalog.NoAggregate && t.Kind == datalog.Variable &&
		head.Term.Kind == datalog.Variable && head.Term.Var == t.Var
}

// exactPremises returns a rule with the premises that hold exactly as in the real run. An input is not among them,
// because an old option has none. Nor is a premise that could overflow, which the rule may have prevented.
func (m *model) exactPremises(old *oldTuples, r *datalog.Rule) datalog.Rule {
	others := datalog.Rule{Vars: r.Vars, Pos: r.Pos}
	others.Body = slices.DeleteFunc(slices.Clone(r.Body), func(l datalog.Literal) bool {
		if l.Kind != datalog.Comparison {
			if _, isSet := old.sets[l.Atom.Relation]; isSet || m.program.Relations[l.Atom.Relation].Choice != nil {
				return true
			}
		}
		return m.computes(r, termsOf(l)...)
	})
	for known := -1; known != len(others.Body); {
		known = len(others.Body)
		bound := others.Bound()
		others.Body = slices.DeleteFunc(others.Body, func(l datalog.Literal) bool {
			return !areBound(bound, slices.DeleteFunc(slices.Clone(termsOf(l)), isWildcard)...)
		})
	}
	return others
}

func isWildcard(t datalog.Term) bool { return t.Kind == datalog.Wildcard }

func areBound(bound []bool, terms ...datalog.Term) bool {
	all := !slices.ContainsFunc(terms, isWildcard)
	for _, t := range terms {
		t.Variables(func(v datalog.VarID) { all = all && bound[v] })
	}
	return all
}

// resolveDead adds the marks, and the rules that detect a lookup of an old tuple, to the program.
func (m *model) resolveDead() error {
	var dead []column
	guards := map[*ranks][]column{}
	for _, k := range m.ranked {
		for i, name := range slices.Concat(k.Dead, k.Marks) {
			c, known := parseColumn(m.program, name)
			if !known || !k.has(c) {
				return fmt.Errorf("%s is not a column of the counter %s", name, k.Counter)
			}
			if i < len(k.Dead) {
				dead = append(dead, c)
			} else {
				guards[k] = append(guards[k], c)
			}
		}
	}
	if dead == nil {
		return nil
	}
	m.old = m.findLookups(dead)
	if m.old == nil {
		return errors.New("a rule reads all tuples of a relation that is listed as dead")
	}
	m.old.guards = guards
	m.addLookupRules()
	return nil
}

func (m *model) addLookupRules() {
	p, old := *m.program, m.old
	p.Relations, p.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	ghost := func(k *ranks, suffix string) datalog.RelID {
		p.Relations = append(p.Relations, datalog.Relation{
			Name: k.Counter + suffix, Types: []datalog.Type{datalog.Text, datalog.Integer},
			Ghost: true, For: p.SourceName(k.columns[0].relation), Purpose: datalog.BuiltinHelper,
		})
		m.relevant = append(m.relevant, true)
		return datalog.RelID(len(p.Relations) - 1)
	}
	add := func(r datalog.Rule, head datalog.RelID, node, value datalog.Term) {
		r.ID, r.Head = len(p.Rules), datalog.Head{Relation: head, Args: []datalog.HeadTerm{{Term: node}, {Term: value}}}
		p.Rules = append(p.Rules, r)
	}
	holds := func(r datalog.RelID, args ...datalog.Term) datalog.Literal {
		return datalog.Literal{Kind: datalog.Positive, Atom: datalog.Atom{Relation: r, Args: args}}
	}
	old.marks, old.alive = map[*ranks]datalog.RelID{}, ghost(m.ranked[0], ".alive")
	for _, k := range m.ranked {
		mark, node, value := ghost(k, ".mark"), variableTerm(0), variableTerm(1)
		old.marks[k], k.columns = mark, append(k.columns, column{mark, 1})
		persists := datalog.Rule{Timing: datalog.Inductive, Vars: []string{"N", "Mark"}}
		persists.Body = []datalog.Literal{holds(mark, node, value)}
		add(persists, mark, node, value)
	}
	for i, l := range old.lookups {
		r, mark := l.others, variableTerm(len(l.others.Vars))
		r.Vars = append(slices.Clip(r.Vars), "Mark")
		r.Body = append(r.Body, holds(old.marks[m.ranksOf(l.set.column)], l.node, mark),
			datalog.Literal{Kind: datalog.Comparison, Op: datalog.Less, Left: l.value, Right: mark})
		add(r, old.alive, l.node, integer(int64(i)))
	}
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies()) // nothing reads the new rules
	m.program = &p
}

func variableTerm(index int) datalog.Term {
	return datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(index)}
}

// aliveError reports that a rule can look up an old tuple that follows from a column of [Ranking.Dead].
type aliveError struct{ origin string }

func (e *aliveError) Error() string { return "a rule looks up old tuples of " + e.origin }

// dropOld returns a next state with raised marks, and without the tuples that cannot matter.
func (s *system) dropOld(round *eval.Round, next []eval.Conditional) []eval.Conditional {
	if s.ranked == nil {
		return next
	}
	next = slices.DeleteFunc(next, func(f eval.Conditional) bool { return !s.relevant[f.Relation] })
	if s.old == nil {
		return next
	}
	for _, f := range round.Tuples(s.old.alive) {
		s.escapes = append(s.escapes, escape{lit: f.Lit, alive: s.old.lookups[f.Args[1].Number()].set.origin})
	}
	c := s.Circuit
	next = eval.Unite(c, slices.Concat(next, s.proposeMarks(next)))
	kept, marks := slices.Clone(next), tuplesOf(next, s.isMark)
	for i, f := range next {
		set, isSet := s.old.sets[f.Relation]
		if s.isMark(f.Relation) { // a mark below another is dropped like an old tuple
			set, isSet = oldSet{column: column{f.Relation, 1}}, true
		}
		if isSet {
			above := func(n int64) bool { return n > f.Args[set.index].Number() }
			mark := column{s.old.marks[s.ranksOf(set.column)], 1}
			kept[i].Lit = c.And(f.Lit, s.someValue(marks, f.Args[0], above, mark).Not())
		}
	}
	return eval.Unite(c, kept)
}

// proposeMarks returns a mark for the least value that each node has in the columns of [Ranking.Marks].
func (s *system) proposeMarks(next []eval.Conditional) (marks []eval.Conditional) {
	for _, k := range s.ranked {
		guards := tuplesOf(next, func(id datalog.RelID) bool {
			return slices.ContainsFunc(s.old.guards[k], func(c column) bool { return c.relation == id })
		})
		for _, f := range guards {
			for _, guard := range s.old.guards[k] {
				if f.Relation != guard.relation {
					continue
				}
				node, value := f.Args[0], f.Args[guard.index]
				below := func(n int64) bool { return n < value.Number() }
				least := s.Circuit.And(f.Lit, s.someValue(guards, node, below, s.old.guards[k]...).Not())
				marks = append(marks, eval.Conditional{Relation: s.old.marks[k], Args: []datalog.Value{node, value}, Lit: least})
			}
		}
	}
	return marks
}

func tuplesOf(tuples []eval.Conditional, selected func(datalog.RelID) bool) []eval.Conditional {
	return slices.DeleteFunc(slices.Clone(tuples), func(f eval.Conditional) bool { return !selected(f.Relation) })
}

// someValue returns the condition that a node has a value that passes a test in one of some columns.
func (s *system) someValue(
	tuples []eval.Conditional, node datalog.Value, test func(int64) bool, columns ...column,
) circuit.Lit {
	var lits []circuit.Lit
	for _, f := range tuples {
		for _, c := range columns {
			if f.Relation == c.relation && f.Args[0] == node && test(f.Args[c.index].Number()) {
				lits = append(lits, f.Lit)
			}
		}
	}
	return s.Circuit.Or(lits...)
}

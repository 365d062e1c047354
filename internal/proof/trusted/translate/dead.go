package translate

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/linear"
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
func (m *Model) relevantRelations() (marked []bool) {
	p := m.Program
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
func (m *Model) canFail(r *datalog.Rule) bool {
	computes := func(h datalog.HeadTerm) bool { return h.Aggregate == datalog.Sum || m.computes(r, h.Term) }
	return r.Aborts || slices.ContainsFunc(r.Head.Args, computes) ||
		slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return m.computes(r, termsOf(l)...) })
}

// computes reports whether some term is an expression, other than a ranked value plus or minus a small constant.
func (m *Model) computes(r *datalog.Rule, terms ...datalog.Term) bool {
	return slices.ContainsFunc(terms, func(t datalog.Term) bool {
		if t.Kind != datalog.Expression {
			return false
		}
		step, isConstant := linear.Constant(r, *t.Right)
		isShift := (t.Op == datalog.Add || t.Op == datalog.Sub) && isConstant && -MaxTime < step && step < MaxTime
		return !isShift || t.Left.Kind != datalog.Variable ||
			!slices.ContainsFunc(occurrences(r, t.Left.Var, datalog.Positive), m.IsRanked)
	})
}

func termsOf(l datalog.Literal) []datalog.Term {
	if l.Kind == datalog.Comparison {
		return []datalog.Term{l.Left, l.Right}
	}
	return l.Atom.Args
}

// OldTuples has the sets whose old tuples are dropped, and the rules that read them.
type OldTuples struct {
	Sets    map[datalog.RelID]OldSet
	Lookups []Lookup

	marks  map[*Ranks]datalog.RelID // with the tuples (node, value)
	guards map[*Ranks][]Column      // see [Ranking.Marks]
	alive  datalog.RelID            // with the tuples (node, index of a lookup)
}

// OldSet is the column that makes the tuples of a relation old.
type OldSet struct {
	Column
	Origin string // the column of [Ranking.Dead] from which it follows
}

// OldSet returns the column that makes the tuples of a relation old, if any are dropped.
func (m *Model) OldSet(relation datalog.RelID) (set OldSet, isSet bool) {
	if m.Old != nil {
		set, isSet = m.Old.Sets[relation]
	}
	return set, isSet
}

// IsMark reports whether a relation has the marks of a counter.
func (m *Model) IsMark(relation datalog.RelID) bool {
	return m.Old != nil && slices.ContainsFunc(m.Ranked, func(k *Ranks) bool { return m.Old.marks[k] == relation })
}

// Lookup is a premise that reads a set, with the premises that determine its node and value.
type Lookup struct {
	Set         OldSet
	Node, Value datalog.Term
	Others      datalog.Rule
}

// FindLookups extends some columns to all sets that they pass values to. It returns nil if a rule reads one of
// them in another way.
func (m *Model) FindLookups(dead []Column) *OldTuples {
	p, old := m.Program, &OldTuples{Sets: map[datalog.RelID]OldSet{}}
	add := func(c Column, origin string) bool {
		_, known := old.Sets[c.Relation]
		located := c.Index > 0 && p.Relations[c.Relation].Types[0] == datalog.Text
		judged := slices.Contains(propertyRelations(p), c.Relation) || c.Relation == p.Starving()
		if known || !located || judged || !m.IsRanked(c) {
			return false
		}
		old.Sets[c.Relation] = OldSet{c, origin}
		return true
	}
	for _, c := range dead {
		if !add(c, c.Name(p)) {
			return nil
		}
	}
	for known := 0; known < len(old.Sets); {
		known, old.Lookups = len(old.Sets), nil
		for i, r := range p.Rules {
			if m.Relevant[r.Head.Relation] && !m.classifyReads(old, &p.Rules[i], add) {
				return nil
			}
		}
	}
	return old
}

// classifyReads adds the lookups of a rule, or its head as a further set. It reports whether that covers all reads.
func (m *Model) classifyReads(old *OldTuples, r *datalog.Rule, add func(Column, string) bool) bool {
	for _, l := range r.Body {
		set, isSet := old.Sets[l.Atom.Relation]
		if l.Kind == datalog.Comparison || !isSet {
			continue
		}
		node, value := l.Atom.Args[0], l.Atom.Args[set.Index]
		passes := func(index int) bool {
			return !r.MayOverflow() && copies(r.Head.Args[0], node) && copies(r.Head.Args[index], value)
		}
		if head, isSet := old.Sets[r.Head.Relation]; isSet && passes(head.Index) {
			continue
		}
		if others := m.exactPremises(old, r); areBound(others.Bound(), node, value) && !m.computes(r, node, value) {
			old.Lookups = append(old.Lookups, Lookup{set, node, value, others})
			continue
		}
		index := slices.IndexFunc(r.Head.Args, func(h datalog.HeadTerm) bool { return copies(h, value) })
		if index < 0 || !passes(index) || !add(Column{r.Head.Relation, index}, set.Origin) {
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
func (m *Model) exactPremises(old *OldTuples, r *datalog.Rule) datalog.Rule {
	others := datalog.Rule{Vars: r.Vars, Pos: r.Pos}
	others.Body = slices.DeleteFunc(slices.Clone(r.Body), func(l datalog.Literal) bool {
		if l.Kind != datalog.Comparison {
			if _, isSet := old.Sets[l.Atom.Relation]; isSet || m.Program.Relations[l.Atom.Relation].Choice != nil {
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
func (m *Model) resolveDead() error {
	var dead []Column
	guards := map[*Ranks][]Column{}
	for _, k := range m.Ranked {
		for i, name := range slices.Concat(k.Dead, k.Marks) {
			c, known := ParseColumn(m.Program, name)
			if !known || !k.Has(c) {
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
	m.Old = m.FindLookups(dead)
	if m.Old == nil {
		return errors.New("a rule reads all tuples of a relation that is listed as dead")
	}
	m.Old.guards = guards
	m.addLookupRules()
	return nil
}

func (m *Model) addLookupRules() {
	p, old := *m.Program, m.Old
	p.Relations, p.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	ghost := func(k *Ranks, suffix string) datalog.RelID {
		p.Relations = append(p.Relations, datalog.Relation{
			Name: k.Counter + suffix, Types: []datalog.Type{datalog.Text, datalog.Integer},
			Ghost: true, For: p.SourceName(k.Columns[0].Relation), Purpose: datalog.BuiltinHelper,
		})
		m.Relevant = append(m.Relevant, true)
		return datalog.RelID(len(p.Relations) - 1)
	}
	add := func(r datalog.Rule, head datalog.RelID, node, value datalog.Term) {
		r.ID, r.Head = len(p.Rules), datalog.Head{Relation: head, Args: []datalog.HeadTerm{{Term: node}, {Term: value}}}
		p.Rules = append(p.Rules, r)
	}
	holds := func(r datalog.RelID, args ...datalog.Term) datalog.Literal {
		return datalog.Literal{Kind: datalog.Positive, Atom: datalog.Atom{Relation: r, Args: args}}
	}
	old.marks, old.alive = map[*Ranks]datalog.RelID{}, ghost(m.Ranked[0], ".alive")
	for _, k := range m.Ranked {
		mark, node, value := ghost(k, ".mark"), variableTerm(0), variableTerm(1)
		old.marks[k], k.Columns = mark, append(k.Columns, Column{mark, 1})
		persists := datalog.Rule{Timing: datalog.Inductive, Vars: []string{"N", "Mark"}}
		persists.Body = []datalog.Literal{holds(mark, node, value)}
		add(persists, mark, node, value)
	}
	for i, l := range old.Lookups {
		r, mark := l.Others, variableTerm(len(l.Others.Vars))
		r.Vars = append(slices.Clip(r.Vars), "Mark")
		r.Body = append(r.Body, holds(old.marks[m.RanksOf(l.Set.Column)], l.Node, mark),
			datalog.Literal{Kind: datalog.Comparison, Op: datalog.Less, Left: l.Value, Right: mark})
		add(r, old.alive, l.Node, integer(int64(i)))
	}
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies()) // nothing reads the new rules
	m.Program = &p
}

func variableTerm(index int) datalog.Term {
	return datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(index)}
}

// dropOld returns a next state with raised marks, and without the tuples that cannot matter.
func (s *System) dropOld(round *eval.Round, next []eval.Conditional) []eval.Conditional {
	if s.Ranked == nil {
		return next
	}
	next = slices.DeleteFunc(next, func(f eval.Conditional) bool { return !s.Relevant[f.Relation] })
	if s.Old == nil {
		return next
	}
	for _, f := range round.Tuples(s.Old.alive) {
		s.Escapes = append(s.Escapes, Escape{Lit: f.Lit, Alive: s.Old.Lookups[f.Args[1].Number()].Set.Origin})
	}
	c := s.Circuit
	next = eval.Unite(c, slices.Concat(next, s.proposeMarks(next)))
	kept, marks := slices.Clone(next), tuplesOf(next, s.IsMark)
	for i, f := range next {
		set, isSet := s.Old.Sets[f.Relation]
		if s.IsMark(f.Relation) { // a mark below another is dropped like an old tuple
			set, isSet = OldSet{Column: Column{f.Relation, 1}}, true
		}
		if isSet {
			above := func(n int64) bool { return n > f.Args[set.Index].Number() }
			mark := Column{s.Old.marks[s.RanksOf(set.Column)], 1}
			kept[i].Lit = c.And(f.Lit, s.someValue(marks, f.Args[0], above, mark).Not())
		}
	}
	return eval.Unite(c, kept)
}

// proposeMarks returns a mark for the least value that each node has in the columns of [Ranking.Marks].
func (s *System) proposeMarks(next []eval.Conditional) (marks []eval.Conditional) {
	for _, k := range s.Ranked {
		guards := tuplesOf(next, func(id datalog.RelID) bool {
			return slices.ContainsFunc(s.Old.guards[k], func(c Column) bool { return c.Relation == id })
		})
		for _, f := range guards {
			for _, guard := range s.Old.guards[k] {
				if f.Relation != guard.Relation {
					continue
				}
				node, value := f.Args[0], f.Args[guard.Index]
				below := func(n int64) bool { return n < value.Number() }
				least := s.Circuit.And(f.Lit, s.someValue(guards, node, below, s.Old.guards[k]...).Not())
				marks = append(marks, eval.Conditional{Relation: s.Old.marks[k], Args: []datalog.Value{node, value}, Lit: least})
			}
		}
	}
	return marks
}

func tuplesOf(tuples []eval.Conditional, selected func(datalog.RelID) bool) []eval.Conditional {
	return slices.DeleteFunc(slices.Clone(tuples), func(f eval.Conditional) bool { return !selected(f.Relation) })
}

// someValue returns the condition that a node has a value that passes a test in one of some columns.
func (s *System) someValue(
	tuples []eval.Conditional, node datalog.Value, test func(int64) bool, columns ...Column,
) circuit.Lit {
	var lits []circuit.Lit
	for _, f := range tuples {
		for _, c := range columns {
			if f.Relation == c.Relation && f.Args[0] == node && test(f.Args[c.Index].Number()) {
				lits = append(lits, f.Lit)
			}
		}
	}
	return s.Circuit.Or(lits...)
}

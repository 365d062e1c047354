package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// desugaring rewrites checked clauses to plain Dedalus. It runs after all checks, so diagnostics
// never mention its helper relations. Generated clauses have the positions of their sources.
type desugaring struct {
	*checker
	helpers map[string]datalog.Relation // without their types
	chosen  map[string]int              // the number of choose rules of each relation so far
}

// sugared reports whether the program needs desugaring.
func (ch *checker) sugared() bool {
	return len(ch.declarations) > 0 || slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.chooses() || slices.ContainsFunc(c.body, (*literal).lexicographic)
	})
}

// desugar is lower for a sugared program.
func (ch *checker) desugar() *datalog.Program {
	s := &desugaring{checker: ch, helpers: map[string]datalog.Relation{}, chosen: map[string]int{}}
	list := expand(ch.clauses, s.choice)
	for _, d := range ch.declarations {
		list = s.persist(list, d)
	}
	list = expand(expand(list, s.ghostFact), s.tuples)

	plain := &checker{reporter: ch.reporter, clauses: list, stable: ch.stable, language: ch.language, nodes: ch.nodes}
	for _, phase := range []func(){plain.collect, plain.arities, plain.inferTypes} {
		if phase(); ch.ended {
			return nil
		}
	}
	p, _ := plain.lower()
	if p == nil {
		return nil
	}
	for i := range p.Relations {
		r := &p.Relations[i]
		h := s.helpers[r.Name]
		r.For, r.Purpose, r.Choice, r.Ghost = h.For, h.Purpose, h.Choice, ch.ghost(s.owner(r.Name))
		if d := ch.declared[r.Name]; d != nil {
			r.Key = d.key
		}
	}
	ch.quoteSources(p)
	return p
}

// quoteSources records in each rule the clause or declaration that it comes from.
func (ch *checker) quoteSources(p *datalog.Program) {
	rules := map[datalog.Position][]*datalog.Rule{}
	for i, r := range p.Rules {
		rules[r.Pos] = append(rules[r.Pos], &p.Rules[i])
	}
	for _, d := range ch.declarations {
		for _, r := range rules[d.pos] {
			r.Source = d.word() + " " + d.name + ";"
		}
	}
	for _, s := range ch.sources {
		for c := range syntax.ScanClauses(s.name, s.Text) {
			for _, r := range rules[position(c.Tokens[0].Pos)] {
				r.Source = oneLine(c)
			}
		}
	}
}

func expand(list []*clause, rewrite func(*clause) []*clause) (out []*clause) {
	for _, c := range list {
		rows := c.rows
		c.rows = nil
		out = append(out, rewrite(c)...)
		out[len(out)-1].rows = rows
	}
	return out
}

// owner returns the source relation that a relation is, or serves.
func (s *desugaring) owner(name string) string {
	if h, generated := s.helpers[name]; generated {
		return h.For
	}
	return name
}

// helper returns an unused name for a relation that serves another.
func (s *desugaring) helper(of string, purpose datalog.Purpose) string {
	of = s.owner(of)
	name := of + "." + string(purpose)
	for n := 2; s.byName[name] != nil || s.helpers[name].For != ""; n++ {
		name = fmt.Sprintf("%s.%s%d", of, purpose, n)
	}
	s.helpers[name] = datalog.Relation{For: of, Purpose: purpose}
	return name
}

// persist adds the rules that carry a declared relation p into the next round. With a key K:
//
//	p.update(K, V) :- the body of each @next rule for p;
//	p(K, V)@next :- p(K, V), notin p.update(K, _);
//
// If p is also written within a round, the @next rules derive p.stored instead, and:
//
//	p.write(K, V) :- the body of each other rule for p;
//	p(K, V) :- p.stored(K, V), notin p.write(K, _);
func (s *desugaring) persist(list []*clause, d *declaration) []*clause {
	vars := d.variables("X", s.byName[d.name].columns)
	key := slices.Repeat([]*expr{{span: d.span, kind: datalog.Wildcard}}, len(vars))
	for _, i := range d.key {
		key[i] = vars[i]
	}
	if !slices.Contains(d.columns, "_") {
		for i, name := range d.columns {
			vars[i].name = name
		}
	}
	var later, atOnce []*clause
	for _, c := range list {
		switch {
		case c.name != d.name:
		case keepsRelation(c):
			return list
		case d.key != nil && c.timing == datalog.Inductive:
			later = append(later, c)
		case s.writesAtOnce(c):
			atOnce = append(atOnce, c)
		}
	}
	notWritten := func(purpose datalog.Purpose, writers []*clause) *literal {
		name := s.helper(d.name, purpose)
		for _, c := range writers {
			written := *c
			written.name, written.timing, written.rows = name, datalog.Deductive, nil
			list = append(list, &written)
		}
		return d.premise(datalog.Negative, name, key)
	}
	frame := d.rule(d.name, vars, d.premise(datalog.Positive, d.name, vars))
	frame.timing = datalog.Inductive
	if later != nil {
		frame.body = append(frame.body, notWritten(datalog.UpdateHelper, later))
	}
	if atOnce != nil {
		stored, unchanged := s.helper(d.name, datalog.StoredHelper), notWritten(datalog.WriteHelper, atOnce)
		for _, c := range append(later, frame) {
			c.name = stored
		}
		list = append(list, d.rule(d.name, vars, d.premise(datalog.Positive, stored, vars), unchanged))
	}
	return append(list, frame)
}

// ghostFact derives a fact of a ghost relation from a fact at location 0, which is never down.
func (s *desugaring) ghostFact(c *clause) []*clause {
	if !c.fact || !s.ghost(s.owner(c.name)) {
		return []*clause{c}
	}
	nowhere := &expr{span: c.span, kind: datalog.Constant, value: datalog.Int(0)}
	fact := *c
	fact.name, fact.cols = s.helper(c.name, datalog.FactHelper), []column{{expr: nowhere}}
	return []*clause{&fact, c.rule(c.name, c.args(), c.premise(datalog.Positive, fact.name, fact.args()))}
}

func (c *clause) args() (list []*expr) {
	for _, col := range c.cols {
		list = append(list, col.expr)
	}
	return list
}

// rule returns a deductive rule at a source position.
func (s span) rule(name string, args []*expr, body ...*literal) *clause {
	c := &clause{span: s, name: name, body: slices.Clip(body)}
	for _, e := range args {
		c.cols = append(c.cols, column{expr: e})
	}
	return c
}

func (s span) premise(kind datalog.LiteralKind, name string, args []*expr) *literal {
	return &literal{span: s, kind: kind, atom: &atom{span: s, name: name, args: args}}
}

func (s span) variables(prefix string, n int) (list []*expr) {
	for i := range n {
		list = append(list, &expr{span: s, kind: datalog.Variable, name: fmt.Sprint(prefix, i+1)})
	}
	return list
}

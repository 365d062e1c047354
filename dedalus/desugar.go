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
	helpers   map[string]datalog.Relation   // the generated relations by name; column types are not set
	chosen    map[string]int                // the number of choose or may rules so far with each input name, to number them
	decisions map[datalog.Position]*literal // for the first head of each may rule, the premise that its input occurs
	shared    map[helperKey]string          // the helpers that the variants of a rule have in common
	quoted    map[datalog.Position]string   // the text that stands for the rules generated at a declaration
}

// desugar rewrites the program's syntactic sugar to plain clauses and lowers them.
func (ch *checker) desugar() *datalog.Program {
	s := &desugaring{checker: ch, helpers: map[string]datalog.Relation{}, chosen: map[string]int{}}
	s.decisions, s.quoted = map[datalog.Position]*literal{}, map[datalog.Position]string{}
	s.shared, ch.aliases = map[helperKey]string{}, map[string]string{}
	for _, c := range ch.clauses {
		if c.may && c.fact && !c.everywhere {
			s.chosen["may "+c.name] = 1
		}
	}
	list := ch.clauses
	for _, rewrite := range s.rewritings() {
		list = rewrite(list)
		if ch.ended {
			return nil
		}
	}
	plain := &checker{reporter: ch.reporter, clauses: list, forms: forms{stable: ch.stable}, language: ch.language, nodes: ch.nodes}
	plain.aliases = ch.aliases
	for _, phase := range []func(){plain.collect, plain.arities, plain.inferTypes} {
		phase()
		if ch.ended {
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
		r.For, r.Purpose, r.Choice, r.Ghost = h.For, h.Purpose, h.Choice, h.Ghost || ch.ghost(s.owner(r.Name))
		r.Queue = h.Queue
		if d := ch.declared[r.Name]; d != nil {
			r.Key, r.Extreme = d.key, d.extreme
		}
	}
	for _, lower := range ch.lowerings() {
		lower(p)
	}
	s.quoteSources(p)
	return p
}

// hideBuiltins marks the built-ins member and now as generated if no source rule reads them.
func (ch *checker) hideBuiltins(p *datalog.Program) {
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			id := l.Atom.Relation
			if l.Kind == datalog.Positive && (id == p.Member || id == p.Now) && ch.byName[p.Relations[id].Name] == nil {
				p.Relations[id].For, p.Relations[id].Purpose = p.SourceName(p.Rules[i].Head.Relation), datalog.BuiltinHelper
			}
		}
	}
}

// quoteSources records in each rule the clause or declaration that it comes from.
func (s *desugaring) quoteSources(p *datalog.Program) {
	rules := map[datalog.Position][]*datalog.Rule{}
	for i := range p.Rules {
		r := &p.Rules[i]
		rules[r.Pos] = append(rules[r.Pos], r)
		r.Source = s.quoted[r.Pos]
		if r.Source != "" && p.IsDefault(r) {
			r.Source = "the default of " + p.SourceName(r.Head.Relation) + ";"
		}
	}
	for _, source := range s.sources {
		for c := range syntax.ScanClauses(source.name, source.Text) {
			for _, head := range headPositions(c) {
				s.quoteClause(c, rules[head])
			}
		}
	}
}

// quoteClause sets the source of the rules of one head. The cases of a tuple comparison share theirs.
func (s *desugaring) quoteClause(c *syntax.Clause, rules []*datalog.Rule) {
	for i, r := range rules {
		switch {
		case s.canceled():
			return
		case i > 0 && slices.Equal(r.Branches, rules[i-1].Branches):
			r.Source = rules[i-1].Source
		case r.Branches != nil:
			r.Source = takenBranches(c, r.Branches)
		default:
			r.Source = oneLine(c)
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

// owner returns the source relation that a helper relation was generated for, or name itself.
func (s *desugaring) owner(name string) string {
	if h, generated := s.helpers[name]; generated {
		return h.For
	}
	return name
}

// helper registers a generated helper relation for the relation named of, and returns its unique
// name.
func (s *desugaring) helper(of string, purpose datalog.Purpose) string {
	of = s.owner(of)
	name := s.unusedName(of + "." + string(purpose))
	s.helpers[name] = datalog.Relation{For: of, Purpose: purpose}
	return name
}

// helperKey identifies a helper by the position of the head that it serves.
type helperKey struct {
	head    datalog.Position
	purpose datalog.Purpose
}

// sharedHelper is like helper, but returns the same name for all variants of a rule.
func (s *desugaring) sharedHelper(c *clause, purpose datalog.Purpose) string {
	key := helperKey{c.pos, purpose}
	if s.shared[key] == "" || c.variants == nil {
		s.shared[key] = s.helper(c.name, purpose)
	}
	return s.shared[key]
}

func (s *desugaring) unusedName(base string) string {
	name := base
	for n := 2; s.byName[name] != nil || s.helpers[name].For != ""; n++ {
		name = fmt.Sprint(base, n)
	}
	return name
}

// ghostFact rewrites a fact of a ghost relation so that it holds even if its node is down: a rule
// derives it from a helper fact at location 0, which is not a node.
func (s *desugaring) ghostFact(c *clause) []*clause {
	if !c.fact || !s.ghost(s.owner(c.name)) {
		return []*clause{c}
	}
	fact := *c
	fact.name, fact.cols = s.helper(c.name, datalog.FactHelper), []column{{expr: c.constant(datalog.Int(0))}}
	return []*clause{&fact, c.rule(c.name, c.args(), c.premise(datalog.Positive, fact.name, fact.args()))}
}

func (c *clause) args() (list []*expr) {
	for _, col := range c.cols {
		list = append(list, col.expr)
	}
	return list
}

// rule returns a deductive rule that belongs to the same head and branches as c.
func (c *clause) rule(name string, args []*expr, body ...*literal) *clause {
	generated := c.span.rule(name, args, body...)
	generated.branches = c.branches
	return generated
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
		list = append(list, s.variable(fmt.Sprint(prefix, i+1)))
	}
	return list
}

func (s span) variable(name string) *expr { return &expr{span: s, kind: datalog.Variable, name: name} }

func (s span) constant(v datalog.Value) *expr {
	return &expr{span: s, kind: datalog.Constant, value: v}
}

func (s span) comparison(left *expr, op datalog.CompareOp, right *expr) *literal {
	return &literal{span: s, kind: datalog.Comparison, op: op, left: left, right: right}
}

// Package sugar tests the forms of the language that Molly rewrites to plain Dedalus. Its
// interpreter runs syntax trees directly, as docs/language.md defines them, and shares only the
// parser with Molly. It does not support recursion within a round, absolute times in premises, sum,
// or aggregates other than choose and a relation's only max<T, I> in @async heads.
//
// To test a new form, read it in source_test.go, give it a meaning in interpreter_test.go (rounds,
// storage and faults) or rule_test.go (premises and heads), and generate it in generator_test.go.
package sugar

import (
	"cmp"
	"slices"
	"strconv"

	"molly/dedalus/syntax"
)

// relation holds the declaration and the clauses of one relation.
type relation struct {
	name                      string
	persistent, stable, ghost bool
	observer                  bool   // no message or node state depends on it
	hosted                    bool   // it is stored or sent, or such a relation depends on it
	key                       []int  // nil if tuples accumulate
	extreme                   string // "max" or "min" if the last column is declared so
	defaults                  []*syntax.Default
	queue                     []*relation // the relations of its queue
	syncedBy                  string
	part                      *syntax.Part // the declaration that makes it a part
	facts, rules              []*syntax.Tree
}

type program struct {
	relations []*relation // in order of appearance
	byName    map[string]*relation
	roles     map[string]table
	columns   map[string][]string           // from relation declarations, which precede the relation's clauses
	first     map[*syntax.Tree]*syntax.Tree // for a further head of a rule, the first
}

func (p *program) relation(name string) *relation {
	if p.byName[name] == nil {
		p.byName[name] = &relation{name: name, observer: true}
		p.relations = append(p.relations, p.byName[name])
	}
	return p.byName[name]
}

func parse(text string) *program {
	p := &program{byName: map[string]*relation{}, roles: map[string]table{}, first: map[*syntax.Tree]*syntax.Tree{}}
	p.columns = map[string][]string{}
	for _, c := range syntax.Parse("random.ded", text).Clauses {
		n := c.Tree()
		for _, e := range n.Effects() {
			p.sortColumns(e.Head)
		}
		switch {
		case n.Columns != nil:
			p.readColumns(n.Columns)
		case n.Declare != nil:
			for _, d := range n.Declare.Relations {
				p.relation(d.Name.Value).declare(n.Declare.Words, d)
			}
		case n.Part != nil:
			p.relation(n.Part.Part.Name.Value).part = n.Part
		case n.Role != nil:
			p.readRole(n.Role)
		case n.Queue != nil:
			p.readQueue(n.Queue)
		case n.Stable != nil:
			for _, name := range n.Stable {
				p.relation(name.Name.Value).stable = true
			}
		case n.Body == nil:
			r := p.relation(n.Head.Name.Value)
			r.facts = append(r.facts, n)
		default:
			r := p.relation(n.Head.Name.Value)
			r.rules = append(r.rules, n)
			p.readFurtherHeads(n)
		}
	}
	for _, r := range p.relations {
		if r.persistent && !r.ghost {
			p.markProtocol(r)
		}
		for _, rule := range r.rules {
			if timing(rule) != "" && !r.ghost {
				visitPremises(p, rule.Body, p.markProtocol)
				p.markHosted(r)
			}
		}
	}
	return p
}

func (p *program) markHosted(r *relation) {
	if r == nil || r.hosted || r.ghost {
		return
	}
	r.hosted = true
	for _, rule := range r.rules {
		visitPremises(p, rule.Body, p.markHosted)
	}
}

func (r *relation) declare(words []*syntax.Name, d *syntax.Declared) {
	has := func(list []*syntax.Name, word string) bool {
		return slices.ContainsFunc(list, func(w *syntax.Name) bool { return w.Name.Value == word })
	}
	r.persistent, r.stable, r.ghost = true, has(words, "stable"), has(words, "ghost")
	if d.Fields != nil && d.Fields[len(d.Fields)-1].Aggregate != nil {
		r.extreme = d.Fields[len(d.Fields)-1].Aggregate.Function.Value
	}
	for i, f := range d.Fields {
		if f.Name != nil && (r.extreme != "" || has(d.Key, f.Name.Value)) {
			r.key = append(r.key, i)
		}
	}
	for _, n := range d.SyncedBy {
		r.syncedBy = n.Name.Value
	}
	r.defaults = d.Defaults
}

// markProtocol records that messages or node state depend on a relation.
func (p *program) markProtocol(r *relation) {
	if r == nil || !r.observer {
		return
	}
	r.observer = false
	for _, rule := range r.rules {
		if timing(rule) == "" {
			visitPremises(p, rule.Body, p.markProtocol)
		}
	}
}

func visitPremises(p *program, body *syntax.Body, visit func(*relation)) {
	for _, l := range leaves(body) {
		if a := cmp.Or(l.Atom, l.Negated); a != nil {
			visit(p.byName[a.Name.Value])
		}
	}
	for _, count := range body.Counts() {
		visitPremises(p, count.Body, visit)
	}
}

// leaves returns the premises of a body and of its branches, except for the disjunctions themselves.
func leaves(body *syntax.Body) []*syntax.Literal {
	list := slices.Clone(body.Literals)
	for _, d := range body.Disjunctions() {
		for _, branch := range d.Branches {
			list = append(list, branch.Body.Literals...)
		}
	}
	return slices.DeleteFunc(list, func(l *syntax.Literal) bool { return l.Or != nil })
}

// timing returns "", "next" or "async".
func timing(rule *syntax.Tree) string {
	if rule.Head.Time == nil {
		return ""
	}
	return rule.Head.Time.Word.Value
}

func number(t syntax.Token) int { return must(strconv.Atoi(t.Value)) }

// covers reports whether the time or range of a fact includes a time.
func covers(when *syntax.Time, time int) bool {
	if when.Range == nil {
		return time == number(when.Word)
	}
	return time >= number(when.Word) && (when.Range.Last == nil || time <= number(*when.Range.Last))
}

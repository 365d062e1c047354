package dedalus

import (
	"fmt"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// inferTypes gives every column a type, and reports columns and comparisons that
// mix integers and strings.
func (ch *checker) inferTypes() {
	for _, r := range ch.relations {
		for range r.columns {
			r.types = append(r.types, ch.types.add())
		}
	}
	for _, r := range ch.relations {
		b := ch.builtinOf(r.name)
		if b == nil {
			continue
		}
		for i, typ := range b.types {
			what := fmt.Sprintf("column %d of %s holds %ss", i+1, r.name, typ)
			ch.types.evidence[r.types[i]] = evidence{typ, span{}, what}
		}
	}
	for _, declared := range ch.roles {
		if r := ch.byName[declared.Name]; r != nil && len(r.types) > 0 {
			ch.types.evidence[r.types[0]] = evidence{datalog.Text, declared.span, "the nodes of a role are strings"}
		}
	}
	var variables map[string]typeVar
	var neverHeads [][]side
	namedNevers := ch.namesEveryNever()
	for _, c := range ch.clauses {
		if ch.canceled() {
			return
		}
		// An aggregate collects the values of a variable from all branches, so they need one type.
		if c.variants == nil || c.leadsVariants() || !c.aggregates() {
			variables = map[string]typeVar{}
		}
		head := ch.clauseTypes(c, variables)
		if namedNevers && c.name == neverName {
			neverHeads = append(neverHeads, head)
			continue
		}
		for i, s := range head {
			ch.columnType(c.name, i, c.cols[i].expr, s)
		}
	}
	if namedNevers {
		ch.typeNever(neverHeads)
	}
}

// side is an operand of unification: a type variable or a concrete type.
type side struct {
	node  typeVar
	known bool // whether the side is the type variable in node, rather than a concrete type
	evidence
	term     *expr  // the source term, for messages
	relation string // set if the side is a column
	column   int
	schemas  schemas
}

// name describes an operand of type unification, for error messages.
func (s side) name() string {
	switch {
	case s.relation != "":
		return s.schemas.describe(s.relation, s.column)
	case s.term == nil:
		return ""
	case s.term.kind == datalog.Variable:
		return s.term.name
	case s.term.kind == datalog.Constant:
		return syntax.Brief(s.term.value.String())
	default:
		return "the result"
	}
}

// constantHere holds the note for a constant that determines a type.
var constantHere = [...]string{datalog.Integer: "an integer here", datalog.Text: "a string here"}

// columnType adds the constraint that an argument has the type of its column.
func (ch *checker) columnType(name string, i int, e *expr, s side) {
	if r := ch.byName[name]; i < r.columns {
		ch.unify(side{node: r.types[i], known: true, relation: name, column: i, schemas: ch.schemas}, s, e.span)
	}
}

// clauseTypes adds the type constraints of one clause, except between its head and the head's relation.
// It returns the types of the head's columns.
func (ch *checker) clauseTypes(c *clause, variables map[string]typeVar) (head []side) {
	term := func(e *expr) side {
		s := side{evidence: evidence{at: e.span}, term: e}
		switch e.kind {
		case datalog.Variable:
			n, ok := variables[e.name]
			if !ok {
				n = ch.types.add()
				variables[e.name] = n
			}
			s.node, s.known = n, true
		case datalog.Constant:
			s.typ = e.value.Type()
			s.note = constantHere[s.typ]
		case datalog.Expression:
			s.typ, s.note = datalog.Integer, "arithmetic gives an integer here"
		}
		return s
	}
	integer := func(e *expr, what string) {
		ch.unify(term(e), side{evidence: evidence{datalog.Integer, e.span, what}}, e.span)
	}
	operands := func(e *expr) {
		if e.kind == datalog.Expression {
			e.leaves(func(l *expr) { integer(l, "arithmetic needs an integer here") })
		}
	}
	for _, k := range c.counts {
		integer(k.result, "count gives an integer here")
	}
	// The body comes first, because it determines the types of the head's variables.
	for _, l := range c.body {
		if l.atom == nil {
			operands(l.left)
			operands(l.right)
			ch.unify(term(l.left), term(l.right), l.span)
			continue
		}
		for i, arg := range l.atom.args {
			operands(arg)
			ch.columnType(l.atom.name, i, arg, term(arg))
		}
	}
	for _, col := range c.cols {
		operands(col.expr)
		s := term(col.expr)
		switch col.aggregate {
		case datalog.Count:
			s = side{evidence: evidence{datalog.Integer, col.function, "count gives an integer here"}}
		case datalog.Sum:
			integer(col.expr, "sum needs an integer here")
		}
		head = append(head, s)
	}
	return head
}

// unify makes two sides the same type, and reports a conflict at the given span.
func (ch *checker) unify(x, y side, at span) {
	t := &ch.types
	if x.known {
		x.evidence = t.evidence[t.root(x.node)]
	}
	if y.known {
		y.evidence = t.evidence[t.root(y.node)]
	}
	if x.typ != datalog.Unknown && y.typ != datalog.Unknown && x.typ != y.typ {
		ch.conflict(x, y, at)
		return
	}
	switch {
	case x.known && y.known:
		a, b := t.root(x.node), t.root(y.node)
		if a == b {
			return
		}
		if b < a {
			a, b = b, a
		}
		if t.evidence[a].typ == datalog.Unknown {
			t.evidence[a] = t.evidence[b]
		}
		t.parent[b] = a
	case x.known:
		t.learn(x.node, y.evidence)
	case y.known:
		t.learn(y.node, x.evidence)
	}
}

func (ch *checker) conflict(x, y side, at span) {
	var notes []Note
	for _, s := range []side{x, y} {
		switch {
		case !s.at.pos.IsValid():
			if s.note != "" {
				notes = append(notes, Note{Text: s.note})
			}
		case s.at.pos != at.pos || s.term == nil || s.term.kind != datalog.Constant:
			notes = append(notes, ch.note(s.at, s.note))
		}
	}
	if x.name() == "" || y.name() == "" {
		s, needed := x, y
		if s.name() == "" {
			s, needed = y, x
		}
		ch.fail(at, "type", fmt.Sprintf("%s is %s, but %s is needed here", s.name(), withArticle(s.typ), withArticle(needed.typ)), "", notes...)
		return
	}
	ch.fail(at, "type", fmt.Sprintf("%s is %s, but %s is %s", x.name(), withArticle(x.typ), y.name(), withArticle(y.typ)), "", notes...)
}

func withArticle(t datalog.Type) string {
	if t == datalog.Integer {
		return "an integer"
	}
	return "a " + t.String()
}

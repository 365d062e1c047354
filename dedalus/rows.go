package dedalus

import (
	"slices"
	"strconv"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// fullFacts is the number of literal facts, per relation and column types, that keep their syntax
// tree. Further such facts cannot affect type inference, so they are stored compactly.
const fullFacts = 100

// factShape is the relation and column types of a plain fact: literals at a single valid time.
type factShape struct{ relation, types string }

// row is the compact form of a fact that has only literals and a single time.
type row struct {
	span   // the position of the name
	name   string
	values []datalog.Value
	time   int
	timeAt span
}

// addRow stores a fact in compact form, without its syntax tree, if enough similar facts have been
// seen. It reports whether it did.
func (ld *loading) addRow(n *syntax.Tree) bool {
	h := n.Head
	if n.Body != nil || n.May != nil || n.Fault != nil || n.Delete != nil || n.Limit != nil || n.More != nil ||
		h.Time == nil || h.Time.Minus != nil || h.Time.Range != nil {
		return false
	}
	time, err := strconv.Atoi(h.Time.Word.Value)
	if err != nil || time < 1 {
		return false
	}
	values, types := make([]datalog.Value, len(h.Args)), make([]byte, len(h.Args))
	for i, arg := range h.Args {
		var ok bool
		if values[i], ok = literalValue(arg.Expr); !ok || arg.Label != nil {
			return false
		}
		types[i] = byte(values[i].Type())
	}
	if shape := (factShape{h.Name.Value, string(types)}); ld.shapes[shape] < fullFacts {
		ld.shapes[shape]++
		return false
	}
	last := ld.list[len(ld.list)-1]
	last.rows = append(last.rows, &row{spanOf(h.Name), h.Name.Value, values, time, spanOf(h.Time.Word)})
	return true
}

// expandRows turns the compactly stored facts of the selected relations back into clauses.
func (ch *checker) expandRows(of func(relation string) bool) {
	var list []*clause
	for _, c := range ch.clauses {
		rows := c.rows
		c.rows, list = nil, append(list, c)
		for _, r := range rows {
			if !of(r.name) {
				c.rows = append(c.rows, r)
				continue
			}
			c = &clause{span: r.span, name: r.name, fact: true}
			c.when = timeSuffix{span: r.timeAt, word: strconv.Itoa(r.time), time: r.time}
			for _, v := range r.values {
				c.cols = append(c.cols, column{expr: r.constant(v)})
			}
			list = append(list, c)
		}
	}
	ch.clauses = list
}

// literalValue returns the value of a valid integer or string literal.
func literalValue(e *syntax.Expr) (v datalog.Value, ok bool) {
	if e == nil {
		return v, false
	}
	text := e.Token.Value
	if e.Token.Type == syntax.String {
		s, err := strconv.Unquote(text)
		return datalog.String(s), err == nil
	}
	if e.Minus != nil {
		text = "-" + text
	}
	n, err := strconv.ParseInt(text, 10, 64)
	return datalog.Int(n), err == nil
}

// rowTimes records the times of compactly stored facts, to warn about those after EOT.
func (ch *checker) rowTimes(rows []*row) {
	for _, r := range rows {
		if r.time > 1 { // every run reaches time 1, so it needs no warning
			ch.times = append(ch.times, timed{r.timeAt, r.time, factUnreached, ch.line(r.timeAt.pos)})
		}
	}
}

// lowerRows adds compactly stored facts to the program and appends their references to order.
func (ch *checker) lowerRows(p *datalog.Program, rows []*row, order []clauseRef) []clauseRef {
	p.Facts, order = slices.Grow(p.Facts, len(rows)), slices.Grow(order, len(rows))
	for _, r := range rows {
		order = append(order, clauseRef{kind: factClause, index: len(p.Facts), count: 1})
		fact := datalog.Fact{Relation: ch.byName[r.name].id, Args: r.values, Time: r.time, Pos: r.pos}
		p.Facts = append(p.Facts, fact)
	}
	return order
}

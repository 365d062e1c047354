package dedalus

import (
	"errors"
	"fmt"
	"strconv"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// maxOperators limits the operators in one expression.
const maxOperators = 1000

// builder converts the parser's output to the checker's syntax tree. It reports invalid tokens
// that the grammar accepts, such as an integer that is too large.
type builder struct {
	*reporter
	broken    bool    // the current clause has an error
	operators int     // the number of operators in the current expression
	counting  *clause // the rule that collects count<…> expressions; nil if none is allowed here
}

func (b *builder) fail(at span, code, message, hint string) {
	b.broken = true
	b.reporter.fail(at, code, message, hint)
}

// clause builds a fact, an input, or the rule for one head and one combination of branches.
func (b *builder) clause(n *syntax.Tree, e *syntax.Effect, body combination) *clause {
	h := e.Head
	c := &clause{span: spanOf(h.Name), name: h.Name.Value, fact: n.Body == nil, when: b.timeSuffix(h.Time)}
	b.prefixes(c, n, e)
	for i, a := range h.Args {
		first := len(c.cols)
		if a.Star != nil {
			c.cols = append(c.cols, b.star(c, i == 0 || a.Label != nil, spanOf(*a.Star)))
		} else {
			c.cols = append(c.cols, b.lexicographic(b.column(a), a.Aggregate)...)
		}
		c.cols[first].label = labelOf(a.Label)
	}
	if n.Body != nil {
		b.counting, c.branches = c, body.branches
		premises := b.premises(body.premises)
		c.body, b.counting = append(premises, c.body...), nil
		b.limitCases(c)
	}
	return c
}

func (b *builder) premises(written []*syntax.Literal) (list []*literal) {
	for _, l := range written {
		if l.Tuples != nil {
			list = append(list, b.tuples(l.Tuples)...)
		} else {
			list = append(list, b.literal(l))
		}
	}
	return list
}

// constant builds a const clause. It returns nil on error.
func (b *builder) constant(n *syntax.Const) *constant {
	b.broken = false
	k := &constant{span: spanOf(n.Name), Constant: Constant{Name: n.Name.Value}}
	leaf := &syntax.Expr{Minus: n.Minus, Token: n.Value}
	switch {
	case k.Name == "_":
		b.fail(k.span, "const", "the wildcard cannot be a constant", "give it another name")
	case n.Minus != nil && n.Value.Type == syntax.String:
		b.fail(spanOf(*n.Minus), "const", "a string cannot have a sign", "only a number can have a sign")
	default:
		k.Value = b.term(leaf).value
	}
	if b.broken {
		return nil
	}
	return k
}

func (b *builder) column(n *syntax.Column) column {
	if n.Aggregate == nil {
		return column{expr: b.expression(n.Expr)}
	}
	function, variable := n.Aggregate.Function, n.Aggregate.Variable
	col := column{expr: name(variable), function: spanOf(function)}
	for _, a := range []datalog.Aggregate{datalog.Count, datalog.Sum, datalog.Min, datalog.Max} {
		if a.String() == function.Value {
			col.aggregate = a
		}
	}
	if function.Value == chooseName {
		col.aggregate, col.choose = datalog.Min, true
	}
	if col.aggregate == datalog.NoAggregate {
		near := nearest.Word(function.Value, []string{chooseName, "count", "max", "min", "sum"})
		hint := "the aggregates are count, sum, min, max and choose"
		if near != "" {
			hint = fmt.Sprintf("did you mean `%s<%s>`?", near, variable.Value)
		}
		b.fail(col.function, "aggregate", fmt.Sprintf("unknown aggregate %s", function.Value), hint)
		b.fixWith(near, col.function.replace(near))
	}
	return col
}

func (b *builder) literal(n *syntax.Literal) *literal {
	switch {
	case n.Negated != nil:
		a := b.atom(n.Negated)
		return &literal{span: a.span, kind: datalog.Negative, atom: a}
	case n.Atom != nil:
		a := b.atom(n.Atom)
		return &literal{span: a.span, kind: datalog.Positive, atom: a}
	default:
		left, right := b.expression(n.Compare.Left), b.expression(n.Compare.Right)
		return left.to(right.span).comparison(left, compareOp(n.Compare.Op.Value), right)
	}
}

func compareOp(text string) datalog.CompareOp {
	for op := datalog.Equal; op < datalog.GreaterEqual; op++ {
		if op.String() == text {
			return op
		}
	}
	return datalog.GreaterEqual
}

func (b *builder) atom(n *syntax.Atom) *atom {
	a := &atom{span: spanOf(n.Name), name: n.Name.Value, when: b.timeSuffix(n.Time)}
	for i, arg := range n.Args {
		a.args, a.labels = append(a.args, b.expression(arg)), append(a.labels, labelOf(n.Labels[i]))
	}
	return a
}

func (b *builder) timeSuffix(n *syntax.Time) timeSuffix {
	if n == nil {
		return timeSuffix{}
	}
	m := timeSuffix{span: spanOf(n.Word), word: n.Word.Value}
	if n.Minus != nil {
		m.word = "-" + m.word
		m.span = spanOf(*n.Minus).to(m.span)
	}
	m.whole = m.span
	if n.Range != nil {
		b.until(&m, n.Range)
	}
	if n.Word.Type == syntax.Int {
		m.time = b.time(m.span, m.word)
	}
	return m
}

// until reads the end of a time range.
func (b *builder) until(m *timeSuffix, n *syntax.Range) {
	m.ranged = true
	m.whole = m.span.to(spanOf(n.Dots))
	if n.Last == nil {
		return
	}
	m.whole = m.span.to(spanOf(*n.Last))
	m.until = b.time(spanOf(*n.Last), n.Last.Value)
	if m.until == 0 {
		b.fail(spanOf(*n.Last), "time", "invalid time 0", "times begin at 1")
	}
}

func (b *builder) time(at span, word string) int {
	k, err := strconv.Atoi(word)
	if err != nil {
		b.fail(at, "integer", fmt.Sprintf("the time %s is too large", syntax.Brief(word)), "")
	}
	return k
}

func (b *builder) expression(n *syntax.Expr) *expr {
	b.operators = 0
	e := b.term(n)
	if b.operators > maxOperators {
		b.fail(e.span, "syntax", fmt.Sprintf("this expression has %d operators; the limit is %d", b.operators, maxOperators), "")
	}
	return e
}

func (b *builder) term(n *syntax.Expr) *expr {
	at := spanOf(n.Token)
	switch {
	case n.Left != nil:
		b.operators++
		left, right := b.term(n.Left), b.term(n.Right)
		return &expr{
			span: left.to(right.span), kind: datalog.Expression,
			op: datalog.Operator(n.Token.Value[0]), left: left, right: right,
		}
	case n.Count != nil:
		return b.count(n)
	case n.Token.Type == syntax.String:
		return at.constant(datalog.String(b.text(n.Token)))
	case n.Token.Type == syntax.Ident:
		return name(n.Token)
	default:
		digits := n.Token.Value
		if n.Minus != nil {
			at, digits = spanOf(*n.Minus).to(at), "-"+digits
		}
		return at.constant(datalog.Int(b.integer(at, digits)))
	}
}

func (b *builder) integer(at span, digits string) int64 {
	v, err := strconv.ParseInt(digits, 10, 64)
	if errors.Is(err, strconv.ErrRange) {
		b.fail(at, "integer", fmt.Sprintf("%s does not fit into 64 bits", syntax.Brief(digits)),
			"integers range from -9223372036854775808 to 9223372036854775807")
	}
	return v
}

// text returns the value of a string token, and reports an invalid escape at its position.
func (b *builder) text(t syntax.Token) string {
	if s, err := strconv.Unquote(t.Value); err == nil {
		return s
	}
	at := spanOf(t)
	rest := t.Value[1 : len(t.Value)-1]
	for column := at.pos.Column + 1; rest != ""; {
		_, _, tail, err := strconv.UnquoteChar(rest, '"')
		if err != nil {
			at.pos.Column, at.width = column, 2
			b.fail(at, "escape", fmt.Sprintf("unknown escape sequence %s in a string", syntax.Prefix(rest, 2)),
				`the escapes are Go's: \" \\ \n \t \r \a \b \f \v \x41 \101 \u00e9 \U0001f600`)
			return ""
		}
		column += len([]rune(rest[:len(rest)-len(tail)]))
		rest = tail
	}
	b.fail(at, "escape", "invalid string literal", "")
	return ""
}

func name(t syntax.Token) *expr {
	if t.Value == "_" {
		return &expr{span: spanOf(t), kind: datalog.Wildcard}
	}
	return &expr{span: spanOf(t), kind: datalog.Variable, name: t.Value}
}

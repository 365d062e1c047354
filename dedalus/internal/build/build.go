// Package build converts the parser's output to the syntax tree. It multiplies out heads and
// disjunctions.
package build

import (
	"errors"
	"fmt"
	"strconv"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// maxOperators limits the operators in one expression.
const maxOperators = 1000

// Builder converts the parser's output to the syntax tree. It reports invalid tokens
// that the grammar accepts, such as an integer that is too large.
type Builder struct {
	*report.Reporter
	Broken    bool        // the current clause has an error
	operators int         // the number of operators in the current expression
	counting  *ast.Clause // the rule that collects count<…> expressions; nil if none is allowed here
}

// Fail reports an error, and marks the current clause as broken.
func (b *Builder) Fail(at ast.Span, code, message, hint string) {
	b.Broken = true
	b.Reporter.Fail(at, code, message, hint)
}

// clause builds a fact, an input, or the rule for one head and one combination of branches.
func (b *Builder) clause(n *syntax.Tree, e *syntax.Effect, body combination) *ast.Clause {
	h := e.Head
	c := &ast.Clause{Span: ast.SpanOf(h.Name), Name: h.Name.Value, Fact: n.Body == nil, When: b.timeSuffix(h.Time)}
	b.prefixes(c, n, e)
	for i, a := range h.Args {
		first := len(c.Cols)
		if a.Star != nil {
			c.Cols = append(c.Cols, b.Star(c, i == 0 || a.Label != nil, ast.SpanOf(*a.Star)))
		} else {
			c.Cols = append(c.Cols, b.lexicographic(b.column(a), a.Aggregate)...)
		}
		c.Cols[first].Label = labelOf(a.Label)
	}
	if n.Body != nil {
		b.counting, c.Branches = c, body.branches
		premises := b.premises(body.premises)
		c.Body, b.counting = append(premises, c.Body...), nil
		b.limitCases(c)
		c.Timer = b.timer(n.Timer)
	}
	return c
}

func (b *Builder) premises(written []*syntax.Literal) (list []*ast.Literal) {
	for _, l := range written {
		if l.Tuples != nil {
			list = append(list, b.tuples(l.Tuples)...)
		} else {
			list = append(list, b.literal(l))
		}
	}
	return list
}

// Constant builds a const clause. It returns nil on error.
func (b *Builder) Constant(n *syntax.Const) *ast.Constant {
	b.Broken = false
	k := &ast.Constant{Span: ast.SpanOf(n.Name), Name: n.Name.Value}
	leaf := &syntax.Expr{Minus: n.Minus, Token: n.Value}
	switch {
	case k.Name == "_":
		b.Fail(k.Span, "const", "the wildcard cannot be a constant", "give it another name")
	case n.Minus != nil && n.Value.Type == syntax.String:
		b.Fail(ast.SpanOf(*n.Minus), "const", "a string cannot have a sign", "only a number can have a sign")
	default:
		k.Value = b.Term(leaf).Value
	}
	if b.Broken {
		return nil
	}
	return k
}

func (b *Builder) column(n *syntax.Column) ast.Column {
	if n.Aggregate == nil {
		return ast.Column{Expr: b.Expression(n.Expr)}
	}
	function, variable := n.Aggregate.Function, n.Aggregate.Variable
	col := ast.Column{Expr: name(variable), Function: ast.SpanOf(function)}
	for _, a := range []datalog.Aggregate{datalog.Count, datalog.Sum, datalog.Min, datalog.Max} {
		if a.String() == function.Value {
			col.Aggregate = a
		}
	}
	if function.Value == ast.ChooseName {
		col.Aggregate, col.Choose = datalog.Min, true
	}
	if col.Aggregate == datalog.NoAggregate {
		near := nearest.Word(function.Value, []string{ast.ChooseName, "count", "max", "min", "sum"})
		hint := "the aggregates are count, sum, min, max and choose"
		if near != "" {
			hint = fmt.Sprintf("did you mean `%s<%s>`?", near, variable.Value)
		}
		b.Fail(col.Function, "aggregate", fmt.Sprintf("unknown aggregate %s", function.Value), hint)
		b.FixWith(near, col.Function.Replace(near))
	}
	return col
}

func (b *Builder) literal(n *syntax.Literal) *ast.Literal {
	switch {
	case n.Negated != nil:
		a := b.atom(n.Negated)
		return &ast.Literal{Span: a.Span, Kind: datalog.Negative, Atom: a}
	case n.Atom != nil:
		a := b.atom(n.Atom)
		return &ast.Literal{Span: a.Span, Kind: datalog.Positive, Atom: a}
	default:
		left, right := b.Expression(n.Compare.Left), b.Expression(n.Compare.Right)
		return left.To(right.Span).Comparison(left, compareOp(n.Compare.Op.Value), right)
	}
}

func compareOp(text string) datalog.CompareOp {
	for op := range datalog.GreaterEqual {
		if op.String() == text {
			return op
		}
	}
	return datalog.GreaterEqual
}

func (b *Builder) atom(n *syntax.Atom) *ast.Atom {
	a := &ast.Atom{Span: ast.SpanOf(n.Name), Name: n.Name.Value, When: b.timeSuffix(n.Time)}
	for i, arg := range n.Args {
		a.Args, a.Labels = append(a.Args, b.Expression(arg)), append(a.Labels, labelOf(n.Labels[i]))
	}
	return a
}

func (b *Builder) timeSuffix(n *syntax.Time) ast.TimeSuffix {
	if n == nil {
		return ast.TimeSuffix{}
	}
	m := ast.TimeSuffix{Span: ast.SpanOf(n.Word), Word: n.Word.Value}
	if n.Minus != nil {
		m.Word = "-" + m.Word
		m.Span = ast.SpanOf(*n.Minus).To(m.Span)
	}
	m.Whole = m.Span
	if n.Range != nil {
		b.until(&m, n.Range)
	}
	if n.Word.Type == syntax.Int {
		m.Time = b.time(m.Span, m.Word)
	}
	return m
}

// until reads the end of a time range.
func (b *Builder) until(m *ast.TimeSuffix, n *syntax.Range) {
	m.Ranged = true
	m.Whole = m.Span.To(ast.SpanOf(n.Dots))
	if n.Last == nil {
		return
	}
	m.Whole = m.Span.To(ast.SpanOf(*n.Last))
	m.Until = b.time(ast.SpanOf(*n.Last), n.Last.Value)
	if m.Until == 0 {
		b.Fail(ast.SpanOf(*n.Last), "time", "invalid time 0", "times begin at 1")
	}
}

func (b *Builder) time(at ast.Span, word string) int {
	k, err := strconv.Atoi(word)
	if err != nil {
		b.Fail(at, "integer", fmt.Sprintf("the time %s is too large", syntax.Brief(word)), "")
	}
	return k
}

// Expression builds an expression and limits its size.
func (b *Builder) Expression(n *syntax.Expr) *ast.Expr {
	b.operators = 0
	e := b.Term(n)
	if b.operators > maxOperators {
		b.Fail(e.Span, "syntax", fmt.Sprintf("this expression has %d operators; the limit is %d", b.operators, maxOperators), "")
	}
	return e
}

// Term builds an expression without a size limit.
func (b *Builder) Term(n *syntax.Expr) *ast.Expr {
	at := ast.SpanOf(n.Token)
	switch {
	case n.Left != nil:
		b.operators++
		left, right := b.Term(n.Left), b.Term(n.Right)
		return &ast.Expr{
			Span: left.To(right.Span), Kind: datalog.Expression,
			Op: datalog.Operator(n.Token.Value[0]), Left: left, Right: right,
		}
	case n.Count != nil:
		return b.count(n)
	case n.Token.Type == syntax.String:
		return at.Constant(datalog.String(b.Text(n.Token)))
	case n.Token.Type == syntax.Ident:
		return name(n.Token)
	default:
		digits := n.Token.Value
		if n.Minus != nil {
			at, digits = ast.SpanOf(*n.Minus).To(at), "-"+digits
		}
		return at.Constant(datalog.Int(b.integer(at, digits)))
	}
}

func (b *Builder) integer(at ast.Span, digits string) int64 {
	v, err := strconv.ParseInt(digits, 10, 64)
	if errors.Is(err, strconv.ErrRange) {
		b.Fail(at, "integer", fmt.Sprintf("%s does not fit into 64 bits", syntax.Brief(digits)),
			"integers range from -9223372036854775808 to 9223372036854775807")
	}
	return v
}

// Text returns the value of a string token, and reports an invalid escape at its position.
func (b *Builder) Text(t syntax.Token) string {
	if s, err := strconv.Unquote(t.Value); err == nil {
		return s
	}
	at := ast.SpanOf(t)
	rest := t.Value[1 : len(t.Value)-1]
	for column := at.Pos.Column + 1; rest != ""; {
		_, _, tail, err := strconv.UnquoteChar(rest, '"')
		if err != nil {
			at.Pos.Column, at.Width = column, 2
			b.Fail(at, "escape", fmt.Sprintf("unknown escape sequence %s in a string", syntax.Prefix(rest, 2)),
				`the escapes are Go's: \" \\ \n \t \r \a \b \f \v \x41 \101 \u00e9 \U0001f600`)
			return ""
		}
		column += len([]rune(rest[:len(rest)-len(tail)]))
		rest = tail
	}
	b.Fail(at, "escape", "invalid string literal", "")
	return ""
}

func name(t syntax.Token) *ast.Expr {
	if t.Value == "_" {
		return &ast.Expr{Span: ast.SpanOf(t), Kind: datalog.Wildcard}
	}
	return &ast.Expr{Span: ast.SpanOf(t), Kind: datalog.Variable, Name: t.Value}
}

func labelOf(n *syntax.Label) *ast.Named {
	if n == nil {
		return nil
	}
	return &ast.Named{Span: ast.SpanOf(n.Name), Name: n.Name.Value}
}

const DeleteExample = "write `delete lock(S, C)@next :- lock(S, C), expire(S);`"

package dedalus

import (
	"strconv"

	"molly/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// fullFacts is the number of literal facts, per relation and column types, that keep their syntax
// tree. Further such facts cannot affect type inference, so they are stored compactly.
const fullFacts = 100

// factShape is the relation and column types of a plain fact: literals at a single valid time.
type factShape struct{ relation, types string }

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
	last := ld.Clauses[len(ld.Clauses)-1]
	last.Rows = append(last.Rows, &ast.Row{Span: ast.SpanOf(h.Name), Name: h.Name.Value, Values: values, Time: time, TimeAt: ast.SpanOf(h.Time.Word)})
	return true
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

package build

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

func (b *Builder) timer(n *syntax.Timer) *ast.Timer {
	if n == nil {
		return nil
	}
	at := ast.SpanOf(n.First)
	t := &ast.Timer{Span: at, After: at.Constant(datalog.Int(0)), Every: at.Constant(datalog.Int(1))}
	if n.After != nil {
		t.After = b.Expression(n.After)
	}
	if n.Every != nil {
		t.Every = b.Expression(n.Every)
	}
	return t
}

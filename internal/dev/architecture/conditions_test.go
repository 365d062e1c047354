package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

// bareConjunctions returns the && expressions that are operands of || without parentheses.
func bareConjunctions(root ast.Node) (list []ast.Expr) {
	for node := range ast.Preorder(root) {
		or, ok := node.(*ast.BinaryExpr)
		if !ok || or.Op != token.LOR {
			continue
		}
		for _, operand := range []ast.Expr{or.X, or.Y} {
			if and, ok := operand.(*ast.BinaryExpr); ok && and.Op == token.LAND {
				list = append(list, and)
			}
		}
	}
	return list
}

func TestMixedConditionsHaveParentheses(t *testing.T) {
	for _, file := range allSources(t) {
		for _, and := range bareConjunctions(file.syntax) {
			t.Errorf("%s: name this && operand of ||, or put it in parentheses", positions.Position(and.Pos()))
		}
	}
}

func TestBareConjunctions(t *testing.T) {
	for condition, want := range map[string]int{
		"a && b || c && d": 2, "f(a || b && c)": 1, "(a && b) || c": 0, "a && (b || c)": 0,
	} {
		expr, err := parser.ParseExpr(condition)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(bareConjunctions(expr)); got != want {
			t.Errorf("%s has %d bare conjunctions, want %d", condition, got, want)
		}
	}
}

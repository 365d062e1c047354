package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

// The statement in the header of an if or a switch may only compute what the condition tests.
func TestHeadersOnlyComputeTheirInputs(t *testing.T) {
	for _, file := range allSources(t) {
		for _, at := range headersWithEffects(file.syntax) {
			t.Errorf("%s: move this statement to its own line", positions.Position(at))
		}
	}
}

func TestHeadersWithEffects(t *testing.T) {
	for statement, want := range map[string]int{
		"if n := len(s); n > 0 {}":           0,
		"if v, err = f(); err != nil {}":     0,
		"if steps++; steps > limit {}":       1,
		"if s.seen[k] = true; done {}":       1,
		"if s = append(s, 0); len(s) > 1 {}": 1,
		"switch tick(); {}":                  1,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() { "+statement+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(headersWithEffects(file)); got != want {
			t.Errorf("%s: got %d findings, want %d", statement, got, want)
		}
	}
}

func headersWithEffects(file *ast.File) (found []token.Pos) {
	for node := range ast.Preorder(file) {
		switch s := node.(type) {
		case *ast.IfStmt:
			if !computesInputs(s.Init, s.Cond) {
				found = append(found, s.Pos())
			}
		case *ast.SwitchStmt:
			var condition ast.Node = s.Body
			if s.Tag != nil {
				condition = s.Tag
			}
			if !computesInputs(s.Init, condition) {
				found = append(found, s.Pos())
			}
		}
	}
	return found
}

// computesInputs accepts declarations, and an assignment such as v, err = f() whose last variable the
// condition tests.
func computesInputs(init ast.Stmt, condition ast.Node) bool {
	a, assigns := init.(*ast.AssignStmt)
	if !assigns || a.Tok != token.ASSIGN {
		return init == nil || (assigns && a.Tok == token.DEFINE)
	}
	tested, isName := a.Lhs[len(a.Lhs)-1].(*ast.Ident)
	return len(a.Rhs) == 1 && isName && mentions(condition, tested.Name) && !mentions(a.Rhs[0], tested.Name)
}

func mentions(root ast.Node, name string) bool {
	for node := range ast.Preorder(root) {
		if id, ok := node.(*ast.Ident); ok && id.Name == name {
			return true
		}
	}
	return false
}

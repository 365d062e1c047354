package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The comment of package molly lists every method of Program and Question.
func TestPackageCommentListsMethods(t *testing.T) {
	names, err := filepath.Glob("../../../*.go")
	if err != nil {
		t.Fatal(err)
	}
	var comment string
	var methods []string
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		comment += file.Doc.Text()
		for _, decl := range file.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if ok && f.Recv != nil && f.Name.IsExported() && isMainType(f.Recv.List[0].Type) {
				methods = append(methods, f.Name.Name)
			}
		}
	}
	if len(methods) < 30 {
		t.Fatalf("found only the methods %v", methods)
	}
	for _, method := range methods {
		if !regexp.MustCompile(`(?m)^\t(\w+, )*` + method + `\b`).MatchString(comment) {
			t.Errorf("the package comment does not list %s", method)
		}
	}
}

func isMainType(receiver ast.Expr) bool {
	name := types.ExprString(receiver)
	return name == "*Program" || name == "*Question"
}

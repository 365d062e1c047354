package build

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
)

const antithesisSDK = "github.com/antithesishq/antithesis-sdk-go/"

// assertionPackages define assertions whose first string argument is their name.
var assertionPackages = []string{"molly/sim", antithesisSDK + "assert"}

// mustBeReached matches the assertions that say nothing unless they are evaluated.
var mustBeReached = regexp.MustCompile(`^(Always((Greater|Less)Than.*|Some)?|Sometimes.*|Reachable)$`)

// assertions returns the literal names of those assertions in a package. A run can only report the
// ones that it reaches.
func assertions(p *goPackage) (names []string) {
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, 0)
		if err != nil {
			continue // it has just compiled
		}
		qualifiers := map[string]bool{}
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			qualifier := path.Base(imported)
			if spec.Name != nil {
				qualifier = spec.Name.Name
			}
			qualifiers[qualifier] = slices.Contains(assertionPackages, imported)
		}
		for n := range ast.Preorder(file) {
			if call, ok := n.(*ast.CallExpr); ok && isAssertion(call.Fun, qualifiers) {
				names = append(names, firstString(call.Args)...)
			}
		}
	}
	return names
}

func isAssertion(function ast.Expr, qualifiers map[string]bool) bool {
	selector, ok := function.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	qualifier, ok := selector.X.(*ast.Ident)
	return ok && qualifiers[qualifier.Name] && mustBeReached.MatchString(selector.Sel.Name)
}

// firstString returns the first argument that is a string literal, if any.
func firstString(args []ast.Expr) []string {
	for _, arg := range args {
		if literal, ok := arg.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			text, _ := strconv.Unquote(literal.Value)
			return []string{text}
		}
	}
	return nil
}

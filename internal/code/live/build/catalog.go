package build

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"

	"molly/internal/base/lazy"
)

// isAssertionPackage reports whether a package defines assertions. Their first string parameter is
// their name.
func isAssertionPackage(path string) bool {
	return path == "molly/sim" || path == antithesisSDK+"assert"
}

// mustBeReached matches the assertions that check nothing unless they are evaluated.
var mustBeReached = lazy.Regexp(`^(Always((Greater|Less)Than.*|Some)?|Sometimes.*|Reachable)$`)

// A catalog finds the assertions in the source, because a run can only report those that it reaches.
// It type-checks just enough to evaluate constants, and ignores the resulting errors.
type catalog struct {
	files    *token.FileSet
	packages map[string]*goPackage
	checked  map[string]*types.Package
}

func newCatalog(packages []*goPackage) *catalog {
	c := &catalog{token.NewFileSet(), map[string]*goPackage{}, map[string]*types.Package{}}
	for _, p := range packages {
		c.packages[p.ImportPath] = p
	}
	return c
}

// assertions returns the constant names of the assertions in a package that must be reached.
func (c *catalog) assertions(p *goPackage) (names []string) {
	if !slices.ContainsFunc(p.Imports, isAssertionPackage) {
		return nil
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
	_, files := c.check(p, info)
	for _, file := range files {
		for n := range ast.Preorder(file) {
			call, ok := n.(*ast.CallExpr)
			if !ok {
				continue
			}
			value := info.Types[nameArgument(call, info)].Value
			if value != nil && value.Kind() == constant.String {
				names = append(names, constant.StringVal(value))
			}
		}
	}
	return names
}

// nameArgument returns the name in a call of an assertion that must be reached, or nil.
func nameArgument(call *ast.CallExpr, info *types.Info) ast.Expr {
	function, ok := info.Uses[callee(call.Fun)].(*types.Func)
	if !ok || function.Pkg() == nil || !isAssertionPackage(function.Pkg().Path()) ||
		!mustBeReached().MatchString(function.Name()) {
		return nil
	}
	parameters := function.Signature().Params()
	for i := range min(parameters.Len(), len(call.Args)) {
		if parameters.At(i).Type() == types.Typ[types.String] {
			return call.Args[i]
		}
	}
	return nil
}

// callee returns the unqualified name of a function, or nil.
func callee(function ast.Expr) *ast.Ident {
	switch f := ast.Unparen(function).(type) {
	case *ast.Ident:
		return f
	case *ast.SelectorExpr:
		return f.Sel
	case *ast.IndexExpr:
		return callee(f.X)
	}
	return nil
}

// check type-checks a package. Without info, it skips the bodies of functions.
func (c *catalog) check(p *goPackage, info *types.Info) (*types.Package, []*ast.File) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		var source any // nil for a file on disk
		if p.isSupplied() {
			source = librarySource(p.ImportPath)
		}
		file, err := parser.ParseFile(c.files, filepath.Join(p.Dir, name), source, parser.SkipObjectResolution)
		if err == nil { // the package has just compiled
			files = append(files, file)
		}
	}
	needed := c.constantImports(files, info != nil)
	config := types.Config{
		IgnoreFuncBodies: info == nil, FakeImportC: true, Error: func(error) {},
		Importer: importer(func(path string) *types.Package {
			imported := c.packages[path]
			if imported == nil || (!needed[path] && !isAssertionPackage(path)) {
				return nil
			}
			if c.checked[path] == nil {
				c.checked[path], _ = c.check(imported, nil)
			}
			return c.checked[path]
		}),
	}
	checked, _ := config.Check(p.ImportPath, c.files, files, info)
	return checked, files
}

// constantImports returns the imports that the constants of a package may depend on, and optionally
// the arguments of its assertions.
func (c *catalog) constantImports(files []*ast.File, arguments bool) map[string]bool {
	needed := map[string]bool{}
	for _, file := range files {
		mentioned := map[string]bool{".": true}
		for n := range ast.Preorder(file) {
			declaration, isDeclaration := n.(*ast.GenDecl)
			call, isCall := n.(*ast.CallExpr)
			relevant := (isDeclaration && declaration.Tok == token.CONST) ||
				(arguments && isCall && mustBeReached().MatchString(callee(call.Fun).String()))
			if !relevant {
				continue
			}
			for part := range ast.Preorder(n) {
				if name, ok := part.(*ast.Ident); ok {
					mentioned[name.Name] = true
				}
			}
		}
		for _, spec := range file.Imports {
			p := c.packages[spec.Path.Value[1:len(spec.Path.Value)-1]]
			if p != nil && ((spec.Name == nil && mentioned[p.Name]) || (spec.Name != nil && mentioned[spec.Name.Name])) {
				needed[p.ImportPath] = true
			}
		}
	}
	return needed
}

// importer implements types.Importer. It returns nil for a package that does not matter.
type importer func(path string) *types.Package

func (i importer) Import(path string) (*types.Package, error) { return i(path), nil }

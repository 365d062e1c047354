package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// uncancellable has the released functions that list the inputs of all runs without a context, with their
// numbers of arguments. The names alone would also match other functions.
var uncancellable = map[string][]int{
	"WithChoices":    {1, 2},
	"Setting":        {1},
	"Question":       {1},
	"Under":          {1},
	"NewWorld":       {2},
	"NewSearchWorld": {2},
	"NewHorizons":    {2},
}

// mayList has the remaining calls of those functions, with the reasons why they cannot delay a command.
var mayList = map[string]string{
	"dedalus/setting.go WithChoices":         "the released functions themselves",
	"verify/certify/check.go WithChoices":    "likewise",
	"export/wire/certificate.go WithChoices": "it lists only briefly for a counterexample",
	"protocols.go Setting":                   "the bundled specs are small",
	"sweep/sweep.go NewHorizons":             "the program has its inputs",
	"verify/prove/replay.go NewWorld":        "likewise",
	"verify/prove/witness.go NewWorld":       "likewise",
}

// A listing can take longer than any search, so a timeout or Ctrl-C must be able to end it.
func TestInputsAreListedUnderAContext(t *testing.T) {
	const root = "../../../"
	files := token.NewFileSet()
	unused := maps.Clone(mayList)
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		name := strings.TrimPrefix(filepath.ToSlash(path), root)
		if err == nil && (name == "internal/dev" || slices.Contains([]string{"testdata", "node_modules", ".ci"}, d.Name())) {
			return filepath.SkipDir
		}
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, call := range uncancellableCalls(file) {
			key := name + " " + call.Name
			delete(unused, key)
			if mayList[key] == "" {
				t.Errorf("%s: %s takes no context; use decide.Given, or the variant that does", files.Position(call.Pos()), call.Name)
			}
		}
		return nil
	})
	if err != nil || len(unused) > 0 {
		t.Errorf("these exceptions are not needed: %q (%v)", slices.Sorted(maps.Keys(unused)), err)
	}
}

func TestUncancellableCalls(t *testing.T) {
	for statement, want := range map[string]int{
		"p.Setting(given)":                  1,
		"NewSearchWorld(p, o)":              1,
		"verify.NewWorld(p, o)":             1,
		"verify.NewWorldContext(ctx, p, o)": 0,
		"node.NewWorld(system)":             0,
		"nearest.Question(word)":            0,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() { "+statement+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(uncancellableCalls(file)); got != want {
			t.Errorf("%s: got %d findings, want %d", statement, got, want)
		}
	}
}

func uncancellableCalls(file *ast.File) (found []*ast.Ident) {
	for node := range ast.Preorder(file) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall {
			continue
		}
		name, _ := call.Fun.(*ast.Ident)
		if s, ok := call.Fun.(*ast.SelectorExpr); ok && !mentions(s.X, "nearest") {
			name = s.Sel
		}
		if name != nil && slices.Contains(uncancellable[name.Name], len(call.Args)) {
			found = append(found, name)
		}
	}
	return found
}

package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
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
	unused := maps.Clone(mayList)
	for _, file := range allSources(t) {
		if strings.HasPrefix(file.name, "internal/dev/") || strings.HasSuffix(file.name, "_test.go") {
			continue
		}
		for _, call := range uncancellableCalls(file.syntax) {
			key := file.name + " " + call.Name
			delete(unused, key)
			if mayList[key] == "" {
				t.Errorf("%s: %s takes no context; use decide.Given, or the variant that does", positions.Position(call.Pos()), call.Name)
			}
		}
	}
	if len(unused) > 0 {
		t.Errorf("these exceptions are not needed: %q", slices.Sorted(maps.Keys(unused)))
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

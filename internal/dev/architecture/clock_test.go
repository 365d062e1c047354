package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
	"testing"
)

// clockReaders lists the files of the spec engine that may read the wall clock, each with its reason.
// A limit that the user has not set must count work instead, or a busy machine changes the answer.
var clockReaders = map[string]string{
	"bounds.go":                            "reports the elapsed time",
	"internal/decide/decide.go":            "reports the elapsed time",
	"internal/decide/schedule.go":          "reports the elapsed time",
	"verify/partial.go":                    "reports the elapsed time",
	"internal/base/memlimit/watch.go":      "samples the memory",
	"internal/base/meter/await.go":         "yields while an external solver runs, except under a work limit",
	"internal/decide/tolerance/analyze.go": "applies --timeout-each",
	"verify/expect/run.go":                 "applies --timeout-each",
	"verify/expect/upgrade.go":             "applies --timeout-each",
	"verify/incumbent.go":                  "limits the salvage after a timeout or an interrupt",
	"verify/prove/bounded.go":              "reserves a part of --timeout",
	"internal/output/sample/search.go":     "reserves a part of --timeout",

	"internal/front/verification/verification.go": "reports the elapsed time",
}

// clockFunctions has, by package, the functions that read the clock or wait for it.
var clockFunctions = map[string][]string{
	"time":    {"Now", "Since", "Until", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick", "Sleep"},
	"context": {"WithTimeout", "WithTimeoutCause", "WithDeadline", "WithDeadlineCause"},
	"process": {"WithTimeout"},
}

// decidesSpecs reports whether a package computes or renders the results of spec commands.
// The engines for code run real programs, so they need the clock.
func decidesSpecs(pkg string) bool {
	isIn := func(directories ...string) bool {
		return slices.ContainsFunc(directories, func(d string) bool { return within(pkg, d) })
	}
	if isIn("explore", "node", "sim", "internal/code/live", "internal/code/simulator", "internal/code/process", "internal/code/dedalus") {
		return false
	}
	return partOf(pkg) <= partOf(".") || isIn("internal/front/verification", "internal/front/proving")
}

// clockUses returns the references to [clockFunctions] in a file.
func clockUses(file *ast.File) (uses []*ast.SelectorExpr) {
	ast.Inspect(file, func(n ast.Node) bool {
		if use, isSelector := n.(*ast.SelectorExpr); isSelector {
			if pkg, isName := use.X.(*ast.Ident); isName && slices.Contains(clockFunctions[pkg.Name], use.Sel.Name) {
				uses = append(uses, use)
			}
		}
		return true
	})
	return uses
}

func TestOnlyListedFilesReadTheClock(t *testing.T) {
	reads := map[string]bool{}
	for _, s := range allSources(t) {
		if strings.HasSuffix(s.name, "_test.go") || !decidesSpecs(path.Dir(s.name)) {
			continue
		}
		for _, use := range clockUses(s.syntax) {
			reads[s.name] = true
			if clockReaders[s.name] == "" {
				t.Errorf("%s:%d: %v.%v depends on the clock; limit the work with package meter",
					s.name, positions.Position(use.Pos()).Line, use.X, use.Sel)
			}
		}
	}
	for name := range clockReaders {
		if !reads[name] {
			t.Errorf("%s no longer reads the clock; remove it from clockReaders", name)
		}
	}
}

func TestClockUsesAreDetected(t *testing.T) {
	const text = `package p; func f() { context.WithTimeout(ctx, time.Second); o.time.Now(); now := time.Now }`
	file, err := parser.ParseFile(token.NewFileSet(), "p.go", text, 0)
	if err != nil {
		t.Fatal(err)
	}
	if uses := clockUses(file); len(uses) != 2 {
		t.Errorf("found %d uses of the clock, want 2", len(uses))
	}
}

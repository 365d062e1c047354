package decide

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/verify"
)

// Random runs can find an error beyond the certified bounds, so a pass needs them unless those are longer.
func TestRunsContinueUnlessTheBoundsCoverThem(t *testing.T) {
	source, _ := dedalus.ParseString("spec.ded", `// molly: nodes=a
		p("a")@1; sometimes("y") :- p(_);`)
	p, err := Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	for _, atLast := range []bool{false, true} {
		s := newScheduler(*p)
		s.plan = fullPlan
		s.budget.effort, s.budget.sampled = workOf(DefaultEffort), 10*meter.Second
		s.known.certify(&verify.Verdict{Kind: verify.Certified})
		s.deepening.atLast, s.deepening.outgrown = atLast, !atLast
		if got := s.sampledEnough(); got != atLast {
			t.Errorf("at the last horizon %t: sampledEnough = %t, want %t", atLast, got, atLast)
		}
	}
}

var (
	sharedType  = regexp.MustCompile(`^\*?(setup|findings|budget|status|scheduler)$`)
	sharedField = regexp.MustCompile(`(^|\.)known\.`)
)

// couplings returns the embedded shared state and the direct changes of the findings in some source code.
func couplings(t *testing.T, file string, source any) (list []string) {
	t.Helper()
	files := token.NewFileSet()
	parsed, err := parser.ParseFile(files, file, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	note := func(pattern *regexp.Regexp, e ast.Expr) {
		if text := types.ExprString(e); pattern.MatchString(text) {
			list = append(list, files.Position(e.Pos()).String()+": "+text)
		}
	}
	ast.Inspect(parsed, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.StructType:
			for _, field := range n.Fields.List {
				if field.Names == nil {
					note(sharedType, field.Type)
				}
			}
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				note(sharedField, target)
			}
		case *ast.IncDecStmt:
			note(sharedField, n.X)
		}
		return true
	})
	return list
}

// The methods of findings are then the whole list of what one search can tell the others.
func TestSearchesShareOnlyWhatTheyReport(t *testing.T) {
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		if found := couplings(t, file, nil); found != nil && !strings.HasSuffix(file, "_test.go") {
			t.Errorf("got %q; want named fields, and a method of findings for each change", found)
		}
	}
	const coupled = `package p; type s struct{ *findings }; func (x s) f() { x.known.err = nil; x.known.lasts++ }`
	if found := couplings(t, "coupled.go", coupled); len(found) != 3 {
		t.Errorf("couplings = %q; want the embedding, the assignment and the increment", found)
	}
}

package docs_test

import (
	"strings"
	"testing"

	"molly"
	"molly/internal/front/skeleton"
)

func TestTemplateLint(t *testing.T) { lintWithBounds(t, skeleton.Text("lock")) }

// lintWithBounds adds bounds to a program that has none and checks that it has no findings,
// because Lint evaluates only programs with bounds.
func lintWithBounds(t *testing.T, program string) {
	t.Helper()
	if strings.Contains(program, "eot=") {
		return
	}
	const directive = "// molly:"
	if !strings.Contains(program, directive) {
		program = directive + "\n" + program
	}
	bounds := " eot=9 eff=5"
	if !strings.Contains(program, "crashes=") {
		bounds += " crashes=0"
	}
	p, err := molly.Parse("bounded.ded", strings.Replace(program, directive, directive+bounds, 1))
	if err != nil {
		t.Fatal(err)
	}
	if found, err := p.Lint(t.Context()); err != nil || len(found) > 0 {
		t.Errorf("with%s: %v, %v", bounds, found, err)
	}
}

package crosscheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly"
	"molly/verify/expect"
)

// TestTextbook checks that each kind of fault, and the orders of a queue, find their textbook bugs, and that
// the fixes are certified. A file's expectations describe the bug, and its line "// with Fixed=1:"
// describes the fix.
func TestTextbook(t *testing.T) {
	kinds := "loss delay duplication crash restart pause skew lostwrite declared reliable queue"
	for kind := range strings.FieldsSeq(kinds) {
		names, err := filepath.Glob(filepath.Join("..", "..", "..", "verify", "testdata", "textbook", kind+"_*.ded"))
		if err != nil || len(names) < 3 {
			t.Fatalf("%s has %d bugs, want at least 3: %v", kind, len(names), err)
		}
		for _, name := range names {
			t.Run(filepath.Base(name), func(t *testing.T) {
				text, err := os.ReadFile(name)
				if err != nil {
					t.Fatal(err)
				}
				checkTextbook(t, string(text), "Fixed=0", expect.Counterexample)
				fix := strings.NewReplacer("// expect:", "// bug:", "// with Fixed=1:", "// expect:")
				checkTextbook(t, fix.Replace(string(text)), "Fixed=1", expect.Certified)
			})
		}
	}
}

// checkTextbook checks the expectations of a program, of which the first must have the given verdict.
func checkTextbook(t *testing.T, text, define string, want expect.Verdict) {
	t.Helper()
	name := filepath.Join(t.TempDir(), "bug.ded")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	files, err := molly.Sources{Define: []string{define}}.Tests(t.Context(), nil, name)
	if err != nil {
		t.Fatal(err)
	}
	f := files[0]
	if len(f.Errors) > 0 || f.Expectations[0].Verdict != want {
		t.Fatalf("%s: the first expectation must be %s: %v", define, want, f.Errors)
	}
	for _, e := range f.Expectations {
		_, difference, err := e.Check(t.Context(), f.Program.Datalog())
		if err != nil || difference != "" {
			t.Errorf("%s, %v: %s %v", define, e, difference, err)
		}
	}
}

package crosscheck

import (
	"os"
	"strings"
	"testing"

	"molly"
	"molly/internal/front/verification"
)

func TestVersionsDifferOnlyInWhatMollyReads(t *testing.T) {
	t.Chdir(t.TempDir())
	const spec = `// molly: nodes=a eot=3 eff=0
// expect: → certified
seen("a", "x // y")@1;
never("late") :- seen(N, _), now(N, 2);
`
	versionOf := func(text string) *verification.Version {
		if err := os.WriteFile("a.ded", []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		p, err := molly.Load(t.Context(), "a.ded")
		if err != nil {
			t.Fatal(err)
		}
		return verification.VersionOf(p)
	}
	first := versionOf(spec)
	for _, c := range []struct {
		from, to       string
		program, lines bool
	}{
		{"2);\n", "2);\n// the end\n", true, true},
		{"@1;", "@1; // only at first", true, true},
		{"@1;", "@1; /* only\nat first */", true, false},
		{"seen(\"a\"", "// a fact\n\nseen(\"a\"", true, false},
		{"x // y", "x // z", false, false},
		{"eot=3", "eot=4", false, false},
		{"certified", "counterexample", false, false},
		{"2);\n", "2);\n// expcet: eot=4 → certified\n", false, false},
		{"2);\n", "2); // lint:ignore vacuous it is meant so\n", false, false},
	} {
		edited := versionOf(strings.Replace(spec, c.from, c.to, 1))
		if program, lines := first.SameProgram(edited), first.SameLines(edited); program != c.program || lines != c.lines {
			t.Errorf("with %q: the same program: %t; the same lines: %t", c.to, program, lines)
		}
	}
}

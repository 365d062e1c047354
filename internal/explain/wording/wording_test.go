package wording_test

import (
	"slices"
	"strings"
	"testing"

	"molly/eval"
	"molly/internal/dev/runs"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// In register, b accepts version 2 at time 2, and rejects version 1 at time 3.
const register = `
persistent version(N, V) key(N);
version("b", 0)@1;
peer("a", "b")@1..;
write("a", 2)@1;
write("a", 1)@2;
put(M, V)@async :- write(N, V), peer(N, M);
newer(N, V) :- put(N, V), version(N, Old), V > Old;
version(N, V)@next :- newer(N, V);
never("two") :- version(_, 2);`

// tell explains a tuple, as runs.Pattern reads it, at the end of a run.
func tell(t testing.TB, run *eval.Run, violated string) *story.Story {
	t.Helper()
	s, err := story.Tell(t.Context(), run, runs.Pattern(t, run, violated, run.EOT()))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func checkLines(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// sentences returns a line for each moment of a story.
func sentences(p wording.Prose) (lines []string) {
	for _, phrases := range p.Phrases(p.Moments) {
		lines = append(lines, strings.Join(wording.Join(phrases), "; "))
	}
	return lines
}

func TestProseInDedalusSyntax(t *testing.T) {
	s := tell(t, runs.Of(t, register, "a,b", 4), "never two")
	checkLines(t, sentences(wording.Prose{Story: s}),
		`is given write("a", 2); sends put("b", 2) to b`,
		`is given write("a", 1); sends put("b", 1) to b`,
		`receives put("b", 2) from a; stores version("b", 2), replacing version("b", 0) `+
			`because V > Old (V = 2, Old = 0)`,
		`ignores put("b", 1) from a because V > Old is false (V = 1, Old = 2); has version("b", 2)`)
}

func TestLabelsUseAuthorsNames(t *testing.T) {
	s := tell(t, runs.Of(t, register, "a,b", 3), "never two")
	w := wording.Labeler{Story: s, Labels: map[string]string{"b": "store", "put": "PUT"}}
	checkLines(t, append(w.Lines(s.Shown(s.MaxLevel())), w.Violation()),
		"» write(2)", "PUT(2) → store", "version: 0→2",
		"Violation “two” in round\u00a03: version(2) at\u00a0store")
}

package wording_test

import (
	"slices"
	"strings"
	"testing"

	"molly/eval"
	"molly/internal/dev/runs"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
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
	s, err := story.Tell(t.Context(), run, runs.Pattern(t, run, violated, run.EOT()), waits.DefaultWork)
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
		"» write(version\u00a02)", "PUT(version\u00a02) → store", "version: 0→2",
		"Violation “two” in round\u00a03: version(2) at\u00a0store")
}

func TestCauseFitsAndColors(t *testing.T) {
	s := tell(t, runs.Of(t, register, "a,b", 3, "omit=a:b:2"), "never two")
	page := &wording.Page{Width: 64, Paint: map[wording.Emphasis]func(string) string{
		wording.Fault:    strings.ToUpper,
		wording.Conflict: func(text string) string { return "*" + text + "*" },
	}}
	wording.Cause(s, "two", page)
	checkLines(t, strings.Split(page.String(), "\n"),
		"time 1  a  is given write(2); sends put(2) to b",
		"time 2  a  is given write(1); SENDS PUT(1) TO B (LOST)",
		"time 2  b  receives put(2) from a;",
		"             *stores version(0→2) because put (2) > version (0)*",
		"time 3  *violation: two*", "")
}

func TestLongClauseBreaksOutsideTuples(t *testing.T) {
	page := &wording.Page{Width: 30}
	page.Line(`conflict: it has log("a", "x) y", 1), but also no log("b", 2)`)
	checkLines(t, strings.Split(page.String(), "\n"),
		"conflict: it has", `  log("a", "x) y", 1), but`, `  also no log("b", 2)`, "")
}

func TestReasonIsGivenOnce(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent job, open;
		job("a", 1)@1; job("a", 2)@1; open("a")@1;
		ack("a")@async :- boot("b");
		closes(N) :- ack(N);
		delete open(N)@next :- ack(N);
		delete job(N, J)@next :- closes(N), job(N, J);
		never("late") :- now(_, 3);`, "a,b", 3), "never late")
	page := &wording.Page{Width: 120}
	wording.Cause(s, "late", page)
	const want = "receives ack from b; deletes job(1) and job(2) because closes holds; deletes open\n"
	if !strings.Contains(page.String(), want) {
		t.Errorf("no line ends with %q:\n%s", want, page)
	}
}

func TestIgnoredMessageNamesItsSenderBesideAnEqualOne(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent allowed, inside;
		allowed("c", "a")@1; wants("a")@1; wants("b")@1;
		knock("c", N)@async :- wants(N);
		inside(C, N)@next :- knock(C, N), allowed(C, N);
		never("entered") :- inside(_, _);`, "a,b,c", 3), "never entered")
	lines := strings.Join(wording.Labeler{Story: s}.Lines(s.All()), "\n")
	if !strings.Contains(lines, "knock from\u00a0b") {
		t.Errorf("the ignored message has no sender:\n%s", lines)
	}
}

func TestTemplateDropsBareWildcards(t *testing.T) {
	run := runs.Of(t, `log("a", 1, "write", "x")@1;`, "a", 2)
	pattern := runs.Pattern(t, run, "log a 1 _ _", 2)
	for label, want := range map[string]string{
		"log {2}: {3} {4}":     "log 1",
		"Log({2}, {3}, {4})":   "Log(1)",
		"log {2}, op {3} {4}":  "log 1, op _",
		"log {3} {2}":          "log _ 1",
		"log {2}: {3} pending": "log 1: _ pending",
	} {
		template, err := wording.ParseTemplate(run.Program(), pattern.Relation, label)
		if err != nil {
			t.Fatal(err)
		}
		w := wording.Labeler{Story: tell(t, run, "log a 1 _ _")}
		w.Templates = map[string]wording.Template{"log": *template}
		checkLines(t, []string{w.Tuple(pattern, "a")}, want)
	}
}

// A value whose label looks like a caption still needs the wildcards that give its position.
func TestLabelOfValueIsNoCaption(t *testing.T) {
	run := runs.Of(t, `log("a", "x", "y")@1;`, "a", 2)
	w := wording.Labeler{Story: tell(t, run, "log a _ y"), Labels: map[string]string{"y": "v=1"}}
	checkLines(t, []string{w.Tuple(runs.Pattern(t, run, "log a _ y", 2), "a")}, "log(_,v=1)")
}

func TestSameTupleComparesWhatLabelsShow(t *testing.T) {
	run := runs.Of(t, `lock("a", 1, "x")@1; unlock("a", 1, "x")@1;`, "a,b", 2)
	plain := wording.Labeler{Story: tell(t, run, "lock a 1 z")}
	merged, templated := plain, plain
	merged.Labels = map[string]string{"x": "v", "y": "v"}
	templated.Templates = map[string]wording.Template{"lock": {Texts: []string{"L", ""}, Columns: []int{1}}}
	lock := runs.Pattern(t, run, "lock a 1 x", 1)
	for _, w := range []wording.Labeler{plain, merged, templated} {
		for _, text := range []string{"lock a 1 x", "lock a 1 y", "lock a 2 x", "lock b 1 x", "unlock a 1 x"} {
			other := runs.Pattern(t, run, text, 2)
			a, b := w.Tuple(lock, "a"), w.Tuple(other, "a")
			if got := w.SameTuple(lock, other, "a"); got != (a == b) {
				t.Errorf("SameTuple = %v for the labels %q and %q", got, a, b)
			}
			a, b = w.Payload(lock), w.Payload(other)
			if got := w.SamePayload(lock, other); got != (a == b) {
				t.Errorf("SamePayload = %v for the labels %q and %q", got, a, b)
			}
		}
	}
}

package text_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"molly/failure"
	"molly/internal/output/summary"
	"molly/internal/output/text"
	"molly/verify"
)

func TestWrap(t *testing.T) {
	long := strings.Repeat("x", 85)
	for _, lines := range [][]string{
		{long + long},
		{text.Style{Colour: true}.Paint(text.Good, long) + " fits the width"},
		{long + ";", "a clause stays whole"},
		{long, `"a name stays whole"`},
		{long, "under ⟨1,1,0; no loss⟩"},
	} {
		got := text.Wrapped(strings.Join(lines, " "))
		if want := strings.Join(lines, "\n  ") + "\n"; got != want {
			t.Errorf("got:\n%swant:\n%s", got, want)
		}
	}
}

func TestCommandStaysOnOneLine(t *testing.T) {
	command := "molly run a.ded" + strings.Repeat(" --omit a:b:1", 20)
	note := summary.Row{Topic: summary.NoteRow, Statements: []summary.Statement{{Text: "To reproduce:", Command: command}}}
	if got := text.Rows(text.Style{}, []summary.Row{note}); !strings.Contains(got, command+"\n") {
		t.Errorf("got:\n%s", got)
	}
}

func TestLongNameKeepsTableNarrow(t *testing.T) {
	g := &golden{T: t}
	name := strings.Repeat("long ", 18) + "name"
	s := g.written(`put("b", 1)@async :- member("a", "a");
		never("short") :- put(_, V), V > 1;
		never("`+name+`") :- put(_, V), V < 1;`, failure.Spec{EOT: 3, EFF: 2}, "a", "b")
	g.verdict(s, verify.Options{}, false)
	_, table, _ := strings.Cut(g.String(), "\nProperty")
	table, _, _ = strings.Cut(table, "\n\n")
	if !strings.Contains(table, name) {
		t.Fatalf("no table has the name:\n%s", g.String())
	}
	for line := range strings.SplitSeq(table, "\n") {
		if utf8.RuneCountInString(line) > 100 {
			t.Errorf("too wide: %s", line)
		}
	}
}

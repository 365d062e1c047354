package text

import (
	"strings"
	"testing"

	"molly/internal/output/summary"
)

func TestWrap(t *testing.T) {
	long := strings.Repeat("x", 85)
	for _, lines := range [][]string{
		{long + long},
		{Style{Colour: true}.Paint(Good, long) + " fits the width"},
		{long + ";", "a clause stays whole"},
		{long, `"a name stays whole"`},
		{long, "under ⟨1,1,0; no loss⟩"},
	} {
		var b strings.Builder
		(&printer{w: &b}).wrapf("", "%s", strings.Join(lines, " "))
		if want := strings.Join(lines, "\n  ") + "\n"; b.String() != want {
			t.Errorf("got:\n%swant:\n%s", &b, want)
		}
	}
}

func TestCommandStaysOnOneLine(t *testing.T) {
	command := "molly run a.ded" + strings.Repeat(" --omit a:b:1", 20)
	var b strings.Builder
	(&printer{w: &b}).note(summary.Statement{Text: "To reproduce:", Command: command})
	if !strings.Contains(b.String(), command+"\n") {
		t.Errorf("got:\n%s", &b)
	}
}

func TestLongNameKeepsTableNarrow(t *testing.T) {
	var b strings.Builder
	(&printer{w: &b}).properties([]summary.Property{{Name: "short"}, {Name: strings.Repeat("long ", 19), Label: summary.NoViolation}})
	for line := range strings.SplitSeq(b.String(), "\n") {
		if columns(line) > screenWidth {
			t.Errorf("too wide: %s", line)
		}
	}
}

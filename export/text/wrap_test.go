package text

import (
	"strings"
	"testing"

	"molly/internal/front/render/summary"
)

func TestWrap(t *testing.T) {
	long := strings.Repeat("x", 85)
	for _, lines := range [][]string{
		{long + long},
		{long + " molly run a.ded --crashes 0 --nodes a,b"},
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

func TestLongNameKeepsTableNarrow(t *testing.T) {
	var b strings.Builder
	(&printer{w: &b}).properties([]summary.Property{{Name: "short"}, {Name: strings.Repeat("long ", 19), Label: summary.NoViolation}})
	for line := range strings.SplitSeq(b.String(), "\n") {
		if columns(line) > screenWidth {
			t.Errorf("too wide: %s", line)
		}
	}
}

package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/viz/internal/figure"
)

// links lists the messages of a set as "relation from→to".
func links(of *story.Story, messages map[*story.Step]bool) string {
	var list []string
	for m := range messages {
		list = append(list, of.Run.Program().SourceName(m.Tuple.Relation)+" "+m.Node+"→"+m.To)
	}
	slices.Sort(list)
	return strings.Join(slices.Compact(list), ", ")
}

// The old monitor gets its report with and without the fix, and the standby only with it.
func TestNewMessageHasItsOwnRow(t *testing.T) {
	before := drawnOutcome(t, "pager", `alert("m1", "db")`, 3, "Share=0").Story
	q := must(must(molly.Load(t.Context(), "testdata/small/pager.ded")).Question(molly.Options{EOT: new(3), EFF: new(3)}))
	run := must(q.Run(t.Context(), nil)).Run
	after := must(story.Reach(t.Context(), run, must(q.Goal(`alert(_, "db")`)).Matches(run)))
	if got := links(after, after.Unlike(before)); got != "report p→m2" {
		t.Errorf("the fix adds %q", got)
	}
	if got := links(before, before.Unlike(after)); got != "" {
		t.Errorf("the fix removes %q", got)
	}
	text := visibleText(figure.LineageOfFix(before, after, column))
	if !strings.Contains(text, "→ m2") || !strings.Contains(text, "new or changed") {
		t.Errorf("the report to m2 has no marked row:\n%s", text)
	}
}

// Only with the fix does the standby page after the crash of the active monitor.
func TestNewRouteIsMarked(t *testing.T) {
	before := drawnOutcome(t, "pager", `paged("ph", "db")`, 8, "Share=0").Story
	after := drawnOutcome(t, "pager", `paged("ph", "db")`, 8).Story
	if len(after.PanelsUnlike(before)) == 0 {
		t.Error("the fix adds no route")
	}
	if n := len(after.PanelsUnlike(after)); n > 0 {
		t.Errorf("a program differs from itself in %d routes", n)
	}
}

// Both runs send new_link, although the violation does not depend on it.
func TestMessageOfBothRunsIsNoDifference(t *testing.T) {
	after := drawnOutcome(t, "same_message", `got("r")`, 6).Story
	broken := must(molly.Sources{Define: []string{"Bug=1"}}.Load(t.Context(), "testdata/small/same_message.ded"))
	q := must(broken.Question(molly.Options{EOT: new(6), EFF: new(6)}))
	missing := must(q.Goal(`got("r")`)).Fact
	before := must(story.Tell(t.Context(), must(q.Run(t.Context(), nil)).Run, missing, waits.DefaultWork))
	if got := links(after, after.Unlike(before)); got != "data s→r" {
		t.Errorf("the fix adds %q", got)
	}
}

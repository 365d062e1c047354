package crosscheck

import (
	"slices"
	"testing"

	"molly"
	"molly/internal/explain/story"
	"molly/viz/internal/figure"
)

// closureOf returns the story of the counterexample of a small spec, and its closure.
func closureOf(t *testing.T, spec string, eot, eff int) (whole, closed *story.Story) {
	t.Helper()
	q := must(must(molly.Load(t.Context(), "testdata/closure/"+spec+".ded")).Question(molly.Options{EOT: &eot, EFF: &eff}))
	found := must(q.Verify(t.Context(), molly.Search{})).Findings[0]
	whole = tell(t, must(q.Run(t.Context(), found.Scenario)))
	return whole, whole.Closure()
}

func TestClosures(t *testing.T) {
	for spec, texts := range map[string]string{
		"order":       "order(number 1)|receipt|timeout|shipped(number 2)|not shown|!book_ok|!times_out|!in round",
		"unseen_lock": "copy(a)|ignores",
		"version":     "keeps page(version 1, x)|!outdated",
	} {
		_, closed := closureOf(t, spec, 8, 4)
		chart, isShort := figure.Closure(closed, column)
		if !isShort {
			t.Errorf("the closure of %s is %.0f mm tall", spec, chart.H/millimetre)
		}
		checkText(t, visibleText(chart), texts)
	}
}

// The text of a cause shares its story with the figure.
func TestClosureLeavesTheSlice(t *testing.T) {
	whole, closed := closureOf(t, "order", 8, 4)
	checkText(t, visibleText(figure.Chart(whole, column)), "book_ok")
	if slices.Equal(whole.Charted(nil), closed.Charted(nil)) {
		t.Error("the closure has all steps of the slice")
	}
}

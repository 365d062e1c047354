package figure_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/causes"
	"molly/internal/dev/scenes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/story"
	"molly/provenance"
	"molly/verify"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

const millimetre = 72 / 25.4

var column = figure.Options{Style: scene.Style{Width: 84 * millimetre}}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// bug is a line of scenarios.tsv: a model, whether the selection was tuned on it, and the faults
// of the counterexample that molly verify finds.
type bug struct {
	name, group string
	faults      []string
}

func bugs() (list []bug) {
	for line := range strings.Lines(string(must(os.ReadFile("testdata/scenarios.tsv")))) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		list = append(list, bug{fields[0], fields[1], fields[2:]})
	}
	return list
}

func bugNamed(name string) bug {
	all := bugs()
	return all[slices.IndexFunc(all, func(b bug) bool { return b.name == name })]
}

// replay runs the counterexample on the "bug" or the "fixed" variant.
func (b bug) replay(t *testing.T, variant string) (*molly.Question, *molly.Execution) {
	t.Helper()
	p := must(molly.Load(t.Context(), models+b.name+"_"+variant+".ded"))
	q := must(p.Question(molly.Options{}))
	if variant == "fixed" {
		buggy := must(must(molly.Load(t.Context(), models+b.name+"_bug.ded")).Question(molly.Options{}))
		q = must(q.Under(buggy.Spec))
	}
	q, scenario, err := q.Replay(b.faults...)
	if err != nil {
		t.Fatal(err)
	}
	return q, must(q.Run(t.Context(), scenario))
}

func tell(t *testing.T, x *molly.Execution) *story.Story {
	t.Helper()
	return must(story.Tell(t.Context(), x.Run, x.Violated[0].Fact))
}

func checkFits(t *testing.T, name string, s *scene.Scene) {
	t.Helper()
	if s.W > column.Width+0.01 {
		t.Errorf("%s is %.0f mm wide", name, s.W/millimetre)
	}
	for _, problem := range scenes.Unreadable(s) {
		t.Errorf("%s: %s", name, problem)
	}
}

// The default figures, which do not know the fix, fit a column and show the step that it changes.
func TestFiguresOfBugs(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	all, contained := map[string]int{}, map[string]int{}
	var heights []float64
	for _, b := range bugs() {
		q, x := b.replay(t, "bug")
		_, fixed := b.replay(t, "fixed")
		s := tell(t, x)
		figures := map[string]figure.Figure{
			"chart": figure.Chart(s, column), "lineage": figure.Lineage(s, column), "table": figure.Table(s, column),
		}
		heights = append(heights, figures["chart"].H/millimetre)
		all[b.group]++
		d := s.Decide(t.Context(), fixed.Run)
		if d == nil {
			t.Errorf("%s has no deciding step", b.name)
			continue
		}
		for kind, f := range figures {
			checkFits(t, b.name+" "+kind, f.Scene)
			if d.Contains(f.Steps) {
				contained[kind+" "+b.group]++
			} else if kind != "table" {
				t.Logf("the %s of %s lacks the deciding step", kind, b.name)
			}
		}
		if volume.Reduced() && b.group == "tuned" {
			continue // the summary of the same run takes much longer than the figures
		}
		for _, p := range must(causes.Explain(t.Context(), q, x.Scenario, 0)).Check(t.Context()) {
			t.Errorf("%s: %s: %s", b.name, p.Kind, p.Detail)
		}
	}
	for _, kind := range []string{"chart", "lineage"} {
		tuned, other := contained[kind+" tuned"], contained[kind+" other"]
		t.Logf("%s: %d of %d tuned bugs, %d of %d others", kind, tuned, all["tuned"], other, all["other"])
		if tuned+other < map[string]int{"chart": 32, "lineage": 31}[kind] {
			t.Errorf("only %d %ss contain the deciding step", tuned+other, kind)
		}
	}
	slices.Sort(heights)
	median := heights[len(heights)/2]
	t.Logf("charts: median %.0f mm, tallest %.0f mm", median, slices.Max(heights))
	if median > 95 {
		t.Errorf("the median chart is %.0f mm tall", median)
	}
}

// BenchmarkSelection compares the choice of the steps, with the cause text, to the search.
func BenchmarkSelection(b *testing.B) {
	for _, bug := range bugs() {
		q := must(must(molly.Load(b.Context(), models+bug.name+"_bug.ded")).Question(molly.Options{}))
		b.Run(bug.name+"/search", func(b *testing.B) {
			for b.Loop() {
				must(must(q.Under(q.Spec)).Verify(b.Context(), molly.Search{}))
			}
		})
		replayed, scenario, err := q.Replay(bug.faults...)
		if err != nil {
			b.Fatal(err)
		}
		x := must(replayed.Run(b.Context(), scenario))
		b.Run(bug.name+"/select", func(b *testing.B) {
			for b.Loop() {
				must(provenance.Summarize(b.Context(), x.Run, verify.Goals(x.Violated)...)).Cause()
			}
		})
	}
}

const models = "../../../internal/dev/testdata/bugs/"

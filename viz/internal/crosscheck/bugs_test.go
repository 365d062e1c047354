package crosscheck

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
	"molly/internal/explain/cause"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

const millimetre = 72 / 25.4

var column = figure.Options{Width: 84 * millimetre}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// bug is a line of scenarios.tsv: a model, and the faults of the counterexample that molly verify finds.
type bug struct {
	name   string
	faults []string
}

func bugs() (list []bug) {
	for line := range strings.Lines(string(must(os.ReadFile("testdata/scenarios.tsv")))) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		list = append(list, bug{fields[0], fields[1:]})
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
		q = must(q.Under(t.Context(), buggy.Spec))
	}
	q, scenario, err := q.Replay(b.faults...)
	if err != nil {
		t.Fatal(err)
	}
	return q, must(q.Run(t.Context(), scenario))
}

func tell(t *testing.T, x *molly.Execution) *story.Story {
	t.Helper()
	return must(story.Tell(t.Context(), x.Run, x.Violated[0].Goal().Fact, waits.DefaultWork))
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

// repeatsAsWait reports whether a wait refuses the deciding message again. A message that is ignored in
// every turn is drawn only once, at the end.
func repeatsAsWait(d *story.Decision, shown []*story.Step) bool {
	return slices.ContainsFunc(shown, func(wait *story.Step) bool {
		again := wait.Refusal().On
		return again != nil && slices.ContainsFunc(d.Triggers, func(m *story.Step) bool {
			sameTuple := m.Tuple.Relation == again.Tuple.Relation && slices.Equal(m.Tuple.Args, again.Tuple.Args)
			return sameTuple && m.Node == again.Node
		})
	})
}

// The default figures, which do not know the fix, fit a column. Every chart has the step that the fix changes.
func TestFiguresOfBugs(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	var heights, steps, lines []int
	lineages := 0
	for i, b := range bugs() {
		q, x := b.replay(t, "bug")
		_, fixed := b.replay(t, "fixed")
		s := tell(t, x)
		chart, lineage := figure.Chart(s, column), figure.Lineage(s, column)
		for kind, f := range map[string]figure.Figure{"chart": chart, "lineage": lineage, "table": figure.Table(s, column)} {
			checkFits(t, b.name+" "+kind, f.Scene)
		}
		cause := must(cause.Find(t.Context(), x.Run, x.Violated[0].Goal().Fact, waits.DefaultWork)).Text()
		heights, lines = append(heights, int(chart.H/millimetre+0.5)), append(lines, strings.Count(cause, "\n"))
		steps = append(steps, strings.Count(cause, "\n")-strings.Count(cause, "\n "))
		d := s.Decide(t.Context(), fixed.Run)
		if d == nil {
			t.Errorf("%s has no deciding step", b.name)
			continue
		}
		if !d.Contains(chart.Steps) {
			t.Errorf("the chart of %s lacks the deciding step", b.name)
		}
		if d.Contains(lineage.Steps) || repeatsAsWait(d, lineage.Steps) {
			lineages++
		} else {
			t.Logf("the lineage of %s lacks the deciding step", b.name)
		}
		if volume.Reduced() && i%3 != 0 {
			continue // the checks take much longer than the figures
		}
		for _, p := range must(causes.Explain(t.Context(), q, x.Scenario, 0, waits.DefaultWork)).Check(t.Context()) {
			t.Errorf("%s: %s: %s", b.name, p.Kind, p.Detail)
		}
	}
	t.Logf("%d of %d lineages have the deciding step", lineages, len(bugs()))
	if want := 35; lineages < want {
		t.Errorf("only %d lineages have the deciding step, want at least %d", lineages, want)
	}
	if longest := slices.Max(lines); longest > 72 {
		t.Errorf("the longest cause has %d lines, want at most 72", longest)
	}
	for _, c := range []struct {
		name  string
		sizes []int
		most  int
	}{{"height of a chart in mm", heights, 120}, {"lines of a cause", steps, 18}, {"lines of a wrapped cause", lines, 23}} {
		slices.Sort(c.sizes)
		median := c.sizes[len(c.sizes)/2]
		t.Logf("%s: median %d, most %d", c.name, median, slices.Max(c.sizes))
		if median > c.most {
			t.Errorf("%s: the median is %d, want at most %d", c.name, median, c.most)
		}
	}
}

// BenchmarkCause compares the cause text to the search.
func BenchmarkCause(b *testing.B) {
	for _, bug := range bugs() {
		q := must(must(molly.Load(b.Context(), models+bug.name+"_bug.ded")).Question(molly.Options{}))
		b.Run(bug.name+"/search", func(b *testing.B) {
			for b.Loop() {
				must(must(q.Under(b.Context(), q.Spec)).Verify(b.Context(), molly.Search{}))
			}
		})
		replayed, scenario, err := q.Replay(bug.faults...)
		if err != nil {
			b.Fatal(err)
		}
		x := must(replayed.Run(b.Context(), scenario))
		b.Run(bug.name+"/cause", func(b *testing.B) {
			for b.Loop() {
				must(cause.Find(b.Context(), x.Run, x.Violated[0].Goal().Fact, waits.DefaultWork)).Text()
			}
		})
	}
}

const models = "../../../internal/dev/testdata/bugs/"

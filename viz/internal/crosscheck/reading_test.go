package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/causes"
	"molly/internal/explain/story"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

func handover(t *testing.T, faults ...string) (*molly.Question, *molly.Execution) {
	p := must(molly.Load(t.Context(), "testdata/small/handover.ded"))
	q, scenario, err := must(p.Question(molly.Options{})).Replay(faults...)
	if err != nil {
		t.Fatal(err)
	}
	return q, must(q.Run(t.Context(), scenario))
}

func TestChartMarksRemovalsRolesAndViolation(t *testing.T) {
	_, x := handover(t, "late=h:a:3:3")
	o := column
	o.Labels = map[string]string{"h": "H", "a": "Cache 1"}
	got := strings.ReplaceAll(strings.Join(texts(figure.Chart(tell(t, x), o).Scene), "|"), "\u00a0", " ")
	for _, want := range []string{
		"|5|7|", "|violation|", "|host|H|Cache 1|cache|b|", "−idle, +served", "−free(2), +free(3)",
		"Violation “exclusive” in round 5: owns at Cache 1 and b",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the chart lacks %q: %s", want, got)
		}
	}
}

// The chart of a goal has an initial value only with all its changes.
func TestInitialStateNeedsItsChanges(t *testing.T) {
	q, x := handover(t)
	s := must(causes.Reach(t.Context(), x.Run, must(q.Goal(`owns("b")`)).Matches(x.Run)[0])).Story
	s.Apply(story.Edit{Keep: []story.Selector{{Relation: "epoch", First: 3, Last: 3}}})
	got := texts(figure.Chart(s, figure.Options{Style: column.Style, ChainsOnly: true}).Scene)
	namesGap := func(text string) bool { return strings.HasPrefix(text, "Some changes of epoch") }
	if !slices.Contains(got, "epoch: 1→2") || slices.Contains(got, "epoch: 0") || !slices.ContainsFunc(got, namesGap) {
		t.Errorf("the chart suggests that it has all changes of epoch: %q", got)
	}
}

func TestEachColourHasOneValue(t *testing.T) {
	for _, name := range []string{"cdc", "tcc"} {
		_, x := bugNamed(name).replay(t, "bug")
		colours, values := map[string]scene.Colour{}, map[scene.Colour]string{}
		for _, it := range figure.Table(tell(t, x), column).Items {
			if !strings.HasPrefix(it.Class, "value") {
				continue
			}
			value, fill := it.Node.Label, it.Shapes[0].(scene.Path).Fill
			if known, ok := colours[value]; ok && known != fill {
				t.Errorf("%s: %s has two colours", name, value)
			}
			if known, ok := values[fill]; ok && known != value && fill != scene.White {
				t.Errorf("%s: %s and %s have the same colour", name, known, value)
			}
			colours[value], values[fill] = fill, value
		}
		if len(values) < 3 {
			t.Errorf("%s has only %d colours", name, len(values))
		}
	}
}

func TestSetAfterRemovalHasPlusSign(t *testing.T) {
	x := runOf(t, `// molly: nodes=a crashes=0
		persistent idle, isr;
		idle("a")@1; go("a")@2; m("a", "x")@1..; m("a", "y")@1..; m("a", "z")@1..;
		delete idle(N)@next :- go(N);
		isr(N, M)@next :- go(N), m(N, M);
		never("all") :- isr(N, "x"), isr(N, "y"), isr(N, "z"), notin idle(N);`, "", 4)
	const want = "−idle, +isr({x,y,z})"
	if got := visibleText(figure.Chart(tell(t, x), column)); !strings.Contains(got, want) {
		t.Errorf("the chart lacks %q: %s", want, got)
	}
}

func TestNoteIsNoInput(t *testing.T) {
	x := runOf(t, `// molly: nodes=a crashes=0
		never("late") :- now(_, 3);`, "", 4)
	o := column
	o.Notes = []figure.Note{{Node: "a", Time: 2, Text: "»quoted«"}}
	got := visibleText(figure.Chart(tell(t, x), o))
	if !strings.Contains(got, "»quoted«") || strings.Contains(got, "» input") {
		t.Errorf("want the note, and no input in the legend: %s", got)
	}
}

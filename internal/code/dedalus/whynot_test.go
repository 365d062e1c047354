package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	source "molly/dedalus"
	"molly/internal/code/dedalus"
	"molly/node"
)

// afterTicks returns a program's world after node a has taken some steps.
func afterTicks(t *testing.T, text string, ticks int) *node.World {
	t.Helper()
	p, found := source.ParseString("p.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	s, err := dedalus.System("p.ded", p.Datalog(), []string{"a", "b", "c"}, dedalus.Options{})
	if err != nil {
		t.Fatal(err)
	}
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	for range ticks {
		pending := w.Pending()
		tick := slices.IndexFunc(pending, func(it *node.Item) bool { return it.Timer && it.To == 0 })
		if _, err := w.Do(node.Action{Kind: node.Fire, Item: pending[tick].ID}); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

func TestWhyNotIgnoresPremiseOrder(t *testing.T) {
	const facts = `peer("a", "b")@1; peer("a", "c")@1; acked("a", "b")@1; ready("b")@1; size("a", 1)@1;`
	for _, c := range []struct {
		premises [3]string
		want     string
	}{
		{[3]string{"notin acked(N, M)", "peer(N, M)", "ready(N)"}, `missing ready("a")@1`},
		{[3]string{"notin acked(N, M)", "peer(N, M)", `M == "b"`}, `holds acked("a", "b")@1`},
		{[3]string{"K > 1", "size(N, K)", "peer(N, _)"}, "false 1 > 1"},
	} {
		for _, order := range [][3]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
			body := c.premises[order[0]] + ", " + c.premises[order[1]] + ", " + c.premises[order[2]]
			w := afterTicks(t, facts+"busy(N) :- "+body+"; out(N)@next :- busy(N);", 1)
			g, _ := ask(t, historyOf(t, w), `busy("a")`)
			var blamed []string
			for _, rule := range g.Node(g.Roots[0]).Children {
				for _, premise := range g.Node(rule).Children {
					n := g.Node(premise)
					text := n.Text
					if n.IsGoal() {
						text = g.Program.FormatFact(n.Fact)
					}
					blamed = append(blamed, n.Kind.String()+" "+text)
				}
			}
			if !slices.Equal(blamed, []string{c.want}) {
				t.Errorf("%s: blamed %q, want %q", body, blamed, c.want)
			}
		}
	}
}

func TestExplanationsHideHelpers(t *testing.T) {
	w := afterTicks(t, `persistent used(N, K) key(N) default 0;
		may take(N) :- used(N, _) up to 1 times;
		used(N, K + 1)@next :- take(N), used(N, K);`, 2)
	for tuple, want := range map[string]string{
		`used("a", 1)`: `take("a")@1 does not occur`,
		`used("a", 0)`: `used("a", _)@1 is not written for the next round`,
	} {
		var text strings.Builder
		if err := dedalus.Explain(w, tuple, &text); err != nil {
			t.Fatal(err)
		}
		got := text.String()
		if !strings.Contains(got, want) || strings.Contains(got, "used.") || strings.Contains(got, "take.") {
			t.Errorf("%s: want %q and no helper relation in\n%s", tuple, want, got)
		}
	}
}

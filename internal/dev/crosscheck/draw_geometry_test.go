package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/scenes"
	"molly/viz/lineage"
	"molly/viz/scene"
	"molly/viz/view"
)

func libraryQuestion(t *testing.T, name string) *molly.Question {
	t.Helper()
	p, err := molly.Load(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return q
}

func TestDrawMarksDecisions(t *testing.T) {
	q := libraryQuestion(t, "commit/3pc")
	marks := func(p molly.Picture) (violating, others []string) {
		faults := molly.Scenario{failure.Omit("C", "a", 3), failure.CrashAt("C", 6)}
		p.Style = view.LamportDiagram
		s, err := q.Draw(t.Context(), faults, p)
		if err != nil {
			t.Fatal(err)
		}
		for _, fault := range scenes.Unreadable(s) {
			t.Error(fault)
		}
		for _, it := range s.Items {
			switch text := strings.ReplaceAll(it.Title, "\n", " "); it.Class {
			case "change violating":
				violating = append(violating, text)
			case "change":
				others = append(others, text)
			}
		}
		return violating, others
	}
	want := []string{"+ decided(abort) a@6", "+ decided(commit) b@8", "+ decided(commit) d@8"}
	if violating, _ := marks(molly.Picture{}); len(violating) < 2 || !slices.Equal(violating[:2], want[:2]) {
		t.Errorf("automatic marks: %q", violating)
	}
	if _, others := marks(molly.Picture{Difference: true}); !slices.Contains(others, `+ decided("commit") a@6`) {
		t.Errorf("the failure-free side lacks a's decision: %q", others)
	}
	decided, _ := q.Datalog().Lookup("decided")
	violating, others := marks(molly.Picture{Show: &view.Selection{Relations: []datalog.RelID{decided, decided}}})
	if got := append(violating, others...); !slices.Equal(got, want) {
		t.Errorf("marks of decided: %q, want %q", got, want)
	}
	if violating, others := marks(molly.Picture{Show: &view.Selection{}}); violating != nil || others != nil {
		t.Errorf("an empty selection marks %q and %q", violating, others)
	}
}

// Relays return a value to its sender, so merging all rounds of a tuple would draw a cycle.
func TestFoldedLineageIsRootedAndAcyclic(t *testing.T) {
	for _, name := range []string{"delivery/ack", "delivery/redun"} {
		q := libraryQuestion(t, name)
		goal, err := q.Goal(`log("b", "hello")@4`)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range []lineage.Options{{Fold: 40, Rules: true}, {Fold: 40, Lanes: true}, {Fold: 40, Rules: true, Width: 240}} {
			s, err := q.DrawLineage(t.Context(), nil, molly.Picture{Lineage: o}, goal)
			if err != nil {
				t.Fatal(err)
			}
			for _, fault := range scenes.Unreadable(s) {
				t.Errorf("%s: %s", name, fault)
			}
			root := s.Items[slices.IndexFunc(s.Items, func(it scene.Item) bool { return it.Class == "goal root" })].Node
			for _, it := range s.Items {
				if n := it.Node; n != nil && n != root &&
					(n.Box.Y0 < root.Box.Y1 || n.Style.Width >= root.Style.Width || strings.HasPrefix(n.Label, "↑")) {
					t.Errorf("%s: %q is not an ordinary box below the goal", name, n.Label)
				}
			}
		}
	}
}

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

// postOutcome returns the panels of a tuple of post in a small spec.
func postOutcome(t *testing.T, spec, goal string, eot, eff int) causes.Outcome {
	t.Helper()
	q := must(must(molly.Load(t.Context(), "testdata/small/"+spec+".ded")).Question(molly.Options{EOT: &eot, EFF: &eff}))
	x := must(q.Run(t.Context(), nil))
	outcome := must(causes.Reach(t.Context(), x.Run, must(q.Goal(goal)).Matches(x.Run)[0]))
	if err := outcome.Draw(t.Context(), x, 0); err != nil {
		t.Fatal(err)
	}
	return outcome
}

func TestPanelsShowARecovery(t *testing.T) {
	for _, c := range []struct {
		spec, goal string
		eot, eff   int
		texts      string
	}{
		// Each run has its own old value.
		{"fallback", `post("r")`, 14, 3, "(a) Without faults|cached→shown|(b) If lookup is lost|direct→shown|Goal at r: mode(shown)"},
		// The same messages give the goal another value.
		{"pick", `post("a live head", "a")`, 8, 0, "follows: c|(b) If node c crashes|follows: c→b"},
		{"pulse", `post("current", "d")`, 20, 3, "(b) If reading(number 0) is lost|reading(number 1), sent every 2 rounds|!number 2"},
		{"detector", `post("accuracy", "m", "w")`, 14, 7,
			"beat, every 2 rounds until round 13|not suspects(w)|(b) If beat is lost twice|lost in rounds 1 and 3|no longer suspects(w)"},
		// The crash stands for the message that it loses. Only the scheduler's timer is a timeout.
		{"builders", `post("the build passes", "s")`, 24, 10,
			"heartbeat, in rounds 4, 7 and 10|compiled|b1 crashes before sending artifact|timeout|owner: b1→b2|!lost"},
		// The first panel has the answer that prevents the timeout of the second.
		{"exchanger", `post("the mail is delivered", "box")`, 14, 4, "ok|removes spooled|(b) If exchanger mx1 crashes"},
		{"edge", `post("the page is rendered", "br")`, 16, 6, "Rounds 1–2 as in (a)|goes down|forgets pending(br)|restarts"},
	} {
		outcome := postOutcome(t, c.spec, c.goal, c.eot, c.eff)
		checkOutcome(t, outcome)
		checkFits(t, c.spec, outcome.Lineage)
		checkText(t, visibleText(figure.Figure{Scene: outcome.Lineage}), c.texts)
	}
}

// Both runs store owes in round 1, although only the second reads it. One panel alone must not suggest otherwise.
func TestCommonStateIsInBothPanels(t *testing.T) {
	outcome := postOutcome(t, "meter", `post("m")`, 12, 3)
	checkOutcome(t, outcome)
	if text := visibleText(figure.Figure{Scene: outcome.Lineage}); strings.Count(text, "owes") != 2 {
		t.Errorf("want owes in both panels:\n%s", text)
	}
}

// The first route does not need the alert of the standby. If its panel has that, it needs the report too.
func TestCommonStateHasItsMessage(t *testing.T) {
	first := drawnOutcome(t, "pager", `paged("ph", "db")`, 8).Story.Panels()[0]
	isAlert := func(s *story.Step) bool { return s.IsChange() && s.Node == "m2" }
	isReport := func(s *story.Step) bool { return s.To == "m2" }
	if !slices.ContainsFunc(first.Visible, isAlert) || !slices.ContainsFunc(first.Visible, isReport) {
		t.Error("the first panel lacks the alert of m2, or its report")
	}
}

func TestUndeterminedRoutesHaveARecoveryOfEachKind(t *testing.T) {
	told := postOutcome(t, "meter_faults", `post("m")`, 14, 4).Story
	checkText(t, visibleText(figure.Lineage(told, column)), "is lost|!is delayed")
	told.Outcome.Search.Complete = false
	if err := told.Split(t.Context()); err != nil {
		t.Fatal(err)
	}
	checkText(t, visibleText(figure.Lineage(told, column)), "is lost|is delayed|If bank goes down and restarts|Other routes were not determined")
}

func TestPanelsThatDoNotFitAreNamed(t *testing.T) {
	told, short := postOutcome(t, "fallback", `post("r")`, 14, 3).Story, column
	short.Height = 50 * millimetre
	checkText(t, visibleText(figure.Lineage(told, short)), "(a) Without faults|!(b)|1 run not shown: if lookup is lost")
}

// The playground explains a tuple in the first run, so no other panel may offer one.
func TestOnlyTheFirstPanelNamesTuples(t *testing.T) {
	var named []string
	for _, it := range postOutcome(t, "fallback", `post("r")`, 14, 3).Lineage.Items {
		for _, a := range it.Data {
			if a.Name == "label" {
				named = append(named, a.Value)
			}
		}
	}
	checkText(t, strings.Join(named, " "), `mode("r", "shown")@4|lookup("cache", "r")@2|!fetch|!direct`)
}

func TestFalsePanelsAreRejected(t *testing.T) {
	remove := func(class string) func([]scene.Item) []scene.Item {
		return func(items []scene.Item) []scene.Item {
			return slices.DeleteFunc(items, func(it scene.Item) bool { return it.Class == class })
		}
	}
	postpone := func(name string) func([]scene.Item) []scene.Item {
		return func(items []scene.Item) []scene.Item {
			for _, it := range items {
				if i := slices.IndexFunc(it.Data, func(a scene.Attribute) bool { return a.Name == name }); i >= 0 {
					it.Data[i].Value += "0"
				}
			}
			return items
		}
	}
	for kind, edit := range map[string]func([]scene.Item) []scene.Item{
		"dropped message": remove("message"), "dropped fault": remove("message lost"), "unstable panel": remove("input"),
		"false arrow": postpone("sent"), "false step": postpone("time"), "false panel": postpone("faults"),
	} {
		outcome := postOutcome(t, "fallback", `post("r")`, 14, 3)
		outcome.Lineage.Items = edit(outcome.Lineage.Items)
		problems := outcome.Check(t.Context(), nil)
		if !slices.ContainsFunc(problems, func(p causes.Problem) bool { return p.Kind == kind }) {
			t.Errorf("no %s among %v", kind, problems)
		}
	}
}

func TestNoEdgeLeavesALostMessage(t *testing.T) {
	lineage := bundledOutcome(t, "delivery/retry", `log("b", "hello")@4`, "omit=a:b:1").Lineage
	lost := boxWith(t, lineage, "lost")
	for _, it := range lineage.Items {
		if it.Edge != nil && it.Edge.To == lost.Node.ID && it.Class != "edge state" {
			t.Errorf("an %s leaves the box %q", it.Class, lost.Node.Label)
		}
	}
}

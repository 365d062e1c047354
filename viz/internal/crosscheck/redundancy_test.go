package crosscheck

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

// drawnOutcome returns the outcome of a failure-free run of a small spec, with its lineage.
func drawnOutcome(t *testing.T, spec, goal string, eot int, define ...string) causes.Outcome {
	t.Helper()
	program := must(molly.Sources{Define: define}.Load(t.Context(), "testdata/small/"+spec+".ded"))
	q := must(program.Question(molly.Options{EOT: &eot, EFF: &eot}))
	x := must(q.Run(t.Context(), nil))
	outcome := must(causes.Reach(t.Context(), x.Run, must(q.Goal(goal)).Matches(x.Run)[0]))
	if err := outcome.Draw(t.Context(), x, 0); err != nil {
		t.Fatal(err)
	}
	return outcome
}

func TestGroupThatIsNeededWholeHasOneLabel(t *testing.T) {
	text := visibleText(figure.Figure{Scene: drawnOutcome(t, "unanimous", `passed("c")`, 5).Lineage})
	if strings.Count(text, "vote → c") != 2 || strings.Count(text, "all 3") != 1 {
		t.Errorf("want two boxes of votes, and one label:\n%s", text)
	}
}

// A lineage shows why its goal tolerates faults, and marks what it leaves out.
func TestLineagesShowRedundancy(t *testing.T) {
	cases := []struct {
		spec, goal, define string
		eot                int
		has, lacks         string
	}{
		{"backup", `post("x", 1)`, "Wait=1", 8,
			"(b) If primary p crashes|any 1 of 2|" +
				"No cut: the goal holds whenever", "redundant"},
		{"backup", `post("x", 1)`, "Wait=0", 8, "Smallest cut while the invariant requires the goal|crash of p @3", "No cut"},
		{"backup", `acked("c", "x", 1)`, "Wait=1 role backup=b1..b9", 5,
			"→ p any 1 of 9|b8, b9 any 1 of 9", "not measured"},
		{"two_learners", `informed("c")`, "", 5,
			"accepted → l1 any 2 of 3|accepted → l2 any 2 of 3", "redundant"},
		{"two_terms", `committed("new", 2, 1, "x")`, "", 24,
			"flushed(term 2, K=1) → new any 2 of 3|@1–10 earlier steps, folded: 21 messages|" +
				"new @14 » stands(term 2)", "→ old"},
		{"read_write", `result("r", 1)`, "W=4 R=4 role server=s1..s7", 6,
			"→ r any 4 of 7|get → s1, s2, s3, s4, s5, s6, s7 any 4 of 7|→ w any 4 of 7", "not measured"},
		{"heartbeat", `finished("w")`, "", 8, "Also needed, not drawn: some messages of beat", "redundant"},
	}
	for _, c := range volume.Sample(3, cases) {
		outcome := drawnOutcome(t, c.spec, c.goal, c.eot, definitions(c.define)...)
		short := column
		short.Height = 110 * millimetre
		outcome.Lineage = figure.Lineage(outcome.Story, short).Scene
		for _, p := range outcome.Check(t.Context(), nil) {
			t.Errorf("%s: %s: %s", c.spec, p.Kind, p.Detail)
		}
		text := visibleText(figure.Figure{Scene: outcome.Lineage})
		for want := range strings.SplitSeq(c.has, "|") {
			if !strings.Contains(text, want) {
				t.Errorf("the lineage of %s lacks %q:\n%s", c.spec, want, text)
			}
		}
		if strings.Contains(text, c.lacks) || outcome.Lineage.H > 110*millimetre {
			t.Errorf("the lineage of %s has %q, or is too tall with %.0f mm:\n%s",
				c.spec, c.lacks, outcome.Lineage.H/millimetre, text)
		}
	}
}

func TestLabelsHoldInTheWholeSpec(t *testing.T) {
	for _, c := range []struct {
		spec, goal string
		eot        int
		has        string
	}{
		// After three lost reservations, the inquiry of another route makes the hotel refuse.
		{"booking", `confirmed("airline")`, 18, "reserve → airline, hotel both, any of 3 attempts"},
		{"median", `opened("v")`, 3, "report(V=70) → c any 2 of 3|report(V=75) → c any 2 of 3"},
	} {
		outcome := drawnOutcome(t, c.spec, c.goal, c.eot)
		for _, p := range outcome.CheckLabels(t.Context()) {
			t.Errorf("%s: %s: %s", c.spec, p.Kind, p.Detail)
		}
		outcome.Story.Outcome.Panels = nil // a graph has the attempts of each message
		text := visibleText(figure.Lineage(outcome.Story, column))
		for want := range strings.SplitSeq(c.has, "|") {
			if !strings.Contains(text, want) {
				t.Errorf("the lineage of %s lacks %q:\n%s", c.spec, want, text)
			}
		}
	}
}

func TestCutStatesWhatItKeeps(t *testing.T) {
	q := must(must(molly.Load(t.Context(), "starter/outbox")).Question(molly.Options{}))
	for faults, want := range map[string]string{
		`input=place("shop",1)@1`:                     "inputs and choices are fixed as in this run",
		`input=place("shop",1)@1 omit=shop:billing:2`: "in addition to this run’s loss shop→billing @2",
	} {
		q, scenario, err := q.Replay(strings.Fields(faults)...)
		if err != nil {
			t.Fatal(err)
		}
		run := must(q.Run(t.Context(), scenario)).Run
		told := must(causes.Reach(t.Context(), run, must(q.Goal(`invoices(_, 1)@5`)).Matches(run)[0])).Story
		if text := visibleText(figure.Lineage(told, column)); !strings.Contains(text, want) {
			t.Errorf("the lineage under %s lacks %q:\n%s", faults, want, text)
		}
	}
}

// definitions splits constants and a last role, such as "W=4 role server=s1..s7".
func definitions(text string) []string {
	constants, role, hasRole := strings.Cut(text, " role ")
	if !hasRole {
		return strings.Fields(constants)
	}
	return append(strings.Fields(constants), dedalus.RolePrefix+role)
}

func TestUnmeasuredRedundancyIsStated(t *testing.T) {
	told := drawnOutcome(t, "two_learners", `informed("c")`, 5).Story
	i := slices.IndexFunc(told.Steps, (*story.Step).Travels)
	told.Outcome.Unmeasured = told.Steps[i : i+1]
	text := visibleText(figure.Lineage(told, column))
	if !strings.Contains(text, "not measured for some messages of accept") {
		t.Errorf("the lineage has no line for the unmeasured messages:\n%s", text)
	}
}

func TestFalseLineagesAreRejected(t *testing.T) {
	editItems := func(edit func(*scene.Item)) func(*causes.Outcome) {
		return func(o *causes.Outcome) {
			for i := range o.Lineage.Items {
				edit(&o.Lineage.Items[i])
			}
		}
	}
	withoutRow := func(relation string) func(*causes.Outcome) {
		return editItems(func(it *scene.Item) {
			if it.Node != nil {
				it.Node.Label = strings.ReplaceAll(it.Node.Label, relation, "other")
			}
		})
	}
	redrawn := func(from, to string) func(*causes.Outcome) {
		return editItems(func(it *scene.Item) { it.Class = strings.Replace(it.Class, from, to, 1) })
	}
	for _, c := range []struct {
		spec, goal, kind string
		edit             func(*causes.Outcome)
	}{
		{"two_learners", `informed("c")`, "silent omission", withoutRow("accepted")},
		{"two_learners", `informed("c")`, "reply without request", withoutRow("accept ")},
		{"two_learners", `informed("c")`, "false edge", redrawn("edge message", "edge state")},
		{"two_learners", `informed("c")`, "false edge", redrawn("edge state", "edge message")},
		{"heartbeat", `finished("w")`, "silent omission", redrawn("indirect", "other")},
		{"backup", `post("x", 1)`, "false purpose", func(o *causes.Outcome) {
			route := o.Story.Outcome.Routes[0]
			route.Story, route.Found.Needed = o.Story, true
		}},
	} {
		outcome := drawnOutcome(t, c.spec, c.goal, 8)
		c.edit(&outcome)
		problems := outcome.Check(t.Context(), nil)
		if !slices.ContainsFunc(problems, func(p causes.Problem) bool { return p.Kind == c.kind }) {
			t.Errorf("%s: no %s among %v", c.spec, c.kind, problems)
		}
	}
}

// A later panel omits the rounds that it shares with the first.
func TestSharedPrefixIsOmitted(t *testing.T) {
	tier.Slow(t, "measures two long routes")
	outcome := drawnOutcome(t, "standby", `replied("c")`, 18)
	checkOutcome(t, outcome)
	checkText(t, visibleText(figure.Figure{Scene: outcome.Lineage}), "(b) If leader l1 crashes|Rounds 1–5 as in (a)|Resent if lost: ")
}

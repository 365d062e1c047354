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

func boxWith(t *testing.T, s *scene.Scene, text string) scene.Item {
	t.Helper()
	i := slices.IndexFunc(s.Items, func(it scene.Item) bool {
		return it.Node != nil && strings.Contains(strings.ReplaceAll(it.Node.Label, "\u00a0", " "), text)
	})
	if i < 0 {
		t.Fatalf("no box has %q:\n%s", text, visibleText(figure.Figure{Scene: s}))
	}
	return s.Items[i]
}

func checkOutcome(t *testing.T, outcome causes.Outcome) {
	t.Helper()
	for _, p := range outcome.Check(t.Context(), nil) {
		t.Errorf("%s: %s", p.Kind, p.Detail)
	}
}

// The renewals of a lease are folded before anything else, but a new epoch is no repetition.
func TestRepetitionsAreFoldedFirst(t *testing.T) {
	outcome := drawnOutcome(t, "renewals", `served("w")`, 20)
	checkOutcome(t, outcome)
	text := visibleText(figure.Figure{Scene: outcome.Lineage})
	if strings.Contains(text, "folded") || outcome.Lineage.H > 200*millimetre {
		t.Errorf("the lineage folds a first occurrence, or is too tall:\n%s", text)
	}
	for _, want := range []string{"grant(epoch 1", "grant(epoch 2", "again: repeated"} {
		if strings.Count(text, want) != 1 {
			t.Errorf("want %q once:\n%s", want, text)
		}
	}
	// Each message has a box in its round, or a row of its epoch names that round.
	tall := column
	tall.Height = 2000 * millimetre
	whole := visibleText(figure.Lineage(outcome.Story, tall))
	messages := slices.DeleteFunc(slices.Clone(outcome.Story.Steps), func(s *story.Step) bool { return !s.Travels() })
	if strings.Contains(whole, "again") || strings.Count(whole, " → ") != len(messages) {
		t.Errorf("with enough height, want a row for each of %d messages:\n%s", len(messages), whole)
	}
	for first, again := range map[string]string{"grant(epoch 1": "again @4, 6, 8", "grant(epoch 2": "again @12, 14, 16"} {
		if label := strings.ReplaceAll(boxWith(t, outcome.Lineage, first).Node.Label, "\u00a0", " "); !strings.Contains(label, again) {
			t.Errorf("want %q in:\n%s", again, label)
		}
	}
}

func TestMissingRepetitionIsRejected(t *testing.T) {
	outcome := drawnOutcome(t, "renewals", `served("w")`, 20)
	for _, it := range outcome.Lineage.Items {
		if it.Node != nil {
			it.Node.Label = strings.ReplaceAll(it.Node.Label, "again", "other")
		}
	}
	isOmission := func(p causes.Problem) bool { return p.Kind == "silent omission" }
	if problems := outcome.Check(t.Context(), nil); !slices.ContainsFunc(problems, isOmission) {
		t.Errorf("no silent omission among %v", problems)
	}
}

func bundledOutcome(t *testing.T, spec, goal string, faults ...string) causes.Outcome {
	t.Helper()
	q, scenario, err := must(must(molly.Load(t.Context(), spec)).Question(molly.Options{})).Replay(faults...)
	if err != nil {
		t.Fatal(err)
	}
	x := must(q.Run(t.Context(), scenario))
	outcome := must(causes.Reach(t.Context(), x.Run, must(q.Goal(goal)).Matches(x.Run)[0]))
	if err := outcome.Draw(t.Context(), x, 0); err != nil {
		t.Fatal(err)
	}
	return outcome
}

func TestAllToAllRoundIsOneRow(t *testing.T) {
	outcome := bundledOutcome(t, "agreement/pbft", `decided("a", "x")`)
	checkOutcome(t, outcome)
	if text := visibleText(figure.Figure{Scene: outcome.Lineage}); strings.Count(text, "prepare(x) →") != 2 { // and preprepare
		t.Errorf("want one row for the prepares:\n%s", text)
	}
	box := boxWith(t, outcome.Lineage, "a, b, c @3")
	for _, want := range []string{"prepare(x) → p, a, b, c", "to p: any 2 of 3", "to b, c: any 1 of 2\u00a0others"} {
		if !strings.Contains(box.Node.Label, want) {
			t.Errorf("want %q in:\n%s", want, box.Node.Label)
		}
	}
	for _, it := range outcome.Lineage.Items {
		if it.Node != nil { // only p sends the preprepare
			it.Node.Label = strings.Replace(it.Node.Label, "\np @1", "\np, a @1", 1)
		}
	}
	isFalse := func(p causes.Problem) bool { return p.Kind == "false message" }
	if problems := outcome.Check(t.Context(), nil); !slices.ContainsFunc(problems, isFalse) {
		t.Errorf("no false message among %v", problems)
	}
}

// A sender whose message is lost keeps its own rows, because the row of the round would be false of it.
func TestLossLeavesAnAllToAllRound(t *testing.T) {
	outcome := bundledOutcome(t, "agreement/pbft", `decided("a", "x")`, "omit=c:b:3")
	checkOutcome(t, outcome)
	if label := boxWith(t, outcome.Lineage, "a, b @3").Node.Label; !strings.Contains(label, "prepare(x) → p, a, b, c") {
		t.Errorf("the other senders do not share a row:\n%s", label)
	}
}

func TestFaultWithoutEffectIsAtItsRound(t *testing.T) {
	lineage := bundledOutcome(t, "starter/paxos", `chosen("p1", "x")`, `input=start("p1")@1`, "outage=a3@2..3").Lineage
	outage := boxWith(t, lineage, "goes down").Node.Box
	if later := boxWith(t, lineage, "p1 @3").Node.Box; outage.Y0 < later.Y1 {
		t.Errorf("the outage in round 2 is at %.0f, above a step of round 3 at %.0f", outage.Y0, later.Y1)
	}
}

// A caption takes lines from the footer, but loses none, and leaves the faults that defeat the goal.
func TestCaptionAndFooterHaveEverySentence(t *testing.T) {
	prose := func(s *scene.Scene) (lines []string) {
		for _, it := range s.Items {
			if it.Class == "violation" { // the panels and their goal end here
				lines = nil
			} else if it.Node == nil && it.Edge == nil && it.Class != "key" {
				lines = append(lines, it.Title)
			}
		}
		return lines
	}
	captioned := column
	captioned.Captioned = true
	for spec, stays := range map[string]string{"delivery/retry": "Smallest cut", "delivery/redun": ""} {
		told := bundledOutcome(t, spec, `log("b", "hello")@4`).Story
		whole, split := figure.Lineage(told, column), figure.Lineage(told, captioned)
		lines := prose(split.Scene)
		if kept := strings.Join(lines, "\n"); !strings.HasPrefix(kept, stays) || (stays == "") != (kept == "") {
			t.Errorf("the figure of %s keeps %q, want %q", spec, kept, stays)
		}
		for _, s := range split.Caption {
			lines = append(lines, s.Text)
		}
		if !slices.Equal(lines, prose(whole.Scene)) || whole.Caption != nil || split.Caption == nil {
			t.Errorf("%s:\n got %q\nwant %q", spec, lines, prose(whole.Scene))
		}
	}
}

package crosscheck

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/eval"
	"molly/internal/dev/causes"
	"molly/internal/dev/volume"
	"molly/internal/explain/routes"
	"molly/internal/explain/story"
	"molly/internal/explain/support"
	"molly/internal/explain/wording"
	"molly/verify"
	"molly/viz/internal/figure"
)

// The figures of a good outcome fit a column and have every phase of their protocol.
func TestGoodOutcomes(t *testing.T) {
	cases := []struct{ spec, inputs, goal, phases string }{
		{"starter/paxos", `start("p1")@1`, `chosen("p1", "x")`, "prepare promise accept"},
		{"starter/2pc", "", `state("p1", "committed")`, "prepare yes outcome"},
		{"starter/cache", `write("db")@1 get("c")@1`, `entry(_, 1)@4`, "read fill"},
		{"starter/job-queue", `submit("broker",1)@1`, `done(_, 1)@5`, "poll grant done"},
		{"starter/outbox", `place("shop",1)@1`, `post(_, _)`, "event"},
		{"starter/saga", "", `outcome(_, "completed")`, "run done"},
		{"starter/table-commit", `append("w1")@1`, `head(_, "w1")`, "load loaded put stored swap"},
		{"agreement/raft", `timeout("a")@1 command("a","x")@3`, `committed("a", 1, 1, "x", 1)`, "request_vote vote append appended"},
		{"replication/kafka-fixed", "", `acked(_, _)`, "write heartbeat insync copy holds done"},
	}
	for _, c := range volume.Sample(5, cases) {
		var inputs []string
		for input := range strings.FieldsSeq(c.inputs) {
			inputs = append(inputs, "input="+input)
		}
		q, scenario, err := must(must(molly.Load(t.Context(), c.spec)).Question(molly.Options{})).Replay(inputs...)
		if err != nil {
			t.Fatal(err)
		}
		run := must(q.Run(t.Context(), scenario)).Run
		outcome := must(causes.Reach(t.Context(), run, must(q.Goal(c.goal)).Matches(run)[0]))
		if err := outcome.Draw(t.Context(), must(q.Run(t.Context(), scenario)), 0); err != nil {
			t.Fatal(err)
		}
		for _, p := range outcome.Check(t.Context(), nil) {
			t.Errorf("%s: %s: %s", c.spec, p.Kind, p.Detail)
		}
		for _, f := range []figure.Figure{figure.Lineage(outcome.Story, column), figure.Chart(outcome.Story, column)} {
			checkFits(t, c.spec, f.Scene)
			t.Logf("%s: %.0f mm", c.spec, f.H/millimetre)
			tallest := 110.0
			if !strings.HasPrefix(c.spec, "starter/") {
				tallest = 200
			}
			if f.H > tallest*millimetre+1 || strings.Contains(visibleText(f), "folded") {
				t.Errorf("%s is taller than %.0f mm, or folded", c.spec, tallest)
			}
			for phase := range strings.FieldsSeq(c.phases) {
				sends := func(s *story.Step) bool {
					return s.Kind == story.Message && q.Datalog().SourceName(s.Tuple.Relation) == phase
				}
				if !slices.ContainsFunc(f.Steps, sends) {
					t.Errorf("%s lacks %s", c.spec, phase)
				}
			}
		}
	}
}

// The sender retries forever, so the cut only postpones the goal, and the figure must name its round.
func TestCutNamesItsDeadline(t *testing.T) {
	q := must(must(molly.Load(t.Context(), "testdata/small/retry_claim.ded")).Question(molly.Options{}))
	run := must(q.Run(t.Context(), nil)).Run
	for goal, want := range map[string]string{
		`got("b")@3`:     "in round 3|loss a→b @1; this only delays the goal until round 4",
		`got("b")@4`:     "in round 4|loss a→b @1, loss a→b @2; this only delays the goal until round 5",
		`sometimes(_)@3`: "by round 4|loss a→b @1, loss a→b @2; this only delays the goal until round 5",
	} {
		words := wording.Labeler{Story: must(causes.Reach(t.Context(), run, must(q.Goal(goal)).Matches(run)[0])).Story}
		round, cut, _ := strings.Cut(want, "|")
		want = round + "\nSmallest cut (goal " + round + "): " + cut
		if got := strings.ReplaceAll(words.Violation()+"\n"+words.Cut(), "\u00a0", " "); !strings.HasSuffix(got, want) {
			t.Errorf("%s:\n got %s\nwant %s", goal, got, want)
		}
	}
}

// A lineage draws the routes on which its labels rely, and tells the five broadcasts apart.
func TestRoutes(t *testing.T) {
	cases := []struct {
		spec, goal string
		routes     int
		texts      string
	}{
		{"delivery/simple", `log("b", "hello")@4`, 0, "Smallest cut (goal in round 4): loss a→b @1"},
		{"delivery/retry", `log("b", "hello")@4`, 0, "Smallest cut while the invariant requires the goal|crash of a @2"},
		{"delivery/classic", `log("b", "hello")@4`, 1, "(a) Without faults|(b) If copy from a to b is lost"},
		{"delivery/redun", `log("b", "hello")@4`, 1, "any of 2 attempts|No cut: the goal holds whenever"},
		{"commit/2pc-ctp", `decided("a", "commit")`, 0, "decision(commit)"},
		{"commit/3pc", `decided("a", "commit")`, 1, "(b) If C crashes"},
	}
	for _, c := range volume.Sample(2, cases) {
		q := must(must(molly.Load(t.Context(), c.spec)).Question(molly.Options{}))
		run := must(q.Run(t.Context(), nil)).Run
		outcome := must(causes.Reach(t.Context(), run, must(q.Goal(c.goal)).Matches(run)[0]))
		for _, p := range outcome.Check(t.Context(), nil) {
			t.Errorf("%s: %s: %s", c.spec, p.Kind, p.Detail)
		}
		if got := len(outcome.Story.Outcome.Routes); got != c.routes {
			t.Errorf("%s has %d other routes, want %d", c.spec, got, c.routes)
		}
		counts := strings.Contains(visibleText(figure.Chart(outcome.Story, column)), "other route")
		if err := outcome.Story.Split(t.Context()); err != nil {
			t.Fatal(err)
		}
		lineage := figure.Lineage(outcome.Story, column)
		checkFits(t, c.spec, lineage.Scene)
		for want := range strings.SplitSeq(c.texts, "|") {
			if !strings.Contains(visibleText(lineage), want) {
				t.Errorf("the lineage of %s lacks %q:\n%s", c.spec, want, visibleText(lineage))
			}
		}
		if counts != (c.routes > 0) {
			t.Errorf("the chart of %s counts other routes: %v", c.spec, counts)
		}
	}
}

func visibleText(f figure.Figure) string {
	return strings.ReplaceAll(strings.Join(texts(f.Scene), " "), "\u00a0", " ")
}

// If a limit ends the search, the figure keeps the run's own route and makes no claim about others.
func TestUndeterminedRoutesAreStated(t *testing.T) {
	q := must(must(molly.Load(t.Context(), "delivery/classic")).Question(molly.Options{}))
	run := must(q.Run(t.Context(), nil)).Run
	told := must(causes.Reach(t.Context(), run, must(q.Goal(`log("b", "hello")@4`)).Matches(run)[0])).Story
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	found := must(routes.Find(ended, told.Outcome.Search.Problem))
	if found.Complete || len(found.Routes) != 1 {
		t.Fatalf("the ended search has %d routes, and Complete is %v", len(found.Routes), found.Complete)
	}
	told.Outcome.Search, told.Outcome.Routes = found, nil
	if text := visibleText(figure.Lineage(told, column)); !strings.Contains(text, "Other routes were not determined") {
		t.Errorf("the lineage does not state its limit:\n%s", text)
	}
}

// A route that a concrete run contradicts is a bug in Molly, and must not look like a limit.
func TestUnconfirmedRouteIsAnInternalError(t *testing.T) {
	q := must(must(molly.Load(t.Context(), "delivery/redun")).Question(molly.Options{}))
	run := must(q.Run(t.Context(), nil)).Run
	told := must(causes.Reach(t.Context(), run, must(q.Goal(`log("b", "hello")@4`)).Matches(run)[0])).Story
	problem := told.Outcome.Search.Problem
	if found := must(routes.Find(t.Context(), problem)); !found.Complete || len(found.Routes) < 2 {
		t.Fatalf("the search has %d routes, and Complete is %v", len(found.Routes), found.Complete)
	}
	// The symbolic evaluation precedes the first derivation, so it keeps the true goal.
	derive, unreached := problem.Derive, must(q.Goal(`log("b", "other")@4`)).Fact
	problem.Goal = slices.Clone(problem.Goal)
	problem.Derive = func(kinds *routes.Classifier, run *eval.Run, goal support.Goal) routes.Derivation {
		d := derive(kinds, run, goal)
		goal[0] = unreached
		return d
	}
	if _, err := routes.Find(t.Context(), problem); !errors.As(err, new(*verify.InternalError)) {
		t.Errorf("got the error %v, want an internal error", err)
	}
}

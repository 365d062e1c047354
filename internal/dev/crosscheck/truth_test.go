package crosscheck

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/runs"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/waiver"
	"molly/internal/explain/wording"
)

// These tests are about statements that would mislead a reader. Each also restores its false statement, which
// the checker must reject.

// truthCase is a spec of testdata/truth with its first counterexample, or with the given faults.
type truthCase struct {
	*causes.Explanation
	outlined *causes.Outlined
}

func newTruthCase(t *testing.T, name, bounds string, faults ...string) truthCase {
	t.Helper()
	text, err := os.ReadFile("testdata/truth/" + name + ".ded")
	if err != nil {
		t.Fatal(err)
	}
	q, v := verified(t, "// molly: "+bounds+"\n"+string(text), molly.Options{})
	scenario := v.Findings[0].Scenario
	if faults != nil {
		scenario = scenarioOf(t, q.Nodes, faults)
	}
	e, err := causes.Explain(t.Context(), q, scenario, 0, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	run, err := q.Run(t.Context(), scenario)
	if err != nil {
		t.Fatal(err)
	}
	o, err := causes.Outline(t.Context(), run, nil, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	if problems := slices.Concat(e.Check(t.Context()), o.Check(), causes.CheckWaits(t.Context(), e.Story)); problems != nil {
		t.Errorf("%s has the problems %v", name, problems)
	}
	return truthCase{e, o}
}

func scenarioOf(t *testing.T, nodes, faults []string) failure.Scenario {
	t.Helper()
	var list []failure.Fault
	for _, text := range faults {
		f, err := failure.ParseFault(text, nodes)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, f)
	}
	return failure.NewScenario(list...)
}

func (c truthCase) cause() string {
	page := &wording.Page{Width: math.MaxInt}
	wording.Cause(c.Story, "", page)
	return page.String()
}

func wantText(t *testing.T, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

func wantProblem(t *testing.T, problems []causes.Problem, kind string) {
	t.Helper()
	if !slices.ContainsFunc(problems, func(p causes.Problem) bool { return p.Kind == kind }) {
		t.Errorf("want the problem %q, got %v", kind, problems)
	}
}

func TestTruthOfATimeoutWithoutAnArrow(t *testing.T) {
	o := newTruthCase(t, "countdown", "eot=7 eff=7").outlined
	wantText(t, o.Text, "2 h left: 3; on grant from s", "6 h expired; has left(K=0)")
	o.Milestones[len(o.Milestones)-1].Messages = o.Story.Index.Messages
	wantProblem(t, o.Check(), "false trigger")
}

func TestTruthOfAnAnswerBeforeAWrite(t *testing.T) {
	o := newTruthCase(t, "stale_answer", "eot=4 eff=4").outlined
	wantText(t, o.Text, "from r (sent at 2, before the write)")
	o.Text = strings.ReplaceAll(o.Text, "sent", "")
	wantProblem(t, o.Check(), "undated message")
}

func TestTruthOfAReplyOnACondition(t *testing.T) {
	wantText(t, newTruthCase(t, "seat", "eot=8 eff=8").outlined.Text, "4 aud vacant; on unsold from desk")
}

func TestTruthOfAWriteBeforeAnOutage(t *testing.T) {
	c := newTruthCase(t, "volatile_log", "eot=5 eff=5", "outage=g@3..4")
	wantText(t, c.cause(), "restarts at time 4; forgets length(1) from time 2")
	wantText(t, c.outlined.Text, "2 g sends acked; on append", "goes down until 4; forgets length: 1 ")

	c.outlined.Milestones = slices.DeleteFunc(c.outlined.Milestones, func(m *outline.Milestone) bool {
		return m.Kind == outline.Junction
	})
	wantProblem(t, c.outlined.Check(), "missing request")

	for _, m := range c.Story.Moments {
		if i := slices.IndexFunc(m.Steps, c.Story.Index.Forgets); i >= 0 {
			write := m.Steps[i]
			old := &story.Step{Kind: story.Loss, Node: m.Node, Time: m.Time, Tuple: *write.Change().Old, Causes: write.Causes}
			m.Steps = append(m.Steps, old)
		}
	}
	wantProblem(t, c.Check(t.Context()), "two values of a key")
}

func TestTruthOfAWaitForACount(t *testing.T) {
	for _, faults := range [][]string{{"omit=s:r:1"}, {"omit=s:r:1", "omit=s:r:2"}} {
		c := newTruthCase(t, "count_wait", "eot=6 eff=3", faults...)
		wantText(t, c.cause(), "confirmed: a rerun that delivers chunk(")

		wait := c.Story.Waits[0]
		body := wait.Guard.Attempt.Rule.Body
		limit := body[slices.IndexFunc(body, func(l datalog.Literal) bool { return l.Op == datalog.Less })]
		story.EditDetail[story.RefusalDetail](wait).Wait.Lift = waiver.Lift{
			Premise: waiver.PremiseOf(limit), Nodes: []string{"s"}, Time: c.Story.Stuck.Start, Rounds: len(faults),
		}
		wait.Guard.Literal = slices.IndexFunc(body, waiver.PremiseOf(limit).Is)
		wantProblem(t, causes.CheckWaits(t.Context(), c.Story), "invented tuple")
	}
}

func TestTruthOfAWaitForARecovery(t *testing.T) {
	for _, loss := range []string{"omit=r:p:5", "omit=p:r:6"} {
		c := newTruthCase(t, "catch_up", "eot=10 eff=7", "outage=r@4..5", loss)
		wantText(t, c.cause(), "at end r cannot send fetch to p", "holds only when the node starts")

		wait := c.Story.Waits[0]
		wait.Guard.Tuple = runs.Pattern(t, c.Run, "write p 1", c.Run.EOT())
		story.EditDetail[story.RefusalDetail](wait).Wait.Message = runs.Pattern(t, c.Run, "append r 1", 3)
		wantProblem(t, causes.CheckWaits(t.Context(), c.Story), "wait for a past input")
	}
}

func TestTruthOfAPeriod(t *testing.T) {
	c := newTruthCase(t, "period", "eot=12 eff=12")
	wantText(t, c.cause(), "Timers: report at s every 17 rounds")
	wantProblem(t, causes.CheckPeriods(c.Story, strings.ReplaceAll(c.cause(), "17", "")), "missing period")
}

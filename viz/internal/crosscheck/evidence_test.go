package crosscheck

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/viz/internal/figure"
)

// explain replays a violation of a small model or a bundled spec, and checks its explanation.
func explain(t *testing.T, spec string, o molly.Options, faults string) *causes.Explanation {
	t.Helper()
	if !strings.Contains(spec, "/") {
		spec = "testdata/small/" + spec + ".ded"
	}
	q, scenario, err := must(must(molly.Load(t.Context(), spec)).Question(o)).Replay(strings.Fields(faults)...)
	if err != nil {
		t.Fatal(err)
	}
	e := must(causes.Explain(t.Context(), q, scenario, 0, waits.DefaultWork))
	for _, p := range e.Check(t.Context()) {
		t.Errorf("%s: %s: %s", spec, p.Kind, p.Detail)
	}
	return e
}

// checkText looks for some parts, separated by "|". Those that begin with "!" must not occur.
func checkText(t *testing.T, text, parts string) {
	t.Helper()
	for part := range strings.SplitSeq(parts, "|") {
		wanted, unwanted := strings.CutPrefix(part, "!")
		if strings.Contains(text, wanted) == unwanted {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
}

func TestLineageHasTheStateBehindAGuard(t *testing.T) {
	roster := explain(t, "roster", molly.Options{}, "omit=b:m:1")
	checkText(t, visibleText(figure.Lineage(roster.Story, column)), "roster: {p} lacks b, so no behind|no roster(b) → p")

	stale := explain(t, "purge", molly.Options{}, "omit=e1:reg:1")
	checkText(t, visibleText(figure.Lineage(stale.Story, column)), "no known(e1) → o|no purge → e1")

	kafka := explain(t, "replication/kafka-0.8", molly.Options{},
		"omit=b:z:1 omit=c:z:1 omit=u:a:1 omit=a:b:3 omit=a:c:3 crash=a@4")
	checkText(t, visibleText(figure.Lineage(kafka.Story, column)),
		"isr: {a,b,c} → {a}, so no lagging(x)|no insync({b,c}) → a|!leads")
	checkText(t, kafka.Cause.Text(), "sends insync({a,b,c})")
}

func TestCauseOmitsExchangesThatOnlyShareALink(t *testing.T) {
	e := explain(t, "signup", molly.Options{EOT: new(5), EFF: new(3)}, "omit=c:s:1")
	checkText(t, e.Cause.Text(), "sends payment to s (lost)|other steps omitted|!photo|!address")
}

// A livelock has the same reasons wherever its run ends.
func TestLivelockIsExplainedOverAPeriod(t *testing.T) {
	tier.Slow(t, "follows growing runs")
	for _, c := range []struct{ spec, faults, lineage string }{
		{"starved", "", "no idle: has newest|!needs acquire"},
		{"redeliver", "omit=w:d:3", "no receipt|has mark(J=1)"},
	} {
		var first []string
		for eot := 30; eot <= 36; eot++ {
			e := explain(t, c.spec, molly.Options{EOT: new(eot), EFF: new(5)}, c.faults)
			checkText(t, visibleText(figure.Lineage(e.Story, column)), c.lineage)
			var reasons []string
			for _, wait := range e.Story.Waits {
				reasons = append(reasons, fmt.Sprint(wait.Node, wait.Tuple.Relation, wait.Guard.Key()))
			}
			if first == nil {
				first = reasons
			}
			if reasons == nil || !slices.Equal(reasons, first) {
				t.Errorf("%s: the waits for EOT %d are %v, but those for 30 are %v", c.spec, eot, reasons, first)
			}
		}
	}
}

func TestWaitsNameWhatIsMissingForGood(t *testing.T) {
	t.Run("starved", func(t *testing.T) {
		tier.Slow(t, "takes over a second")
		short := explain(t, "starved", molly.Options{EOT: new(8), EFF: new(2)}, "")
		checkText(t, short.Cause.Text(), "because touched holds|!from c is missing")
	})
	t.Run("views", func(t *testing.T) {
		views := explain(t, "views", molly.Options{}, "")
		checkText(t, views.Cause.Text(), "count of tally is 2|banned(x) holds")
		chart := visibleText(figure.Chart(views.Story, column))
		checkText(t, chart, "no chosen|has banned|!waits not shown")
		if n := strings.Count(chart, ": needs") + strings.Count(chart, ": has"); n > 3 {
			t.Errorf("the chart ends with %d boxes: %s", n, chart)
		}
	})
}

func TestChartHasAGuardOncePerRound(t *testing.T) {
	e := explain(t, "quorum", molly.Options{EOT: new(3), EFF: new(2)}, "")
	if text := visibleText(figure.Chart(e.Story, column)); strings.Count(text, "no won: needs") != 1 {
		t.Errorf("want one box for the guard: %s", text)
	}
}

// A quorum of two elects the empty log, because the longer one is from an older view.
func TestShorteningKeepsTheEvidence(t *testing.T) {
	e := explain(t, "takeover", molly.Options{}, "")
	o := column
	o.Height = 1
	checkText(t, visibleText(figure.Lineage(e.Story, o)), "report(V=2, K=0)|report(V=1, K=5)")
	if names := e.Story.Omissible(); !slices.Equal(names, []string{"reports", "beats", "mode"}) {
		t.Errorf("a chart omits %v in this order", names)
	}
	checkText(t, visibleText(figure.Chart(e.Story, o)), "mode: electing|!reports(|!beats: 1|Some changes of")
}

func TestKeepLeavesRetransmissionsFolded(t *testing.T) {
	s := explain(t, "resend", molly.Options{}, "").Story
	s.Apply(story.Edit{Keep: []story.Selector{{Relation: "hello"}}})
	checkText(t, visibleText(figure.Chart(s, column)), "hello ×16")
	if n := strings.Count(visibleText(figure.Lineage(s, column)), "hello →"); n > 4 {
		t.Errorf("the lineage has %d of the 17 transmissions", n)
	}
}

func TestLineageOfAStuckRunHasItsFutileRetries(t *testing.T) {
	tier.Slow(t, "explains a long run")
	_, x := bugNamed("deaf_candidate").replay(t, "bug")
	checkText(t, visibleText(figure.Lineage(tell(t, x), column)), "has candidate")
}

// An agent that has voted cannot abort by itself, so asking the other agents does not help.
func TestLineageOfCooperativeTermination(t *testing.T) {
	tier.Slow(t, "tests many waits")
	e := explain(t, "commit/2pc-ctp", molly.Options{}, "crash=C@4")
	checkText(t, visibleText(figure.Lineage(e.Story, column)), "no decided(abort): has voted|ignores ask|crashes")
}

// This is figure 8 of the Raft paper. Server b only takes part in the quorums.
func TestFiguresOfRaftHaveQuorumsButNoStaleReplies(t *testing.T) {
	tier.Slow(t, "explains a long run of Raft")
	p := must(molly.Sources{Define: []string{"Bug=1"}}.Load(t.Context(), "../../../internal/runs/guided/testdata/raft.ded"))
	var inputs []molly.Fault
	for _, text := range []string{
		`input=a chooses timeout("a")@1`, `input=c chooses timeout("c")@4`,
		`input=a chooses request("a", "write", "x")@5`, `input=a chooses timeout("a")@8`,
		`input=c chooses request("c", "write", "x")@8`, `input=c chooses timeout("c")@16`,
	} {
		inputs = append(inputs, must(failure.ParseFault(text, nil)))
	}
	q := must(p.ChooseForRun(t.Context(), molly.Options{EOT: new(20), EFF: new(1)}, 0, inputs...))
	s := tell(t, must(q.Run(t.Context(), must(q.Spec.Inputs.FindAll(inputs)))))
	checkText(t, visibleText(figure.Chart(s, column)), "commit: 1|!ignores")
	checkText(t, visibleText(figure.Lineage(s, column)), "append_ok(3,1) → a|append_ok(term,index)|vote(term 4) → c|votes(4,a)")
	short := column
	short.Height = 100 * millimetre
	checkText(t, visibleText(figure.Lineage(s, short)), "vote(term 4) → c")
}

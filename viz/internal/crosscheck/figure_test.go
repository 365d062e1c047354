package crosscheck

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

// listing writes one line for each step, as in "b@3 vote(1) → a".
func listing(s *story.Story, steps []*story.Step) (lines []string) {
	for _, step := range steps {
		label := wording.Labeler{Story: s, Charted: true}.Line([]*story.Step{step})
		lines = append(lines, fmt.Sprintf("%s@%d %s", step.Node, step.Time, unnamed(label)))
	}
	return lines
}

var caption = regexp.MustCompile(`(\(|, |: )\w+[=\x{a0}]([^(→])`)

// unnamed removes the names of the values in a label, for the tests that are about the selection of steps.
func unnamed(label string) string {
	name, values, _ := strings.Cut(caption.ReplaceAllString(label, "$1$2"), "(")
	if values, rest, found := strings.Cut(values, ")"); found {
		return name + "(" + strings.ReplaceAll(values, ", ", ",") + ")" + rest
	}
	return name
}

func texts(s *scene.Scene) (list []string) {
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok {
				list = append(list, text.String)
			}
		}
	}
	return list
}

func TestChartsExplainAbsences(t *testing.T) {
	cases := map[string][]string{
		"cache":     {"redis@4 invalidate → cache", "cache@5 invalidate has no effect"},
		"cdc":       {"cdc@9 cursor: 1", "pg@11 ignores poll(1): needs wal(2,_)"},
		"rejoin":    {"c@3 accepted(1,1) → a late @6", "a@11 ignores refused(2,1): has progress(c, 2, 1, 2)"},
		"tcc":       {"stock@8 branch: tried", "tc@16 no order(cancel)\u00a0→\u00a0stock: has finished(stock)"},
		"ibft_lock": {"a@7 no decided(b): needs commit count ≥ 3, has 2"},
		"redlock":   {"y@3 forgets key(p,4)"},
		"kubelet":   {"api2@11 listed(1,k1,running) → k1", "etcd@4 event(2,k1,terminating) → api2 lost ×6"},
		"epaxos":    {"A@10 had(4,2,v2) → p4", "C@10 had(4,3,v1) → p4"},
	}
	for _, name := range volume.Sample(3, slices.Sorted(maps.Keys(cases))) {
		_, x := bugNamed(name).replay(t, "bug")
		s := tell(t, x)
		lines := listing(s, figure.Chart(s, column).Steps)
		for _, want := range cases[name] {
			if !slices.Contains(lines, want) {
				t.Errorf("%s lacks %q:\n%s", name, want, strings.Join(lines, "\n"))
			}
		}
	}
}

func TestDecidingSteps(t *testing.T) {
	cases := map[string]string{
		"cache":  "cache@6 [slot: empty→full, value\u00a00→1] []",
		"cdc":    "cdc@9 [cursor: 1] [cursor: 0]",
		"epaxos": "C@10 [had(B=4, D=3, v1) → p4] [had(B=4, D=1, v1) → p4]",
		"tcc":    "stock@6 [] [branch: none→suspended]",
	}
	for _, name := range volume.Sample(3, slices.Sorted(maps.Keys(cases))) {
		_, x := bugNamed(name).replay(t, "bug")
		_, fixed := bugNamed(name).replay(t, "fixed")
		s := tell(t, x)
		if !s.Against(t.Context(), fixed.Run) {
			t.Fatalf("%s has no deciding step", name)
		}
		d := s.Decision
		got := fmt.Sprintf("%s@%d %v %v", d.Node, d.Time, wording.Labeler{Story: s}.Lines(d.Bug), wording.Labeler{Story: d.Fixed}.Lines(d.Fix))
		if want := cases[name]; got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
		checkFits(t, name, figure.BesideFix(s, column, figure.Chart))
		checkFits(t, name, figure.Lineage(s, column).Scene)
	}
}

// If the fix does nothing in the deciding step, its guard is shown, unless that reads other state.
func TestGuardOfFix(t *testing.T) {
	for name, want := range map[string]string{"stale_isr": "the fix: no isr(b): needs", "ibft_quorum": "the fix skips this"} {
		_, x := bugNamed(name).replay(t, "bug")
		_, fixed := bugNamed(name).replay(t, "fixed")
		s := tell(t, x)
		s.Against(t.Context(), fixed.Run)
		if got := (wording.Labeler{Story: s}).Instead(); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
}

func TestEdits(t *testing.T) {
	_, x := bugNamed("epaxos").replay(t, "bug")
	s := tell(t, x)
	selector := func(text string) []story.Selector { return []story.Selector{must(story.ParseSelector(text))} }
	s.Apply(story.Edit{Mark: selector("C:had@10"), Hide: selector("yes@2..6"), Keep: selector("C:vote@4")})
	o := column
	o.Number = true
	chart := figure.Chart(s, o)
	lines := listing(s, chart.Steps)
	if !slices.Contains(lines, "C@4 vote(1,v1) → p1") || slices.Contains(lines, "A@2 yes(1) → p1") ||
		!slices.Contains(lines, "A@10 yes(4) → p4") {
		t.Errorf("the edits are not applied:\n%s", strings.Join(lines, "\n"))
	}
	for _, f := range []figure.Figure{chart, figure.Lineage(s, o)} {
		checkFits(t, "the edited figure", f.Scene)
		all := texts(f.Scene)
		if i := slices.IndexFunc(all, func(text string) bool { return strings.HasPrefix(unnamed(text), "had(4,3,v1)") }); i < 1 || all[i-1] != "1" {
			t.Errorf("the marked step has no number: %q", all)
		}
	}
}

// Each of these programs once had a false statement in its figure.
func TestSmallCases(t *testing.T) {
	for name, want := range map[string]string{
		"1-unchanged-state":    "b@3 tick; b@3 bad; Violation “old term” in round 3: bad at b",
		"2-decisive-loss":      "a@1 put; a@1 acked; a@2 crashes; a@2 mark(2) → b lost; a@2 beat → b lost; b@5 led; b@6 cut; Violation “lost” in round 6: led at b, cut at b",
		"3-wrong-lost-message": "a@1 append(1) → b lost ×3; a@1 append(2) → b lost ×3; a@4 append(1) ×2 → b",
		"4-fold":               "b@2 pong(1) → c; c@3 ping(3) … ×9 → b; b@4 job: 3 … ×9; b@4 pong(3) … ×9 → c; c@21 ping(21) → b",
		"5-delete-round":       "a@1 ask; a@1 promised: 2; a@3 wipe; a@3 promised: 0; a@5 old; a@5 takes; Violation “breaks promise” in round 5: takes at a",
		"6-queued-message":     "a@1 go; a@1 req(1) → b; a@1 req(2) → b; b@2 done(1); b@3 handles req(2); b@3 done(2); Violation “both” in round 4: done(K=1) at b, done(K=2) at b",
		"7-keep-twice":         "a@1 go; a@1 update(a) → b; b@2 owner: a; Violation of “mine”: no owner(b) at b",
		"8-fold-nodes":         "a@21 heartbeat_request(6) → b; b@22 highest_seen(6)",
		"override":             "b@3 drop; b@3 keeps holds: insert overrides delete",
		"fifo_wait":            "a@1 beat → b late @5; a@3 beat, sent every 2 rounds → b late @5",
		"clock_as_state":       "a@2 go; a@2 until(3); Violation “set” in round 3: until(3) at a",
		"count_cause":          "api@2 kill(2); api@2 −pod(2); Violation of “two pods”: needs pod count = 2, has 1",
		"crash_guard":          "crashes",
	} {
		q := must(must(molly.Load(t.Context(), "testdata/small/"+name+".ded")).Question(molly.Options{}))
		verdict := must(q.Verify(t.Context(), molly.Search{}))
		s := tell(t, must(q.Run(t.Context(), verdict.Findings[0].Scenario)))
		lines := append(listing(s, figure.Chart(s, column).Steps), wording.Labeler{Story: s}.Violation())
		if got := strings.ReplaceAll(strings.Join(lines, "; "), "\u00a0", " "); !strings.Contains(got, want) {
			t.Errorf("%s:\n got %s\nwant %s", name, got, want)
		}
	}
}

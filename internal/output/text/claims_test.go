package text_test

import (
	"strings"
	"testing"

	"molly/failure"
	"molly/internal/output/text"
	"molly/verify"
)

func TestIncompleteSearchDoesNotClaimMinimality(t *testing.T) {
	g := &golden{T: t}
	s := g.written(sendOnce, failure.Spec{EOT: 3, EFF: 2}, "a", "b")
	v, err := verify.Verify(t.Context(), s.Program, verify.Options{Spec: s.Spec, Nodes: s.Nodes})
	g.do(err)
	v.Complete = false
	g.do(text.Verdict(g, text.Style{}, s, text.Search{Verdict: v}, text.Explained{}))
	if !strings.Contains(g.String(), "fewer faults may exist") {
		t.Errorf("no warning in:\n%s", g.String())
	}
}

func TestListedNeverViolationIsNotAtEOT(t *testing.T) {
	g := &golden{T: t}
	s := g.written(`bad("a")@1; never(N) :- bad(N);`, failure.Spec{EOT: 3}, "a")
	g.verdict(s, verify.Options{All: true}, false)
	if !strings.Contains(g.String(), "Violated\n    never(\"a\") holds at time 1") {
		t.Errorf("no violation at time 1 in:\n%s", g.String())
	}
}

package text_test

import (
	"errors"
	"strings"
	"testing"

	"molly/failure"
	"molly/internal/output/text"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

const guardedCounter = `const Max = 2; n("a", 0)@1; n(N, K + 1)@next :- n(N, K), K < Max;
never("negative") :- n(_, K), K < 0; `

func TestARecoveryTimeWithoutAWitnessIsAnUpperBound(t *testing.T) {
	g := &golden{T: t}
	s := g.written(guardedCounter+`transient n;`, failure.Spec{EOT: 3}, "a")
	r := &prove.Result{Verdict: prove.Proved, Recovery: 3, Invariant: &prove.Invariant{}}
	g.do(text.Prove(g, text.Style{}, s, text.Proof{Result: r}))
	if got := g.String(); !strings.Contains(got, "upper bound") || strings.Contains(got, "least") {
		t.Errorf("the recovery time is not called an upper bound in:\n%s", got)
	}
}

func TestOnlyGrowthOfLemmasYieldsToGrowingCounter(t *testing.T) {
	growth, limit := obstacle.AbstractGrowth.Because(errors.New("of a limit")), obstacle.OrStated(nil, "of a limit")
	for _, why := range []*obstacle.Obstacle{growth, limit} {
		for _, growing := range [][]string{nil, {"n"}} {
			g := &golden{T: t}
			s := g.written(guardedCounter, failure.Spec{EOT: 3}, "a")
			r := &prove.Result{Verdict: prove.Unknown, Obstacle: obstacle.Set{Lemmas: why}, Growing: growing}
			g.do(text.Prove(g, text.Style{}, s, text.Proof{Result: r}))
			if strings.Contains(g.String(), "search for lemmas gave up") != (growing == nil || why == limit) {
				t.Errorf("%v, growing %q:\n%s", why, growing, g.String())
			}
		}
	}
}

func TestMinimizationIsAdvisedOnlyAfterCircuit(t *testing.T) {
	for _, latches := range []int{0, 5} {
		g := &golden{T: t}
		s := g.written(`bad("a")@1; never(N) :- bad(N);`, failure.Spec{EOT: 3}, "a")
		_, run := g.execute(s, nil)
		w := &prove.Witness{Spec: s.Spec, Violated: run.Violated}
		r := &prove.Result{Verdict: prove.Counterexample, Witness: w, Latches: latches}
		g.do(text.Prove(g, text.Style{}, s, text.Proof{Result: r, Unminimized: &verify.Finding{Judged: *run}}))
		if strings.Contains(g.String(), "To minimize it") != (latches > 0) {
			t.Errorf("%d latches:\n%s", latches, g.String())
		}
	}
}

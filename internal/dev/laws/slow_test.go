package laws

import (
	"math/rand/v2"
	"testing"

	"molly"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// This file tests the law that a slow run is not called stuck. Each program waits for about Length
// rounds by construction, so no search is needed to know the answer.

func TestLawSlowIsNotStuck(t *testing.T) {
	tier.Slow(t, "long searches")
	r := rand.New(rand.NewPCG(16, 0))
	delays := randprog.Delays
	for i := range volume.Tiered(2, len(delays), 10*len(delays)) {
		delay, livelock := delays[len(delays)-1-i%len(delays)], pick(r, randprog.Livelocks...)
		property := pick(r, `pre(N) :- peer(N); post(N) :- done(N);`, `waits(N) :- peer(N), notin done(N); transient waits;`)
		// The stuck twin of a long wait may get no answer, but that of a short one must.
		for _, stuck := range []bool{false, true} {
			side := pick(r, 3, 5, 12)
			if !stuck {
				side = pick(r, 40, volume.Of(50, 70), volume.Of(70, 316))
			}
			text := randprog.Slow(delay, livelock, property, side, stuck)
			byVerify, byRun := calledStuck(t, text)
			if byVerify != stuck || byRun != stuck {
				t.Errorf("stuck: %v, but verify reports %v and run %v\n%s", stuck, byVerify, byRun, text)
			}
		}
	}
}

// A deadline at the end of the same waits is a violation of safety, which no run may miss.
func TestLawPendingIsNoPass(t *testing.T) {
	tier.Slow(t, "long runs")
	r := rand.New(rand.NewPCG(16, 1))
	for _, delay := range randprog.Delays {
		for _, spared := range []bool{false, true} {
			side := pick(r, 3, 5, 12)
			if !spared {
				side = pick(r, 20, 40, volume.Of(50, 316))
			}
			text := randprog.Slow(delay, pick(r, randprog.Livelocks...), `never("late") :- done("a");`, side, spared)
			q := must(must(molly.Parse(mainFile, text)).ChooseForRun(t.Context(), molly.Options{}, 0))
			holds := len(must(q.Run(t.Context(), nil)).Violated) == 0 && q.Unfinished == nil
			if holds != spared {
				t.Errorf("holds: %v, want %v (%v)\n%s", holds, spared, q.Unfinished, text)
			}
		}
	}
}

func calledStuck(t *testing.T, text string) (byVerify, byRun bool) {
	p := must(molly.Parse(mainFile, text))
	how := molly.ChooseOptions{Effort: 1}
	verdict := must(p.Choose(t.Context(), molly.Options{}, how)).Choice.Verdict
	q := must(p.ChooseForRun(t.Context(), molly.Options{}, 0))
	violated := len(must(q.Run(t.Context(), nil)).Violated) > 0
	return verdict.Kind == verify.Counterexample, violated && q.Undecided == nil
}

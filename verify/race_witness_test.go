package verify

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// If IC3 reaches the search for witnesses first, the symbolic search waits, but only while IC3 runs.
func TestWitnessesGoToIC3(t *testing.T) {
	r := &race{ctx: t.Context()}
	r.inducing.Store(true)
	if r.givesWay() {
		t.Fatal("the symbolic search waits without patience, before IC3 has a proof")
	}
	r.claimWitnesses()
	if !r.givesWay() {
		t.Error("the symbolic search repeats the queries of IC3")
	}
	r.inducing.Store(false)
	if r.givesWay() {
		t.Error("the symbolic search waits although IC3 has ended without a verdict")
	}
}

// If the symbolic search gets there first, IC3 waits until that search or the whole race ends.
func TestWitnessesGoToSymbolicSearch(t *testing.T) {
	for name, end := range map[string]func(*race){
		"the symbolic search ends": func(r *race) { r.final.Store(true) },
		"the race is cancelled":    func(r *race) { r.stop() },
	} {
		synctest.Test(t, func(t *testing.T) {
			r := &race{patience: time.Hour}
			r.ctx, r.stop = context.WithCancel(t.Context())
			defer r.stop()
			r.inducing.Store(true)
			r.witnessing.Store(Symbolic)
			resumed := make(chan struct{}, 1)
			go func() {
				r.claimWitnesses()
				resumed <- struct{}{}
			}()
			time.Sleep(time.Minute)
			if len(resumed) > 0 {
				t.Fatal("IC3 repeats the queries of the symbolic search")
			}
			if r.givesWay() {
				t.Fatal("each strategy waits for the other")
			}
			end(r)
			time.Sleep(time.Minute)
			if len(resumed) == 0 {
				t.Errorf("IC3 still waits after %s", name)
			}
		})
	}
}

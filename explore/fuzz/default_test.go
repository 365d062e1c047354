package fuzz_test

import (
	"fmt"
	"slices"
	"testing"

	"molly/explore/fuzz"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/node"
)

func campaign(t testing.TB, s *node.System, plan fuzz.Plan, seed uint64, runs int) *fuzz.Result {
	t.Helper()
	c := fuzz.Campaign{System: s, Plan: plan, Seed: seed, Runs: runs, Until: 1}
	if runs == 0 {
		c.Runs, c.MinEvents = 1000, fuzz.DefaultMinEvents(s, plan)
	}
	r, err := c.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestDefaultPlan(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	more := slices.Concat(replicated[1:], heldOut, heldOutReplicated)
	for _, p := range slices.Concat(protocols, floods, replicated[:1], more[:volume.Of(0, len(more))]) {
		// These bugs need thousands of runs; the benchmark tracks them.
		easy := p.name != "paxos-subtle" && p.name != "volatile-promise" && p.name != "vr-state-transfer"
		if easy && len(campaign(t, p.system(true), fuzz.Default(), 1, 0).Violations) == 0 {
			t.Errorf("%s: the bug is not found", p.name)
		}
		r := campaign(t, p.system(false), fuzz.Default(), 1, volume.Of(100, 0))
		if !r.Passed() {
			t.Errorf("%s: the fixed version fails: %v %v", p.name, r.Violations, r.Inconclusive())
		}
		if work := r.Did[node.Deliver] + r.Did[node.Fire]; work < r.Events/3 {
			t.Errorf("%s: faults dominate the runs: %v", p.name, r.Did)
		}
	}
}

// BenchmarkDefaultPlan reports in how many of ten seeds a default campaign finds each bug, and the events
// executed per find. The baselines are swarm testing alone, the mix without guidance, the
// guided mix without bare quorums, and the default without heavy loss.
func BenchmarkDefaultPlan(b *testing.B) {
	quorum := fuzz.Default()
	quorum.Lossy = false
	guided := quorum
	guided.Quorum = false
	swarm, mix := guided, guided
	swarm.Mix, swarm.Guide, mix.Guide = false, 0, 0
	for _, p := range slices.Concat(protocols, floods, replicated, heldOut, heldOutReplicated) {
		measure := func(name string, plan fuzz.Plan) {
			b.Run(p.name+"/"+name, func(b *testing.B) {
				for b.Loop() {
					found, events := 0, 0
					for seed := range uint64(10) {
						r := campaign(b, p.system(true), plan, seed+1, 0)
						found, events = found+len(r.Violations), events+r.Events
					}
					b.ReportMetric(float64(found), "seeds")
					b.ReportMetric(float64(events/max(1, found)), "events/find")
				}
			})
		}
		measure("swarm", swarm)
		measure("mix", mix)
		measure("guided", guided)
		measure("quorum", quorum)
		measure("default", fuzz.Default())
	}
}

// Guided runs depend on earlier runs, but not on workers or on where shards begin.
func TestGuidanceIsReproducible(t *testing.T) {
	system, plan := protocols[0].system(true), fuzz.Default()
	plan.Guide = 100
	c := fuzz.Campaign{System: system, Plan: plan, Seed: 3, Runs: 220}
	summary := func(r *fuzz.Result, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(r.Runs, r.Events, r.Did, r.Violations[0].Count, r.Violations[0].Run)
	}
	system.Jobs = 1
	want := summary(c.Run(t.Context()))
	system.Jobs = 5
	got := summary(c.Merge(func(yield func(*fuzz.Shard, error) bool) {
		for _, r := range [][2]int{{0, 70}, {70, 171}, {171, 220}} {
			_, shard, err := c.RunShard(t.Context(), r[0], r[1])
			if !yield(shard, err) {
				return
			}
		}
	}))
	c.Plan.Guide = 0
	if unguided := summary(c.Run(t.Context())); got != want || unguided == want {
		t.Errorf("one worker: %s\nshards:     %s\nunguided:   %s", want, got, unguided)
	}
}

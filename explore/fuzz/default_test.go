package fuzz_test

import (
	"testing"

	"molly/explore/fuzz"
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
	for _, p := range protocols {
		easy := p.name != "paxos-subtle" // that bug needs thousands of runs; the benchmark tracks it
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
// executed per find. The baseline has the same weights, fixed, and does not end idle runs.
func BenchmarkDefaultPlan(b *testing.B) {
	baseline := fuzz.Default()
	baseline.Swarm, baseline.Idle = false, 0
	for _, p := range protocols {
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
		measure("baseline", baseline)
		measure("default", fuzz.Default())
	}
}

package randprog

import (
	"math/big"
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// WideSpec returns a failure model with any kinds of link and node faults. It has at most limit
// scenarios, or slightly more if the program has many inputs.
func WideSpec(r *rand.Rand, p *datalog.Program, nodes []string, limit int64) failure.Spec {
	var best failure.Spec // the larger of two
	for drawn, tries := 0, 1; drawn < 2; tries++ {
		if tries%100 == 0 {
			limit *= 2
		}
		s := wideSpec(r, len(nodes))
		s.Inputs = p.Choices()
		if s.CheckNames(nodes) != nil || s.Scenarios(nodes).Cmp(big.NewInt(limit)) > 0 {
			continue
		}
		if drawn == 0 || s.Scenarios(nodes).Cmp(best.Scenarios(nodes)) > 0 {
			best = s
		}
		drawn++
	}
	return best
}

func wideSpec(r *rand.Rand, nodes int) failure.Spec {
	one := func(in int) bool { return r.IntN(in) == 0 }
	s := failure.Spec{EOT: 3 + r.IntN(4)}
	s.EFF = min(2+r.IntN(4), s.EOT)
	if one(16) {
		s.EFF = r.IntN(2)
	}
	network, crashes := !one(4), !one(3) // link faults and node faults
	if network {
		s.NoLoss = !one(3)
		if !one(4) {
			s.Delay = 1 + r.IntN(3)
		}
		s.Twice, s.FIFO = one(2), one(3)
	} else {
		s.NoLoss = !one(4)
	}
	if crashes {
		s.Crashes = min(1+r.IntN(6)/5, nodes)
		if !one(4) {
			s.Restarts = 1 + r.IntN(s.Crashes)
		}
	}
	if one(4) {
		s.MaxFaults = 1 + r.IntN(3)
	}
	if one(2) {
		s.Lossy = []failure.Links{"a->b", "b->a", "*->a", "a->*", "a->b,b->*"}[r.IntN(5)]
	}
	if one(4) {
		s.Crashable = []failure.NodeSet{"a", "b", "a,b"}[r.IntN(3)]
	}
	if one(4) {
		s.CrashUntil = 1 + r.IntN(4)
	}
	return s
}

// wideScenario is Scenario for failure models that are not classic.
func wideScenario(r *rand.Rand, spec failure.Spec, nodes []string) failure.Scenario {
	density := []float64{0, 0.1, 0.3, 0.5, 0.8, 1}[r.IntN(6)]
	all := spec.Faults(nodes)
	r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	var s failure.Scenario
	for _, f := range all {
		p := density
		if !f.Kind.OfLink() {
			p = 0.3
		}
		if r.Float64() >= p {
			continue
		}
		longer := failure.NewScenario(append(s[:len(s):len(s)], f)...)
		if !excluded(s, f) && longer.Admissible(spec, nodes) == nil {
			s = longer
		}
	}
	return s
}

// excluded reports whether a scenario has a conflicting fault for the message that f affects.
func excluded(s failure.Scenario, f failure.Fault) bool {
	for _, g := range s {
		same := g.Kind.OfLink() && f.Kind.OfLink() && g.Node == f.Node && g.To == f.To && g.Time == f.Time
		if same && (g.Kind == f.Kind || g.Kind == failure.Omission || f.Kind == failure.Omission) {
			return true
		}
	}
	return false
}

// needsWideFault minimizes the first violating scenario of a few random ones, and reports whether
// it needs more than losses and crashes.
func (t Task) needsWideFault(r *rand.Rand, free *naive.Result) bool {
	for range 8 {
		s := Scenario(r, t.Spec, t.Nodes)
		if !t.violates(s, free) {
			continue
		}
		for i := 0; i < len(s); {
			if less := failure.NewScenario(slices.Delete(slices.Clone(s), i, i+1)...); t.violates(less, free) {
				s = less
			} else {
				i++
			}
		}
		return slices.ContainsFunc(s, func(f failure.Fault) bool {
			return f.Kind != failure.Omission && f.Kind != failure.Crash && (f.Kind != failure.Input || len(s) > 1)
		})
	}
	return false
}

// ShortSpec is like WideSpec, but favors short runs and allows any number of crashes. The model has
// at most limit scenarios, so the inputs alone must not exceed it.
func ShortSpec(r *rand.Rand, nodes []string, inputs *failure.Inputs, limit int64) failure.Spec {
	some := func(n int) bool { return r.IntN(n) == 0 }
	for {
		s := failure.Spec{EOT: 2 + r.IntN(4), Crashes: r.IntN(len(nodes) + 1), Inputs: inputs}
		s.EFF = max(r.IntN(s.EOT+1), r.IntN(s.EOT+1))
		if some(2) {
			s.Delay = 1 + r.IntN(3)
		}
		s.NoLoss, s.Twice, s.FIFO = some(3), some(3), some(2)
		if s.Crashes > 0 && some(2) {
			s.Restarts = 1 + r.IntN(s.Crashes)
		}
		if some(4) {
			s.MaxFaults = 1 + r.IntN(3)
		}
		if len(nodes) > 1 && some(3) {
			s.Lossy = []failure.Links{"a->b", "*->a", "a->b,b->*"}[r.IntN(3)]
		}
		if some(4) {
			s.Crashable = []failure.NodeSet{"a", "b"}[r.IntN(min(2, len(nodes)))]
		}
		if some(4) {
			s.CrashUntil = 1 + r.IntN(4)
		}
		if s.CheckNames(nodes) == nil && s.Scenarios(nodes).Cmp(big.NewInt(limit)) <= 0 {
			return s
		}
	}
}

// AnyFaults returns a failure model for an EOT, in which each kind of link and node fault is drawn independently.
// It can name the nodes a and b.
func AnyFaults(r *rand.Rand, eot, nodes int) failure.Spec {
	s := failure.Spec{EOT: eot, Crashes: r.IntN(nodes + 1)}
	s.EFF = r.IntN(s.EOT + 1)
	some := func(n int) bool { return r.IntN(n) == 0 }
	if some(2) {
		s.Delay = r.IntN(4)
	}
	s.NoLoss, s.Twice, s.FIFO = some(3), some(3), some(3)
	if s.Crashes > 0 && some(2) {
		s.Restarts = 1 + r.IntN(s.Crashes)
	}
	if some(4) {
		s.MaxFaults = 1 + r.IntN(3)
	}
	if some(2) {
		s.Lossy = []failure.Links{"a->b", "*->a", "a->b,b->*"}[r.IntN(3)]
	}
	if some(4) {
		s.Crashable = []failure.NodeSet{"a", "a,b"}[r.IntN(2)]
	}
	if some(4) {
		s.CrashUntil = 1 + r.IntN(4)
	}
	return s
}

package satsweep

import (
	"math/rand/v2"
	"slices"
	"sync"

	"molly/failure"
)

// A sampler draws diverse admissible scenarios from a fixed seed. Simulating them shows which
// circuit nodes may be constant, but proves nothing.
type sampler struct {
	*rand.Rand
	spec      failure.Spec
	nodes     []string
	groups    func() []failure.Group // without the free inputs; computed on demand, because there can be millions
	fixedKind int                    // if nonzero, selects the same fault for all faulty messages of a scenario
}

func newSampler(spec failure.Spec, nodes []string) *sampler {
	s := &sampler{Rand: rand.New(rand.NewPCG(1, 0)), spec: spec, nodes: nodes}
	s.groups = sync.OnceValue(func() []failure.Group {
		return slices.DeleteFunc(spec.Groups(), func(g failure.Group) bool { return s.isFree(g.Faults[0]) })
	})
	return s
}

// isFree reports whether f is an input or a fault of a single message that any scenario can have, whatever else it
// has. A program can list a hundred times more of them than its circuit reads, so each is drawn only once it has a variable.
func (s *sampler) isFree(f failure.Fault) bool {
	uncounted := f.Kind == failure.Input || (f.Kind.OfMessage() && s.spec.MaxFaults == 0)
	if !uncounted || s.spec.Allows(f, s.nodes) != nil {
		return false
	}
	return len(s.spec.Inputs.List()[s.spec.Inputs.Index(f)].Times) <= s.spec.Inputs.Most(f)
}

// lanes draws the scenarios that have a free input. Frequent inputs, such as timeouts, can keep a protocol in
// its first phase, so a quarter of the scenarios has every second one, another quarter every fourth, and so on.
func (s *sampler) lanes() uint64 {
	mask := s.Uint64()
	for denser := 16; denser < 64; denser += 16 {
		mask &= s.Uint64() | (1<<denser - 1)
	}
	return mask
}

// lossy reports whether messages can be lost, delayed or duplicated.
func (s *sampler) lossy() bool {
	return s.spec.EFF > 1 && len(s.nodes) > 1 && (!s.spec.NoLoss || s.spec.Delay > 0 || s.spec.Twice)
}

// onlyLoss reports whether loss, on any link, is the only message fault.
func (s *sampler) onlyLoss() bool {
	return !s.spec.NoLoss && s.spec.Delay == 0 && !s.spec.Twice && s.spec.Lossy == ""
}

// scenario draws a random scenario with node faults, message faults and the inputs that are not free.
func (s *sampler) scenario() failure.Scenario {
	return s.bounded(s.inputs(s.messages(s.nodeFaults())))
}

// nodeFaults draws crashes and outages.
func (s *sampler) nodeFaults() []failure.Fault {
	var faults []failure.Fault
	outages := 0
	for _, node := range s.spec.DrawFailing(s.Rand, s.nodes) {
		if !s.spec.Crashable.Has(node) {
			continue
		}
		var f failure.Fault
		if outages < s.spec.Restarts && s.spec.EFF > 1 && s.IntN(2) == 0 {
			outages++
			from := 1 + s.IntN(min(s.spec.EFF-1, s.spec.LastCrash()))
			f = failure.OutageOf(node, from, from+1+s.IntN(s.spec.EFF-from))
		} else {
			f = failure.CrashAt(node, 1+s.IntN(s.spec.LastCrash()))
		}
		if !slices.ContainsFunc(faults, f.Conflicts) {
			faults = append(faults, f)
		}
	}
	return faults
}

// inputs adds some of the program's optional inputs.
func (s *sampler) inputs(faults []failure.Fault) []failure.Fault {
	for _, g := range s.groups() {
		for range g.Max {
			if s.IntN(2) == 0 {
				faults = append(faults, g.Faults[s.IntN(len(g.Faults))])
			}
		}
	}
	return faults
}

// bounded builds a scenario that keeps the inputs, and a random choice of at most MaxFaults faults.
func (s *sampler) bounded(faults []failure.Fault) failure.Scenario {
	sc := failure.NewScenario(faults...)
	remaining, wanted := sc.Size(), s.spec.MaxFaults
	if wanted == 0 || remaining <= wanted {
		return sc
	}
	// Selection sampling takes one pass, which matters because a long run can have thousands of faults.
	var kept failure.Scenario
	for _, f := range sc {
		if !f.Kind.IsFault() {
			kept = append(kept, f)
			continue
		}
		if s.IntN(remaining) < wanted {
			kept = append(kept, f)
			wanted--
		}
		remaining--
	}
	return kept
}

func (s *sampler) messages(faults []failure.Fault) []failure.Fault {
	if !s.lossy() {
		return faults
	}
	s.fixedKind = 0
	if !s.onlyLoss() && s.IntN(2) == 0 {
		s.fixedKind = 1 + s.IntN(1+s.spec.Delay+s.spec.CopyDelay())
	}
	switch s.IntN(4) {
	case 0: // no message faults
	case 1: // independent faults at a random rate
		density := [...]float64{0.02, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 0.95}[s.IntN(8)]
		faults = s.losses(faults, 1, s.spec.EFF, func(string, string) bool { return s.Float64() < density })
	case 2: // one node is partitioned for an interval, in one or both directions
		cut, way := s.nodes[s.IntN(len(s.nodes))], s.IntN(3)
		from, to := s.interval()
		faults = s.losses(faults, from, to, func(x, y string) bool { return (x == cut && way != 1) || (y == cut && way != 0) })
	default: // a random set of links is down for an interval
		down := map[[2]string]bool{}
		for _, x := range s.nodes {
			for _, y := range s.nodes {
				down[[2]string{x, y}] = s.IntN(3) == 0
			}
		}
		from, to := s.interval()
		faults = s.losses(faults, from, to, func(x, y string) bool { return down[[2]string{x, y}] })
	}
	return faults
}

// interval draws an interval of times at which messages can be lost.
func (s *sampler) interval() (from, to int) {
	from = 1 + s.IntN(s.spec.EFF-1)
	return from, from + 1 + s.IntN(s.spec.EFF-from)
}

// losses adds faults for the selected links' messages at times in [from, to).
func (s *sampler) losses(faults []failure.Fault, from, to int, lost func(x, y string) bool) []failure.Fault {
	for t := from; t < to; t++ {
		for _, x := range s.nodes {
			for _, y := range s.nodes {
				if x != y && lost(x, y) {
					faults = s.addMessageFault(faults, x, y, t)
				}
			}
		}
	}
	return faults
}

func (s *sampler) addMessageFault(faults []failure.Fault, from, to string, time int) []failure.Fault {
	if s.onlyLoss() {
		return append(faults, failure.Omit(from, to, time))
	}
	late, twice := s.spec.Latenesses(from, to, time), s.spec.Copies(from, to, time)
	options := append(late, twice...)
	switch {
	case len(options) == 0:
		return faults
	case s.fixedKind > 0:
		return append(faults, options[s.fixedKind%len(options)])
	}
	i := s.IntN(len(options))
	faults = append(faults, options[i])
	if i < len(late) && len(twice) > 0 && s.IntN(2) == 0 {
		faults = append(faults, twice[s.IntN(len(twice))]) // NewScenario drops the duplicate of a lost message
	}
	return faults
}

// neighbor returns a variant of model that lacks some faults and inputs and may add a message fault.
func (s *sampler) neighbor(model failure.Scenario) failure.Scenario {
	var faults []failure.Fault
	for _, f := range model {
		if s.IntN(5) > 0 {
			faults = append(faults, f)
		}
	}
	if s.lossy() && s.IntN(2) == 0 {
		x := s.IntN(len(s.nodes))
		y := (x + 1 + s.IntN(len(s.nodes)-1)) % len(s.nodes)
		s.fixedKind = 0
		faults = s.addMessageFault(faults, s.nodes[x], s.nodes[y], 1+s.IntN(s.spec.EFF-1))
	}
	return s.bounded(faults)
}

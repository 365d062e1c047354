package failure

import "math/rand/v2"

// Sampler draws random admissible scenarios with few faults, as in §5.2 of the LDFI paper. Dense
// scenarios drop so many messages that they rarely violate an invariant.
//
// The number of crashes is uniform from 0 to Crashes, with uniform nodes and times. If restarts are
// allowed, half of the crashes are outages. Zero, one or two uniformly chosen messages have a
// uniformly chosen link fault, and up to three declared faults occur. Each input occurs with
// probability 1/2, at a uniform time. A draw is repeated if it is inadmissible, or if it is empty
// although other scenarios exist.
type Sampler struct {
	random           *rand.Rand
	spec             Spec
	nodes            []string
	messages         []Fault // the messages that can have faults, as omissions
	inputs, declared []Group
	some             bool // some scenario other than the failure-free one is admissible
}

// NewSampler returns a sampler whose draws are determined by the seed.
func NewSampler(spec Spec, nodes []string, seed uint64) *Sampler {
	s := &Sampler{
		random: rand.New(rand.NewPCG(seed, 0)), spec: spec, nodes: nodes,
		messages: spec.messages(nodes, nil), some: len(spec.Faults(nodes)) > 0,
	}
	for _, g := range spec.Groups() {
		if g.Faults[0].Kind.IsFault() {
			s.declared = append(s.declared, g)
		} else {
			s.inputs = append(s.inputs, g)
		}
	}
	return s
}

// Draw returns the next scenario.
func (s *Sampler) Draw() Scenario {
	for {
		var faults []Fault
		for _, n := range s.spec.DrawFailing(s.random, s.nodes) {
			if s.spec.Crashable.Has(n) {
				faults = append(faults, s.nodeFault(n))
			}
		}
		if len(s.messages) > 0 {
			for range s.random.IntN(3) {
				faults = append(faults, s.linkFaults(s.messages[s.random.IntN(len(s.messages))])...)
			}
		}
		if len(s.declared) > 0 {
			for range s.random.IntN(4) {
				g := s.declared[s.random.IntN(len(s.declared))]
				faults = append(faults, g.Faults[s.random.IntN(len(g.Faults))])
			}
		}
		for _, g := range s.inputs {
			for range g.Max {
				if s.random.IntN(2) == 0 {
					faults = append(faults, g.Faults[s.random.IntN(len(g.Faults))])
				}
			}
		}
		sc := NewScenario(faults...)
		if (len(sc) > 0 || !s.some) && sc.Admissible(s.spec, s.nodes) == nil {
			return sc
		}
	}
}

// DrawFailing draws up to Crashes nodes, with repetitions if a node can fail more than once.
func (s Spec) DrawFailing(random *rand.Rand, nodes []string) []string {
	failing := make([]string, random.IntN(s.Crashes+1))
	order := random.Perm(len(nodes))
	for i := range failing {
		if s.RepeatsFailures() || i >= len(order) {
			failing[i] = nodes[random.IntN(len(nodes))]
		} else {
			failing[i] = nodes[order[i]]
		}
	}
	return failing
}

// nodeFault draws a crash or an outage.
func (s *Sampler) nodeFault(node string) Fault {
	if s.spec.Restarts > 0 && s.spec.EFF > 1 && s.random.IntN(2) == 0 {
		t := 1 + s.random.IntN(min(s.spec.EFF-1, s.spec.LastCrash()))
		return OutageOf(node, t, t+1+s.random.IntN(s.spec.EFF-t))
	}
	return CrashAt(node, 1+s.random.IntN(s.spec.LastCrash()))
}

// linkFaults draws the faults of a message.
func (s *Sampler) linkFaults(m Fault) []Fault {
	outcomes := s.spec.ofMessage(m)
	if len(outcomes) == 1 {
		return outcomes[0]
	}
	return outcomes[s.random.IntN(len(outcomes))]
}

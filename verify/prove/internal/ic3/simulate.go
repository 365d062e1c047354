package ic3

import "molly/circuit"

// Simulator runs 64 executions at once, one in each bit (lane) of a word.
type Simulator struct {
	State  []uint64 // by latch
	system *System
	values []uint64 // by circuit node
}

// Simulate returns a simulator in the initial state. It knows only the gates that exist now.
func (s *System) Simulate() *Simulator {
	sim := &Simulator{make([]uint64, len(s.Latches)), s, make([]uint64, s.Circuit.Len())}
	sim.values[0] = ^uint64(0)
	return sim
}

// Evaluate computes all gates from the state and the given inputs.
func (s *Simulator) Evaluate(inputs []uint64) {
	values, c := s.values, s.system.Circuit
	for i, in := range s.system.Inputs {
		values[in.Lit.Node()] = inputs[i]
	}
	for i, l := range s.system.Latches {
		values[l.Lit.Node()] = s.State[i]
	}
	for node := range values {
		if children := c.Children(circuit.Lit(2 * node)); len(children) > 0 {
			v := ^uint64(0)
			for _, l := range children {
				v &= values[l>>1] ^ -uint64(l&1)
			}
			values[node] = v
		}
	}
}

// Apply is Evaluate with one step of a trace in all lanes.
func (s *Simulator) Apply(step []int) {
	inputs := make([]uint64, len(s.system.Inputs))
	for _, i := range step {
		inputs[i] = ^uint64(0)
	}
	s.Evaluate(inputs)
}

// Lanes returns the lanes in which a literal held at the last evaluation.
func (s *Simulator) Lanes(l circuit.Lit) uint64 { return s.values[l>>1] ^ -uint64(l&1) }

// Holds reports whether a literal held in any lane at the last evaluation.
func (s *Simulator) Holds(l circuit.Lit) bool { return s.Lanes(l) != 0 }

// Advance moves to the next state and returns the enabled lanes. The others keep their state.
func (s *Simulator) Advance() uint64 {
	enabled := s.Lanes(s.system.Enabled)
	for i, l := range s.system.Latches {
		s.State[i] = s.Lanes(l.Next)&enabled | s.State[i]&^enabled
	}
	return enabled
}

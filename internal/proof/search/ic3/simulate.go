package ic3

import "molly/eval/circuit"

// Simulator runs 64 executions at once, one in each bit (lane) of a word.
type Simulator struct {
	State   []uint64 // by latch
	system  *System
	netlist *netlist // of the last evaluation
	values  []uint64 // by literal of the netlist
}

// netlist is a system compiled to two-input gates, for the states in which only some latches are
// true. Most gates of a large system are then constant, because they join unreachable tuples.
//
// Its nodes are the constant, the inputs, the latches and the gates, in that order.
type netlist struct {
	live   []bool        // by latch: it may be true
	images []circuit.Lit // by node of the system
	gates  [][2]circuit.Lit
}

// Simulate returns a simulator in the initial state. The simulators of a system share a netlist, so
// they must not run concurrently.
func (s *System) Simulate() *Simulator {
	return &Simulator{State: make([]uint64, len(s.Latches)), system: s}
}

// netlistFor returns a netlist that covers the given states and all earlier ones.
func (s *System) netlistFor(states []uint64) *netlist {
	old := s.netlist
	if old == nil {
		old = &netlist{}
	}
	covered := len(old.images) == s.Circuit.Len()
	for i := 0; covered && i < len(states); i++ {
		covered = old.live[i] || states[i] == 0
	}
	if !covered {
		live := make([]bool, len(s.Latches))
		copy(live, old.live)
		for i, lanes := range states {
			live[i] = live[i] || lanes != 0
		}
		s.netlist = s.compile(live)
	}
	return s.netlist
}

func (s *System) compile(live []bool) *netlist {
	n := &netlist{live: live, images: make([]circuit.Lit, s.Circuit.Len())}
	for node := 1; node < len(n.images); node++ {
		n.images[node] = circuit.False
	}
	for i, in := range s.Inputs {
		n.images[in.Lit.Node()] = circuit.Lit(2 * (1 + i))
	}
	for i, l := range s.Latches {
		if live[i] {
			n.images[l.Lit.Node()] = circuit.Lit(2 * (1 + len(s.Inputs) + i))
		}
	}
	firstGate := 1 + len(s.Inputs) + len(s.Latches)
	for node := range n.images {
		if children := s.Circuit.Children(circuit.Lit(2 * node)); len(children) > 0 {
			n.images[node] = n.and(children, firstGate)
		}
	}
	return n
}

func (n *netlist) image(l circuit.Lit) circuit.Lit { return n.images[l.Node()] ^ l&1 }

// and appends the gates for a conjunction of the system's literals, and returns its literal.
func (n *netlist) and(children []circuit.Lit, firstGate int) circuit.Lit {
	all, before := circuit.True, len(n.gates)
	for _, child := range children {
		switch l := n.image(child); {
		case l == circuit.False:
			n.gates = n.gates[:before]
			return l
		case l == circuit.True:
		case all == circuit.True:
			all = l
		default:
			n.gates = append(n.gates, [2]circuit.Lit{all, l})
			all = circuit.Lit(2 * (firstGate + len(n.gates) - 1))
		}
	}
	return all
}

// Evaluate computes all gates from the state and the given inputs.
func (s *Simulator) Evaluate(inputs []uint64) {
	s.netlist = s.system.netlistFor(s.State)
	values := append(s.values[:0], ^uint64(0), 0)
	for _, variables := range [][]uint64{inputs, s.State} {
		for _, v := range variables {
			values = append(values, v, ^v)
		}
	}
	for _, g := range s.netlist.gates {
		v := values[g[0]] & values[g[1]]
		values = append(values, v, ^v)
	}
	s.values = values
}

// Gates returns the number of values that the last evaluation computed.
func (s *Simulator) Gates() int { return len(s.values) / 2 }

// Apply is Evaluate with one step of a trace in all lanes.
func (s *Simulator) Apply(step []int) {
	inputs := make([]uint64, len(s.system.Inputs))
	for _, i := range step {
		inputs[i] = ^uint64(0)
	}
	s.Evaluate(inputs)
}

// Lanes returns the lanes in which a literal held at the last evaluation.
func (s *Simulator) Lanes(l circuit.Lit) uint64 { return s.values[s.netlist.image(l)] }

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

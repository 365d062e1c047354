package lead

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/sentset"
)

// edit changes some moves at random, in place.
func (m *minimizer) edit(moves run) run {
	at := m.random.IntN(len(moves))
	end := min(at+1+m.random.IntN(1+m.random.IntN(4)), len(moves))
	if m.system.Tick != nil && m.random.IntN(4) == 0 {
		return m.addTick(moves, at)
	}
	switch m.random.IntN(10) {
	case 0:
		return slices.Delete(moves, at, end)
	case 1: // split a move, or drop an input
		if inputs := moves[at].inputs; len(inputs) > 0 {
			i := m.random.IntN(len(inputs))
			moves[at].inputs = slices.Concat(inputs[:i], inputs[i+1:])
			if offset := m.random.IntN(3); offset < 2 {
				return slices.Insert(moves, at+offset, move{moves[at].node, inputs[i : i+1]})
			}
		}
		return moves
	case 2:
		node := oneOf(m.random, m.movers...).node
		return slices.Insert(moves, at, move{node, m.anyInput(node)})
	case 3:
		moves[at].inputs = m.anyInput(moves[at].node)
		return moves
	case 4:
		m.exchange(moves[at:oneOf(m.random, end, end, len(moves))])
		return moves
	case 5: // merge two moves of a node
		if k := slices.IndexFunc(moves[at+1:], func(n move) bool { return n.node == moves[at].node }); k >= 0 {
			later := &moves[at+1+k]
			later.inputs = slices.Concat(moves[at].inputs, later.inputs)
			slices.Sort(later.inputs)
			later.inputs = slices.Compact(later.inputs)
		}
		return slices.Delete(moves, at, at+1)
	}
	block := slices.Clone(moves[at:end])
	moves = slices.Delete(moves, at, end)
	reach := 2 << m.random.IntN(4)
	return slices.Insert(moves, min(max(at-reach+m.random.IntN(2*reach+1), 0), len(moves)), block...)
}

// anyInput draws an input of a node. It skips the messages that no run has sent.
func (m *minimizer) anyInput(node int) []int {
	for range m.system.Inputs {
		i := m.random.IntN(len(m.system.Inputs))
		in := &m.system.Inputs[i]
		possible := in.Kind != sentset.Receives || m.sentAt[in.Message] > 0
		if possible && (node == sentset.Everyone || in.Node == node) {
			return []int{i}
		}
	}
	return nil
}

// exchange lets two nodes trade places in some moves, for example to form another quorum.
func (m *minimizer) exchange(moves run) {
	nodes := m.system.Model.Nodes
	a, b := datalog.String(oneOf(m.random, nodes...)), datalog.String(oneOf(m.random, nodes...))
	for at, old := range moves {
		var inputs []int
		for _, i := range old.inputs {
			t := m.system.Inputs[i].Tuple
			t.Args = slices.Clone(t.Args)
			for k, v := range t.Args {
				switch v {
				case a:
					t.Args[k] = b
				case b:
					t.Args[k] = a
				}
			}
			if image, exists := m.inputs[t.Key()]; exists {
				inputs = append(inputs, image)
			}
			m.visits += namingVisits / 2
		}
		if inputs == nil {
			continue
		}
		moves[at].inputs = inputs
		if old.node != sentset.Everyone {
			moves[at].node = m.system.Inputs[inputs[0]].Node
		}
	}
}

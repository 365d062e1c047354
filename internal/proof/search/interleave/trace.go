package interleave

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
)

// Trace is a sequence of moves. The last ones share a round, in which the goal of the trace holds.
type Trace struct {
	Moves   []Move
	Last    []Move   // by different nodes
	Calm    [][]Move // instead of Last: the rounds from EFF on, each with a step of every node
	Crashed serial.NodeSet
}

// Move is a step of a node, or a round in which it is paused or down.
type Move struct {
	Node            int
	Paused, Down    bool
	Receives, Sends []Message
	Inputs          []string // the names of the options that it takes
	Faults          []string // likewise for fault rules
	Calls, Returns  bool     // of the operations that a monitor sees
	onlySends       bool     // see [Search.saturate]
}

// Message is a tuple with its ends. The sender of a received message can be [serial.Anyone].
type Message struct {
	Relation datalog.RelID
	Args     []datalog.Value
	From, To int
}

// trace returns the moves to a state, and then those of a round in which a watch holds.
func (s *Search) trace(last int32, goal Mask) *Trace {
	t := &Trace{Moves: s.movesTo(last)}
	t.Last, t.Crashed = s.lastRound(s.states.at(last), goal)
	return t
}

// movesTo returns the moves from the start to a state.
func (s *Search) movesTo(last int32) (moves []Move) {
	moveOf := func(config int32, e edge) Move {
		move, _ := s.find(config, func(in intake, o outcome) bool { return s.edgeOf(in, o) == e })
		return move
	}
	sent := map[int32]bool{} // by outbox
	sending := func(config int32) {
		for _, e := range s.expanded(config).sends {
			if !sent[e.outbox] {
				sent[e.outbox] = true
				move := moveOf(config, e)
				move.onlySends = true
				moves = append(moves, move)
			}
		}
	}
	s.saturate(s.unsaturatedStart(), nil, sending)
	path, next := s.path(last), make([]int32, s.states.width)
	for i, id := range path[1:] {
		from, to := s.states.at(path[i]), s.states.at(id)
		s.successors(from, next, func(node int, e *edge) bool {
			if !slices.Equal(next, to) {
				return true
			}
			moves = append(moves, moveOf(from[node], *e))
			s.apply(from, next, node, e)
			s.saturate(next, from, sending)
			return false
		})
	}
	return moves
}

// lastRound returns the moves from a state in which a watch holds, and the crashes that it needs.
func (s *Search) lastRound(state []int32, goal Mask) (moves []Move, crashed serial.NodeSet) {
	n := len(s.Nodes)
	spent := state[n+costSlot]
	reaches := func(_ intake, o outcome) bool {
		return s.total(spent, o.cost) != unaffordable && (o.seen|s.monitor(state[n+monitorSlot], o.record).seen)&goal != 0
	}
	for node, id := range state[:n] {
		if move, found := s.find(id, reaches); found {
			return []Move{move}, 0
		}
		s.viewSetKey[node] = s.configs[id].views
	}
	for views, cost := range s.combinations(spent) {
		for _, crashed := range s.CrashSets(s.outages(cost)) {
			if s.observe(views, crashed).seen&goal == 0 {
				continue
			}
			for node, id := range state[:n] {
				move, _ := s.find(id, func(_ intake, o outcome) bool { return view{o.view, o.cost} == views[node] })
				moves = append(moves, move)
			}
			return moves, crashed
		}
	}
	return nil, 0
}

// find describes the first move of a configuration that passes a test.
func (s *Search) find(id int32, passes func(intake, outcome) bool) (_ Move, found bool) {
	c := s.configs[id]
	for in, o := range s.moves(c) {
		if passes(in, o) {
			return s.describe(c, in, o), true
		}
	}
	return Move{}, false
}

func (s *Search) describe(c *config, in intake, o outcome) Move {
	node := int(s.locals[c.local].node)
	move := Move{Node: node, Paused: in.input == pausing, Down: in.input == down}
	for i, m := range s.inboxes.items[c.inbox] {
		if in.taken>>i&1 == 1 {
			move.Receives = append(move.Receives, s.message(m, int(m.sender), node))
		}
	}
	for _, d := range s.outboxes.items[o.outbox] {
		for _, m := range s.inboxes.items[d.batch] {
			move.Sends = append(move.Sends, s.message(m, node, int(d.to)))
		}
	}
	for i, set := range s.sets.items[o.record] {
		returns := slices.Contains(s.Returns, s.Recorded[i])
		move.Calls, move.Returns = move.Calls || (set != nil && !returns), move.Returns || (set != nil && returns)
	}
	found := false
	s.evaluate(c.local, in.input, func(other outcome, r machine.Result) {
		if other == o && !found {
			move.Inputs, move.Faults = s.options(r.Now)
			found = true
		}
	})
	return move
}

func (s *Search) message(m letter, from, to int) Message {
	p := s.packets[m.packet]
	return Message{p.relation, s.machine.Tuples(p.tuple)[0], from, to}
}

// options names the options that are selected in a database.
func (s *Search) options(db []*machine.Set) (inputs, faults []string) {
	for _, id := range s.Choices {
		for _, tuple := range s.machine.Tuples(db[id]) {
			name := s.Program.InputName(datalog.Input{Relation: id, Args: tuple})
			if s.Program.Relations[id].Choice.Fault.IsDeclared() {
				faults = append(faults, name)
			} else {
				inputs = append(inputs, name)
			}
		}
	}
	return inputs, faults
}

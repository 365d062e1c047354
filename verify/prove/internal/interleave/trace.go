package interleave

import (
	"slices"

	"molly/datalog"
	"molly/internal/machine"
)

// Trace is a sequence of moves. The last ones share a round, in which the goal of the trace holds.
type Trace struct {
	Moves []Move
	Last  []Move // by different nodes
}

// Move is a step of a node, or a round in which it is paused.
type Move struct {
	Node            int
	Paused          bool
	Receives, Sends []Message
	Inputs          []string // the names of the options that it takes
	Calls, Returns  bool     // of the operations that a monitor sees
}

// Message is a tuple with its ends. The sender of a received message is known only on FIFO links.
type Message struct {
	Relation datalog.RelID
	Args     []datalog.Value
	From, To int
}

// trace returns the moves to a state, and then those of a round in which a watch holds.
func (s *Search) trace(last int32, goal Mask) *Trace {
	t, path, next := &Trace{}, s.path(last), make([]int32, s.states.width)
	for i, id := range path[1:] {
		from, to := s.states.at(path[i]), s.states.at(id)
		s.successors(from, next, func(node int, e *edge) bool {
			if !slices.Equal(next, to) {
				return true
			}
			move, _ := s.find(from[node], func(in intake, o outcome) bool { return s.edgeOf(in, o) == *e })
			t.Moves = append(t.Moves, move)
			return false
		})
	}
	t.Last = s.lastRound(s.states.at(last), goal)
	return t
}

// lastRound returns the moves from a state in which a watch holds.
func (s *Search) lastRound(state []int32, goal Mask) (moves []Move) {
	n := len(s.Nodes)
	for node, id := range state[:n] {
		reaches := func(_ intake, o outcome) bool { return (o.seen|s.monitor(state[n], o.record).seen)&goal != 0 }
		if move, found := s.find(id, reaches); found {
			return []Move{move}
		}
		s.viewSetKey[node] = s.configs[id].views
	}
	for views := range s.combinations() {
		if s.observe(views)&goal == 0 {
			continue
		}
		for node, id := range state[:n] {
			move, _ := s.find(id, func(_ intake, o outcome) bool { return o.view == views[node] })
			moves = append(moves, move)
		}
		break
	}
	return moves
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
	move := Move{Node: node, Paused: in.input == pausing}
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
		move.Calls, move.Returns = move.Calls || set != nil && !returns, move.Returns || set != nil && returns
	}
	found := false
	s.evaluate(c.local, in.input, func(other outcome, r machine.Result) {
		if other == o && !found {
			move.Inputs, found = s.options(r.Now), true
		}
	})
	return move
}

func (s *Search) message(m letter, from, to int) Message {
	p := s.packets[m.packet]
	return Message{p.relation, s.machine.Tuples(p.tuple)[0], from, to}
}

// options names the options that are selected in a database.
func (s *Search) options(db []*machine.Set) (names []string) {
	for _, id := range s.Choices {
		for _, tuple := range s.machine.Tuples(db[id]) {
			names = append(names, s.Program.InputName(datalog.Input{Relation: id, Args: tuple}))
		}
	}
	return names
}

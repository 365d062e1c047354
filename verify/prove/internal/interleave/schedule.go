package interleave

import (
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/verify/prove/internal/serial"
)

// Schedule has the faults and inputs with which a run follows a trace. They are not numbered, and many of
// them are unnecessary: an input can name a default, and a delayed message could often wait at its receiver.
type Schedule struct {
	Rounds                 int // the goal holds in the last one, and all faults end one round later
	Pauses, Delays, Inputs []failure.Fault
}

// sending is a message of a trace, with indexes of moves.
type sending struct {
	Message
	sent     int
	leaves   int // later than sent if a pause holds the message
	received int // len(moves) if it is never received
}

// scheduler assigns the moves of a trace to rounds.
type scheduler struct {
	*serial.System
	moves    []Move
	sendings []sending // in the order of their moves
	stalls   []bool    // by move: its messages do not leave
	rounds   []int     // by move, and then the round after the last
}

// Schedule puts each move into the earliest round after those on which it depends, so that independent
// steps share a round.
func (t *Trace) Schedule(system *serial.System) Schedule {
	s := &scheduler{System: system, moves: slices.Concat(t.Moves, t.Last)}
	s.matchMessages()
	s.holdOwnMessages()
	last := s.assignRounds(len(t.Moves))
	return Schedule{Rounds: last, Pauses: s.pauses(last), Delays: s.delays(), Inputs: s.inputs()}
}

// matchMessages lets each step receive the oldest copies of its messages.
func (s *scheduler) matchMessages() {
	never := len(s.moves)
	for i, move := range s.moves {
		for _, m := range move.Receives {
			k := slices.IndexFunc(s.sendings, func(c sending) bool {
				return c.received == never && c.same(m) && (c.From == m.From || !s.Spec.FIFO)
			})
			s.sendings[k].received = i
		}
		for _, m := range move.Sends {
			s.sendings = append(s.sendings, sending{m, i, i, never})
		}
	}
}

func (m Message) same(other Message) bool {
	return m.Relation == other.Relation && slices.Equal(m.Args, other.Args)
}

// holdOwnMessages lets a node stall while it ignores a message from itself, which no network delays.
func (s *scheduler) holdOwnMessages() {
	s.stalls = make([]bool, len(s.moves))
	for _, c := range s.sendings {
		if c.From != c.To || !s.Spec.PausesHoldMessages() {
			continue
		}
		rival := func(m Message) bool { return s.Queue[m.Relation] != 0 && s.Queue[m.Relation] == s.Queue[c.Relation] }
		for i, stalled := s.nextStep(c.sent), c.sent; i < c.received; i = s.nextStep(i) {
			for ; stalled < i && !slices.ContainsFunc(s.moves[i].Receives, rival); stalled = s.nextStep(stalled) {
				s.stalls[stalled] = true
			}
		}
	}
	for i := range s.sendings {
		for c := &s.sendings[i]; s.stalls[c.leaves]; {
			c.leaves = s.nextStep(c.leaves)
		}
	}
}

// nextStep returns the next move of the same node that is no pause, or len(s.moves).
func (s *scheduler) nextStep(i int) int {
	node := s.moves[i].Node
	for i++; i < len(s.moves) && (s.moves[i].Node != node || s.moves[i].Paused); {
		i++
	}
	return i
}

// assignRounds returns the last round, which has the moves from some index on.
func (s *scheduler) assignRounds(joint int) (last int) {
	s.rounds = make([]int, len(s.moves)+1)
	latest, returned := make([]int, len(s.Nodes)), 0
	for i, move := range s.moves[:joint] {
		after := latest[move.Node]
		for _, c := range s.sendings {
			if c.received == i {
				after = max(after, s.rounds[c.leaves])
			}
		}
		if move.Calls {
			after = max(after, returned) // a violation can need that an operation precedes another
		}
		s.rounds[i], latest[move.Node] = after+1, after+1
		if move.Returns {
			returned = max(returned, after+1)
		}
	}
	last = slices.Max(latest) + 1
	for i := joint; i < len(s.moves); i++ {
		s.rounds[i] = last
	}
	s.rounds[len(s.moves)] = last + 1
	return last
}

// pauses pauses each node between its steps.
func (s *scheduler) pauses(last int) (list []failure.Fault) {
	for node, name := range s.Nodes {
		previous, stalled := 0, false
		until := func(round int) {
			if stalled {
				list = append(list, failure.PauseBeforeSending(name, previous, round))
			} else if previous+1 < round {
				list = append(list, failure.PauseOf(name, previous+1, round))
			}
		}
		for i, move := range s.moves {
			if move.Node == node && !move.Paused {
				until(s.rounds[i])
				previous, stalled = s.rounds[i], s.stalls[i]
			}
		}
		until(last + 1)
	}
	return list
}

// delays holds each message until it is received, or until a later one on its FIFO link is.
func (s *scheduler) delays() (list []failure.Fault) {
	for _, c := range s.sendings {
		arrives := s.rounds[c.received]
		for _, later := range s.sendings {
			if s.Spec.FIFO && later.From == c.From && later.To == c.To && later.sent > c.sent {
				arrives = min(arrives, s.rounds[later.received])
			}
		}
		if leaves := s.rounds[c.leaves]; c.From != c.To && arrives > leaves+1 {
			list = append(list, failure.HoldMessage(s.name(c.Message), leaves, arrives-leaves-1))
		}
	}
	return list
}

func (s *scheduler) name(m Message) string {
	return s.Program.MessageName(m.Relation, datalog.String(s.Nodes[m.From]), m.Args)
}

// inputs names the options of each move, and the messages that it takes from queues. Those inputs keep the
// order of a queue if a delay is dropped.
func (s *scheduler) inputs() (list []failure.Fault) {
	for i, move := range s.moves {
		for _, name := range move.Inputs {
			list = append(list, failure.Choose(name, 0, s.rounds[i]))
		}
	}
	for _, c := range s.sendings {
		if c.received == len(s.moves) || s.Queue[c.Relation] == 0 {
			continue
		}
		// An input that names only the tuple stands for the first of the senders whose copies wait.
		name := datalog.FormatTuple(s.Program.Relations[c.Relation].Name, c.Args)
		if s.Spec.FIFO && slices.ContainsFunc(s.sendings, func(rival sending) bool {
			waits := s.rounds[rival.leaves] < s.rounds[c.received] && rival.received > c.received
			return waits && rival.same(c.Message) && s.Nodes[rival.From] < s.Nodes[c.From]
		}) {
			name = s.name(c.Message)
		}
		list = append(list, failure.Choose(failure.HandlingName(s.Nodes[c.To], name), 0, s.rounds[c.received]))
	}
	return list
}

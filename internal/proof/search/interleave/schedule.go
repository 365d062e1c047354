package interleave

import (
	"slices"

	"molly/failure"
	"molly/internal/proof/trusted/serial"
)

// Schedule has the faults and inputs with which a run follows a trace. They are not numbered, and many of
// them are unnecessary: an input can name a default, and a delayed message could often wait at its receiver.
type Schedule struct {
	Rounds int // before EFF; the goal holds in the last one, unless the trace has calm rounds
	Pauses []failure.Fault
	Others []failure.Fault
	// Acausal means that no run follows the trace, because a step receives a message that a pause still holds.
	Acausal bool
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
	repeated []Message // those that a node may send in any round in which it waits
	stalls   []bool    // by move: its messages do not leave
	rounds   []int     // by move, and then EFF
	calm     int       // the index of the first move from EFF on
}

// Schedule puts each move into the earliest round after those on which it depends, so that independent
// steps share a round.
func (t *Trace) Schedule(system *serial.System) Schedule {
	s := &scheduler{System: system, moves: slices.Concat(t.Moves, t.Last)}
	s.dropUnheard()
	s.calm = len(s.moves)
	s.moves = slices.Concat(s.moves, slices.Concat(t.Calm...))
	s.matchMessages()
	s.holdMessages()
	last := s.assignRounds(s.calm - len(t.Last))
	messageFaults := s.delays
	if s.Pooled() {
		messageFaults = s.lossesAndArrivals
	}
	others := slices.Concat(messageFaults(), s.nodeFaults(t.Crashed), s.inputs())
	acausal := slices.ContainsFunc(s.sendings, func(c sending) bool {
		return c.received < len(s.moves) && s.rounds[c.received] <= s.rounds[c.leaves]
	})
	return Schedule{Rounds: last, Pauses: s.pauses(last), Others: others, Acausal: acausal}
}

// dropUnheard removes the moves that only send messages which no later move receives.
func (s *scheduler) dropUnheard() {
	var received []Message
	isReceived := func(m Message) bool { return slices.ContainsFunc(received, m.same) }
	for i, move := range slices.Backward(s.moves) {
		if move.onlySends {
			s.repeated = append(s.repeated, move.Sends...)
		}
		if move.onlySends && !slices.ContainsFunc(move.Sends, isReceived) {
			s.moves = slices.Delete(s.moves, i, i+1)
		} else {
			received = append(received, move.Receives...)
		}
	}
}

// matchMessages lets each step receive the oldest copies of its messages.
func (s *scheduler) matchMessages() {
	never := len(s.moves)
	for i, move := range s.moves {
		for _, m := range move.Receives {
			k := slices.IndexFunc(s.sendings, func(c sending) bool {
				return c.received == never && c.same(m) && s.Origin(c.From, c.To) == m.From
			})
			if s.Stays(m.From) { // a later step can receive it again
				s.sendings = slices.Insert(s.sendings, k, s.sendings[k])
			}
			s.sendings[k].received = i
		}
		for k, c := range s.sendings {
			if own := c.From == move.Node && c.To == move.Node; move.Down && own {
				s.sendings[k].received = min(c.received, i) // the outage takes it
			}
		}
		for _, m := range move.Sends {
			s.sendings = append(s.sendings, sending{m, i, i, never})
		}
	}
}

func (m Message) same(other Message) bool {
	return m.Relation == other.Relation && slices.Equal(m.Args, other.Args)
}

// holdMessages lets a sender stall while a step ignores a message that the network cannot delay: one from the node
// itself or, at EFF, any.
func (s *scheduler) holdMessages() {
	s.stalls = make([]bool, len(s.moves))
	for _, c := range s.sendings {
		if !s.Spec.PausesHoldMessages() || c.sent >= s.calm {
			continue
		}
		rival := func(m Message) bool { return s.Queue[m.Relation] != 0 && s.Queue[m.Relation] == s.Queue[c.Relation] }
		stalled := c.sent
		for i := c.sent + 1; i < c.received; i++ {
			step := s.moves[i].Node == c.To && !s.moves[i].Paused
			prompt := c.From == c.To || i >= s.calm
			if !step || !prompt || slices.ContainsFunc(s.moves[i].Receives, rival) {
				continue
			}
			for ; stalled < min(i, s.calm); stalled = s.nextStep(stalled) {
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

// assignRounds returns the last round before EFF. The moves from some index on share it, except the calm ones.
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
	last = slices.Max(latest)
	if s.calm == len(s.moves) {
		last++
	}
	for i := joint; i < s.calm; i++ {
		s.rounds[i] = last
	}
	for i := s.calm; i < len(s.moves); i++ {
		s.rounds[i] = last + 1 + (i-s.calm)/len(s.Nodes)
	}
	s.rounds[len(s.moves)] = last + 1
	return last
}

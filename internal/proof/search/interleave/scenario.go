package interleave

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/trusted/serial"
)

// This file lists the faults and inputs of a schedule, once each move has its round.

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
		for i, move := range s.moves[:s.calm] {
			if move.Node != node || move.Paused {
				continue
			}
			until(s.rounds[i])
			previous, stalled = s.rounds[i], s.stalls[i]
			if move.Down {
				previous = s.restart(i) - 1
			}
		}
		until(last + 1)
	}
	return list
}

// restart returns the round that ends the outage of a move: that of the node's next other move.
func (s *scheduler) restart(i int) int {
	for node := s.moves[i].Node; i < len(s.moves) && (s.moves[i].Node != node || s.moves[i].Down); {
		i++
	}
	return s.rounds[i]
}

// nodeFaults lists the declared faults, the outages and the crashes. A crash comes last, so that it loses
// no message of the trace.
func (s *scheduler) nodeFaults(crashed serial.NodeSet) (list []failure.Fault) {
	isDown := make([]bool, len(s.Nodes))
	for i, move := range s.moves {
		for _, name := range move.Faults {
			list = append(list, failure.Declare(name, s.rounds[i]))
		}
		if move.Down && !isDown[move.Node] {
			list = append(list, failure.OutageOf(s.Nodes[move.Node], s.rounds[i], s.restart(i)))
		}
		isDown[move.Node] = move.Down
	}
	for node, name := range s.Nodes {
		if crashed.Has(node) {
			list = append(list, failure.CrashAt(name, s.rounds[len(s.moves)]))
		}
	}
	return list
}

// lossesAndArrivals makes the messages between nodes arrive exactly in the rounds that receive them.
func (s *scheduler) lossesAndArrivals() (list []failure.Fault) {
	end := s.rounds[len(s.moves)]
	var losses []failure.Fault
	for _, m := range s.repeated {
		name := s.name(m)
		for round := 1; round < end; round++ {
			losses = append(losses, failure.LoseMessage(name, round))
		}
	}
	timely := map[failure.Fault]bool{}
	for _, c := range s.sendings {
		loss := failure.LoseMessage(s.name(c.Message), s.rounds[c.leaves])
		switch arrives := s.rounds[c.received]; {
		case c.From == c.To:
		case arrives == end:
			losses = append(losses, loss)
		case arrives == loss.Time+1:
			timely[loss] = true
		default:
			list = append(list, failure.ArriveAt(loss.Node, arrives))
		}
	}
	return append(list, slices.DeleteFunc(losses, func(f failure.Fault) bool { return timely[f] })...)
}

// delays holds each message until it is received, or until a later one on its FIFO link is.
func (s *scheduler) delays() (list []failure.Fault) {
	for _, c := range s.sendings {
		arrives := min(s.rounds[c.received], s.rounds[len(s.moves)]) // after EFF it waits in its queue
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

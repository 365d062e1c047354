package limit

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// A node handles a message of a queue whenever one waits. So a lightly loaded queue has a short delay, and a
// queued heartbeat can beat a timeout. A window follows the waiting messages to show that.

// MergesCopies reports whether a queue holds at most one copy of each message.
func MergesCopies(spec failure.Spec) bool { return !spec.Reliable && !spec.FIFO }

// isExact reports whether a window has a bit for everything that can wait in a queue, counting from 1.
func (s *Stuck) isExact(queue int) bool {
	m := s.system.Model
	untracked := func(id datalog.RelID) bool { return !m.Tracks(id) }
	return queue > 0 && MergesCopies(m.Spec) && !slices.ContainsFunc(m.Program.Queues[queue-1].Relations, untracked)
}

// backlog has the condition that a message waits, for those of the exact queues.
type backlog map[*message]circuit.Lit

// anyBacklog lets any live messages wait.
func (s *Stuck) anyBacklog() backlog {
	waiting := backlog{}
	for i, x := range s.messages {
		if s.isExact(x.Queue) {
			waiting[&s.messages[i]] = s.c.And(x.live, newVariable(s.c))
		}
	}
	return waiting
}

// nextBacklog returns the backlog after a round.
func (s *Stuck) nextBacklog(before backlog, r *round) backlog {
	waiting := backlog{}
	for i := range s.messages {
		x := &s.messages[i]
		if waited, exact := before[x]; exact {
			waiting[x] = s.c.Or(s.c.And(waited, r.of(x.Arrives).Not()), s.c.And(r.of(x.Sends), x.delivered))
		}
	}
	return waiting
}

// serves returns the condition that a round handles a message of each queue in which one waits.
func (s *Stuck) serves(r *round, waiting backlog) circuit.Lit {
	type inbox struct{ node, queue int }
	handled := map[inbox][]circuit.Lit{}
	for i, x := range s.messages {
		if _, exact := waiting[&s.messages[i]]; exact {
			handled[inbox{x.To, x.Queue}] = append(handled[inbox{x.To, x.Queue}], r.of(x.Arrives))
		}
	}
	var gates []circuit.Lit
	for i, x := range s.messages {
		if waits, exact := waiting[&s.messages[i]]; exact {
			gates = append(gates, implies(s.c, waits, s.c.Or(handled[inbox{x.To, x.Queue}]...)))
		}
	}
	return s.c.And(gates...)
}

package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// An input of a queue names a message, and has no effect unless that message waits. A program can list a
// hundred times more of them than it has possible messages, and their variables would swamp the mutual
// exclusions. So a projecting evaluation adds such an input only once its message is known to be possible.
// Every rule that reads the input also depends on the waiting messages, and so belongs to a later stratum.

// queueInputs has the inputs of one relation that the current round has yet to add.
type queueInputs struct {
	waiting int // the relation of the waiting messages, whose tuples begin with those of the inputs
	pending []*inputFact
}

// postponeQueueInputs makes the machine omit the inputs that name no waiting message.
func (m *machine) postponeQueueInputs() {
	relations := m.program.Relations
	for id, r := range relations {
		if r.Choice == nil || r.Queue == 0 {
			continue
		}
		if m.postponed == nil {
			m.postponed = make([]*queueInputs, len(relations))
		}
		waits := func(h datalog.Relation) bool { return h.Purpose == datalog.WaitingHelper && h.For == r.For }
		m.postponed[id] = &queueInputs{waiting: slices.IndexFunc(relations, waits)}
	}
}

func (l *Lineage) isPostponed(relation int) bool {
	return l.postponed != nil && l.postponed[relation] != nil
}

// postpone reports whether an input is left to [machine.giveQueueInputs].
func (m *machine) postpone(in *inputFact) bool {
	if !m.isPostponed(in.relation) {
		return false
	}
	q := m.postponed[in.relation]
	q.pending = append(q.pending, in)
	return true
}

// giveQueueInputs adds the inputs that name a waiting message of a complete stratum.
func (m *machine) giveQueueInputs(s *stratum) {
	for relation, q := range m.postponed {
		if q == nil || len(q.pending) == 0 || !slices.Contains(s.relations, q.waiting) {
			continue
		}
		waiting, named := m.table(q.waiting, m.now), tupleSet{arity: len(q.pending[0].tuple)}
		for i := range waiting.n {
			named.add(waiting.row(i)[:named.arity])
		}
		for _, in := range q.pending {
			if named.find(in.tuple) >= 0 {
				m.giveInput(in)
			}
		}
		m.tick(len(q.pending))
		m.settle(m.table(relation, m.now))
		q.pending = q.pending[:0]
	}
}

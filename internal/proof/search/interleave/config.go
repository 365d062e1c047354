package interleave

import (
	"iter"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/serial"
)

// config is a local state together with an inbox.
type config struct {
	local, inbox int32

	// The remaining fields are set by [Search.expanded].
	expanded    bool
	views       int32  // the sorted views of all moves
	edges       []edge // the moves that change a state
	sends       []edge // those that [Search.saturate] makes, which edges lacks
	allSends    int32  // an outbox with their messages
	seenInPlace Mask   // the watches that hold in a move without an edge
}

// edge is the effect of a move on a state.
type edge struct {
	next                 int32 // the configuration
	record, outbox, cost int32
	seen                 Mask
}

func (s *Search) forgetConfigs() {
	s.configs, s.configIDs, s.delivered, s.edgeCount = nil, map[uint64]int32{}, map[uint64]int32{}, 0
	s.dead.misjudged = false
}

// capacity returns [Result.Capacity].
func (s *Search) capacity() (most int) {
	hasDropped := len(s.configIDs) > len(s.configs) // several inboxes have one configuration
	if hasDropped || s.Pooled() {
		return 0
	}
	for _, c := range s.configs {
		inbox, copies := s.inboxes.items[c.inbox], 0
		for i, m := range inbox {
			if i == 0 || m != inbox[i-1] {
				copies = 0
			}
			copies++
			if s.Spec.FIFO {
				most = max(most, int(m.rank)+1)
			} else if s.queueOf(m) != 0 {
				most = max(most, copies)
			}
		}
	}
	return most
}

// config returns the number of a configuration, without its dead messages.
func (s *Search) config(local, inbox int32) int32 {
	key := pair(local, inbox)
	id, known := s.configIDs[key]
	if known {
		return id
	}
	s.work += listCost
	if rest := s.withoutDead(local, inbox); rest != inbox {
		id = s.config(local, rest)
	} else {
		id = int32(len(s.configs))
		s.configs = append(s.configs, &config{local: local, inbox: inbox})
	}
	s.configIDs[key] = id
	return id
}

// deliver adds the messages of one step to a configuration.
func (s *Search) deliver(to, batch int32) int32 {
	id, known := s.delivered[pair(to, batch)]
	if !known {
		c := s.configs[to]
		id = s.config(c.local, s.post(c.inbox, batch))
		s.delivered[pair(to, batch)] = id
	}
	return id
}

// moves yields the moves of a configuration.
func (s *Search) moves(c *config) iter.Seq2[intake, outcome] {
	return func(yield func(intake, outcome) bool) {
		var idle []outcome
		for _, in := range s.intakesAt(c) {
			outcomes := s.outcomesOf(c.local, in.input)
			for _, o := range outcomes {
				// On an unordered network, a message without an effect may as well stay there.
				if in.taken != 0 && !s.mustConsume(c, in) && slices.Contains(idle, o) {
					continue
				}
				if !yield(in, o) {
					return
				}
			}
			if in.input == 0 && !s.Spec.FIFO {
				idle = outcomes
			}
		}
	}
}

// mustConsume reports whether it matters that an intake removes letters, because a fair cycle has none that is due.
func (s *Search) mustConsume(c *config, in intake) bool {
	return s.Progress && in.rest != c.inbox && s.Waived != serial.ConsumedMessages
}

// intakesAt lists the intakes of a configuration: for a pause, for the steps, and for an outage.
func (s *Search) intakesAt(c *config) []intake {
	l := s.locals[c.local]
	if l.sets == halted {
		return nil
	}
	list := s.intakesWhileUp(c)
	if s.CanRestart(int(l.node)) {
		own := func(m letter) bool { return int32(m.sender) == l.node }
		rest := slices.DeleteFunc(slices.Clone(s.inboxes.items[c.inbox]), own)
		list = append(slices.Clip(list), intake{input: down, rest: s.inbox(rest)})
	}
	return list
}

func (s *Search) intakesWhileUp(c *config) []intake {
	switch l := s.locals[c.local]; {
	case s.Paused != datalog.NoRelation:
		return append([]intake{{input: pausing, rest: c.inbox}}, s.intakes(c.inbox)...)
	case s.Started != datalog.NoRelation && l.sets == 0:
		return []intake{{rest: c.inbox}} // nothing arrives in round 1
	}
	return s.intakes(c.inbox)
}

// edgeOf returns the effect of a move.
func (s *Search) edgeOf(in intake, o outcome) edge {
	return edge{s.config(o.next, in.rest), o.record, o.outbox, o.cost, o.seen}
}

// expanded returns a configuration with its moves.
func (s *Search) expanded(id int32) *config {
	c := s.configs[id]
	if c.expanded {
		return c
	}
	var views []view
	for in, o := range s.moves(c) {
		if !s.spend(listCost + meter.Work(len(c.edges)/comparisonsPerUnit)) {
			break
		}
		views = append(views, view{o.view, o.cost})
		// A run ends with the round in which it exceeds a cap, but the monitor still needs all of that round.
		if s.locals[o.next].sets == halted && o.record == 0 && o.cost == 0 {
			c.seenInPlace |= o.seen
			continue
		}
		s.follows(c.local, o.next)
		switch e := s.edgeOf(in, o); {
		case s.onlySends(id, e):
			c.seenInPlace |= o.seen
			if e.outbox != 0 && !slices.Contains(c.sends, e) {
				c.sends = append(c.sends, e)
			}
		case !slices.Contains(c.edges, e):
			c.edges = append(c.edges, e)
		}
	}
	if c.sends != nil {
		c.allSends = s.unionOf(c.sends)
	}
	c.views = s.viewSet(views)
	c.expanded = true
	s.edgeCount += cap(c.edges) + cap(c.sends)
	return c
}

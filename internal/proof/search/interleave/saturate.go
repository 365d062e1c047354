package interleave

import "slices"

// If letters stay in the network, a state with more of them has all the moves of one with fewer. So a move that
// only adds such letters, such as a retransmission, is made as soon as it is possible.

// onlySends reports whether an edge of a configuration is such a move.
func (s *Search) onlySends(from int32, e edge) bool {
	consumed := func(d delivery) bool {
		return slices.ContainsFunc(s.inboxes.items[d.batch], func(m letter) bool { return !s.stays(m) })
	}
	return e.next == from && e.record == 0 && e.cost == 0 && !slices.ContainsFunc(s.outboxes.items[e.outbox], consumed)
}

// unionOf returns an outbox with the messages of some edges.
func (s *Search) unionOf(edges []edge) int32 {
	batches := make([][]letter, len(s.Nodes))
	for _, e := range edges {
		for _, d := range s.outboxes.items[e.outbox] {
			batches[d.to] = append(batches[d.to], s.inboxes.items[d.batch]...)
		}
	}
	return s.outboxOf(batches)
}

// saturate makes those moves in a state, until they add nothing. before is nil, or the saturated state from
// which it results. sending is nil, or receives each configuration whose moves are made.
func (s *Search) saturate(state, before []int32, sending func(config int32)) {
	if !s.Pooled() {
		return
	}
	s.senders = s.senders[:0]
	for node := range int32(len(s.Nodes)) {
		if before == nil || state[node] != before[node] {
			s.senders = append(s.senders, node)
		}
	}
	for i := 0; i < len(s.senders); i++ {
		from := state[s.senders[i]]
		if sending != nil {
			sending(from)
		}
		for _, d := range s.outboxes.items[s.expanded(from).allSends] {
			s.work++
			// After a message was misjudged as dead, a remembered delivery can shrink an inbox. Requiring
			// growth ends the loop even then.
			if next := s.deliver(state[d.to], d.batch); next != state[d.to] && s.letters(next) > s.letters(state[d.to]) {
				state[d.to] = next
				s.senders = append(s.senders, d.to)
			}
		}
	}
}

func (s *Search) letters(config int32) int { return len(s.inboxes.items[s.configs[config].inbox]) }

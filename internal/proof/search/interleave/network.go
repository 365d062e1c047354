package interleave

import (
	"cmp"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
	"molly/internal/spec/obstacle"
)

// The limits on the messages for one node, and on the sets of them that a step might receive.
const (
	maxInbox   = 64
	maxIntakes = 1 << 12
)

// network interns the messages that wait for a node, and the ways to receive them.
type network struct {
	packets   []packet
	packetIDs map[uint64]int32
	inboxes   lists[letter]
	inputs    lists[int32]     // sorted sets of packets
	posted    map[uint64]int32 // by inbox and batch
	intakesOf map[int32][]intake
}

func newNetwork() network {
	return network{
		packetIDs: map[uint64]int32{}, inboxes: newLists[letter](), inputs: newLists[int32](),
		posted: map[uint64]int32{}, intakesOf: map[int32][]intake{},
	}
}

// packet is a tuple that can be sent.
type packet struct {
	relation datalog.RelID
	tuple    *machine.Set
	queue    int // 0 if it is not queued
}

// letter is a copy of a packet in the network. Without FIFO links, rank is 0.
type letter struct {
	packet int32
	sender int16 // see [serial.System.Origin]
	rank   int8  // the number of earlier steps of the sender whose messages are still on the link
	// arrived is 1 if the letter cannot be delayed any more: its sender is its receiver, or a later
	// letter on its link was received. The next step receives it, or another message of its queue.
	arrived int8
}

// intake is one way for a step to take letters from an inbox.
type intake struct {
	input, rest int32
	taken       uint64 // by index in the inbox
}

func (s *Search) packet(relation datalog.RelID, tuple []datalog.Value) int32 {
	set := s.machine.SetOf(tuple)
	id, known := s.packetIDs[pair(int32(relation), set.ID())]
	if !known {
		id = int32(len(s.packets))
		s.packets = append(s.packets, packet{relation, set, s.Queue[relation]})
		s.packetIDs[pair(int32(relation), set.ID())] = id
	}
	return id
}

func (s *Search) stays(m letter) bool { return s.Stays(int(m.sender)) }

// inbox sorts some letters, merges copies, closes the gaps in the ranks, and returns their number.
func (s *Search) inbox(list []letter) int32 {
	s.work += listCost
	slices.SortFunc(list, func(a, b letter) int {
		return cmp.Or(int(a.sender-b.sender), int(a.rank-b.rank), int(a.packet-b.packet), int(a.arrived-b.arrived))
	})
	list = s.mergeCopies(list)
	if len(list) > maxInbox {
		s.fail(obstacle.LongInbox.Above(maxInbox))
		return 0
	}
	var previous letter // with its old rank
	for i, m := range list {
		list[i].rank = 0
		if i > 0 && m.sender == previous.sender {
			list[i].rank = list[i-1].rank + min(1, m.rank-previous.rank)
		}
		previous = m
	}
	return s.inboxes.id(list)
}

// mergeCopies applies [serial.System.MaxCopies] to sorted letters, in place.
func (s *Search) mergeCopies(list []letter) []letter {
	kept := list[:0]
	for _, m := range list {
		if limit := s.MaxCopies(int(m.sender)); len(kept) < limit || kept[len(kept)-limit] != m {
			kept = append(kept, m)
		}
	}
	return kept
}

// post adds the messages of one step to an inbox.
func (s *Search) post(inbox, batch int32) int32 {
	id, known := s.posted[pair(inbox, batch)]
	if !known {
		list := slices.Clone(s.inboxes.items[inbox])
		for _, m := range s.inboxes.items[batch] {
			if s.Spec.FIFO {
				m.rank = math.MaxInt8
			}
			list = append(list, m)
		}
		id = s.inbox(list)
		s.posted[pair(inbox, batch)] = id
	}
	return id
}

// intakes lists what a step can receive: any set of unqueued messages, and at most one of each queue. If it
// can receive nothing, that comes first.
func (s *Search) intakes(inbox int32) []intake {
	all, known := s.intakesOf[inbox]
	if known {
		return all
	}
	list, sets := s.inboxes.items[inbox], []uint64{0}
	for i, m := range list {
		isCopy := !s.Spec.FIFO && i > 0 && m == list[i-1] && m.arrived == 0
		if isCopy && !s.Merges(s.packets[m.packet].relation) {
			continue
		}
		for _, taken := range sets {
			// Copies are interchangeable, so a step takes the first ones.
			if (isCopy && taken>>(i-1)&1 == 1) || (!isCopy && s.canAdd(list, taken, i)) {
				sets = append(sets, taken|1<<i)
			}
		}
		if len(sets) > maxIntakes {
			s.fail(obstacle.ManyIntakes.Above(maxIntakes))
			return nil
		}
	}
	for _, taken := range sets {
		if in, possible := s.take(list, taken); possible {
			all = append(all, in)
		}
	}
	s.intakesOf[inbox] = all
	return all
}

func (s *Search) queueOf(m letter) int { return s.packets[m.packet].queue }

// precedes reports whether a letter was sent in an earlier step than another on the same FIFO link.
func (m letter) precedes(other letter) bool { return m.sender == other.sender && m.rank < other.rank }

// canAdd reports whether a step can take the i-th letter in addition to some earlier ones.
func (s *Search) canAdd(list []letter, taken uint64, i int) bool {
	if taken != 0 && s.Waived == serial.CompleteSteps {
		return false
	}
	queue := s.queueOf(list[i])
	for k, m := range list[:i] {
		sameQueue := queue != 0 && s.queueOf(m) == queue
		if taken>>k&1 == 1 && sameQueue {
			return false
		}
		// An earlier letter of the link has arrived too, and can only wait in another queue.
		if taken>>k&1 == 0 && m.precedes(list[i]) && (sameQueue || s.queueOf(m) == 0) {
			return false
		}
	}
	return true
}

// take removes some letters. That is impossible if it ignores one that has arrived.
func (s *Search) take(list []letter, taken uint64) (_ intake, possible bool) {
	var received, rest []letter
	var packets []int32
	for i, m := range list {
		if taken>>i&1 == 1 {
			received, packets = append(received, m), append(packets, m.packet)
		}
		if taken>>i&1 == 0 || s.stays(m) {
			rest = append(rest, m)
		}
	}
	for i, m := range rest {
		if slices.ContainsFunc(received, m.precedes) {
			rest[i].arrived = 1
		}
		served := func(other letter) bool { return s.queueOf(m) != 0 && s.queueOf(other) == s.queueOf(m) }
		if rest[i].arrived == 1 && !slices.ContainsFunc(received, served) {
			return intake{}, false
		}
	}
	slices.Sort(packets)
	return intake{s.inputs.id(slices.Compact(packets)), s.inbox(rest), taken}, true
}

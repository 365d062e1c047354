package outline

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
)

func (b *builder) addJunction(s *story.Step) *Milestone {
	m := b.put(Junction, s)
	b.citeEnablers(m)
	return m
}

// addObserved adds the step of another node that a ghost or a global view records. If copied(2) means that a
// majority has entry 2, only the first line shows who loses it:
//
//	 9  b  length: 2→1; on append from a
//	10     −copied(index 2)
func (b *builder) addObserved() {
	for _, m := range filter(b.ordered(), (*Milestone).isReaction) {
		isRemote := func(s *story.Step) bool { return s.Node != "" && s.Node != m.Nodes[0] }
		chain := b.pathTo(m, m.Steps...).chain
		if i := slices.IndexFunc(chain, isRemote); i >= 0 && !b.Story.Hides(chain[i]) {
			b.put(Junction, chain[i])
		}
	}
}

// junctionOn returns the step on the path to a message that counts other messages, or that relays
// one to a third node. It returns nil if the message is only a reply.
func (b *builder) junctionOn(p path, to *Milestone) *story.Step {
	if p.messages == nil {
		return nil
	}
	if p.count != nil {
		return p.count
	}
	sent := p.chain[0]
	fromThird := func(m *story.Step) bool { return m.Node != sent.To && m.Node != sent.Node }
	if sent.Node == sent.To || sent.Node == to.Nodes[0] || !every(p.messages, fromThird) {
		return nil
	}
	for _, s := range slices.Backward(p.chain) {
		if s.Kind == story.Gain && !b.Story.IsTick(s) {
			return s
		}
	}
	return sent
}

// addQuorums adds the other counts on which the conflict depends. A proposal is prompted by a request, so
// no message leads back to the election that allows it:
//
//	3  a    mode: leading; on promise(ballot 3) from a, b
//	6  a,b  vote(slot 1): ballot 3, x; on accept(ballot 3, slot 1, x) from a; after a's submit(x) at 4
func (b *builder) addQuorums() {
	conflict := stepsOf(filter(b.ordered(), func(m *Milestone) bool { return m.Conflict }))
	isRemote := func(m *story.Step) bool { return m.Node != m.To }
	for _, s := range b.past(conflict) {
		if b.owner[s] != nil || b.Story.Hides(s) || !b.counts(s) {
			continue
		}
		votes := b.pathTo(nil, s).messages
		if slices.ContainsFunc(votes, isRemote) && !slices.ContainsFunc(votes, b.isCited) {
			b.followMessages(b.addJunction(s))
		}
	}
}

// mergeJunctions contracts a unanimous junction into the next milestone, if that depends on it and
// has the same participants. The three phases of an undisturbed election become their last one:
//
//	3  a  sends new_epoch(1); on cepoch from a, b, c (removed)
//	5  a  sends new_leader(epoch 1); on ack_epoch from a, b, c (removed)
//	8  a  leading: epoch 1; on ack(epoch 1) from a, b, c
func (b *builder) mergeJunctions() {
	list := b.ordered()
	for i := 0; i+1 < len(list); i++ {
		m, next := list[i], list[i+1]
		adjoins := m.Nodes[0] == next.Nodes[0] || (next.Kind == Junction && m.Inputs == nil)
		sameParty := slices.Equal(m.participants(), next.participants())
		if !b.isOptional(m) || !adjoins || !sameParty || !b.isUnanimous(m) {
			continue
		}
		past := b.past(next.Steps)
		if every(m.Steps, func(s *story.Step) bool { return slices.Contains(past, s) }) {
			next.Inputs = append(next.Inputs, m.Inputs...)
			b.remove(m)
		}
	}
}

// isOptional reports whether a milestone is a junction that neither the author nor a fix asks for.
func (b *builder) isOptional(m *Milestone) bool {
	return m.Kind == Junction && !m.Deciding && !slices.ContainsFunc(m.Steps, b.Story.IsKept)
}

func (b *builder) remove(optional *Milestone) {
	delete(b.places, place{time: optional.Time, phase: optional.phase, node: optional.Nodes[0]})
	for _, s := range optional.Steps {
		delete(b.owner, s)
	}
}

func (m *Milestone) participants() []string {
	nodes := slices.Clone(m.Nodes)
	for _, message := range m.Messages {
		nodes = appendNew(nodes, message.Node)
	}
	slices.Sort(nodes)
	return nodes
}

// isUnanimous reports whether the messages of a milestone agree, and arrive on time.
func (b *builder) isUnanimous(m *Milestone) bool {
	return every(m.Messages, func(s *story.Step) bool {
		sameRelation := s.Tuple.Relation == m.Messages[0].Tuple.Relation
		return sameRelation && !isLate(s) && b.dissent(s, m.Messages) == nil
	})
}

// dissent returns the values in which a reply differs from those of other nodes.
func (b *builder) dissent(reply *story.Step, quorum []*story.Step) (values []datalog.Value) {
	r := reply.Tuple.Relation
	for _, other := range quorum {
		if other.Tuple.Relation != r || other.Node == reply.Node {
			continue
		}
		for i, v := range reply.Tuple.Args {
			if v != other.Tuple.Args[i] && !b.index.NamesSender(r, i) {
				values = append(values, v)
			}
		}
	}
	return values
}

// addDissent adds the last write that the replies of a quorum report, if they differ. The first line explains
// why the empty log of r2 wins:
//
//	10  r2  last_normal: 1; on prepare(view 1) from r1
//	15  r2  leads(view 2); on report(last_normal 0, op 1) from r0 and report(last_normal 1, op 0) from r2
func (b *builder) addDissent() {
	for _, m := range b.ordered() {
		var writes []*story.Step
		for _, reply := range m.Messages {
			writes = append(writes, b.reported(reply, m.Messages)...)
		}
		if writes == nil {
			continue
		}
		last := slices.MaxFunc(writes, inOrder)
		if b.owner[last] == nil && !b.isCovered(b.pathTo(nil, last)) {
			b.addJunction(last)
		}
	}
}

// reported returns the earlier writes by which a reply differs from the others of its quorum.
func (b *builder) reported(reply *story.Step, quorum []*story.Step) []*story.Step {
	values := b.dissent(reply, quorum)
	differs := func(v datalog.Value) bool { return slices.Contains(values, v) }
	return filter(b.premises(reply), func(write *story.Step) bool {
		isEarlier := write.Kind == story.Gain && write.Time < reply.Time && !b.isInitial(write)
		if !isEarlier || b.Story.Hides(write) || b.counted[write.Tuple.Relation] {
			return false
		}
		isEqual := func(s *story.Step) bool { return alike(write.Tuple, s.Tuple) }
		readsEqual := func(m *story.Step) bool { return slices.ContainsFunc(b.premises(m), isEqual) }
		return slices.ContainsFunc(write.Tuple.Args[1:], differs) && !every(quorum, readsEqual)
	})
}

// addLateMessages adds the first effect of each late or duplicated message that leads to a milestone. It
// may change nothing of the vocabulary, and yet be the reason why the run needs the fault:
//
//	8  r2  status: change; on start_view_change(view 1) from r1 (late, sent at 2)
func (b *builder) addLateMessages() {
	for _, s := range b.past(stepsOf(b.ordered())) {
		if s.Kind == story.Handle || b.Story.Hides(s) {
			continue
		}
		for _, c := range b.premises(s) {
			if c.Kind == story.Handle && c.Trigger != nil {
				c = c.Trigger
			}
			if isLate(c) && c.To == s.Node && !b.isCited(c) && !b.isPart(c) && !b.Story.Hides(c) {
				b.cite(b.put(Junction, s), c)
			}
		}
	}
}

// addConditions adds the write that allows a reply to a step of the conflict, if a third node has caused it.
// The request does not explain such a reply. Only the first line shows why aud issues a pass:
//
//	4  aud  vacant; on unsold from desk
//	8  sb   seated; on pass from aud
func (b *builder) addConditions() {
	for _, m := range filter(b.ordered(), func(m *Milestone) bool { return m.Conflict && len(m.Messages) == 1 }) {
		reply := m.Messages[0]
		p := b.pathTo(nil, reply)
		write := b.conditionOf(p.chain)
		if write == nil || b.owner[reply] != nil || b.isCovered(p) {
			continue
		}
		fromThird := func(s *story.Step) bool { return s.Node != reply.To && s.Node != reply.Node }
		if slices.ContainsFunc(b.pathTo(nil, write).messages, fromThird) {
			b.followMessages(b.addJunction(write))
		}
	}
}

// addTimerStarts adds the writes on messages from which a timer leads to a milestone:
//
//	3  b  prepared; on prepare from a
//	7  b  aborted; after timeout
func (b *builder) addTimerStarts() {
	for i := 0; i < len(b.timed); i++ { // a new junction can extend the list
		p := b.timed[i]
		for _, message := range filter(p.messages, func(s *story.Step) bool { return p.beforeTimer[s] }) {
			write := b.receiverOf(message, p)
			if write.IsChange() && !b.isCited(message) && !b.Story.Hides(write) && b.owner[write] == nil {
				b.followMessages(b.addJunction(write))
			}
		}
	}
}

// addRequests completes each broadcast that the outline shows in part, if another of its receivers replies.
// That node would otherwise seem to acknowledge a request that never arrives:
//
//	2  b  log: 1; on append from a
//	2  c  sends ack; on append from a
//	3  a  commits; on ack from b, c
func (b *builder) addRequests() {
	var cited []*story.Step
	for _, m := range b.ordered() {
		cited = append(cited, m.Messages...)
	}
	for i := 0; i < len(cited); i++ { // a request can be a reply too
		reply := cited[i]
		p := b.pathTo(nil, reply)
		for _, request := range p.messages {
			isSibling := func(s *story.Step) bool { return b.isSameBroadcast(s, request) }
			isDirect := p.readers[request].Time == reply.Time && !p.beforeTimer[request]
			isShown := slices.Contains(cited, request) || request.Node == request.To || b.Story.Hides(reply)
			if isDirect && !isShown && slices.ContainsFunc(cited, isSibling) {
				m := b.put(Junction, reply)
				m.Messages, b.citer[request] = append(m.Messages, request), m
				cited = append(cited, request)
			}
		}
	}
}

// isSameBroadcast reports whether two messages differ at most in their receivers.
func (g *graph) isSameBroadcast(a, b *story.Step) bool {
	return a.Node == b.Node && a.Time == b.Time && g.index.SamePayload(a, b)
}

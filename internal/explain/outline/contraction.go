package outline

import (
	"cmp"
	"slices"

	"molly/internal/explain/story"
)

// path is the part of a derivation that lies within one node and after its previous milestone.
type path struct {
	chain            []*story.Step // from the effect on
	messages, inputs []*story.Step // at which it begins
	continues        bool          // it also begins at another milestone
	count            *story.Step   // the last step that counts messages, or nil

	// readers has the step of the chain that reads each message.
	readers map[*story.Step]*story.Step
	// beforeTimer has the steps and messages from which only a timer leads to the effect.
	beforeTimer map[*story.Step]bool
}

// pathTo follows the enablers of some steps of a milestone, which may be nil.
func (b *builder) pathTo(own *Milestone, steps ...*story.Step) (p path) {
	seen := map[*story.Step]bool{}
	p.readers, p.beforeTimer = map[*story.Step]*story.Step{}, map[*story.Step]bool{}
	for _, s := range steps {
		p.beforeTimer[s] = false
	}
	for work := slices.Clone(steps); len(work) > 0; work = work[1:] {
		s := work[0]
		if seen[s] {
			continue
		}
		seen[s] = true
		p.chain = append(p.chain, s)
		if p.count == nil && b.counts(s) {
			p.count = s
		}
		group := b.enablers(s)
		for _, c := range group {
			before, known := p.beforeTimer[c]
			p.beforeTimer[c] = (before || !known) && (p.beforeTimer[s] || b.waitsForTimer(s, c))
			switch {
			case c.Kind == story.Message && (!isInput(c) || c.To != c.Node):
				p.messages = appendNew(p.messages, c)
				p.readers[c] = cmp.Or(p.readers[c], s)
			case b.owner[c] != nil && b.owner[c] != own:
				p.continues = true
			case isInput(c):
				p.inputs = appendNew(p.inputs, c)
			case b.isMember(c, group):
				work = append(work, c)
			}
		}
	}
	return p
}

// receiverOf returns the step that shows the receipt of a message of the path. A queue only passes it on.
func (b *builder) receiverOf(message *story.Step, p path) *story.Step {
	reader := p.readers[message]
	if reader.Kind == story.Handle {
		handles := func(s *story.Step) bool { return s != reader && slices.Contains(b.enablers(s), reader) }
		if i := slices.IndexFunc(p.chain, handles); i >= 0 && p.chain[i].Kind != story.Timeout {
			return p.chain[i]
		}
	}
	return reader
}

// counts reports whether a step is enabled by a count of messages, or by those of several nodes.
func (b *builder) counts(s *story.Step) bool {
	group := b.enablers(s)
	var senders []string
	for _, c := range group {
		if c.Kind == story.Gain {
			for _, m := range filter(b.premises(c), isReceipt) {
				senders = appendNew(senders, cmp.Or(m.Trigger, m).Node)
			}
		}
	}
	return slices.ContainsFunc(group, func(c *story.Step) bool {
		r := c.Tuple.Relation
		isVote := b.counted[r] || len(senders) > 1
		return isVote && r != s.Tuple.Relation && b.isArrival(c) && b.owner[c] == nil
	})
}

// isMember reports whether an enabler records a message, or completes a group that has none. A node's
// own vote does neither.
func (b *builder) isMember(c *story.Step, group []*story.Step) bool {
	if b.isArrival(c) {
		return true
	}
	if every(group, func(other *story.Step) bool { return readable(other) <= readable(c) }) {
		return !slices.ContainsFunc(group, b.isArrival)
	}
	return slices.ContainsFunc(b.premises(c), isReceipt)
}

// contract gives the milestones their messages and inputs, and adds the junctions between them.
//
// A message or an input is cited only once, so the passes go from the most direct explanation to the most
// remote. Junctions merge before the later passes, because those add exactly the steps that give a flaw
// away, and these must stay.
func (b *builder) contract() {
	b.addObserved()
	reactions := filter(b.ordered(), (*Milestone).isReaction)
	for _, m := range reactions {
		b.citeEnablers(m)
	}
	for _, m := range reactions {
		b.followMessages(m)
	}
	b.addQuorums()
	b.mergeJunctions()
	b.addDeadlines()
	b.addDissent()
	b.addConditions()
	b.addLateMessages()
	b.addInputs()
	b.addTimerStarts()
	b.addRequests()
}

// citeEnablers gives a milestone the messages and inputs that come last among its premises. If a node counts
// stored votes to become leader, the votes replace all steps in between:
//
//	5  a  leads(term 1); on vote(term 1) from b, c
//
// A message that precedes a timer does not trigger the milestone. See [builder.addTimerStarts].
func (b *builder) citeEnablers(m *Milestone) {
	p := b.pathTo(m, m.Steps...)
	m.chain = p.chain
	triggers := filter(p.messages, func(s *story.Step) bool { return !p.beforeTimer[s] })
	if len(triggers) < len(p.messages) {
		b.timed = append(b.timed, p)
		m.isTimed = true
	}
	events := slices.Concat(triggers, p.inputs)
	if m.Deciding {
		events = append(events, b.Story.Decision.Triggers...)
	}
	for _, s := range events {
		b.cite(m, s)
	}
}

// cite adds a message or an input to a milestone, unless the outline has it already.
func (b *builder) cite(m *Milestone, s *story.Step) {
	received := s.Kind == story.Message && s.To == m.Nodes[0] && !(isInput(s) && s.To == s.Node)
	switch {
	case b.isCited(s):
		return
	case received:
		m.Messages = append(m.Messages, s)
	case isInput(s) && b.owner[s] == nil:
		m.Inputs = append(m.Inputs, s)
	default:
		return
	}
	b.citer[s] = m
}

func (b *builder) isCited(s *story.Step) bool { return b.citer[s] != nil }

// isCovered reports whether a milestone already shows how a path begins.
func (b *builder) isCovered(p path) bool {
	return p.continues || slices.ContainsFunc(slices.Concat(p.messages, p.inputs), b.isCited)
}

// followMessages explains where the messages of a milestone come from, unless they are only replies. Without
// the first line, nothing would show why a reports its progress:
//
//	10  a  view: epoch 4, mode joining; on config(epoch 4) from m
//	12  b  downstream: 1; on progress(epoch 4) from a
func (b *builder) followMessages(m *Milestone) {
	for _, message := range m.Messages {
		b.follow(message, m)
	}
}

// follow contracts the steps that lead to a message, up to a milestone or a new junction.
func (b *builder) follow(message *story.Step, to *Milestone) {
	if b.followed[message] || b.owner[message] != nil {
		return
	}
	b.followed[message] = true
	p := b.pathTo(nil, message)
	if b.isCovered(p) {
		return
	}
	if s := b.junctionOn(p, to); s != nil && !b.Story.Hides(s) {
		b.followMessages(b.addJunction(s))
		return
	}
	for _, input := range p.inputs {
		if input.Node == to.Nodes[0] {
			b.cite(to, input)
		}
	}
	for _, earlier := range p.messages {
		b.follow(earlier, to)
	}
}

package outline

import (
	"slices"

	"molly/internal/explain/story"
)

// addInputs cites each remaining input at the first milestone that depends on it. If that belongs to
// another node, the input's own effect becomes a junction. An input on which no milestone depends
// gets its own. Here the master m takes a node out of a chain, and the client c1 has submitted the entry:
//
//	2  m  −chain(c); epoch: 2; after timeout(c)
//	5  a  log(index 1): c1; on request from c1; after c1's submit at 4
func (b *builder) addInputs() {
	seen := map[*story.Step]bool{}
	var remote []*story.Step
	reactions := filter(b.ordered(), (*Milestone).isReaction)
	for _, m := range reactions {
		for _, s := range filter(b.ancestors(m.Steps, seen), b.isOpenInput) {
			if s.Node == m.Nodes[0] || b.prompts(s, m) {
				b.cite(m, s)
			} else {
				remote = append(remote, s)
			}
		}
	}
	slices.SortStableFunc(remote, inOrder)
	past := b.past(stepsOf(reactions))
	for _, input := range remote {
		b.addEffect(input, past)
	}
	for _, s := range b.steps {
		// A fact of the program is in every run, so it matters only if a step reads it.
		isNeeded := !b.isRedundant(s) && (s.Faults != nil || s.InDerivation())
		if b.isOpenInput(s) && (seen[s] || isNeeded) {
			b.put(Input, s)
		}
	}
}

func (b *builder) isOpenInput(s *story.Step) bool {
	return isInput(s) && !b.isCited(s) && b.owner[s] == nil && !b.Story.Hides(s)
}

// prompts reports whether a milestone has a message from the node of an input, and the input has
// no condition to show.
func (b *builder) prompts(input *story.Step, m *Milestone) bool {
	fromNode := func(message *story.Step) bool { return message.Node == input.Node }
	if !slices.ContainsFunc(m.Messages, fromNode) {
		return false
	}
	return b.conditionOf(b.effectsOf(input, b.past(m.Steps))) == nil
}

// effectsOf returns those of some steps that change stored state on an input.
func (b *builder) effectsOf(input *story.Step, steps []*story.Step) []*story.Step {
	return filter(steps, func(s *story.Step) bool {
		writes := s.IsChange() && b.isState(s.Tuple.Relation) && s.Node == input.Node
		return writes && slices.Contains(b.premises(s), input) && !b.Story.Hides(s)
	})
}

// addEffect adds the writes of an input. An input can come at any time, so it does not explain why
// they are possible. Their last condition does, and becomes a junction too.
func (b *builder) addEffect(input *story.Step, past []*story.Step) {
	effects := b.effectsOf(input, past)
	for _, s := range effects {
		b.cite(b.put(Junction, s), input)
	}
	if s := b.conditionOf(effects); s != nil {
		b.followMessages(b.addJunction(s))
	}
}

// conditionOf returns the last write on a message that some steps read. It returns nil if there is
// none, or a milestone has that message.
func (b *builder) conditionOf(steps []*story.Step) *story.Step {
	var writes []*story.Step
	for _, s := range steps {
		writes = append(writes, filter(b.premises(s), func(c *story.Step) bool {
			return c.IsChange() && slices.ContainsFunc(b.premises(c), isReceipt) && !b.Story.Hides(c)
		})...)
	}
	if writes == nil {
		return nil
	}
	last := slices.MaxFunc(writes, inOrder)
	if b.owner[last] != nil || b.isCovered(b.pathTo(nil, last)) {
		return nil
	}
	return last
}

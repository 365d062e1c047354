package story

import (
	"math"
	"slices"
)

// withoutIdleRemarks returns the moments without the remarks on rules that change nothing, except those
// about an ignored message and those that concern the derivation. A remark stays or goes with its repetitions,
// so that a repeated handler still folds.
func (b *builder) withoutIdleRemarks() (list []*Moment) {
	needed, bystanders := b.neededRemarks(), b.bystanders()
	for _, m := range b.story.Moments {
		part := *m
		part.Steps = slices.DeleteFunc(slices.Clone(m.Steps), func(s *Step) bool {
			return s.isIdle() && !needed[b.firsts[s]]
		})
		if bystanders[m.Node] {
			part.dropIgnored()
		}
		// The effects of a message that arrives in the last round come after the violation.
		receives := len(part.Received) > 0 && m.Time < b.story.Violated.Time
		if len(part.Steps) > 0 || receives || m.Restarts {
			list = append(list, &part)
		}
	}
	return list
}

// bystanders returns the nodes that have no part in a violation of safety. A stuck run has none,
// because any ignored message can be its reason.
func (b *builder) bystanders() map[string]bool {
	if b.progress() || b.story.longest == math.MaxInt {
		return nil
	}
	nodes := map[string]bool{}
	for node := range b.Nodes {
		nodes[node] = true
	}
	for _, c := range b.story.Conflict {
		if !c.Holds && b.NodeOf(c.Fact) == "" { // any node could have supplied it
			return nil
		}
		delete(nodes, b.NodeOf(c.Fact))
	}
	for _, s := range b.story.Steps {
		delete(nodes, s.Node)
		delete(nodes, s.To)
	}
	for _, at := range b.story.pinned {
		delete(nodes, at.node)
	}
	return nodes
}

// dropIgnored removes the receipts that a moment ignores, and the remarks on them.
func (m *Moment) dropIgnored() {
	ignored := map[*Step]bool{}
	m.Steps = slices.DeleteFunc(m.Steps, func(s *Step) bool {
		drops := s.Refusal().Ignored && s.Trigger.Kind == Message
		if drops {
			ignored[s.Trigger] = true
		}
		return drops
	})
	m.Received = slices.DeleteFunc(slices.Clone(m.Received), func(s *Step) bool { return ignored[s] })
}

// neededRemarks returns the representatives of the idle remarks that a cause keeps.
func (b *builder) neededRemarks() map[*Step]bool {
	needed := map[*Step]bool{}
	for _, c := range b.story.Conflict {
		for _, s := range b.lastChances(c) {
			needed[b.firsts[s]] = true
		}
	}
	for _, s := range b.story.All() {
		if s.selected && s.Lost() { // why it is not sent again
			for _, retry := range b.refusalsOf(s.Tuple) {
				if retry.Node == s.Node && retry.Time > s.Time && !b.isOvercome(retry) {
					needed[b.firsts[retry]] = true
				}
			}
		}
		if s.isIdle() && (s.selected || slices.Contains(b.story.pinned, place{s.Node, s.Time})) {
			needed[b.firsts[s]] = true
		}
	}
	return needed
}

// lastChances returns the refusals of the last round in which a step of the derivation could have changed
// the stored relation of a claim at its node. They may be those of a view that the change needs.
func (b *builder) lastChances(c Claim) (list []*Step) {
	if !b.Stored[c.Relation] {
		return nil
	}
	last := 0
	for _, r := range b.Deciders(c.Relation) {
		for _, s := range b.setbacks[r] {
			here := s.Kind == Refusal && s.Node == b.NodeOf(c.Fact) && s.Time < b.story.Violated.Time
			if here && s.Trigger != nil && s.Trigger.selected && !b.isOvercome(s) {
				list = append(list, s)
				last = max(last, s.Time)
			}
		}
	}
	return slices.DeleteFunc(list, func(s *Step) bool { return s.Time < last })
}

// isIdle reports whether a step only says that one rule changes nothing.
func (s *Step) isIdle() bool {
	return (s.Kind == Refusal && !s.Refusal().Ignored) || (s.Kind == Still && !s.Still().Overrides)
}

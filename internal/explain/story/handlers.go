package story

import (
	"slices"

	"molly/internal/base/unionfind"
)

// strand joins the steps of a moment that have the same relation or rule, unless only one of them is foreign.
type strand struct {
	of      any
	foreign bool
}

// handlersOf splits a moment into its independent parts. An event is with all steps that read it, and a
// step with those of the same rule or of the same fault.
func (b *builder) handlersOf(m *Moment, own *ownParts) []*Moment {
	isWhole := m.Restarts || slices.ContainsFunc(m.Steps, func(s *Step) bool { return s.Kind == Fault })
	isForeign := func(s *Step) bool { return own.isForeign(s.Subject()) }
	if isWhole && !slices.ContainsFunc(m.Received, isForeign) && !slices.ContainsFunc(m.Steps, isForeign) {
		return []*Moment{new(*m)}
	}
	items := slices.Concat(m.Received, m.Steps)
	present := map[*Step]bool{}
	for _, s := range items {
		present[s] = true
	}
	parts := unionfind.Sets[any]{}
	for _, s := range items {
		if isWhole && !isForeign(s) {
			parts.Union(s, m)
		}
	}
	for _, message := range m.Received {
		parts.Union(message, strand{message.Tuple.Relation, isForeign(message)})
	}
	for _, s := range m.Steps {
		for _, c := range s.Causes {
			if present[c.Step] {
				parts.Union(s, c.Step)
			}
		}
		if s.IsChange() {
			parts.Union(s, strand{s.Tuple.Relation, isForeign(s)})
		}
		if rule := b.ruleOf(s); rule != nil && s.Kind != Refusal {
			parts.Union(s, strand{rule.Pos, isForeign(s)})
		}
	}
	// The handlers are in the order of their last steps.
	var handlers []*Moment
	byRoot := map[any]*Moment{}
	for _, s := range slices.Backward(items) {
		if root := parts.Find(s); byRoot[root] == nil {
			byRoot[root] = &Moment{Node: m.Node, Time: m.Time}
			handlers = append(handlers, byRoot[root])
		}
	}
	slices.Reverse(handlers)
	if whole := byRoot[parts.Find(m)]; whole != nil {
		whole.Restarts = m.Restarts
	} else if m.Restarts {
		handlers = append(handlers, &Moment{Node: m.Node, Time: m.Time, Restarts: true})
	}
	for i, s := range items {
		if h := byRoot[parts.Find(s)]; i < len(m.Received) {
			h.Received = append(h.Received, s)
		} else {
			h.Steps = append(h.Steps, s)
		}
	}
	return handlers
}

// merged returns the union of some parts of a moment.
func (b *builder) merged(parts ...*Moment) *Moment {
	m := &Moment{Node: parts[0].Node, Time: parts[0].Time}
	for _, part := range parts {
		m.Restarts = m.Restarts || part.Restarts
		m.Received = append(m.Received, part.Received...)
		m.Steps = append(m.Steps, part.Steps...)
	}
	b.sortSteps(m.Received)
	b.sortSteps(m.Steps)
	return m
}

package story

import "slices"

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
	parts := partition{}
	for _, s := range items {
		if isWhole && !isForeign(s) {
			parts.join(s, m)
		}
	}
	for _, message := range m.Received {
		parts.join(message, strand{message.Tuple.Relation, isForeign(message)})
	}
	for _, s := range m.Steps {
		for _, c := range s.Causes {
			if present[c.Step] {
				parts.join(s, c.Step)
			}
		}
		if s.IsChange() {
			parts.join(s, strand{s.Tuple.Relation, isForeign(s)})
		}
		if rule := b.ruleOf(s); rule != nil && s.Kind != Refusal {
			parts.join(s, strand{rule.Pos, isForeign(s)})
		}
	}
	// The handlers are in the order of their last steps.
	var handlers []*Moment
	byRoot := map[any]*Moment{}
	for _, s := range slices.Backward(items) {
		if root := parts.root(s); byRoot[root] == nil {
			byRoot[root] = &Moment{Node: m.Node, Time: m.Time}
			handlers = append(handlers, byRoot[root])
		}
	}
	slices.Reverse(handlers)
	if whole := byRoot[parts.root(m)]; whole != nil {
		whole.Restarts = m.Restarts
	} else if m.Restarts {
		handlers = append(handlers, &Moment{Node: m.Node, Time: m.Time, Restarts: true})
	}
	for i, s := range items {
		if h := byRoot[parts.root(s)]; i < len(m.Received) {
			h.Received = append(h.Received, s)
		} else {
			h.Steps = append(h.Steps, s)
		}
	}
	return handlers
}

// partition is a union-find structure. It maps an element to its parent, and has no entry for a root.
type partition map[any]any

func (p partition) root(x any) any {
	if p[x] == nil {
		return x
	}
	p[x] = p.root(p[x])
	return p[x]
}

func (p partition) join(a, b any) {
	if p.root(a) != p.root(b) {
		p[p.root(a)] = p.root(b)
	}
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

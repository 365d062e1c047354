package story

import (
	"slices"

	"molly/failure"
)

// addFaults adds each fault where it strikes. A later panel also gets the attempt that its faults thwart, which
// its own derivation lacks: the messages of the first panel up to the first fault, and those to a failed node.
func (p *Panel) addFaults(first *Panel) {
	faults, known := p.OwnFaults(), slices.Clone(p.Steps)
	if first != nil && len(faults) > 0 {
		known = append(known, first.Steps...)
		begin := p.firstFault()
		p.addTwins(first, func(m *Step) bool {
			return m.Time <= begin || m.Lost() || p.Index.CrashedBefore(m.To, m.Time+1)
		})
	}
	for _, f := range faults {
		if !p.Index.IsUnoffered(f) {
			p.addFault(f, known)
		}
	}
	for _, s := range slices.Clone(p.Steps) {
		if s.Kind != Gain {
			continue
		}
		if end := p.builder.ending(s); end != nil && p.Index.Forgets(end) {
			p.builder.include(end).essential = true
		}
	}
}

// addTwins adds some of the messages that the run sends as the first panel does.
func (p *Panel) addTwins(first *Panel, wanted func(*Step) bool) {
	for _, m := range first.Steps {
		if twin := p.Index.twinOf(m); twin != nil && wanted(twin) {
			p.builder.include(twin)
		}
	}
}

// addFault adds the step of a fault. One of a link can hit several messages, of which it prefers those that
// are like a known step.
func (p *Panel) addFault(f failure.Fault, known []*Step) {
	b := p.builder
	for _, m := range b.Messages {
		if b.events[f] == nil && slices.Contains(m.Faults, f) && slices.ContainsFunc(known, m.sameChannel) {
			b.include(m).essential = true
		}
	}
	if b.stepFor(f) == nil {
		b.include(b.defaultStep(f)).essential = true
	}
}

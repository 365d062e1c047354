package story

import (
	"cmp"
	"slices"

	"molly/failure"
)

// addFaults adds each fault where it strikes. A later panel also gets the attempt that its faults thwart, which
// its own derivation lacks: the messages of the first panel up to the first fault, and those to a failed node.
func (p *Panel) addFaults(first *Panel) {
	faults, known := p.OwnFaults(), slices.Clone(p.Steps)
	if first != nil && len(faults) > 0 {
		known = append(known, first.Steps...)
		begin := p.FirstFault()
		p.addTwins(first, func(m *Step) bool {
			return m.Time <= begin || m.Lost() || p.Index.CrashedBefore(m.To, m.Time+1)
		})
	}
	for _, f := range faults {
		if !p.Index.IsUnoffered(f) {
			p.addFault(f, known)
		}
	}
	p.addErasures()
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

// OwnFaults returns the faults of the panel's run, without its inputs.
func (p *Panel) OwnFaults() []failure.Fault {
	return slices.DeleteFunc(slices.Clone(p.Run.Scenario), func(f failure.Fault) bool { return !f.Kind.IsFault() })
}

// FirstFault returns the round of the earliest fault, or 0.
func (p *Panel) FirstFault() (round int) {
	for _, f := range p.OwnFaults() {
		round = min(f.Time, cmp.Or(round, f.Time))
	}
	return round
}

// isSimple reports whether the faults hit so few nodes and links that a reader can keep them in mind.
func (p *Panel) isSimple() bool {
	const mostTargets = 2
	targets := map[[2]string]bool{}
	for _, f := range p.OwnFaults() {
		targets[[2]string{f.Node, f.To}] = true
	}
	return len(targets) <= mostTargets
}

// IsUnsent reports whether the crash of its sender stands for a message. A lost arrow beside that crash would
// look like a second fault.
func (p *Panel) IsUnsent(s *Step) bool {
	return s.DiesWithSender() && !p.IsKept(s) && slices.Contains(p.Visible, p.Index.events[s.Message().Delivery.Taken])
}

package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// disturbances lists, for each kind, the faults to try on the first panel. Each is one fault or, if the goal needs
// messages that it does not read, the loss of all that a link carries. The run has the panel's scenario.
func (p *Panel) disturbances(run *eval.Run, isGuarded bool) (kinds [][][]failure.Fault) {
	all := run.Spec.Faults(run.Nodes())
	for kind := range failure.AllKinds() {
		if !kind.IsFault() || kind == failure.Arrive { // a late arrival needs a loss
			continue
		}
		faults := failure.Scenario(all).Of(kind)
		candidates := slices.Collect(slices.Chunk(spread(p.striking(faults), maxDisturbances), 1))
		if isGuarded && (kind == failure.Omission || kind == failure.Lose) {
			candidates = append(spread(p.bursts(faults), maxDisturbances), candidates...)
		}
		if len(candidates) > 0 {
			kinds = append(kinds, candidates)
		}
	}
	return kinds
}

// spread returns at most n elements of a list, at even distances.
func spread[T any](list []T, n int) (some []T) {
	for i := range min(n, len(list)) {
		some = append(some, list[i*len(list)/min(n, len(list))])
	}
	return some
}

// striking returns the faults of one kind that can strike the panel, and of those that begin together only one.
// A short outage erases as much as a long one, but a delay or a pause shows more if it is long.
func (p *Panel) striking(faults []failure.Fault) (list []failure.Fault) {
	type start struct {
		node, to string
		time     int
	}
	index := map[start]int{}
	for _, f := range faults {
		key := start{f.Node, f.To, f.Time}
		if i, known := index[key]; known && f.Kind != failure.Outage && !f.Unsent {
			list[i] = f
		} else if !known && p.isStruckBy(f) {
			index[key], list = len(list), append(list, f)
		}
	}
	return list
}

// isStruckBy reports whether a fault hits a message of the panel, or one of its nodes while that acts. A node
// without steps may still matter, so it is tried in round 2, when it has state to lose.
func (p *Panel) isStruckBy(f failure.Fault) bool {
	if isOfNetwork(f.Kind) {
		return slices.ContainsFunc(p.Steps, func(m *Step) bool { return p.Index.hits(f, m) })
	}
	node := f.Location()
	acts := func(s *Step) bool {
		stores := s.Kind == Gain && s.Time+1 == f.Time && f.Kind != failure.Crash
		return s.Node == node && (s.Time == f.Time || stores)
	}
	isNamed := func(c Claim) bool { return slices.Contains(c.Args, datalog.String(node)) }
	takesPart := slices.ContainsFunc(p.Conflict, isNamed) ||
		slices.ContainsFunc(p.Steps, func(s *Step) bool { return s.Node == node || s.To == node })
	return slices.ContainsFunc(p.Steps, acts) || (takesPart && (f.Time == 2 || f.Kind.IsDeclared()))
}

// hits reports whether a fault of a link or a message applies to a step.
func (x *Index) hits(f failure.Fault, m *Step) bool {
	if !m.Travels() || m.Time != f.Time {
		return false
	}
	if f.Kind.OfLink() {
		return m.Node == f.Node && m.To == f.To
	}
	sent := m.Message().sent
	return f.Node == x.Program.MessageName(sent.Relation, sent.From, sent.Args)
}

// bursts groups some losses by the link whose messages they hit, from the round in which the goal holds.
func (p *Panel) bursts(losses []failure.Fault) (list [][]failure.Fault) {
	index := map[[2]string]int{}
	for _, m := range p.Index.Messages {
		if m.Time < p.reached || m.Time >= p.Run.Spec.EFF {
			continue
		}
		at := slices.IndexFunc(losses, func(f failure.Fault) bool { return p.Index.hits(f, m) })
		if at < 0 {
			continue
		}
		link := [2]string{m.Node, m.To}
		if _, known := index[link]; !known {
			index[link], list = len(list), append(list, nil)
		}
		if i := index[link]; !slices.Contains(list[i], losses[at]) {
			list[i] = append(list[i], losses[at])
		}
	}
	return list
}

package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/unionfind"
)

// isCollateral reports whether a message outside the derivation only shares a faulty link with one inside.
func (b *builder) isCollateral(m *Step) bool {
	if m.Kind != Message || m.selected || m.Faults == nil {
		return false
	}
	return !slices.ContainsFunc(m.Faults, func(f failure.Fault) bool {
		shows := func(s *Step) bool { return s.inRun && slices.Contains(s.Faults, f) }
		return !f.Kind.OfLink() || !slices.ContainsFunc(b.story.Steps, shows)
	})
}

// keepUnaffected keeps the handlers that have no part in the exchange of a collateral message. An exchange
// extends over the handlers outside the closure that send, receive or change the same relations.
func (x *slicer) keepUnaffected(handlers []*Moment) {
	exchanges := unionfind.Sets[any]{}
	optional := slices.DeleteFunc(slices.Clone(handlers), func(h *Moment) bool { return x.kept[h] || x.own.isForeignHandler(h) })
	for _, h := range optional {
		for _, s := range slices.Concat(h.Received, h.Steps) {
			if r := s.Subject().Relation; r != datalog.NoRelation {
				exchanges.Union(h, r)
			}
		}
	}
	collateral := map[any]bool{}
	for _, h := range optional {
		if slices.ContainsFunc(h.Steps, x.builder.isCollateral) {
			collateral[exchanges.Find(h)] = true
		}
	}
	for _, h := range optional {
		if !collateral[exchanges.Find(h)] {
			x.keep(h)
		}
	}
}

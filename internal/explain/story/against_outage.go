package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/facts"
)

// decideAtOutage returns the outage at which a trail begins, if only the fixed program has stable storage for the tuple
// there. Otherwise it returns nil. The rules are the same, so the last one that wrote the tuple does not decide.
func (s *Story) decideAtOutage(c *comparison, builders [2]*builder, start *facts.Trail) *Decision {
	origin, found := c.storedOrigin(start)
	own := builders[ownRun]
	if !found || own.Stable[origin.Relation] || !builders[otherRun].Stable[c.Relation[ownRun][origin.Relation]] {
		return nil
	}
	for _, outage := range slices.Backward(s.Run.Scenario.Of(failure.Outage)) {
		if outage.Node != own.NodeOf(origin) || outage.Time > origin.Time {
			continue
		}
		held := slices.DeleteFunc(own.changesOf(origin.Relation, outage.Time), func(s *Step) bool {
			return s.Change().Discarded
		})
		losses := slices.Concat(own.discardedBy(outage), held)
		erased := slices.DeleteFunc(losses, func(loss *Step) bool {
			kept, _ := c.Across(ownRun, loss.Tuple)
			isThere := loss.Node == outage.Node && loss.Time == outage.Time
			return loss.Kind != Loss || loss.Tuple.Relation != origin.Relation || !isThere || kept == nil
		})
		if len(erased) > 0 {
			return &Decision{
				Node: outage.Node, Time: outage.Time, Bug: erased, Keeps: true,
				Fixed: builders[otherRun].story, violating: s, runs: c,
			}
		}
	}
	return nil
}

// storedOrigin returns the stored tuple that is nearest to the origin of a trail, in the relation of the violating run.
func (c *comparison) storedOrigin(start *facts.Trail) (_ datalog.Fact, found bool) {
	for _, link := range slices.Backward(start.Links()) {
		h := c.Sides[link.Side]
		tuple, isSource := h.Source(h.Run.Fact(link.Fact))
		if !isSource || !h.Stored[tuple.Relation] {
			continue
		}
		if link.Side == otherRun {
			tuple.Relation = c.Relation[otherRun][tuple.Relation]
		}
		return tuple, tuple.Relation != datalog.NoRelation && c.Relation[ownRun][tuple.Relation] != datalog.NoRelation
	}
	return datalog.Fact{}, false
}

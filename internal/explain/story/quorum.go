package story

import (
	"slices"

	"molly/dedalus/datalog"
)

// copied returns the message whose values a Gain only stores, or nil. The arrow already shows those.
func (x *Index) copied(s *Step) *Step {
	if s.Kind != Gain || s.Change().Old != nil || x.Program.Relations[s.Tuple.Relation].Key != nil {
		return nil
	}
	events := x.readsOf(s).eventsAt(s.Time)
	if len(events) != 1 || (events[0].Kind != Message && events[0].Kind != Handle) {
		return nil
	}
	foreign := func(v datalog.Value) bool { return !slices.Contains(events[0].Tuple.Args, v) }
	if len(s.Tuple.Args) < 2 || slices.ContainsFunc(s.Tuple.Args, foreign) {
		return nil
	}
	return events[0]
}

// isVote reports whether a step brings a message to an aggregate, directly or as a stored copy.
func (x *Index) isVote(s *Step) bool {
	return s.Kind == Message || s.Kind == Handle || s.Change().OnArrival || x.copied(s) != nil
}

// belongsWith reports whether a lineage must have a cause if it has the effect. A quorum on a chain is only evidence
// with all its members, and a maximum with the values that lose.
func (x *Index) belongsWith(c Cause, effect *Step) bool {
	onChain := func(other Cause) bool { return other.votes && other.Chain }
	isMember := c.votes && slices.ContainsFunc(effect.Causes, onChain)
	return isMember || (x.IsCounted(effect.Tuple.Relation) && x.copied(effect) == c.Step)
}

// IsEvidence reports whether a step is a change of the derivation, in a relation that the conflict reads.
func (s *Story) IsEvidence(step *Step) bool {
	return step.selected && step.IsChange() && s.readByConflict(step.Tuple.Relation)
}

// readByConflict reports whether a step of the conflict reads a stored relation.
func (s *Story) readByConflict(r datalog.RelID) bool {
	reads := func(c Cause) bool { return c.IsChange() && c.Tuple.Relation == r && s.Index.copied(c.Step) == nil }
	return slices.ContainsFunc(s.Roots(), func(root Cause) bool {
		return root.Conflict && slices.ContainsFunc(root.Causes, reads)
	})
}

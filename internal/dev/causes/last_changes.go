package causes

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// lastChanges checks that the outline and the cause of a stuck run show where it went wrong. It finds those
// changes in the tuples of the run.
func (c outlineChecker) lastChanges() {
	s := c.Story
	for _, wait := range s.ShownWaits() {
		g := wait.Guard
		switch {
		case g.IsMissing():
			c.removalShown(g.Tuple)
		case g.Counted != datalog.NoRelation && g.NeedsMore():
			c.removalShown(g.Count.Source)
		case g.Kind == datalog.Negative:
			c.disagreementShown(g.Tuple, nil)
		}
		for _, f := range g.Operands {
			c.disagreementShown(c.Run.Fact(f), nil)
		}
	}
	if len(s.Stuck.Messages) > 0 {
		c.loopStateShown()
	}
	if len(s.ShownWaits()) == 0 {
		c.propertyShown()
	}
}

// removalShown checks the last step that has ended a stored tuple of a pattern.
func (c outlineChecker) removalShown(lacked datalog.Fact) {
	x := c.Story.Index
	for time := lacked.Time - 1; time >= 1 && x.Stored[lacked.Relation]; time-- {
		for _, f := range x.Find(at(lacked, time)) {
			gone := at(c.Run.Fact(f), time+1)
			if !c.holds(gone) && !c.holds(at(gone, lacked.Time)) && c.isObservable(gone) {
				c.changeShown(story.Claim{Fact: gone})
				return
			}
		}
	}
}

// loopStateShown checks the disagreements about the state from which the loop's messages are sent.
func (c outlineChecker) loopStateShown() {
	s, longer := c.Story, c.longerRun(c.Story.Context())
	for _, m := range s.Index.Messages {
		inLoop := m.Time >= s.Violated.Time-s.Stuck.Period && slices.ContainsFunc(s.Stuck.Messages, m.IsTurnOf)
		if !inLoop || longer == nil {
			continue
		}
		own, _ := s.Firings(m)
		for _, cause := range own.Causes {
			if cause.Kind == story.Gain && !cause.Absence {
				c.disagreementShown(cause.Tuple, longer)
			}
		}
	}
}

// disagreementShown checks the writes of a keyed tuple, and of the other values that live nodes have for its key
// in the end. Given a longer run, it checks only the tuples that still hold in each round of that.
func (c outlineChecker) disagreementShown(tuple datalog.Fact, longer *eval.Run) {
	x, end := c.Story.Index, c.Story.Violated.Time
	lasts := func(f datalog.Fact) bool {
		for time := end; longer != nil && time <= longer.EOT(); time++ {
			if !holds(longer, at(f, time)) {
				return false
			}
		}
		return c.holds(at(f, end)) && !x.CrashedBefore(x.NodeOf(f), end+1)
	}
	if x.Program.Relations[tuple.Relation].Key == nil || x.Constant[tuple.Relation] || !lasts(tuple) {
		return
	}
	for _, f := range x.Find(at(facts.Unlocated(x.KeyPattern(tuple)), end)) {
		if other := c.Run.Fact(f); !slices.Equal(other.Args[1:], tuple.Args[1:]) && lasts(other) {
			c.writeShown(tuple)
			c.writeShown(other)
		}
	}
}

// writeShown checks the step since which a tuple has held.
func (c outlineChecker) writeShown(tuple datalog.Fact) {
	for tuple.Time > 1 && c.holds(at(tuple, tuple.Time-1)) {
		tuple.Time--
	}
	if tuple.Time > 1 && c.isObservable(at(tuple, tuple.Time-1)) { // otherwise it is initial, or a pause has hidden it
		c.changeShown(story.Claim{Fact: tuple, Holds: true})
	}
}

// changeShown checks that a milestone and the cause have a change, and that the outline has its message.
func (c outlineChecker) changeShown(change story.Claim) {
	makes := func(s *story.Step) bool {
		return slices.ContainsFunc(c.summary.Effects([]*story.Step{s}), func(effect story.Claim) bool {
			return effect.Holds == change.Holds && effect.Equal(change.Fact)
		})
	}
	shown := c.summary.Steps()
	i := slices.IndexFunc(shown, makes)
	if i < 0 {
		c.report("missing last change", "the outline lacks that of %s at time %d", c.text(change.Fact), change.Time)
		return
	}
	step := shown[i]
	inCause := func(m *story.Moment) bool { return slices.Contains(m.Steps, step) }
	if !c.Story.MayBeUnsafe() && !slices.ContainsFunc(c.Story.Slice, inCause) {
		c.report("sliced last change", "the cause lacks that of %s at time %d", c.text(change.Fact), change.Time)
	}
	var triggers []*story.Step
	for _, cause := range c.Story.Basis(step) {
		if cause.Kind == story.Handle && cause.Time == step.Time {
			triggers = append(triggers, cause.Trigger)
		} else if cause.Kind == story.Message && cause.Message().Arrives == step.Time && !cause.Absence {
			triggers = append(triggers, cause.Step)
		}
	}
	isShown := func(s *story.Step) bool { return slices.Contains(shown, s) }
	if triggers != nil && !slices.ContainsFunc(triggers, isShown) {
		c.report("missing trigger", "no message causes the change of %s at time %d", c.text(change.Fact), change.Time)
	}
}

// propertyShown checks that an outline without a wait has the relations that the property reads. The replay
// then checks their changes.
func (c outlineChecker) propertyShown() {
	x := c.Story.Index
	for _, claim := range c.Story.Conflict {
		r := claim.Relation
		changes := (x.Stored[r] || x.IsView(r)) && !x.Program.BuiltIn(r)
		if changes && !slices.Contains(c.summary.Vocabulary, r) {
			c.report("empty outline", "it lacks the changes of %s", x.Program.SourceName(r))
		}
	}
}

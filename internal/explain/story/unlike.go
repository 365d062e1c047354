package story

import (
	"slices"

	"molly/eval"
)

// Unlike returns the messages of a story and of its panels that another program does not send. It reads
// the whole run of the other story, because a derivation has only some of its messages. A later panel is compared
// with the other program's run under the faults of that panel.
func (s *Story) Unlike(other *Story) map[*Step]bool {
	unlike := map[*Step]bool{}
	compare := func(own *Story, runs ...*Index) {
		for _, m := range own.Steps {
			sends := func(run *Index) bool { return run.sendsLike(own, m) }
			if m.Kind == Message && !slices.ContainsFunc(runs, sends) {
				unlike[m] = true
			}
		}
	}
	compare(s, other.Index)
	for i, p := range s.Panels() {
		if i == 0 {
			compare(p.Story, other.Index)
			continue
		}
		var runs []*Index
		for _, derivation := range other.Derivations() {
			runs = append(runs, derivation.Index)
		}
		run, err := other.Run.Evaluator.Run(s.Index.ctx, p.Run.Spec, p.Run.Scenario)
		if err == nil { // otherwise no run confirms a difference
			compare(p.Story, append(runs, newBuilder(s.Index.ctx, run, run.Deliveries).Index)...)
		}
	}
	return unlike
}

// PanelsUnlike returns the later panels whose faults make another program miss its goal.
func (s *Story) PanelsUnlike(other *Story) (unlike []*Panel) {
	for i, p := range s.Panels() {
		if i == 0 || p.Refutes || other.Outcome == nil {
			continue
		}
		run, err := other.Run.Evaluator.Run(s.Index.ctx, p.Run.Spec, p.Run.Scenario)
		if err == nil && !other.goalIn(run).Holds(run) {
			unlike = append(unlike, p)
		}
	}
	return unlike
}

// Panels returns those of the outcome, or nil.
func (s *Story) Panels() []*Panel {
	if s.Outcome == nil {
		return nil
	}
	return s.Outcome.Panels
}

// NewlyNeeded lists the messages that the goal needs, although another program sends them too and reaches
// its goal without them. A fix that waits for an acknowledgment has such messages.
func (s *Story) NewlyNeeded(other *Story) (needed []*Step) {
	if other.Outcome == nil {
		return nil
	}
	for _, m := range s.Steps {
		r := m.Message().Redundancy
		if r == nil || r.Needed == 0 || r.Group[0] != m {
			continue
		}
		like := slices.DeleteFunc(slices.Clone(other.Index.Messages), func(own *Step) bool {
			return !slices.ContainsFunc(r.Group, func(m *Step) bool { return other.Index.IsLike(own, s, m) })
		})
		isRead := func(own *Step) bool { return slices.Contains(other.Steps, own) }
		if len(like) == 0 || slices.ContainsFunc(like, isRead) {
			continue
		}
		isLost := other.Index.copiesOf(like...)
		run, err := other.Run.Restricted(s.Index.ctx, func(m eval.Message) bool { return !isLost(m) })
		if err == nil && other.Outcome.Goal.Holds(run) {
			needed = append(needed, r.Group...)
		}
	}
	return needed
}

// Derivations returns a story, followed by the other routes to its goal.
func (s *Story) Derivations() []*Story {
	list := []*Story{s}
	if s.Outcome != nil {
		for _, r := range s.Outcome.Routes {
			list = append(list, r.Story)
		}
	}
	return list
}

// sendsLike reports whether the run sends a message of another program in the same round, or delivers
// it in any. A fix that takes longer would otherwise differ in every later message.
func (x *Index) sendsLike(of *Story, m *Step) bool {
	return slices.ContainsFunc(x.Messages, func(own *Step) bool {
		return (own.Time == m.Time || !own.Lost()) && x.IsLike(own, of, m)
	})
}

// IsLike reports whether a step of the run has the sender and the tuple of a message of another program.
// The programs number their relations differently, so their names identify them.
func (x *Index) IsLike(own *Step, of *Story, m *Step) bool {
	return own.Kind == Message && own.Node == m.Node &&
		slices.Equal(own.Tuple.Args, m.Tuple.Args) &&
		x.Program.SourceName(own.Tuple.Relation) == of.Run.Program().SourceName(m.Tuple.Relation)
}

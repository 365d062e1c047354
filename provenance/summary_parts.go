package provenance

import (
	"slices"

	"molly/datalog"
	"molly/failure"
)

// IsMessage reports whether a step sends its tuple, whether or not the message arrives.
func (s Step) IsMessage() bool {
	return s.Kind == StepSent || s.Kind == StepLost || s.Kind == StepDelayed || s.Kind == StepDuplicated
}

// Receiver returns the node to which a message step is addressed.
func (s Step) Receiver() string { return locationOf(s.Tuple) }

// Messages returns the steps that send a message, in time order. A nil summary has none.
func (s *Summary) Messages() []Step {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Steps), func(step Step) bool { return !step.IsMessage() })
}

// Rules returns the rules that fire, fail or persist a tuple in the slice, most important first.
func (s *Summary) Rules() (rules []*datalog.Rule) {
	for _, step := range s.ranked() {
		for _, id := range []int{step.Rule, step.KeptBy} {
			if id != NoRuleID && id < len(s.Program.Rules) && !slices.Contains(rules, s.Program.Rule(id)) {
				rules = append(rules, s.Program.Rule(id))
			}
		}
	}
	return rules
}

func (s *Summary) ranked() []Step {
	steps := slices.Clone(s.Steps)
	slices.SortStableFunc(steps, func(a, b Step) int { return a.Rank - b.Rank })
	return steps
}

// AfterCrash reports whether a step is a message that its node would send had it not crashed in an
// earlier round.
func (s Step) AfterCrash() bool {
	return s.Kind == StepLost && s.Faults != nil && s.Faults[0].Kind == failure.Crash && s.Faults[0].Time < s.Time
}

// IsEvent reports whether a step is a message, a state change, an input or a fault. An outline
// shows or counts every event. The other steps are initial state, absences, remarks, and tuples that
// deductive rules compute from events.
func (s Step) IsEvent() bool {
	return s.told != nil && !s.told.IsRemark() && !s.View && !s.told.Initial() && s.Kind != StepTimeout &&
		(s.Kind != StepExpired || s.State)
}

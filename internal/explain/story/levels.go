package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

const (
	oldAge    = 3 // the rounds after which a tuple that other nodes have moved past is old
	maxTurns  = 3 // the turns of a loop that a chain always shows
	unreached = 1 << 20
)

// Roots returns the causes of the violation and of its claims.
func (s *Story) Roots() []Cause {
	list := slices.Clone(s.Violated.Causes)
	for _, c := range s.Conflict {
		list = append(list, c.Causes...)
	}
	return list
}

// implied reports whether a change tells the reader of a derivation nothing new.
func (x *Index) implied(s *Step) bool {
	return s.Change().OnArrival || (x.isTick(s) && !s.essential && !s.Change().passedOn) ||
		x.Program.Relations[s.Tuple.Relation].Ghost || x.isBallot(s) || x.storesInput(s)
}

// storesInput reports whether a change only stores an input of the same relation.
func (x *Index) storesInput(s *Step) bool {
	return slices.ContainsFunc(x.readsOf(s).causes, func(c Cause) bool {
		return s.Kind == Gain && c.Kind == Input && c.Time == s.Time && facts.Covers(c.Tuple, s.Tuple)
	})
}

// isBallot reports whether a change only records a message, with its sender, for a count.
func (x *Index) isBallot(s *Step) bool {
	causes := x.readsOf(s).causes
	if s.Kind != Gain || len(causes) != 1 || causes[0].Kind != Message {
		return false
	}
	m := causes[0]
	foreign := func(v datalog.Value) bool { return !slices.Contains(m.Tuple.Args, v) }
	return !slices.ContainsFunc(s.Tuple.Args, foreign) && x.IsCounted(s.Tuple.Relation)
}

// hideDetails hides the steps of the derivation that only connect others.
func (b *builder) hideDetails() {
	for _, s := range b.story.Steps {
		if s.IsChange() {
			EditDetail[ChangeDetail](s).ballot = b.isBallot(s)
			shown := !s.Initial() && !b.implied(s)
			b.story.look(s).Hidden = (!shown && !s.Conflict && !s.followsTimeout()) ||
				(b.CrashedBefore(s.Node, s.Time) && !s.Conflict)
		}
		overtaken := func(m *Step) bool {
			return m.Kind == Message && m != s.Trigger && m.To == s.Node &&
				s.Trigger.Message().Arrives <= m.Message().Arrives && m.Message().Arrives < s.Time
		}
		b.story.look(s).Hidden = b.story.look(s).Hidden || s.Node == "" ||
			(s.Kind == Handle && s.Faults == nil && !s.Conflict && !s.Handle().overtakes &&
				!slices.ContainsFunc(b.story.Steps, overtaken))
		if s.IsChange() && !b.story.look(s).Hidden && !slices.Contains(b.story.State, s.Tuple.Relation) {
			b.story.State = append(b.story.State, s.Tuple.Relation)
		}
	}
}

// assignLevels gives each step its distance, in messages, from the chains and the essential steps.
func (b *builder) assignLevels() {
	var work []*Step
	for _, s := range b.story.Steps {
		switch {
		case s.essential:
			s.Level = Essential
		case s.Chain:
			s.Level = OnChain
		default:
			s.Level = unreached
			continue
		}
		work = append(work, s)
	}
	for _, c := range b.story.Roots() {
		if c.Level == unreached {
			c.Level = OnChain
			work = append(work, c.Step)
		}
	}
	// Levels only decrease, so the search ends although a step can be visited again.
	for ; len(work) > 0; work = work[1:] {
		s := work[0]
		for _, c := range s.Causes {
			level := max(s.Level, OnChain)
			// The chart of a goal has only these steps, so a change would seem to need no message.
			prompts := b.story.Outcome != nil && s.IsChange() && c.bringsMessageAt(s.Time)
			transparent := b.story.look(s).Hidden || s.Kind == Handle || (s.Conflict && !c.weak)
			inseparable := prompts || b.sameQuorum(c.Step, s) || b.belongsWith(c, s) || s.needsTrigger(c)
			if !transparent && !inseparable {
				level++
			}
			if level < c.Level {
				c.Level = level
				work = append(work, c.Step)
			}
		}
	}
	for _, s := range b.story.Steps {
		if s.Level == unreached {
			s.Level = OnChain + 1
		}
	}
	b.demoteLoops()
}

// needsTrigger reports whether a step would seem to happen for no reason without a cause.
func (s *Step) needsTrigger(c Cause) bool {
	arrivesLate := c.Late() && c.Message().Arrives == s.Time
	expires := c.Kind == Timeout && c.Time == s.Time
	refused := s.Kind == Refusal && !s.Refusal().Ignored && c.Step == s.Trigger // "ignores" names its message
	reenables := c.Kind == Loss && c.Absence && !c.weak && !s.IsRemark()
	isRequest := (c.Kind == Message || c.Kind == Handle) && c.bringsMessageAt(s.Time)
	answers := s.Kind == Message && s.Node != s.To && isRequest
	return arrivesLate || expires || refused || reenables || answers
}

// demoteLoops makes the middle of a chain optional if the chain takes the same step many times. A goal
// keeps its messages, because it needs them all.
func (b *builder) demoteLoops() {
	type use struct {
		kind     Kind
		relation datalog.RelID
		from, to string
	}
	useOf := func(s *Step) use { return use{s.Kind, s.Tuple.Relation, s.Node, s.To} }
	times := map[use][]int{}
	for _, s := range b.story.Steps {
		if u := useOf(s); s.Level == OnChain && !slices.Contains(times[u], s.Time) {
			times[u] = append(times[u], s.Time)
		}
	}
	for _, s := range b.story.Steps {
		if s.Kind == Message && b.story.Outcome != nil {
			continue
		}
		list := times[useOf(s)]
		if s.Level == OnChain && len(list) > maxTurns && slices.Min(list) < s.Time && s.Time < slices.Max(list) {
			s.Level++
		}
	}
}

// sameQuorum reports whether a cause of a step is like its cause on the chain, from another node.
func (x *Index) sameQuorum(cause, effect *Step) bool {
	return slices.ContainsFunc(effect.Causes, func(c Cause) bool {
		return c.Chain && c.Kind == cause.Kind && c.Tuple.Relation == cause.Tuple.Relation &&
			(c.Kind == Message || c.Change().OnArrival)
	})
}

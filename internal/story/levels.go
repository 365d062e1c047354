package story

import (
	"cmp"
	"slices"

	"molly/datalog"
)

const (
	oldAge    = 3 // the rounds after which a tuple that other nodes have moved past is old
	maxState  = 3 // the relations that are shown besides those of the conflict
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

// chooseState selects the relations whose changes are shown: those of the conflict, and then those
// that faults or guards involve, those on a chain, those that lose a tuple, and the others.
func (t *teller) chooseState() {
	const conflicting, essential, onChain, losing, other = 0, 1, 2, 3, 4
	rank := map[datalog.RelID]int{}
	classify := func(r datalog.RelID, class int) {
		if known, ok := rank[r]; !ok || class < known {
			rank[r] = class
		}
	}
	note := func(s *Step, class int) {
		if s.IsChange() && (class == conflicting || !t.implied(s) && !s.Initial()) {
			classify(s.Tuple.Relation, class)
		}
	}
	for _, s := range t.story.Steps {
		inConflict := slices.ContainsFunc(t.story.Conflict, func(c Claim) bool { return c.Relation == s.Tuple.Relation })
		switch {
		case inConflict:
			note(s, conflicting)
		case s.essential:
			note(s, essential)
		case s.Chain:
			note(s, onChain)
		case s.Kind == Loss || s.Old != nil:
			note(s, losing)
		default:
			note(s, other)
		}
		for _, c := range s.Causes {
			if s.Kind == Still && c.Tuple.Relation == s.Tuple.Relation {
				classify(c.Tuple.Relation, essential)
			} else if s.Kind == Refusal {
				note(c.Step, essential)
			} else if c.Kind == Fault {
				note(s, essential)
			}
		}
	}
	var relations []datalog.RelID
	for _, s := range t.story.Steps {
		if _, ok := rank[s.Tuple.Relation]; ok && !slices.Contains(relations, s.Tuple.Relation) {
			relations = append(relations, s.Tuple.Relation)
		}
	}
	slices.SortStableFunc(relations, func(a, b datalog.RelID) int { return rank[a] - rank[b] })
	extra := 0
	for _, r := range relations {
		if rank[r] != conflicting {
			extra++
		}
		if extra <= maxState || extra == maxState+1 && rank[r] == essential {
			t.story.State = append(t.story.State, r)
		}
	}
	t.hideState()
}

// implied reports whether a change tells a reader nothing new.
func (t *teller) implied(s *Step) bool {
	return s.received || t.isTick(s) && !s.essential && !s.passedOn ||
		t.program.Relations[s.Tuple.Relation].Ghost || t.isBallot(s) ||
		slices.ContainsFunc(t.readsOf(s).causes, func(c Cause) bool {
			return s.Kind == Gain && c.Kind == Input && c.Time == s.Time && covers(c.Tuple, s.Tuple)
		})
}

// isBallot reports whether a change only records a message, with its sender, for a count.
func (t *teller) isBallot(s *Step) bool {
	causes := t.readsOf(s).causes
	if s.Kind != Gain || len(causes) != 1 || causes[0].Kind != Message {
		return false
	}
	m := causes[0]
	foreign := func(v datalog.Value) bool { return !slices.Contains(m.Tuple.Args, v) }
	return !slices.ContainsFunc(s.Tuple.Args, foreign) && t.isCounted(s.Tuple.Relation)
}

func (t *teller) hideState() {
	for _, s := range t.story.Steps {
		if s.IsChange() {
			s.ballot = t.isBallot(s)
			shown := slices.Contains(t.story.State, s.Tuple.Relation) && !s.Initial() &&
				!t.implied(s)
			s.Hidden = !shown && !s.Conflict && !s.followsTimeout() || t.crashedBefore(s.Node, s.Time) && !s.Conflict
		}
		overtaken := func(m *Step) bool {
			return m.Kind == Message && m != s.Trigger && m.To == s.Node && s.Trigger.Arrives <= m.Arrives && m.Arrives < s.Time
		}
		s.Hidden = s.Hidden || s.Node == "" ||
			s.Kind == Handle && s.Faults == nil && !s.Conflict && !s.overtakes && !slices.ContainsFunc(t.story.Steps, overtaken)
	}
}

// assignLevels gives each step its distance, in messages, from the chains and the essential steps.
func (t *teller) assignLevels() {
	var work []*Step
	for _, s := range t.story.Steps {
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
	for _, c := range t.story.Roots() {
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
			held := c.Late() && c.Arrives == s.Time // otherwise the step would seem to have no trigger
			held = held || c.Kind == Timeout && c.Time == s.Time
			if !s.Hidden && s.Kind != Handle && (!s.Conflict || c.weak) && !t.sameQuorum(c.Step, s) && !held {
				level++
			}
			if level < c.Level {
				c.Level = level
				work = append(work, c.Step)
			}
		}
	}
	for _, s := range t.story.Steps {
		if s.Level == unreached {
			s.Level = OnChain + 1
		}
	}
	t.demoteLoops()
}

// demoteLoops makes the middle of a chain optional if the chain takes the same step many times.
func (t *teller) demoteLoops() {
	type use struct {
		kind Kind
		stream
	}
	times := map[use][]int{}
	for _, s := range t.story.Steps {
		if u := (use{s.Kind, streamOf(s)}); s.Level == OnChain && !slices.Contains(times[u], s.Time) {
			times[u] = append(times[u], s.Time)
		}
	}
	for _, s := range t.story.Steps {
		list := times[use{s.Kind, streamOf(s)}]
		if s.Level == OnChain && len(list) > maxTurns && slices.Min(list) < s.Time && s.Time < slices.Max(list) {
			s.Level++
		}
	}
}

// sameQuorum reports whether a cause of a step is like its cause on the chain, from another node.
func (t *teller) sameQuorum(cause, effect *Step) bool {
	return slices.ContainsFunc(effect.Causes, func(c Cause) bool {
		return c.Chain && c.Kind == cause.Kind && c.Tuple.Relation == cause.Tuple.Relation &&
			(c.Kind == Message || c.received)
	})
}

// addCompanions completes the selected broadcasts among the nodes that the story has anyway.
func (t *teller) addCompanions() {
	active := map[string]bool{}
	for _, s := range t.story.Steps {
		if !s.Hidden {
			active[s.Node], active[s.To] = true, true
		}
	}
	selected := slices.Clone(t.story.Steps)
	for _, m := range t.messages {
		if !active[m.Node] || !active[m.To] || m.Node == m.To || m.Late() && !m.selected || t.crashedBefore(m.To, m.Arrives+1) {
			continue
		}
		for _, s := range selected {
			together := s.Kind == Message && s.Time == m.Time && s.Node == m.Node && s.original == m.original
			if together && t.samePayload(s, m) && (!m.selected || s.Level < m.Level) && (m.selected || !t.repeated(m)) {
				t.includeAlone(m)
				m.Level = max(s.Level, OnChain)
			}
		}
	}
}

// addAsides adds the changes of the shown relations that the selected messages make, so that a
// figure does not suggest that they have no effect.
func (t *teller) addAsides() {
	for _, r := range t.story.State {
		for _, s := range t.changesOf(r, t.story.Violated.Time) {
			if s.selected || !t.stored[r] || t.implied(s) || t.endsConflict(s) {
				continue
			}
			for _, c := range t.readsOf(s).causes {
				if m := cmp.Or(c.Trigger, c.Step); m.Kind == Message && m.selected && !c.weak && !c.Absence && !s.selected {
					t.includeAlone(s)
					s.Aside, s.Level, s.Causes = true, max(m.Level, OnChain)+1, []Cause{{Step: m}}
				}
			}
		}
	}
}

// endsConflict reports whether a change takes effect after the violation, and makes a claim false.
func (t *teller) endsConflict(s *Step) bool {
	return s.Tuple.Time > t.story.Violated.Time && slices.ContainsFunc(t.story.Conflict, func(c Claim) bool {
		return c.Relation == s.Tuple.Relation && t.has(at(c.Fact, s.Tuple.Time)) != c.Holds
	})
}

// repeated reports whether a selected step already stands for a lost retransmission.
func (t *teller) repeated(m *Step) bool {
	return slices.ContainsFunc(t.story.Steps, func(s *Step) bool {
		return s.Lost() && s.Node == m.Node && covers(s.Tuple, m.Tuple) && slices.Contains(s.Repeats, m.Time)
	})
}

func (t *teller) samePayload(a, b *Step) bool {
	return a.Tuple.Relation == b.Tuple.Relation && slices.Equal(a.Tuple.Args[1:], b.Tuple.Args[1:])
}

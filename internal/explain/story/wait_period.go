package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// lastTurn returns the rounds in which waits are examined: the last round or, if the run ends with a loop,
// its last whole turn. A livelock thus has the same reasons wherever its run is cut off.
func (t *builder) lastTurn() (first, last int) {
	last = t.story.Violated.Time
	loop := t.story.Loop
	if loop == nil {
		return last, last
	}
	if loop.Period > 1 {
		last -= (last-loop.Start)%loop.Period + 1
	}
	return last - loop.Period, last
}

// end returns the round whose state the waits are about.
func (t *builder) end() int {
	_, last := t.lastTurn()
	return last
}

// claimsInTurn returns the claims whose waits explain a stuck run. A transient tuple can hold for
// another reason in each round of a loop, as a job does that is leased and queued in turns.
func (t *builder) claimsInTurn() (list []Claim) {
	s := t.story
	if s.Transient == nil || s.Loop == nil || s.Loop.Period == 1 {
		return s.Conflict
	}
	first, last := t.lastTurn()
	for time := first + 1; time <= last; time++ {
		round := &builder{Index: t.Index, story: &Story{Violated: s.Violated}}
		for _, f := range t.Find(facts.At(s.Violated.Fact, time)) {
			round.unfoldWait(f, map[eval.FactID]bool{})
		}
		for _, c := range round.story.Conflict {
			if !slices.ContainsFunc(list, c.sameTuple) {
				list = append(list, c)
			}
		}
	}
	return list
}

func (c Claim) sameTuple(other Claim) bool {
	return c.Holds == other.Holds && c.Relation == other.Relation && slices.Equal(c.Args, other.Args)
}

// causesOf returns the list to which the answers to a claim belong.
func (s *Story) causesOf(c Claim) *[]Cause {
	if i := slices.IndexFunc(s.Conflict, c.sameTuple); i >= 0 {
		return &s.Conflict[i].Causes
	}
	return &s.Violated.Causes
}

// lastRestart returns the attempt in which an event has restarted a pending timer, or else the given attempt.
func (t *builder) lastRestart(start, pending facts.Binding) facts.Binding {
	onlyPending := func(b facts.Binding) bool {
		return len(b.Failed) == 1 && t.Purpose(b.Rule.Body[b.Failed[0]].Atom.Relation) == datalog.TimeoutHelper
	}
	if !onlyPending(pending) {
		return pending
	}
	for start.Time = pending.Time - 1; start.Time >= 1; start.Time-- {
		attempts := t.Attempts(start, facts.MaxFailures)
		i := slices.IndexFunc(attempts, func(b facts.Binding) bool {
			return slices.Equal(b.Head().Args, pending.Head().Args)
		})
		if i < 0 || len(attempts[i].Failed) != 1 {
			break
		}
		b := attempts[i]
		if l := b.Rule.Body[b.Failed[0]]; l.Kind == datalog.Negative && t.IsMomentary(l.Atom.Relation) {
			return b
		}
		if !onlyPending(b) {
			break
		}
	}
	return pending
}

// latestLike returns the last round's attempt that equals a given one, so that a wait is as late as possible.
func (t *builder) latestLike(start, attempt facts.Binding) facts.Binding {
	guard := func(b facts.Binding) facts.GuardKey { return t.RootGuard(b, b.Failed[0], 0).Key() }
	inVain := func(b facts.Binding) bool {
		head, _ := t.Source(b.Group())
		return t.Deletes(b.Rule) && t.inVain(&facts.Guard{Keeps: true, Attempt: b}, head)
	}
	for start.Time = t.story.Violated.Time; start.Time > attempt.Time; start.Time-- {
		for _, b := range t.Attempts(start, len(attempt.Failed)) {
			equal := slices.Equal(b.Vars, attempt.Vars) && slices.Equal(b.Failed, attempt.Failed)
			if equal && !inVain(b) && (b.Failed == nil || guard(b) == guard(attempt)) {
				return b
			}
		}
	}
	return attempt
}

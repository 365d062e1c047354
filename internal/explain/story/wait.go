package story

import (
	"cmp"
	"slices"

	"molly/failure"
	"molly/internal/explain/waits"
	"molly/internal/facts"
)

// findWaits explains what a run without progress waits for.
func (b *builder) findWaits() {
	s := b.story
	if !b.progress() {
		return
	}
	for i, c := range s.Conflict {
		if !c.Holds {
			b.linkReasons(&s.Conflict[i].Causes, b.undelivered(c.Fact), c.Time)
		}
	}
	found := waits.Find(b.ctx, b.question())
	s.Stuck = found.Loop
	for _, w := range found.Waits {
		b.addWait(w)
	}
	if s.Stuck != nil {
		b.findLastChanges(found.Attempts, found.Closed)
	}
}

func (b *builder) question() waits.Question {
	s := b.story
	question := waits.Question{
		History: b.History, Goal: s.Violated.Fact, Transient: s.Transient, Needs: b.needs(), Period: 1,
		Underway: func(g *facts.Guard) bool { return b.underwayFor(g) != nil },
		InVain:   b.inVain, Derives: b.derivesWithin, Work: b.rerunWork,
	}
	if s.Loop != nil {
		question.Period = s.Loop.Period
	}
	return question
}

// needs returns the missing tuples of the conflict, and then its stored ones.
func (b *builder) needs() []waits.Need {
	var missing, stored []waits.Need
	for _, c := range b.story.Conflict {
		if !c.Holds {
			missing = append(missing, waits.Need{Fact: c.Fact})
		} else if b.Stored[c.Relation] {
			stored = append(stored, waits.Need{Fact: c.Fact, Ends: true})
		}
	}
	if g := b.story.Shortfall; g != nil {
		missing = append(missing, waits.NeedsOf(b.History, g)...)
	}
	return append(missing, stored...)
}

// addWait adds a wait to the derivation, with the steps behind it and the lost messages that it is about.
func (b *builder) addWait(w waits.Wait) {
	repeats := func(known *Step) bool {
		sameStep := known.Guard.Attempt.Rule.Pos == w.Guard.Attempt.Rule.Pos || facts.Covers(known.Tuple, w.Head)
		return known.Node == w.Node && sameStep && known.failsAt(w.Guard)
	}
	if slices.ContainsFunc(b.story.Waits, repeats) {
		return
	}
	s := b.refusal(w.Node, w.Head, w.Guard, nil)
	s.inRun, s.essential = true, true
	detail := EditDetail[RefusalDetail](s)
	detail.Lasting, detail.Wait = true, w
	detail.On = b.refusedMessage(w.Guard.Attempt)
	detail.Underway = b.underwayFor(w.Guard)
	detail.AtEnd = b.lastsToEnd(s)
	b.story.Waits = append(b.story.Waits, s)
	b.link(b.awaitedCauses(), Cause{Step: s, Absence: true})
	others := &reads{} // a step that has removed another premise may have undone only half of an earlier one
	b.readBinding(others, w.Guard.Attempt)
	others.causes = slices.DeleteFunc(others.causes, func(c Cause) bool { return !c.Absence })
	reasons := slices.Concat(b.undelivered(w.Head), b.writesIn(others), b.missedChances(s))
	if w.Guard.IsMissing() {
		reasons = append(reasons, b.undelivered(w.Guard.Tuple)...)
	}
	b.linkReasons(&s.Causes, reasons, s.Time)
}

// IsGuess reports whether a step is a wait that no rerun confirms. Such a wait often points away from the
// flaw, so causes and figures leave it out, unless the author asks for it or for its missing goal.
func (s *Story) IsGuess(step *Step) bool {
	r := step.Refusal()
	return r.Lasting && !r.Wait.Test.Confirms() && !s.Missed && !s.IsKept(step)
}

// ShownWaits returns the waits that are no guesses.
func (s *Story) ShownWaits() []*Step { return slices.DeleteFunc(slices.Clone(s.Waits), s.IsGuess) }

// IsWaived reports whether a wait is confirmed by a rerun that skips its guard.
func (s *Step) IsWaived() bool { return s.Refusal().Wait.Lift.Nodes != nil }

// MayBeUnsafe reports whether pre and post may state safety, such as durability. Such a run never recovers
// either, but its loop and its waits are beside the point. The sign is that the run has lost its goal, and no
// guard withholds a missing tuple. An invariant that reads a crash may never have counted the goal.
func (s *Story) MayBeUnsafe() bool {
	if s.Stuck == nil || s.Transient != nil {
		return false
	}
	_, wasAtGoal := s.Index.LastHeld(s.Violated.Fact)
	lacksTuple := s.Shortfall != nil || slices.ContainsFunc(s.Conflict, func(c Claim) bool { return !c.Holds })
	return (wasAtGoal || s.Crashes != nil) && !(lacksTuple && slices.ContainsFunc(s.Waits, (*Step).IsWaived))
}

// linkReasons adds the steps up to some round that keep a tuple from holding.
func (b *builder) linkReasons(causes *[]Cause, reasons []*Step, until int) {
	for _, s := range reasons {
		if s.Time <= until {
			s.essential = true
			b.link(causes, Cause{Step: s, Absence: true})
		}
	}
}

// awaitedCauses returns the causes of the first missing tuple of the conflict, or else of the violation.
func (b *builder) awaitedCauses() *[]Cause {
	if i := slices.IndexFunc(b.story.Conflict, func(c Claim) bool { return !c.Holds }); i >= 0 {
		return &b.story.Conflict[i].Causes
	}
	return &b.story.Violated.Causes
}

// refusedMessage returns the message that an attempt reads, or nil.
func (b *builder) refusedMessage(attempt facts.Binding) *Step {
	for _, f := range b.WithPremises(attempt.Premises) {
		if r := b.Run.Relation(f); !b.Sent[r] || b.Stored[r] || b.IsPart(r) {
			continue
		}
		if s := b.triggerOf(f); s != nil && s.Kind != Input {
			return cmp.Or(s.Trigger, s)
		}
	}
	return nil
}

// lastsToEnd reports whether the state that a wait names is still that of the last round.
func (b *builder) lastsToEnd(wait *Step) bool {
	claims := slices.Concat(wait.Claims(), b.story.Reads(wait.Alone(), []*Step{wait}))
	for _, f := range wait.Guard.Operands {
		claims = append(claims, Claim{Fact: b.Run.Fact(f), Holds: true})
	}
	claims = append(claims, Claim{Fact: wait.Tuple, Holds: wait.Guard.Keeps})
	end := b.story.Violated.Time
	return wait.Time == end || !slices.ContainsFunc(claims, func(c Claim) bool {
		return !b.IsMomentary(c.Relation) && b.Has(facts.At(c.Fact, end)) != c.Holds
	})
}

// Ignores reports whether the receiver of a repeated message has crashed, or ignores it
// throughout the last turn.
func (s *Story) Ignores(repeated waits.Message) (ignores bool) {
	b := s.builder
	if b.CrashedBefore(b.NodeOf(repeated.Tuple), s.Violated.Time) {
		return true
	}
	for _, m := range b.byRelation[repeated.Tuple.Relation] {
		inTurn := b.arrivesInTime(m) && m.Message().Arrives >= s.Violated.Time-s.Stuck.Period
		if !inTurn || m.Node != repeated.From || !facts.Covers(repeated.Tuple, m.Tuple) {
			continue
		}
		ignores = slices.ContainsFunc(b.refusedIn[m], func(s *Step) bool { return s.Refusal().Ignored })
		if !ignores {
			break
		}
	}
	return ignores
}

// connectWaits links a fault to the waits that do not lead to one yet, if the run without it has the
// state that they lack. No rule shows such an edge, for example if the sender of a message has crashed.
func (b *builder) connectWaits(c *comparison, f failure.Fault) {
	isFault := func(s *Step) bool { return s.Faults != nil }
	for _, s := range slices.Backward(b.story.Waits) {
		if start := c.OfGuard(s.Guard); start != nil && Links(s.Causes, isFault) == nil {
			b.connect(c, start, f, s)
		}
	}
}

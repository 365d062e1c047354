package story

import (
	"cmp"
	"slices"

	"molly/failure"
	"molly/internal/explain/facts"
	"molly/internal/explain/waits"
)

// findWaits explains what a run without progress waits for.
func (t *builder) findWaits() {
	s := t.story
	if !t.progress() {
		return
	}
	question := waits.Question{
		History: t.History, Goal: s.Violated.Fact, Transient: s.Transient, Needs: t.needs(), Period: 1,
		Underway: func(g *facts.Guard) bool { return t.underwayFor(g) != nil },
		InVain:   t.inVain,
	}
	if s.Loop != nil {
		question.Period = s.Loop.Period
	}
	for i, c := range s.Conflict {
		if !c.Holds {
			t.linkReasons(&s.Conflict[i].Causes, t.undelivered(c.Fact), c.Time)
		}
	}
	found := waits.Find(t.ctx, question)
	s.Stuck = found.Loop
	for _, w := range found.Waits {
		t.addWait(w)
	}
}

// needs returns the missing tuples of the conflict, and then its stored ones.
func (t *builder) needs() []waits.Need {
	var missing, stored []waits.Need
	for _, c := range t.story.Conflict {
		if !c.Holds {
			missing = append(missing, waits.Need{Fact: c.Fact})
		} else if t.Stored[c.Relation] {
			stored = append(stored, waits.Need{Fact: c.Fact, Ends: true})
		}
	}
	if g := t.story.Shortfall; g != nil {
		missing = append(missing, waits.Need{Fact: g.Count.Source})
	}
	return append(missing, stored...)
}

// addWait adds a wait to the derivation, with the steps behind it and the lost messages that it is about.
func (t *builder) addWait(w waits.Wait) {
	repeats := func(known *Step) bool {
		sameStep := known.Guard.Attempt.Rule.Pos == w.Guard.Attempt.Rule.Pos || facts.Covers(known.Tuple, w.Head)
		return known.Node == w.Node && sameStep && known.failsAt(w.Guard)
	}
	if slices.ContainsFunc(t.story.Waits, repeats) {
		return
	}
	s := t.refusal(w.Node, w.Head, w.Guard, nil)
	s.inRun, s.essential = true, true
	detail := s.Refusal()
	detail.Lasting, detail.Wait = true, w
	detail.On = t.refusedMessage(w.Guard.Attempt)
	detail.Underway = t.underwayFor(w.Guard)
	detail.AtEnd = t.lastsToEnd(s)
	t.story.Waits = append(t.story.Waits, s)
	t.link(t.awaitedCauses(), Cause{Step: s, Absence: true})
	reasons := slices.Concat(t.undelivered(w.Head), t.removals(s), t.missedChances(s))
	if w.Guard.IsMissing() {
		reasons = append(reasons, t.undelivered(w.Guard.Tuple)...)
	}
	t.linkReasons(&s.Causes, reasons, s.Time)
}

// linkReasons adds the steps up to some round that keep a tuple from holding.
func (t *builder) linkReasons(causes *[]Cause, reasons []*Step, until int) {
	for _, s := range reasons {
		if s.Time <= until {
			s.essential = true
			t.link(causes, Cause{Step: s, Absence: true})
		}
	}
}

// awaitedCauses returns the causes of the first missing tuple of the conflict, or else of the violation.
func (t *builder) awaitedCauses() *[]Cause {
	if i := slices.IndexFunc(t.story.Conflict, func(c Claim) bool { return !c.Holds }); i >= 0 {
		return &t.story.Conflict[i].Causes
	}
	return &t.story.Violated.Causes
}

// refusedMessage returns the message that an attempt reads, or nil.
func (t *builder) refusedMessage(attempt facts.Binding) *Step {
	for _, f := range t.WithPremises(attempt.Premises) {
		if r := t.Run.Relation(f); !t.Sent[r] || t.Stored[r] || t.IsPart(r) {
			continue
		}
		if s := t.triggerOf(f); s != nil && s.Kind != Input {
			return cmp.Or(s.Trigger, s)
		}
	}
	return nil
}

// lastsToEnd reports whether the state that a wait names is still that of the last round.
func (t *builder) lastsToEnd(wait *Step) bool {
	claims := slices.Concat(wait.Claims(), t.story.Reads(wait.Alone(), []*Step{wait}))
	for _, f := range wait.Guard.Operands {
		claims = append(claims, Claim{Fact: t.Run.Fact(f), Holds: true})
	}
	claims = append(claims, Claim{Fact: wait.Tuple, Holds: wait.Guard.Keeps})
	end := t.story.Violated.Time
	return wait.Time == end || !slices.ContainsFunc(claims, func(c Claim) bool {
		return !t.IsMomentary(c.Relation) && t.Has(facts.At(c.Fact, end)) != c.Holds
	})
}

// Ignores reports whether the receiver of a repeated message has crashed, or ignores it
// throughout the last turn.
func (s *Story) Ignores(repeated waits.Message) (ignores bool) {
	t := s.builder
	if t.CrashedBefore(t.NodeOf(repeated.Tuple), s.Violated.Time) {
		return true
	}
	for _, m := range t.byRelation[repeated.Tuple.Relation] {
		inTurn := t.arrivesInTime(m) && m.Message().Arrives >= s.Violated.Time-s.Stuck.Period
		if !inTurn || m.Node != repeated.From || !facts.Covers(repeated.Tuple, m.Tuple) {
			continue
		}
		ignores = slices.ContainsFunc(t.refusedIn[m], func(s *Step) bool { return s.Refusal().Ignored })
		if !ignores {
			break
		}
	}
	return ignores
}

// connectWaits links a fault to the waits that do not lead to one yet, if the run without it has the
// state that they lack. No rule shows such an edge, for example if the sender of a message has crashed.
func (t *builder) connectWaits(c *comparison, f failure.Fault) {
	isFault := func(s *Step) bool { return s.Faults != nil }
	for _, s := range slices.Backward(t.story.Waits) {
		if start := c.OfGuard(s.Guard); start != nil && Links(s.Causes, isFault) == nil {
			t.connect(c, start, f, s)
		}
	}
}

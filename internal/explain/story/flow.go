package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// cell is one column of a fact.
type cell struct {
	fact   eval.FactID
	column int
}

// markChains marks the steps that supply the values of the conflict, and those that trigger them.
func (b *builder) markChains() {
	for _, root := range b.story.Roots() {
		if root.Lost() || root.Kind == Fault {
			continue
		}
		for _, c := range root.Causes {
			replaces := root.Change().Old != nil && c.Tuple.Relation == root.Tuple.Relation
			if root.Conflict && !root.Chain && !c.weak && !c.Absence && !replaces {
				b.noteAge(c.Step, root.Step)
			}
		}
		root.Chain = true
		b.followStep(root.Step)
		b.markTrigger(root.Step)
	}
	for grown := true; grown; {
		grown = false
		for _, s := range b.story.Steps {
			if s.Chain && !s.continues() && b.markTrigger(s) {
				grown = true
			}
		}
	}
}

// continues reports whether a chain goes on from a step: through a message of its round, if it reads
// one, or else through any cause.
func (s *Step) continues() bool {
	arrives := func(c Cause) bool { return c.bringsMessageAt(s.Time) }
	reacts := slices.ContainsFunc(s.Causes, arrives)
	return slices.ContainsFunc(s.Causes, func(c Cause) bool {
		return c.Chain && c.drives() && arrives(c) == reacts
	})
}

// bringsMessageAt reports whether a cause is a message that is read in a round, or is stored from one
// at once, like the vote that completes a quorum.
func (c Cause) bringsMessageAt(time int) bool {
	readThen := func(c Cause) bool { return c.drives() && c.readable() == time }
	received := func(c Cause) bool { return readThen(c) && (c.Kind == Message || c.Kind == Handle) }
	return received(c) || (c.Kind == Gain && readThen(c) && slices.ContainsFunc(c.Causes, received))
}

// drives reports whether a cause is an event that leads to its effect, not background.
func (c Cause) drives() bool { return !c.weak && !c.Absence && !c.Initial() && c.Kind != Still }

// markTrigger extends a chain to the latest cause of a step, and reports whether that is new.
func (b *builder) markTrigger(s *Step) bool {
	trigger := s.latestCause()
	if trigger == nil || trigger.Chain {
		return false
	}
	trigger.Chain = true
	b.followStep(trigger)
	return true
}

// latestCause returns the cause that completes the premises of a step, or nil.
func (s *Step) latestCause() (latest *Step) {
	if s.Trigger != nil {
		return s.Trigger
	}
	for _, c := range s.Causes {
		if !c.drives() {
			continue
		}
		order := 1
		if latest != nil {
			order = cmp.Or(c.readable()-latest.readable(), c.urgency()-latest.urgency())
		}
		if order > 0 || (order == 0 && c.Chain) {
			latest = c.Step
		}
	}
	return latest
}

// urgency orders the causes of one round: a message comes after the state that it meets.
func (s *Step) urgency() int {
	if (Cause{Step: s}).bringsMessageAt(s.readable()) {
		return int(Message)
	}
	return int(s.Kind)
}

// readable returns the first round in which a rule can read the result of a step.
func (s *Step) readable() int { return max(s.Tuple.Time, s.Message().Arrives) }

// followStep follows the values that a step stores, receives or compares.
func (b *builder) followStep(s *Step) {
	switch {
	case s.Kind == Refusal && s.Guard != nil && s.Guard.Kind == datalog.Comparison:
		binding := s.Guard.Attempt
		l := binding.Rule.Body[s.Guard.Literal]
		b.followTerms(binding, s, l.Left, l.Right)
	case s.Kind == Gain, s.Kind == Handle, s.Kind == Message:
		for _, f := range b.Find(s.Tuple) {
			for column := 1; column < len(s.Tuple.Args); column++ {
				b.follow(cell{f, column}, s)
			}
		}
	}
}

// follow marks the steps through which a value reaches the step that uses it.
func (b *builder) follow(c cell, user *Step) {
	relation := b.Run.Relation(c.fact)
	if b.Constant[relation] || b.ctx.Err() != nil {
		return
	}
	if b.Stored[relation] {
		stored := b.gain(c.fact)
		if !stored.selected {
			return
		}
		b.supply(stored, c.column, user)
		c.fact, user = b.Find(stored.Tuple)[0], stored
	}
	d := b.Derive(c.fact)
	if b.followed[c] || d == nil {
		return
	}
	b.followed[c] = true
	if d.Rule.Head.Args[c.column].Aggregate != datalog.NoAggregate && d.Rule.Timing == datalog.Deductive {
		if loss := b.withdrawn(c.fact); loss != nil {
			b.link(&user.Causes, Cause{Step: loss, Absence: true})
			loss.Chain = true
		}
	}
	for _, binding := range d.Winners {
		next := user
		if binding.Rule.Timing == datalog.Asynchronous {
			if next = b.delivery(binding, b.Run.Time(c.fact)); next == nil || !next.selected {
				continue
			}
			next.Chain = true
		}
		b.followTerms(binding, next, binding.Rule.Head.Args[c.column].Term)
	}
}

// supply puts a change on the chain of a step that uses its value.
func (b *builder) supply(stored *Step, column int, user *Step) {
	stored.Chain = true
	if user.Kind == Message {
		b.noteAge(stored, user)
	}
	// Of the steps of a counter, only the one whose value is passed on matters.
	counts := stored.Change().Old == nil || stored.Change().Old.Args[column] != stored.Tuple.Args[column]
	copies := user.Kind == Gain && user.Tuple.Relation != stored.Tuple.Relation && !b.isTick(user)
	if counts && (user.Kind == Message || user.Conflict || copies) {
		EditDetail[ChangeDetail](stored).passedOn = true
	}
}

// followTerms follows the variables of some terms to the premises that bind them.
func (b *builder) followTerms(binding facts.Binding, user *Step, terms ...datalog.Term) {
	seen := map[datalog.VarID]bool{}
	var visit func(datalog.VarID)
	visit = func(v datalog.VarID) {
		if seen[v] || (binding.Rule.Location != nil && facts.IsVar(*binding.Rule.Location, v)) {
			return
		}
		seen[v] = true
		if source, ok := b.binder(binding, v); ok {
			b.follow(source, user)
			return
		}
		for _, l := range binding.Rule.Body {
			if l.Kind == datalog.Comparison && l.Op == datalog.Equal &&
				(facts.IsVar(l.Left, v) || facts.IsVar(l.Right, v)) {
				l.Left.Variables(visit)
				l.Right.Variables(visit)
			}
		}
	}
	for _, term := range terms {
		term.Variables(visit)
	}
}

// binder returns the premise that gives a variable its value. In a join, that is the newest one,
// because the older premises only accept the value that it brings.
func (b *builder) binder(binding facts.Binding, v datalog.VarID) (source cell, found bool) {
	newest := 0
	for i, l := range binding.Rule.Body {
		column := slices.IndexFunc(l.Atom.Args, func(term datalog.Term) bool { return facts.IsVar(term, v) })
		if l.Kind != datalog.Positive || column < 0 || b.OnlySelects(l.Atom.Relation) {
			continue
		}
		for _, p := range binding.Premises {
			if since := b.since(p); facts.Covers(binding.Atom(i), b.Run.Fact(p)) && (!found || since > newest) {
				source, found, newest = cell{p, column}, true, since
			}
		}
	}
	return source, found
}

// since returns the time of the last step that a fact needs, or 0.
func (x *Index) since(f eval.FactID) (time int) {
	for _, c := range x.read(f).causes {
		if !c.weak && !c.Absence {
			time = max(time, c.readable())
		}
	}
	return time
}

// withdrawn returns the last deletion of a tuple that would give an aggregate another value, or nil.
func (x *Index) withdrawn(aggregate eval.FactID) (last *Step) {
	for _, c := range x.suppressing(x.Rivals(aggregate)).causes {
		if c.Kind == Loss && (last == nil || c.Time >= last.Time) {
			last = c.Step
		}
	}
	return last
}

// noteAge remarks that a step uses a stored tuple although another node has a newer one.
func (b *builder) noteAge(stored, user *Step) {
	if stored == nil || stored.Kind != Gain || user.Time-stored.Time < oldAge || b.story.Outcome != nil {
		return
	}
	newer := slices.ContainsFunc(b.story.Steps, func(s *Step) bool {
		return s.Kind == Gain && s.Tuple.Relation == stored.Tuple.Relation && s.Node != stored.Node &&
			stored.Time < s.Time && s.Time < user.Time && !slices.Equal(s.Tuple.Args[1:], stored.Tuple.Args[1:])
	})
	if newer && len(b.Find(b.KeyPattern(facts.At(stored.Tuple, user.Time)))) == 1 {
		b.link(&user.Causes, Cause{Step: b.still(stored, user)})
	}
}

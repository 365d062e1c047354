package datalog

import (
	"slices"

	"molly/failure"
)

// The purposes of the helpers for `after` and `every`. They begin with the timer's location and the
// variables of its rule's heads.
const (
	ArmedHelper   Purpose = "armed"   // the body of the rule holds
	TickHelper    Purpose = "tick"    // the age of a timer, and the other steps from armed to timeout
	TimeoutHelper Purpose = "timeout" // the rule fires
)

// OfTimer reports whether a helper belongs to a timer.
func (p Purpose) OfTimer() bool { return p.traits().ofTimer }

// Timed reports whether a rule has `after` or `every`.
func (p *Program) Timed(r *Rule) bool {
	return slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Positive && p.Relations[l.Atom.Relation].Purpose == TimeoutHelper
	})
}

// Timer describes the `after` and `every` of one rule.
type Timer struct {
	Pos            Position
	Armed, Timeout RelID
	After, Every   int // both are 0 if one of them is a variable
}

// Timers lists the timers of a program.
func (p *Program) Timers() (list []Timer) {
	source, wraps := p.WithoutFaults(), map[RelID]int{} // by age helper: After + Every
	for _, r := range source.Rules {
		for _, l := range r.Body {
			if source.Relations[r.Head.Relation].Purpose == TickHelper && l.Kind == Comparison && l.Right.Kind == Constant {
				wraps[r.Head.Relation] = int(l.Right.Value.Number())
			}
		}
	}
	for _, r := range source.Rules {
		if source.Relations[r.Head.Relation].Purpose != TimeoutHelper {
			continue
		}
		t, age := Timer{Pos: r.Pos, Armed: source.armedOf(r.Body[0].Atom.Relation), Timeout: r.Head.Relation}, r.Body[1].Atom
		if after := age.Args[len(age.Args)-1]; after.Kind == Constant {
			t.After = int(after.Value.Number())
			t.Every = wraps[age.Relation] - t.After
		}
		list = append(list, t)
	}
	return list
}

// Awaited lists the timers that must expire before a rule can fire: its own, and those of the helpers
// that it reads and that have no other rule.
func (p *Program) Awaited(r *Rule) (list []Timer) {
	writers := map[RelID]int{}
	for _, r := range p.WithoutFaults().Rules {
		if !r.Keeps() {
			writers[r.Head.Relation]++
		}
	}
	var premises []RelID
	for _, l := range r.Body {
		if l.Kind == Positive {
			premises = append(premises, l.Atom.Relation)
		}
	}
	needed := p.WithoutFaults().Cone(slices.DeleteFunc(premises, func(id RelID) bool { return writers[id] == 0 }), func(r *Rule, l *Literal) bool {
		id := r.Head.Relation
		observes := r.Timing == Deductive && !p.Relations[id].Purpose.OfTimer() && p.Relations[id].Purpose != NonzeroHelper
		return observes && l.Kind == Positive && writers[id] == 1 && !p.hasStated(id)
	})
	return slices.DeleteFunc(p.Timers(), func(t Timer) bool { return !needed[t.Timeout] })
}

// TimerAges returns the helpers that carry the age of a timer into the next round, in their last column.
func (p *Program) TimerAges() (list []RelID) {
	for _, r := range p.WithoutFaults().Rules {
		if r.Timing == Inductive && p.Relations[r.Head.Relation].Purpose == TickHelper {
			list = append(list, r.Head.Relation)
		}
	}
	return list
}

// TimedEvent is a premise that lets a timer run only during events, such as messages and inputs.
type TimedEvent struct {
	Atom
	Armed RelID // of the timer
	// MayRecur means that the event comes from a message that may be sent in every round, as a heartbeat is.
	// Only a search can tell: see [Program.WithLastingBody].
	MayRecur bool
}

// TimedEvents returns one for each timer that has such a premise.
func (p *Program) TimedEvents() (list []TimedEvent) {
	var events, isolated []bool
	for _, r := range p.Rules {
		armed := r.Head.Relation
		if p.Relations[armed].Purpose != ArmedHelper {
			continue
		}
		if events == nil {
			events = p.events(sendsMessage)
			isolated = p.events(p.periodic())
		}
		premise := func(marked []bool) int {
			return slices.IndexFunc(r.Body, func(l Literal) bool {
				id := l.Atom.Relation
				return l.Kind == Positive && l.Atom.At == 0 && events[id] && marked[id] &&
					p.Relations[id].For == "" && p.Defined(id).IsValid()
			})
		}
		if i := premise(isolated); i >= 0 && events[armed] && isolated[armed] {
			list = append(list, TimedEvent{r.Body[i].Atom, armed, false})
		} else if i := premise(events); i >= 0 && events[armed] {
			list = append(list, TimedEvent{r.Body[i].Atom, armed, true})
		}
	}
	return list
}

// periodic returns a test for the rules by which a timer expires, but never in two rounds in a row.
func (p *Program) periodic() func(*Rule) bool {
	timers := p.Timers()
	return func(r *Rule) bool {
		return slices.ContainsFunc(timers, func(t Timer) bool { return t.Timeout == r.Head.Relation && t.Every > 1 })
	}
}

// Armed returns the pattern that holds whenever the body of a timeout's rule does.
func (p *Program) Armed(timeout Fact) Fact {
	timeout.Relation = p.armedOf(timeout.Relation)
	durations := p.Relations[timeout.Relation].Arity() - len(timeout.Args)
	timeout.Args = slices.Concat(timeout.Args, make([]Value, durations))
	return timeout
}

// armedOf follows the first premises of a timer's rules, which lead to its body.
func (p *Program) armedOf(id RelID) RelID {
	for p.Relations[id].Purpose != ArmedHelper {
		id = p.Rules[slices.IndexFunc(p.Rules, func(r Rule) bool { return r.Head.Relation == id })].Body[0].Atom.Relation
	}
	return id
}

// WithFreeTimers returns the program with timers that can expire whenever their bodies hold, for runtimes whose
// steps are not rounds. It also returns the positions of the timers.
func (p *Program) WithFreeTimers() (_ *Program, timers []Position) {
	q := *p
	q.Relations, q.Stable = slices.Clone(p.Relations), slices.Clone(p.Stable)
	for _, r := range p.Rules {
		if timeout := &q.Relations[r.Head.Relation]; timeout.Purpose == TimeoutHelper {
			armed := &q.Relations[p.armedOf(r.Head.Relation)]
			armed.Types, timers = timeout.Types, append(timers, r.Pos)
			timeout.Choice = &ChoicePoint{Options: armed.Name, Optional: true, Repeats: failure.Unlimited, Pos: r.Pos}
		}
	}
	if timers == nil {
		return p, nil
	}
	q.Rules = nil
	for _, r := range p.Rules {
		if head := q.Relations[r.Head.Relation]; head.Purpose != TickHelper && head.Purpose != TimeoutHelper {
			r.Head.Args = r.Head.Args[:head.Arity()]
			q.Rules = append(q.Rules, r)
		}
	}
	return (&rewriter{Program: &q}).finish(), timers
}

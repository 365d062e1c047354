package clock

import (
	"slices"

	"molly/dedalus/datalog"
)

// LastNamed returns the latest constant time in a program.
func LastNamed(p *datalog.Program) int {
	last := LastFact(p)
	for _, in := range p.Inputs {
		last = max(last, in.Times[len(in.Times)-1])
	}
	for _, r := range p.Rules {
		last = max(last, LastRound(p, &r))
	}
	return last
}

// LastFact returns the latest time at which a fact begins to hold, or that a premise p(…)@k reads.
func LastFact(p *datalog.Program) (last int) {
	for f := range p.AllFacts() {
		last = max(last, f.Time)
	}
	for _, r := range p.Rules {
		for _, l := range r.Body {
			last = max(last, l.Atom.At)
		}
	}
	return last
}

// longestWait excludes the constants that stand for infinity.
const longestWait = 4000

// shortWait is so cheap to outlast that [Reach] takes each integer up to it for a duration.
const shortWait = 16

// TimersEnd returns a time by which a run without faults has passed every constant time of a program, and
// each of its constant timers can have expired twice, even if one starts the next.
func TimersEnd(p *datalog.Program) int {
	wait := 0
	for _, t := range p.Timers() {
		wait += t.After + t.Every
	}
	return LastNamed(p) + 2*min(wait, longestWait)
}

// Reach is like [TimersEnd], but takes any integer of the program for a duration too. A constant can reach a
// deadline through messages and state, or be the limit of a count of rounds.
func Reach(p *datalog.Program) int {
	largest, integers := 0, map[int64]bool{}
	value := func(v datalog.Value) {
		if v.Type() == datalog.Integer && v.Number() <= longestWait {
			largest, integers[v.Number()] = max(largest, int(v.Number())), true
		}
	}
	var term func(datalog.Term)
	term = func(t datalog.Term) {
		if t.Kind == datalog.Expression {
			term(*t.Left)
			term(*t.Right)
		} else if t.Kind == datalog.Constant {
			value(t.Value)
		}
	}
	for f := range p.AllFacts() {
		for _, v := range f.Args {
			value(v)
		}
	}
	for _, r := range p.WithoutFaults().Rules {
		if ofTimer(p, r) {
			continue // TimersEnd has their durations
		}
		for _, h := range r.Head.Args {
			term(h.Term)
		}
		for _, l := range r.Body {
			for _, t := range append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...) {
				term(t)
			}
		}
	}
	if onlyOrdersIntegers(p.WithoutFaults()) {
		largest = min(largest, max(len(integers), shortWait))
	}
	return TimersEnd(p) + 2*largest
}

// onlyOrdersIntegers reports whether a program neither calculates with integers nor reads a time, apart from constant
// timers. It then has the same runs if its integers, such as the IDs of orders, are renumbered from 1.
func onlyOrdersIntegers(p *datalog.Program) bool {
	hasVariableDuration := func(t datalog.Timer) bool { return t.After+t.Every == 0 }
	if readsClock(p) || slices.ContainsFunc(p.Timers(), hasVariableDuration) {
		return false
	}
	calculates := func(t datalog.Term) bool { return t.Kind == datalog.Expression }
	inHead := func(h datalog.HeadTerm) bool {
		return calculates(h.Term) || h.Aggregate == datalog.Count || h.Aggregate == datalog.Sum
	}
	isRead := func(t datalog.Term) bool { return t.Kind != datalog.Wildcard }
	inBody := func(l datalog.Literal) bool {
		if l.Kind == datalog.Comparison {
			return calculates(l.Left) || calculates(l.Right)
		}
		if l.Atom.Relation == p.Crash || l.Atom.Relation == p.Outage {
			return slices.ContainsFunc(l.Atom.Args[2:], isRead) // the times
		}
		return slices.ContainsFunc(l.Atom.Args, calculates)
	}
	return !slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		return !ofTimer(p, r) && (slices.ContainsFunc(r.Head.Args, inHead) || slices.ContainsFunc(r.Body, inBody))
	})
}

// ofTimer reports whether a rule only counts the rounds of a timer.
func ofTimer(p *datalog.Program, r datalog.Rule) bool {
	purpose := p.Relations[r.Head.Relation].Purpose
	return purpose.OfTimer() && purpose != datalog.ArmedHelper
}

// ReachWithMilestones is like [Reach], but also passes the times that the rules calculate, as in T / 20 == 30.
func ReachWithMilestones(p *datalog.Program) int {
	if last := LastMilestone(p).Time; last <= longestWait {
		return max(Reach(p), last)
	}
	return Reach(p)
}

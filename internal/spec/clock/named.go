package clock

import (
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
	largest := 0
	value := func(v datalog.Value) {
		if v.Type() == datalog.Integer && v.Number() <= longestWait {
			largest = max(largest, int(v.Number()))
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
		if p.Relations[r.Head.Relation].Purpose.OfTimer() && p.Relations[r.Head.Relation].Purpose != datalog.ArmedHelper {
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
	return TimersEnd(p) + 2*largest
}

// ReachWithMilestones is like [Reach], but also passes the times that the rules calculate, as in T / 20 == 30.
func ReachWithMilestones(p *datalog.Program) int {
	if last := LastMilestone(p).Time; last <= longestWait {
		return max(Reach(p), last)
	}
	return Reach(p)
}

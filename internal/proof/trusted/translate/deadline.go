package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/linear"
)

// Deadlines represents a program's timestamps relative to the clock, which keeps the state finite.
//
// Rules may add constants to times and compare them, so only their order and their small
// differences matter. When the clock (the relation now) reaches a fixed bound it stops, and each
// round instead removes one value from the past: all stored times above that value decrease by 1.
// That is exact if the value lies in a gap between the stored times that no later addition or
// subtraction can bridge. If an execution has no such gap, the proof restarts with a larger bound.
//
// If stored times are only compared with the clock and with constants, then all old times are
// equivalent. They merge into one, so that any number of them can be stored.
type Deadlines struct {
	floor   int64 // at least the largest constant time; stored times up to it never change
	reach   int64 // adding or subtracting constants cannot bridge a wider gap between times
	back    int64 // the part of reach that is due to subtraction
	ordered bool  // rules can distinguish two stored times
}

// newDeadlines returns a timer that stores times relative to the clock, or nil if the program's use
// of times does not allow that.
func newDeadlines(p *datalog.Program) *Timer {
	a := analyzeShifts(p, Column{p.Now, 1})
	d := &Deadlines{floor: a.floor, back: a.farthest(-1), ordered: a.ordered}
	d.reach = a.farthest(1) + d.back
	for _, c := range a.columns[1:] {
		arrivesOnce := p.Relations[c.Relation].Purpose == datalog.FlushHelper
		d.ordered = d.ordered || arrivesOnce || c.Relation == p.Pre || c.Relation == p.Post
	}
	least := d.floor + 2*(d.reach+1)
	if a.obstacle != nil || least >= MaxTime || a.overflowsLate() {
		return nil
	}
	return &Timer{Columns: a.columns, Bound: least, Least: least, Relative: d}
}

// overflowsLate reports whether a term could overflow once the clock is past its bound, as the distance from a
// very early fact does. The system would miss that, because its clock stops.
func (a *shiftAnalysis) overflowsLate() (found bool) {
	for i := range a.program.Rules {
		r := &a.program.Rules[i]
		bound := func(v datalog.VarID) float64 {
			if a.isNow(r, v) {
				return linear.LastRound
			}
			return linear.LastRound - float64(a.lowest)
		}
		check := func(term datalog.Term) {
			// A product has only times that its rule limits, which stay exact.
			shifts := term.Kind == datalog.Expression && a.mentionsValue(r, term) && linearForm(r, term) != nil
			found = found || (shifts && !linear.Fits(r, term, bound))
		}
		for _, h := range r.Head.Args {
			check(h.Term)
		}
		for _, l := range r.Body {
			for _, term := range append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...) {
				check(term)
			}
		}
	}
	return found
}

// farthest returns the largest total that rules can add to (direction 1) or subtract from (-1) a
// time. Additions to the current time do not count, because they cannot reach a gap in the past.
func (a *shiftAnalysis) farthest(direction int64) (longest int64) {
	distance := map[Column]int64{}
	for changed := true; changed && longest < MaxTime; {
		changed = false
		for _, s := range a.shifts {
			d := direction * s.by
			if s.to != nil {
				d += distance[*s.to]
			}
			if d > distance[s.from] && (direction < 0 || s.from.Relation != a.program.Now) {
				distance[s.from], longest, changed = d, max(longest, d), true
			}
		}
	}
	return longest
}

// age decrements the times stored in the next state once the clock has stopped at its bound.
func (s *System) age(t *Timer, next []eval.Conditional) (aged []eval.Conditional) {
	c := s.Circuit
	times := func(f eval.Conditional) (list []int64) {
		for i, v := range f.Args {
			if t.Has(Column{f.Relation, i}) {
				list = append(list, v.Number())
			}
		}
		slices.Sort(list)
		return slices.Compact(list)
	}
	moves := s.moves(t, next, times)
	for _, f := range next {
		// If a time decreases, all later times do, so the earliest such time determines the tuple.
		earlier := circuit.False
		for _, first := range times(f) {
			moved := f
			moved.Args, moved.Lit = slices.Clone(f.Args), c.And(f.Lit, moves(first), earlier.Not())
			for i, v := range f.Args {
				if t.Has(Column{f.Relation, i}) && v.Number() >= first {
					moved.Args[i] = datalog.Int(v.Number() - 1)
				}
			}
			earlier = moves(first)
			if moved.Lit != circuit.False {
				aged = append(aged, moved)
			}
		}
		f.Lit = c.And(f.Lit, earlier.Not())
		aged = append(aged, f)
	}
	return aged
}

// moves returns a function for the condition that a stored time decreases.
func (s *System) moves(t *Timer, next []eval.Conditional, times func(eval.Conditional) []int64) func(int64) circuit.Lit {
	c, d, still := s.Circuit, t.Relative, s.reached(int(t.Bound))
	if !d.ordered {
		return func(time int64) circuit.Lit {
			if time <= d.floor+d.reach+1 {
				return circuit.False
			}
			return still
		}
	}
	stored := map[int64][]circuit.Lit{}
	for _, f := range next {
		for _, time := range times(f) {
			stored[time] = append(stored[time], f.Lit)
		}
	}
	// gapBelow[v]: some reach+1 consecutive values between floor and v are not stored.
	gapBelow := slices.Repeat([]circuit.Lit{circuit.False}, int(t.Bound)+2)
	for last := d.floor + d.reach + 1; last <= t.Bound; last++ {
		var taken []circuit.Lit
		for time := last - d.reach; time <= last; time++ {
			taken = append(taken, c.Or(stored[time]...))
		}
		gapBelow[last+1] = c.Or(gapBelow[last], c.Or(taken...).Not())
		first := c.And(still, gapBelow[last+1], gapBelow[last].Not())
		s.Removals = append(s.Removals, Removal{last - d.back, first})
	}
	s.Escapes = append(s.Escapes, Escape{Lit: c.And(still, gapBelow[t.Bound+1].Not(), s.Enabled), Timer: t})
	return func(time int64) circuit.Lit { return c.And(still, gapBelow[max(0, min(time, t.Bound+1))]) }
}

// Removal is the condition that a round removes a value from the past, so that all greater relative
// times decrease. No rule can compute that value from a stored time.
type Removal struct {
	Value int64
	Lit   circuit.Lit
}

package clock

import (
	"slices"
	"sort"

	"molly/dedalus/datalog"
)

// Milestone is a time that a run must reach to show some behavior of a program.
type Milestone struct {
	Time int
	Pos  datalog.Position
	// Compared means that a condition on the clock changes then. Otherwise a fact or an input has that time.
	Compared bool
}

// LastMilestone returns the latest time at which a fact begins to hold, an input becomes possible, a premise
// p(…)@k can be read, or a condition on now or localtime changes for the first time. The result is an
// estimate, because it ignores the values that only a run can compute, such as counts.
func LastMilestone(p *datalog.Program) (last Milestone) {
	note := func(m Milestone) {
		if m.Time > last.Time {
			last = m
		}
	}
	p = p.WithoutFaults()
	for f := range p.AllFacts() {
		note(Milestone{Time: f.Time, Pos: f.Pos})
	}
	for _, in := range p.Inputs {
		if p.Relations[in.Relation].Choice == nil {
			note(Milestone{Time: in.Times[0], Pos: in.Pos})
		}
	}
	columns := flowOf(p)
	for i := range p.Rules {
		r := &p.Rules[i]
		if disabled(r) {
			continue
		}
		for _, l := range r.Body {
			note(Milestone{Time: l.Atom.At, Pos: r.Pos})
		}
		// A may rule need not fire, so the end of its window adds no behavior.
		optional := isOptional(p, r)
		if r.Everywhere && !optional {
			note(Milestone{Time: LastRound(p, r), Pos: r.Pos})
		}
		for _, c := range columns.conditions(r) {
			note(Milestone{Time: c.lastChange(optional || r.Everywhere), Pos: r.Pos, Compared: !r.Everywhere})
		}
	}
	return last
}

// isOptional reports whether a rule is one of those that a may or fault rule is rewritten to.
func isOptional(p *datalog.Program, r *datalog.Rule) bool {
	return p.Relations[r.Head.Relation].Purpose == datalog.PossibleHelper ||
		slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && p.Relations[l.Atom.Relation].Purpose == datalog.OccursHelper
		})
}

// condition is a comparison or a join in a rule.
type condition struct {
	left, right values
	op          datalog.CompareOp
}

// conditions lists the comparisons of a rule, and the equalities that its atoms imply.
func (f *flow) conditions(r *datalog.Rule) (list []condition) {
	variables := f.bind(r)
	joined := make([][]values, len(r.Vars)) // the columns in which each variable has occurred
	for premise, l := range r.Body {
		if slices.Contains(variables.definitions, &r.Body[premise]) {
			continue
		}
		if l.Kind == datalog.Comparison {
			list = append(list, condition{variables.of(l.Left), variables.of(l.Right), l.Op})
			continue
		}
		op := datalog.Equal
		if l.Kind == datalog.Negative {
			op = datalog.NotEqual
		}
		for i, t := range l.Atom.Args {
			column := f.read(l.Atom, i)
			if t.Kind != datalog.Variable {
				list = append(list, condition{column, variables.of(t), op})
				continue
			}
			for _, other := range joined[t.Var] {
				// Stored times can match in any round. Such a join only looks up a tuple.
				if !column.hasStoredTime() || !other.hasStoredTime() {
					list = append(list, condition{column, other, op})
				}
			}
			joined[t.Var] = append(joined[t.Var], column)
		}
	}
	return list
}

// lastChange returns the latest time at which the condition first changes for some pair of values, or 0.
// With onlyEnabling, it ignores the pairs for which the condition holds from the start.
func (c condition) lastChange(onlyEnabling bool) (last int) {
	for _, left := range c.left.all() {
		for _, right := range c.right.all() {
			if left.isConstant() && right.isConstant() {
				continue
			}
			pair := comparison{left, right, c.op}
			if !onlyEnabling || !pair.holds(1) {
				last = max(last, pair.firstChange())
			}
		}
	}
	return last
}

// comparison is a condition on two single values.
type comparison struct {
	left, right value
	op          datalog.CompareOp
}

func (c comparison) order(time int) int {
	return datalog.Int(c.left.at(time)).Compare(datalog.Int(c.right.at(time)))
}

func (c comparison) holds(time int) bool { return c.op.Holds(c.order(time)) }

// firstChange returns the first time at which the outcome differs from that of time 1, or 0.
func (c comparison) firstChange() int {
	if c.left.periodic || c.right.periodic {
		return c.scan()
	}
	// The sides cross once, so their order is monotonic, whereas an equality holds only briefly.
	crossing := firstTime(func(time int) bool { return c.order(time) != c.order(1) })
	if crossing == 0 || c.holds(crossing) != c.holds(1) {
		return crossing
	}
	return firstTime(func(time int) bool { return time > crossing && c.holds(time) != c.holds(1) })
}

// scan is firstChange for values that rise and fall.
func (c comparison) scan() int {
	initially := c.holds(1)
	for time := 2; time <= longestWait; time++ {
		if c.holds(time) != initially {
			return time
		}
	}
	return 0
}

// firstTime returns the time from which a monotonic predicate holds, or 0 if that is not before [Forever].
func firstTime(holds func(time int) bool) int {
	for end := 2; end <= Forever; end *= 2 {
		if holds(end) {
			return sort.Search(end, func(time int) bool { return time > 1 && holds(time) })
		}
	}
	return 0
}

package eval

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// Locality. The protocol consists of the inductive and asynchronous rules and the deductive rules
// that they depend on, within a round or through an absolute time. Each must be local: all its
// atoms, and its head unless it sends, have the same first column. A node can then evaluate it from
// its own facts. The other deductive rules are observers, which may read several nodes.

// RemoteRuleError reports a protocol rule that spans several locations, so that no single node can
// run it.
type RemoteRuleError struct {
	Rule int
	Pos  datalog.Position
}

func (e *RemoteRuleError) Error() string {
	return fmt.Sprintf("the rule at %s spans several locations, so no single node can run it", e.Pos.Short())
}

// ruleLocation returns a rule's location term and whether the rule is local to it.
func ruleLocation(p *datalog.Program, r *datalog.Rule) (location datalog.Term, local bool) {
	if r.Location != nil {
		location = *r.Location
	} else if location = r.Head.Args[0].Term; location.Kind != datalog.Constant {
		return location, false
	}
	same := func(t datalog.Term) bool {
		return t.Kind == location.Kind && t.Var == location.Var && t.Value == location.Value &&
			(t.Kind == datalog.Variable || t.Kind == datalog.Constant)
	}
	for _, l := range r.Body {
		if l.Kind != datalog.Comparison && !p.TestsRole(l) && !same(l.Atom.Args[0]) {
			return location, false
		}
	}
	return location, r.Timing == datalog.Asynchronous || same(r.Head.Args[0].Term)
}

// clock maps unbounded time to a fixed number of table rows. Rules read only a few
// absolute times, as in p@3,
// so a step needs rows only for those, the present and the next time. The mapping preserves order:
//
//	row 2i     the i-th absolute time, from i = 1
//	row 2i+1   the present, if it is between the i-th absolute time and the next
//	last row   the next time
type clock struct {
	absolute []int // each k that occurs in a premise p@k, sorted
	present  int   // the time of the step
}

func newClock(p *datalog.Program) clock {
	var c clock
	for i := range p.Rules {
		for _, l := range p.Rules[i].Body {
			if l.Kind != datalog.Comparison && l.Atom.At > 0 {
				c.absolute = append(c.absolute, l.Atom.At)
			}
		}
	}
	slices.Sort(c.absolute)
	c.absolute = slices.Compact(c.absolute)
	return c
}

// row returns the table row that stores a time up to the present. ok is false for a past time that
// no rule reads.
func (c *clock) row(time int) (row int, ok bool) {
	i, absolute := slices.BinarySearch(c.absolute, time)
	if absolute {
		return 2 * (i + 1), true
	}
	return 2*i + 1, time == c.present
}

// next returns the table row that stores the time after the present.
func (c *clock) next() int { return 2*len(c.absolute) + 2 }

// time returns the time that a table row stores.
func (c *clock) time(row int) int {
	switch {
	case row == 0:
		return 0 // crash and outage, which are timeless
	case row == c.next():
		return c.present + 1
	case row%2 == 0:
		return c.absolute[row/2-1]
	}
	return c.present
}

// byRow returns the program with the k of each premise p@k replaced by its table row.
func (c *clock) byRow(p *datalog.Program) *datalog.Program {
	q := *p
	q.Rules = slices.Clone(p.Rules)
	for i := range q.Rules {
		r := &q.Rules[i]
		r.Body = slices.Clone(r.Body)
		for j := range r.Body {
			if at := &r.Body[j].Atom.At; *at > 0 {
				*at, _ = c.row(*at)
			}
		}
	}
	return &q
}

// Observed marks the observer relations, on which no node state or message depends. Their rules
// fire even while a node is down.
func Observed(p *datalog.Program) []bool { return p.Observed() }

package story

import (
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// A deadline is a stored value that a rule compares with a clock. A view that reads one begins or ends
// without any step of its round, so only the write of the deadline explains it.

// PassedDeadlines returns the writes of the deadlines that a step waits for.
func (s *Story) PassedDeadlines(step *Step) []*Step {
	return s.Index.deadlines(s.Index.readsOf(step), math.MinInt32)
}

// PendingDeadlines returns the writes of the deadlines until which a view of the conflict holds.
func (s *Story) PendingDeadlines(c Claim) []*Step {
	x := s.Index
	if !c.Holds || !x.IsView(c.Relation) {
		return nil
	}
	return x.deadlines(x.expand(x.Find(c.Fact)[0]), math.MaxInt32)
}

// deadlines returns the writes behind the comparisons that would fail at another reading of their clock.
func (x *Index) deadlines(r *reads, reading int64) (list []*Step) {
	for _, f := range r.firings.List() {
		b := f.bindings[0]
		other := x.withClock(b, reading)
		for i, l := range b.Rule.Body {
			if l.Kind != datalog.Comparison || l.Op == datalog.Equal || !x.Fails(other, i) {
				continue
			}
			if g := x.Guard(b, i); g != nil && slices.ContainsFunc(g.Operands, x.isTime) {
				list = append(list, x.writesIn(x.guardReads(g))...)
			}
		}
	}
	return list
}

// withClock returns a binding in which each clock has another reading.
func (x *Index) withClock(b facts.Binding, reading int64) facts.Binding {
	b.Vars = slices.Clone(b.Vars)
	for _, l := range b.Rule.Body {
		if l.Kind == datalog.Positive && x.tellsTime(l.Atom.Relation) {
			l.Atom.Args[1].Variables(func(v datalog.VarID) { b.Vars[v] = datalog.Int(reading) })
		}
	}
	return b
}

func (x *Index) isTime(f eval.FactID) bool { return x.tellsTime(x.Run.Relation(f)) }

func (x *Index) tellsTime(r datalog.RelID) bool {
	return r == x.Program.Now || x.Program.Relations[r].Name == x.Program.LocalTime
}

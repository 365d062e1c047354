package facts

import (
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Comparison traces the differences between two runs back to where they begin. The runs may be of
// different programs, whose relations are matched by name.
type Comparison struct {
	Sides    [2]*History
	Relation [2][]datalog.RelID // by side and relation: the same relation on the other side
	traced   map[sideFact]*Trail
}

// sideFact is a fact of one run.
type sideFact struct {
	Side int
	Fact eval.FactID
}

// Trail is a fact that only one run has, with the reason. It is either an earlier difference or,
// at the end of the trail, a binding whose premises are the same in both runs.
type Trail struct {
	sideFact
	Next    *Trail
	Binding Binding // its rule is nil for an input
	start   int     // the time at the end of the trail
}

// Compare matches the relations of two runs.
func Compare(a, b *History) *Comparison {
	c := &Comparison{Sides: [2]*History{a, b}, traced: map[sideFact]*Trail{}}
	for side, h := range c.Sides {
		c.Relation[side] = h.matchRelations(c.Sides[1-side].Schema)
	}
	return c
}

// Across returns the facts of the other run that match a pattern, and whether it has the relation.
func (c *Comparison) Across(side int, pattern datalog.Fact) ([]eval.FactID, bool) {
	pattern.Relation = c.Relation[side][pattern.Relation]
	if pattern.Relation == datalog.NoRelation {
		return nil, false
	}
	return c.Sides[1-side].Find(pattern), true
}

// Trace returns why a fact is not in the other run, or nil if it is. Of several reasons, it returns
// the one that [Comparison.prefers].
func (c *Comparison) Trace(side int, f eval.FactID) *Trail {
	key := sideFact{side, f}
	if known, ok := c.traced[key]; ok || c.Sides[side].ctx.Err() != nil {
		return known
	}
	c.traced[key] = nil // ends a cycle, which can pass through both runs
	h := c.Sides[side]
	fact := h.Run.Fact(f)
	found, comparable := c.Across(side, fact)
	if found != nil {
		return nil
	}
	t := &Trail{sideFact: key, start: fact.Time}
	consider := func(next *Trail, b Binding) {
		if next != nil && (t.Next == nil || c.prefers(next, t.Next)) {
			t.Next, t.Binding, t.start = next, b, next.start
		}
	}
	d := h.Derive(f)
	isInput := d == nil && h.Program.Relations[fact.Relation].Choice != nil
	if isInput && h.Program != c.Sides[1-side].Program {
		t.start = -1 // the other run has the same scenario, so it lacks the input only for another reason
	}
	if d != nil {
		t.Binding, t.start = d.Winners[0], d.Winners[0].Time
		for _, b := range d.Winners {
			for _, next := range c.obstacles(side, b) {
				consider(next, b)
			}
		}
		if t.Next == nil && d.Rule.Aggregates() {
			c.traceGroup(t, d, consider)
		}
	}
	if t.Next == nil && !comparable && d != nil && d.Rule.Aggregates() {
		for _, next := range c.uncounted(side, fact) {
			consider(next, t.Binding)
		}
	}
	if t.Next == nil && !comparable {
		return nil
	}
	c.traced[key] = t
	return t
}

// prefers ranks trails. The first effect of a fault is the most direct one, and an invariant that
// reads a crash is not an effect. Of two programs' differences, the last is nearest to the violation,
// and earlier ones are mostly bookkeeping.
func (c *Comparison) prefers(a, b *Trail) bool {
	if c.Sides[0].Program != c.Sides[1].Program || a.start == 0 || b.start == 0 {
		return a.start > b.start
	}
	return a.start < b.start
}

// obstacles traces the literals of a binding that fail in the other run.
func (c *Comparison) obstacles(side int, b Binding) (list []*Trail) {
	var decisive []*Trail
	premises, failing := b.Premises, c.failing(side, b)
	for i, l := range b.Rule.Body {
		var trails []*Trail
		if l.Kind == datalog.Positive {
			trails, premises = []*Trail{c.Trace(side, premises[0])}, premises[1:]
		} else if l.Kind == datalog.Negative && l.Atom.At <= b.Time && !c.deletesNothing(side, b.Atom(i)) {
			found, comparable := c.Across(side, b.Atom(i))
			if !comparable && c.Sides[side].Purpose(l.Atom.Relation) == datalog.NonzeroHelper {
				trails = c.uncounted(side, b.Atom(i))
			}
			for _, f := range found {
				trails = append(trails, c.Trace(1-side, f))
			}
		}
		trails = slices.DeleteFunc(trails, func(t *Trail) bool { return t == nil })
		list = append(list, trails...)
		if len(trails) > 0 && slices.Contains(failing(), i) {
			decisive = append(decisive, trails...)
		}
	}
	if decisive == nil {
		return list
	}
	return decisive
}

// uncounted traces the tuples that only the other run adds to an aggregate. The helpers of aggregates
// are numbered, so those of two programs cannot be matched by name.
func (c *Comparison) uncounted(side int, count datalog.Fact) (list []*Trail) {
	h := c.Sides[side]
	for _, rule := range h.Rules[count.Relation] {
		b, unifies := h.ForHead(rule, count, false)
		for i, l := range rule.Body {
			switch {
			case !unifies:
			case l.Kind == datalog.Positive:
				found, _ := c.Across(side, b.Atom(i))
				for _, f := range found {
					list = append(list, c.Trace(1-side, f))
				}
			case l.Kind == datalog.Negative:
				for _, f := range h.Find(b.Atom(i)) {
					list = append(list, c.Trace(side, f))
				}
			}
		}
	}
	return list
}

// deletesNothing reports whether a fact is the deletion of a tuple that another program's run
// already lacks. Such a repeated deletion would outrank the one that removed the tuple.
func (c *Comparison) deletesNothing(side int, f datalog.Fact) bool {
	p := c.Sides[side].Program
	helper := p.Relations[f.Relation]
	if helper.Purpose != datalog.DeleteHelper || p == c.Sides[1-side].Program {
		return false
	}
	f.Relation, _ = p.Lookup(helper.For)
	found, comparable := c.Across(side, f)
	return comparable && found == nil
}

// failing returns the literals that fail in the other run's closest attempt at the same tuple. A
// premise that only has another value there is not among them.
func (c *Comparison) failing(side int, b Binding) func() []int {
	return sync.OnceValue(func() []int {
		other := c.Sides[1-side]
		if other.Program != c.Sides[side].Program || b.Rule.Aggregates() {
			return nil
		}
		for _, attempt := range other.FailedAttempts([]*datalog.Rule{b.Rule}, b.Head()) {
			return attempt.Failed
		}
		return nil
	})
}

// traceGroup explains an aggregate that has another value because of a binding of the other run.
func (c *Comparison) traceGroup(t *Trail, d *Derivation, consider func(*Trail, Binding)) {
	others, _ := c.Across(t.Side, At(d.Winners[0].Group(), c.Sides[t.Side].Run.Time(t.Fact)))
	for _, f := range others {
		consider(c.Trace(1-t.Side, f), d.Winners[0])
	}
}

// Links lists a trail from its effect to its origin. A nil trail has none.
func (t *Trail) Links() (list []*Trail) {
	for ; t != nil; t = t.Next {
		list = append(list, t)
	}
	return list
}

// End returns the origin of a trail.
func (t *Trail) End() *Trail {
	for t.Next != nil {
		t = t.Next
	}
	return t
}

// Earlier traces the previous round's copy of a lasting tuple. It returns nil unless the other run lacks that too.
func (c *Comparison) Earlier(t *Trail) *Trail {
	h := c.Sides[t.Side]
	fact := h.Run.Fact(t.Fact)
	lasts := h.Stored[fact.Relation] || (h.IsView(fact.Relation) && !h.IsMomentary(fact.Relation))
	if before := h.Find(At(fact, fact.Time-1)); lasts && before != nil {
		return c.Trace(t.Side, before[0])
	}
	return nil
}

// FirstInSameState goes back from the end of a trail to an earlier difference of the same rule and node,
// if the state of the node already differs. That difference is then the reason for the later one.
func (c *Comparison) FirstInSameState(end *Trail) *Trail {
	h, b := c.Sides[end.Side], end.Binding
	if b.Rule == nil || c.sameState(h.Location(b), b.Time) {
		return end
	}
	for time := b.Time - 1; time >= 1; time-- {
		for _, f := range h.TuplesAt(h.Run.Relation(end.Fact), h.Run.Time(end.Fact)+time-b.Time) {
			earlier := c.traced[sideFact{end.Side, f}] // only those that the violation depends on
			if earlier != nil && earlier.Next == nil && earlier.Binding.Rule == b.Rule &&
				h.Location(earlier.Binding) == h.Location(b) && c.sameState(h.Location(b), time) {
				return earlier
			}
		}
	}
	return end
}

// sameState reports whether a node stores and receives the same tuples in both runs, in the relations that both have.
func (c *Comparison) sameState(node string, time int) bool {
	for side, h := range c.Sides {
		for r := range datalog.RelID(len(h.Stored)) {
			if (!h.Stored[r] && !h.Sent[r]) || h.Program.Relations[r].Ghost {
				continue
			}
			for _, f := range h.TuplesAt(r, time) {
				found, comparable := c.Across(side, h.Run.Fact(f))
				if comparable && found == nil && h.NodeOf(h.Run.Fact(f)) == node {
					return false
				}
			}
		}
	}
	return true
}

// SharesOperands reports whether the violating run has the state that a guard of the fixed run
// compares. Otherwise the guard's values would contradict the figure.
func (c *Comparison) SharesOperands(g *Guard) bool {
	fixed := c.Sides[1]
	return !slices.ContainsFunc(g.Operands, func(f eval.FactID) bool {
		found, comparable := c.Across(1, fixed.Run.Fact(f))
		return comparable && found == nil && !fixed.Constant[fixed.Run.Relation(f)]
	})
}

// OfGuard traces the tuple by which a guard of the first run fails. It returns nil if the second run
// agrees on it.
func (c *Comparison) OfGuard(g *Guard) *Trail {
	side, differing := 0, g.Operands
	if g.Kind == datalog.Negative {
		differing = c.Sides[0].Find(g.Tuple)
	} else if g.IsMissing() {
		side = 1
		differing, _ = c.Across(0, g.Tuple)
	}
	for _, f := range differing {
		if t := c.Trace(side, f); t != nil {
			return t
		}
	}
	return nil
}

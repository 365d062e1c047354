package story

import (
	"slices"
	"sync"

	"molly/datalog"
	"molly/eval"
)

// comparison traces the differences between two runs back to where they begin. The runs may be of
// different programs, whose relations are matched by name.
type comparison struct {
	sides    [2]*history
	relation [2][]datalog.RelID // by side and relation: the same relation on the other side
	traced   map[sideFact]*trail
}

// sideFact is a fact of one run.
type sideFact struct {
	side int
	fact eval.FactID
}

// trail is a fact that only one run has, with the reason. It is either an earlier difference or,
// at the end of the trail, a binding whose premises are the same in both runs.
type trail struct {
	sideFact
	next    *trail
	binding binding // its rule is nil for an input
	start   int     // the time at the end of the trail
}

func compare(a, b *history) *comparison {
	c := &comparison{sides: [2]*history{a, b}, traced: map[sideFact]*trail{}}
	for side, h := range c.sides {
		other := c.sides[1-side].program
		for i, r := range h.program.Relations {
			id := datalog.RelID(i)
			if other != h.program {
				var found bool
				id, found = other.Lookup(r.Name)
				numbered := r.For != "" && !r.Purpose.HasTuples()
				if !found || numbered || !slices.Equal(other.Relations[id].Types, r.Types) {
					id = datalog.NoRelation
				}
			}
			c.relation[side] = append(c.relation[side], id)
		}
	}
	return c
}

// across returns the facts of the other run that match a pattern, and whether it has the relation.
func (c *comparison) across(side int, pattern datalog.Fact) ([]eval.FactID, bool) {
	pattern.Relation = c.relation[side][pattern.Relation]
	if pattern.Relation == datalog.NoRelation {
		return nil, false
	}
	return c.sides[1-side].find(pattern), true
}

// ofViolation traces a violation of the first run. It returns nil if the second one has it too.
func (c *comparison) ofViolation(violated Claim) *trail {
	first := c.sides[0]
	if violated.Holds {
		return c.trace(0, first.find(violated.Fact)[0])
	}
	if found, _ := c.across(0, violated.Fact); found != nil {
		return c.trace(1, found[0])
	}
	if violated.Relation == first.program.Post {
		violated.Relation = first.program.Pre
		for _, pre := range first.find(violated.Fact) {
			return c.trace(0, pre)
		}
	}
	return nil
}

// trace returns why a fact is not in the other run, or nil if it is. Of several reasons, it returns
// the one that [comparison.prefers].
func (c *comparison) trace(side int, f eval.FactID) *trail {
	key := sideFact{side, f}
	if known, ok := c.traced[key]; ok || c.sides[side].ctx.Err() != nil {
		return known
	}
	c.traced[key] = nil // ends a cycle, which can pass through both runs
	h := c.sides[side]
	fact := h.run.Fact(f)
	found, comparable := c.across(side, fact)
	if found != nil {
		return nil
	}
	t := &trail{sideFact: key, start: fact.Time}
	consider := func(next *trail, b binding) {
		if next != nil && (t.next == nil || c.prefers(next, t.next)) {
			t.next, t.binding, t.start = next, b, next.start
		}
	}
	if d := h.derive(f); d != nil {
		t.binding, t.start = d.winners[0], d.winners[0].time
		for _, b := range d.winners {
			for _, next := range c.obstacles(side, b) {
				consider(next, b)
			}
		}
		if t.next == nil && d.rule.Aggregates() {
			c.traceGroup(t, d, consider)
		}
	}
	if t.next == nil && !comparable && h.purpose(fact.Relation) == datalog.NonzeroHelper {
		for _, next := range c.uncounted(side, fact) {
			consider(next, t.binding)
		}
	}
	if t.next == nil && !comparable {
		return nil
	}
	c.traced[key] = t
	return t
}

// prefers ranks trails. The first effect of a fault is the most direct one, and an invariant that
// reads a crash is not an effect. Of two programs' differences, the last is nearest to the violation,
// and earlier ones are mostly bookkeeping.
func (c *comparison) prefers(a, b *trail) bool {
	if c.sides[0].program != c.sides[1].program || a.start == 0 || b.start == 0 {
		return a.start > b.start
	}
	return a.start < b.start
}

// obstacles traces the literals of a binding that fail in the other run.
func (c *comparison) obstacles(side int, b binding) (list []*trail) {
	var decisive []*trail
	premises, failing := b.premises, c.failing(side, b)
	for i, l := range b.rule.Body {
		var trails []*trail
		if l.Kind == datalog.Positive {
			trails, premises = []*trail{c.trace(side, premises[0])}, premises[1:]
		} else if l.Kind == datalog.Negative && l.Atom.At <= b.time && !c.deletesNothing(side, b.atom(i)) {
			found, comparable := c.across(side, b.atom(i))
			if !comparable && c.sides[side].purpose(l.Atom.Relation) == datalog.NonzeroHelper {
				trails = c.uncounted(side, b.atom(i))
			}
			for _, f := range found {
				trails = append(trails, c.trace(1-side, f))
			}
		}
		trails = slices.DeleteFunc(trails, func(t *trail) bool { return t == nil })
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

// uncounted traces the tuples by which a count would be higher in the other run. The helpers of counts
// are numbered, so those of two programs cannot be matched by name.
func (c *comparison) uncounted(side int, count datalog.Fact) (list []*trail) {
	h := c.sides[side]
	for _, rule := range h.rules[count.Relation] {
		b, unifies := h.forHead(rule, count, false)
		for i, l := range rule.Body {
			switch {
			case !unifies:
			case l.Kind == datalog.Positive:
				found, _ := c.across(side, b.atom(i))
				for _, f := range found {
					list = append(list, c.trace(1-side, f))
				}
			case l.Kind == datalog.Negative:
				for _, f := range h.find(b.atom(i)) {
					list = append(list, c.trace(side, f))
				}
			}
		}
	}
	return list
}

// deletesNothing reports whether a fact is the deletion of a tuple that another program's run
// already lacks. Such a repeated deletion would outrank the one that removed the tuple.
func (c *comparison) deletesNothing(side int, f datalog.Fact) bool {
	p := c.sides[side].program
	helper := p.Relations[f.Relation]
	if helper.Purpose != datalog.DeleteHelper || p == c.sides[1-side].program {
		return false
	}
	f.Relation, _ = p.Lookup(helper.For)
	found, comparable := c.across(side, f)
	return comparable && found == nil
}

// failing returns the literals that fail in the other run's closest attempt at the same tuple. A
// premise that only has another value there is not among them.
func (c *comparison) failing(side int, b binding) func() []int {
	return sync.OnceValue(func() []int {
		other := c.sides[1-side]
		if other.program != c.sides[side].program || b.rule.Aggregates() {
			return nil
		}
		for _, attempt := range other.failedAttempts([]*datalog.Rule{b.rule}, b.head()) {
			return attempt.failed
		}
		return nil
	})
}

// traceGroup explains an aggregate that has another value because of a binding of the other run.
func (c *comparison) traceGroup(t *trail, d *derivation, consider func(*trail, binding)) {
	others, _ := c.across(t.side, at(d.winners[0].group(), c.sides[t.side].run.Time(t.fact)))
	for _, f := range others {
		consider(c.trace(1-t.side, f), d.winners[0])
	}
}

// effects lists the tuples of source relations on a trail, from its origin on. A difference that
// lasts for several rounds is listed once.
func (c *comparison) effects(start *trail) (list []Claim) {
	for _, link := range slices.Backward(start.links()) {
		h := c.sides[link.side]
		fact := h.run.Fact(link.fact)
		claim, last := Claim{Fact: fact, Holds: link.side == 0, Until: fact.Time}, len(list)-1
		if last >= 0 && list[last].Holds == claim.Holds && covers(list[last].Fact, fact) {
			list[last].Until = fact.Time
		} else if h.isSource(fact.Relation) {
			list = append(list, claim)
		}
	}
	return list
}

// links lists a trail from its effect to its origin. A nil trail has none.
func (t *trail) links() (list []*trail) {
	for ; t != nil; t = t.next {
		list = append(list, t)
	}
	return list
}

func (t *trail) end() *trail {
	for t.next != nil {
		t = t.next
	}
	return t
}

package certify

import (
	"context"
	"fmt"
	"math/big"
	"slices"

	"molly/dedalus/datalog"
)

// group holds an aggregate rule's firings at one time that agree on the non-aggregate columns.
type group struct {
	key     []datalog.Value
	members []member
	columns []*column // one for each aggregate of the head, from left to right
	rows    []*row
}

// member is a firing with its head, which holds the values to aggregate.
type member struct {
	*firing
	args []datalog.Value
}

// row is a possible result of a group.
type row struct {
	Support
	args    []datalog.Value
	choices []*big.Int // by column: its result
}

// column computes one aggregate of a group, item by item. For sum, an item is one firing; otherwise
// it is all firings with one value. An item occurs if one of its firings does.
type column struct {
	aggregate datalog.Aggregate
	items     []item
	// states[i] lists the possible results of the first i items, sorted; nil, which comes first,
	// means that none occurred. For min and max, a result is an item's index.
	states [][]*big.Int
}

// item is a value that an aggregate counts, adds or compares.
type item struct {
	value   datalog.Value
	members []*firing
	certain bool // one of its firings occurs in every admissible run
}

// collect adds a firing of an aggregate rule to the group with the same non-aggregate columns.
func (b *batch) collect(r *datalog.Rule, f *firing, args []datalog.Value) {
	var key []datalog.Value
	for i, a := range r.Head.Args {
		if a.Aggregate == datalog.NoAggregate {
			key = append(key, args[i])
		}
	}
	i, found := slices.BinarySearchFunc(b.groups, key, func(g *group, key []datalog.Value) int {
		return datalog.CompareTuples(g.key, key)
	})
	if !found {
		b.groups = slices.Insert(b.groups, i, &group{key: key})
	}
	b.groups[i].members = append(b.groups[i].members, member{f, args})
}

// rows finds the possible results of an aggregate group, once all its firings are known.
func (g *grounder) rows(r *datalog.Rule, of *group) []*row {
	slices.SortFunc(of.members, func(x, y member) int { return x.instance.Compare(y.instance) })
	overflows := false
	// The rows are the product of the columns' results. A combination that no run has is harmless,
	// because its literal is false in every run.
	of.rows = []*row{{args: of.members[0].args}}
	for i, a := range r.Head.Args {
		if a.Aggregate == datalog.NoAggregate {
			continue
		}
		c := g.column(of, a.Aggregate, i)
		of.columns = append(of.columns, c)
		var longer []*row
		for _, begun := range of.rows {
			for _, s := range c.results() {
				v, fits := c.value(s)
				if !fits {
					overflows = true
					continue
				}
				args := slices.Clone(begun.args)
				args[i] = v
				longer = append(longer, &row{args: args, choices: append(slices.Clip(begun.choices), s)})
			}
			g.limit(len(longer), maxHeld, "rows of one group")
			if g.err != nil {
				return nil
			}
		}
		of.rows = longer
	}
	// A row holds in every run if the group is never empty and has no other outcome.
	certain := slices.ContainsFunc(of.members, func(m member) bool { return m.certain() })
	for _, row := range of.rows {
		row.conditional = !certain || overflows || len(of.rows) > 1
	}
	return of.rows
}

// column finds the possible results of one aggregate of a group.
func (g *grounder) column(of *group, a datalog.Aggregate, at int) *column {
	c := &column{aggregate: a, states: [][]*big.Int{{nil}}}
	itemIndex := map[datalog.Value]int{}
	for _, m := range of.members {
		i, known := itemIndex[m.args[at]]
		if !known || a == datalog.Sum {
			i = len(c.items)
			itemIndex[m.args[at]] = i
			c.items = append(c.items, item{value: m.args[at]})
		}
		c.items[i].members = append(c.items[i].members, m.firing)
		c.items[i].certain = c.items[i].certain || m.certain()
	}
	if a != datalog.Sum {
		slices.SortFunc(c.items, func(x, y item) int { return x.value.Compare(y.value) })
	}
	for i := range c.items {
		var next []*big.Int
		seen := map[string]bool{}
		c.step(i, func(_, to *big.Int, _ bool) {
			if !seen[to.String()] {
				seen[to.String()] = true
				next = append(next, to)
			}
		})
		c.states = append(c.states, next)
		slices.SortFunc(c.results(), (*big.Int).Cmp)
		g.work.Looked += len(next)
		g.limit(len(next), maxValues, "values of one aggregate")
		if g.err != nil {
			break
		}
	}
	return c
}

// step visits each way in which item i changes the partial aggregate: the item occurs or, unless it
// is certain, does not.
func (c *column) step(i int, visit func(from, to *big.Int, occurs bool)) {
	add := big.NewInt(1)
	if c.aggregate == datalog.Sum {
		add = big.NewInt(c.items[i].value.Number())
	}
	for _, s := range c.states[i] {
		if !c.items[i].certain {
			visit(s, s, false)
		}
		// For min and max the items are sorted, so the first that occurs is the minimum and the last
		// is the maximum.
		switch {
		case c.aggregate == datalog.Max, c.aggregate == datalog.Min && s == nil:
			visit(s, big.NewInt(int64(i)), true)
		case c.aggregate == datalog.Min:
			visit(s, s, true)
		case s == nil:
			visit(s, add, true)
		default:
			visit(s, new(big.Int).Add(s, add), true)
		}
	}
}

// results lists the possible final values of the aggregate, except that of an empty group.
func (c *column) results() []*big.Int {
	last := c.states[len(c.states)-1]
	if last[0] == nil {
		return last[1:]
	}
	return last
}

// value returns the value of a result, and whether it fits into 64 bits.
func (c *column) value(s *big.Int) (datalog.Value, bool) {
	if c.aggregate == datalog.Min || c.aggregate == datalog.Max {
		return c.items[s.Int64()].value, true
	}
	return datalog.Int(s.Int64()), s.IsInt64()
}

// limit aborts grounding if n or the work exceeds its limit, or the context has ended.
func (g *grounder) limit(n, limit int, what string) {
	if g.err == nil && (n > limit || g.work.TooLarge()) {
		g.err = context.Cause(g.work.Context)
		if g.err == nil {
			g.err = &SizeError{fmt.Sprintf("%d %s", n, what)}
		}
	}
}

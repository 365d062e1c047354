package linear

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
)

// A move is a client's return on one key, followed in the same round by its call on another.
type move struct{ leaves, arrives *Operation }

func (m move) time() int { return m.arrives.Call.Time }

// crossings returns the moves that form a cycle with others of their round.
func crossings(all []*Operation) (list []move) {
	byTime := map[int][]move{}
	for _, first := range all {
		for _, next := range all {
			if first.key != next.key && first.precedes(next) && first.Return.Time == next.Call.Time {
				byTime[next.Call.Time] = append(byTime[next.Call.Time], move{first, next})
				list = append(list, move{first, next})
			}
		}
	}
	return slices.DeleteFunc(list, func(m move) bool { return !returnsTo(byTime[m.time()], m) })
}

// returnsTo reports whether some moves lead back to the key that m leaves.
func returnsTo(moves []move, m move) bool {
	reached := []datalog.Value{m.arrives.key}
	for i := 0; i < len(reached); i++ {
		for _, next := range moves {
			if next.leaves.key == reached[i] && !slices.Contains(reached, next.arrives.key) {
				reached = append(reached, next.arrives.key)
			}
		}
	}
	return slices.Contains(reached, m.leaves.key)
}

// meet reports whether one operation leaves a key in the round in which that of another client arrives.
func meet(crossings []move, leaves, arrives *Operation) bool {
	return leaves.Client != arrives.Client && leaves.Return.Time == arrives.Call.Time &&
		slices.ContainsFunc(crossings, func(m move) bool { return m.leaves == leaves }) &&
		slices.ContainsFunc(crossings, func(m move) bool { return m.arrives == arrives })
}

// acrossKeys explains a history in which each key has an order, but their orders contradict each other.
func (x object) acrossKeys(all []*Operation) *Conflict {
	crossed := crossings(all)
	overtaken := slices.DeleteFunc(slices.Clone(crossed), func(m move) bool {
		operations := filter(all, func(o *Operation) bool { return o.key == m.leaves.key })
		returned := filter(operations, func(o *Operation) bool { return o.Return != nil })
		return (&search{object: x, operations: operations, required: returned, crossings: crossed}).run()
	})
	cycle := slices.DeleteFunc(slices.Clone(overtaken), func(m move) bool { return !returnsTo(overtaken, m) })
	if len(cycle) == 0 {
		return nil
	}
	c := &Conflict{Wrong: cycle[0].leaves, Operations: filter(all, func(o *Operation) bool {
		return slices.ContainsFunc(cycle, func(m move) bool { return m.leaves.key == o.key })
	})}
	for _, o := range c.Operations {
		if o.Return != nil && o.Return.Time >= c.Wrong.Return.Time {
			c.Wrong = o
		}
	}
	var steps []string
	for _, m := range cycle {
		steps = append(steps, fmt.Sprintf("%s goes from %s to %s at time %d", m.leaves.Client, m.leaves.Label, m.arrives.Label, m.time()))
	}
	c.Reason = numeral.And(steps) + ", but on each of these keys the new call must take effect before the operation that has just returned"
	return c
}

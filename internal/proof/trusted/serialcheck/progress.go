package serialcheck

import (
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/serial"
)

// This file checks the obligations for progress, which progress.go in package serial states and justifies.

// ErrStuck reports that a system does not prove progress.
var ErrStuck = errors.New("a fair cycle of steps violates pre and post or a transient relation")

// step is a transition without a pause, an outage or a declared fault.
type step struct {
	from, to, node int
	*move
}

func (c *checker) stepsFrom(from int) (list []step) {
	s := c.state(from)
	for i, number := range s.nodes {
		moves := c.movesOf(number)
		for k, m := range moves {
			switch {
			case c.err != nil, m.input == pausing, m.input == down, m.faults != nil:
			case c.onlyResends(number, m): // the state is saturated
				list = append(list, step{from, from, i, &moves[k]})
			default:
				list = append(list, step{from, c.successor(s, i, m), i, &moves[k]})
			}
		}
	}
	return list
}

// eachComponent yields the steps within each strongly connected component of some sorted states.
func eachComponent(states []int, stepsFrom func(state int) []step, yield func([]step)) {
	successors := func(i int, visit func(int)) {
		for _, s := range stepsFrom(states[i]) {
			if k, found := slices.BinarySearch(states, s.to); found {
				visit(k)
			}
		}
	}
	datalog.Components(len(states), successors, func(indexes []int) {
		members := map[int]bool{}
		var steps []step
		for _, i := range indexes {
			members[states[i]] = true
			steps = append(steps, stepsFrom(states[i])...)
		}
		steps = slices.DeleteFunc(steps, func(s step) bool { return !members[s.to] })
		if len(steps) > 0 {
			yield(steps)
		}
	})
}

func (c *checker) checkProgress() {
	all := make([]int, len(c.states.items))
	for i := range all {
		all[i] = i
	}
	eachComponent(all, c.stepsFrom, func(steps []step) {
		// No step has a fault, so the states of a component have had equally many outages.
		outages := c.state(steps[0].from).faults[serial.RestartBudget]
		for _, crashed := range c.CrashSets(outages) {
			c.eachFairPart(steps, crashed, func(part []step) {
				c.checkTransients(part, crashed)
				c.checkUnmet(part, crashed, outages)
			})
		}
	})
}

// eachFairPart yields strongly connected sets of steps, such that each fair cycle among some steps lies within
// one of them. It removes only steps that no such cycle can have.
func (c *checker) eachFairPart(steps []step, crashed serial.NodeSet, yield func([]step)) {
	if !c.spend(len(steps)) {
		return
	}
	from := map[int][]step{}
	for _, s := range steps {
		from[s.from] = append(from[s.from], s)
	}
	eachComponent(slices.Sorted(maps.Keys(from)), func(state int) []step { return from[state] }, func(part []step) {
		stepping, sent, received := set{}, set{}, set{}
		for _, s := range part {
			stepping.add(s.node)
			sent.add(c.sentBy(s, crashed)...)
			received.add(c.receivedBy(s)...)
		}
		// Conditions 1 and 4. A letter that the part never receives is in all of its states.
		if len(stepping) < len(c.Nodes) || !received.has(c.dueIn(part[0].from, crashed)...) {
			return
		}
		// Conditions 2 and 3. A cycle within the part sends and receives no more than the part does.
		rest := slices.DeleteFunc(slices.Clone(part), func(s step) bool {
			return !sent.has(c.receivedBy(s)...) || !received.has(c.sentBy(s, crashed)...)
		})
		if len(rest) == len(part) {
			yield(part)
		} else {
			c.eachFairPart(rest, crashed, yield)
		}
	})
}

type set map[int]bool

func (s set) add(numbers ...int) {
	for _, n := range numbers {
		s[n] = true
	}
}

func (s set) has(numbers ...int) bool {
	return !slices.ContainsFunc(numbers, func(n int) bool { return !s[n] })
}

// sentBy lists the messages that leave in a step.
func (c *checker) sentBy(s step, crashed serial.NodeSet) (messages []int) {
	for to, batch := range s.sends {
		for _, m := range c.batches.items[batch] {
			if to == s.node || !crashed.Has(s.node) {
				messages = append(messages, m.message)
			}
		}
	}
	return messages
}

func (c *checker) receivedBy(s step) []int { return c.inputs[s.input] }

func (c *checker) dueIn(state int, crashed serial.NodeSet) (messages []int) {
	for to, number := range c.state(state).nodes {
		for _, m := range c.nodes.items[number].inbox {
			if c.Due(m.sender, to, crashed) {
				messages = append(messages, m.message)
			}
		}
	}
	return messages
}

// checkTransients fails if a fair cycle remains without the steps in which a node lacks one of its tuples.
func (c *checker) checkTransients(part []step, crashed serial.NodeSet) {
	checked := map[string]bool{}
	for _, waiting := range part {
		for _, tuple := range c.union(waiting.waits) {
			if crashed.Has(waiting.node) || checked[c.format(tuple)] {
				continue
			}
			checked[c.format(tuple)] = true
			ends := func(s step) bool {
				return s.node == waiting.node && !slices.ContainsFunc(c.union(s.waits), tuple.Equal)
			}
			c.eachFairPart(slices.DeleteFunc(slices.Clone(part), ends), crashed, func([]step) { c.fail(ErrStuck) })
		}
	}
}

// checkUnmet fails if a tuple of Unmet can hold in or after a fair part. The reached states and the fresh
// messages grow together until neither changes.
func (c *checker) checkUnmet(part []step, crashed serial.NodeSet, outages int) {
	if len(c.Unmet) == 0 {
		return
	}
	reached, fresh := set{}, set{}
	for _, s := range part {
		reached.add(s.from)
		fresh.add(c.sentBy(s, crashed)...)
	}
	for size := 0; size < len(reached)+len(fresh) && c.spend(len(reached)); {
		size = len(reached) + len(fresh)
		for _, state := range slices.Sorted(maps.Keys(reached)) {
			moves := make([][]move, len(c.Nodes))
			for _, s := range c.stepsFrom(state) {
				if fresh.has(c.receivedBy(s)...) {
					reached.add(s.to)
					fresh.add(c.sentBy(s, crashed)...)
					moves[s.node] = append(moves[s.node], *s.move)
				}
			}
			c.checkRounds(moves, c.LaterCrashSets(crashed, outages))
		}
	}
}

// checkRounds fails if a node or the observer has a tuple of Unmet in a round with one move of each node.
func (c *checker) checkRounds(moves [][]move, crashSets []serial.NodeSet) {
	if slices.ContainsFunc(slices.Concat(moves...), func(m move) bool { return m.unmet }) {
		c.fail(ErrStuck)
	}
	c.eachRoundOf(moves, nil, nil, func(views, _ []int) {
		for _, crashed := range crashSets {
			if c.observe(views, crashed).unmet {
				c.fail(ErrStuck)
			}
		}
	})
}

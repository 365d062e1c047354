package serialcheck

import (
	"slices"

	"molly/dedalus/datalog"
)

// outcome is the result of a move.
type outcome struct {
	localResult
	sends  []int // a batch for each node; nil if there are no messages
	faults []int // the budget of each fault
}

type localResult struct {
	state, view, record, waits int // the tuples of State, Visible, Recorded and Transients
	violates, unmet            bool
}

func (o outcome) equal(other outcome) bool {
	return o.localResult == other.localResult && slices.Equal(o.sends, other.sends) && slices.Equal(o.faults, other.faults)
}

// The inputs of a node that takes no step.
const (
	pausing = -1
	down    = -2
)

// outcomesOf returns the outcomes of a step with some input, of a pause, or of a round of an outage.
func (c *checker) outcomesOf(n node, input int) []outcome {
	key := [3]int{n.index, n.state, input}
	list, known := c.outcomes[key]
	if known {
		return list
	}
	r, facts, frozen := c.premises(n, input)
	c.eachRound(r, facts, 0, func(result round) {
		if o := c.outcome(n.index, result, frozen); !slices.ContainsFunc(list, o.equal) {
			list = append(list, o)
		}
	})
	c.outcomes[key] = list
	return list
}

// premises returns the rules of a move, the facts that they read, and the state that lasts without a rule. The
// comment of [serial.System] defines them.
func (c *checker) premises(n node, input int) (r *rules, facts, frozen []datalog.Fact) {
	state := c.union(n.state)
	part := func(wanted func(datalog.RelID) bool) []datalog.Fact {
		return slices.DeleteFunc(slices.Clone(state), func(f datalog.Fact) bool { return !wanted(f.Relation) })
	}
	here := func(id datalog.RelID) []datalog.Fact {
		return []datalog.Fact{{Relation: id, Args: []datalog.Value{datalog.String(c.Nodes[n.index])}}}
	}
	switch input {
	case down:
		return c.downRules, slices.Concat(c.Roles, part(c.Survives), here(c.Stopped)), part(c.Stable)
	case pausing:
		noGhost := func(id datalog.RelID) bool { return !c.Program.Relations[id].Ghost }
		return c.pauseRules, slices.Concat(c.Facts[n.index], state, here(c.Paused)), part(noGhost)
	case 0:
		return c.stepRules, slices.Concat(c.Facts[n.index], state), nil
	}
	return c.stepRules, slices.Concat(c.Facts[n.index], state, c.union(input), here(c.Receiving)), nil
}

func (c *checker) outcome(index int, result round, frozen []datalog.Fact) outcome {
	o := outcome{
		state:    halted,
		view:     c.database(only(result.now, c.Visible...)),
		record:   c.database(only(result.now, c.Recorded...)),
		waits:    c.database(only(result.now, c.Transients...)),
		violates: result.violates,
		unmet:    result.unmet}
	for i, budget := range c.Budgets {
		for range only(result.now, budget.Relation) {
			o.faults = append(o.faults, i)
		}
	}
	exceeds := func(f datalog.Fact) bool { return c.Exceeds(f.Relation, f.Args) }
	sent := slices.DeleteFunc(result.sent, func(f datalog.Fact) bool { return c.receiver(f) < 0 })
	if !slices.ContainsFunc(slices.Concat(result.next, sent), exceeds) {
		o.state = c.database(slices.Concat(frozen, result.next))
		o.sends = c.batchesOf(index, sent)
	}
	return o
}

package cnf

import (
	"molly/failure"
	"molly/hazard/solver"
)

// A chain is the order encoding of the delay of a message or its duplicate: delayed by at least one
// round, by at least two, and so on, and lost.
//
// Invariant: each literal implies the previous one, and a lost message has no duplicate. If the
// failure model has more than loss and crashes, all literals are false while the sender is down, so
// models are in normal form. (Otherwise a model may include omissions by a crashed node, which no
// circuit depends on.)
type chain struct {
	faults   []failure.Fault
	literals []solver.Literal
	exact    bool // defineExactDelays has added a literal for each exact delay
}

// lost returns the literal of the omission, or 0 if the chain has none.
func (c *chain) lost() solver.Literal {
	last := len(c.faults) - 1
	if c.faults[last].Kind == failure.Omission {
		return c.literals[last]
	}
	return 0
}

// isDelay reports whether the chain is for the original message rather than its duplicate.
func (c *chain) isDelay() bool { return c.faults[0].Kind != failure.Twice }

// addChain encodes all delays of the message or duplicate that a fault affects.
func (q *Question) addChain(of failure.Fault) {
	c := &chain{faults: q.chainOf(of)}
	for i, f := range c.faults {
		l := q.NewVar()
		q.faults.literal[f] = l
		q.faults.list = append(q.faults.list, Variable{f, l})
		c.literals = append(c.literals, l)
		if i > 0 {
			q.Add(-l, c.literals[i-1])
		}
	}
	q.faults.chains = append(q.faults.chains, c)
	q.uncounted = append(q.uncounted, Variable{c.faults[0], c.literals[0]})
	for _, l := range q.faults.ladders {
		if l.node == of.Node {
			q.forbidWhileDown(c, l)
		}
	}

	lost := q.faults.literal[failure.Omit(of.Node, of.To, of.Time)]
	copied := q.faults.literal[failure.TwiceBy(of.Node, of.To, of.Time, 1)]
	if lost != 0 && copied != 0 {
		q.Add(-lost, -copied)
	}
}

// forbidWhileDown forbids delay, loss and duplication of a message whose sender is down or has crashed.
func (q *Question) forbidWhileDown(c *chain, sender *ladder) {
	sent := c.faults[0].Time
	if q.spec.Classic() || sent < sender.start {
		return
	}
	clause := []solver.Literal{-c.literals[0], -sender.rung[sent-1]}
	if sender.restart != nil {
		clause = append(clause, sender.restart[sent-1])
	}
	q.Add(clause...)
}

// chainOf lists the possible delays, in increasing order, of the message or duplicate that f affects.
func (q *Question) chainOf(f failure.Fault) []failure.Fault {
	if f.Kind == failure.Twice {
		return q.spec.Copies(f.Node, f.To, f.Time)
	}
	return q.spec.Latenesses(f.Node, f.To, f.Time)
}

// defineExactDelays derives literals for "delayed by exactly d" from those for "by at least d".
func (q *Question) defineExactDelays() {
	exactly := map[failure.Fault]solver.Literal{}
	for _, c := range q.faults.chains {
		if c.exact {
			continue
		}
		c.exact = true
		for i, f := range c.faults[:len(c.faults)-1] { // the last variable is already exact
			l, more := c.literals[i], c.literals[i+1]
			exact := q.NewVar()
			q.Add(-exact, l)
			q.Add(-exact, -more)
			q.Add(exact, -l, more)
			exactly[f] = exact
		}
	}
	for i := range q.faults.list {
		if exact, ok := exactly[q.faults.list[i].Fault]; ok {
			q.faults.list[i].Happens = exact
		}
	}
}

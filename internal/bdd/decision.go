package bdd

import (
	"math/big"

	"molly/failure"
)

// A status records whether a node has failed, or how often a group of inputs has occurred.
type status byte

const (
	healthy   status = iota
	crashed          // the node has crashed permanently
	isDown           // the node is in an outage
	restarted        // the node has restarted
	statuses
)

// A decision selects one outcome, such as "delayed by 2 rounds and not duplicated".
//
// Its BDD variables form two rows, each of which encodes a number in unary: the number of leading
// true variables. The two numbers identify the outcome.
type decision struct {
	rows     [2]int // the number of variables in each row
	outcomes [failure.MaxOccurrences + 1][]*outcome
}

// An outcome is one possible result of a decision.
type outcome struct {
	number int    // its index in encoding.outcomes
	ones   [2]int // the number of leading true variables in each row of the decision
	after  status // the resulting status of the node or input group
	faults int    // the number of faults that it adds to the scenario
	// deferred is the number of messages whose faults are left to be counted after the pass.
	deferred int
	// probability returns the outcome's probability, given the status before the decision.
	probability func(Rates) *big.Rat
}

func (d *decision) levels() int { return d.rows[0] + d.rows[1] }

// follow returns the cofactor of e under the variable assignment that encodes outcome f.
func (s step) follow(d *diagram, e edge, f *outcome) edge {
	for {
		level := d.level(e)
		if level >= uint32(s.first+s.levels()) {
			return e
		}
		i, row := int(level)-s.first, 0
		if i >= s.rows[0] {
			i, row = i-s.rows[0], 1
		}
		low, high := d.children(e)
		e = low
		if i < f.ones[row] {
			e = high
		}
	}
}

// addOutcome gives d an outcome that applies in the status of and leads to the status after.
func (c *encoding) addOutcome(d *decision, of, after status, ones [2]int, faults int, probability func(Rates) *big.Rat) {
	f := &outcome{number: len(c.outcomes), ones: ones, after: after, faults: faults, probability: probability}
	c.outcomes = append(c.outcomes, f)
	d.outcomes[of] = append(d.outcomes[of], f)
}

// addNoOp gives d a single outcome, which has no effect, for each of the given statuses.
func (c *encoding) addNoOp(d *decision, of ...status) {
	for _, s := range of {
		c.addOutcome(d, s, s, [2]int{}, 0, func(Rates) *big.Rat { return one })
	}
}

var one = big.NewRat(1, 1)

func not(p *big.Rat) *big.Rat { return new(big.Rat).Sub(one, p) }

func times(p, q *big.Rat) *big.Rat { return new(big.Rat).Mul(p, q) }

// part returns p/n.
func part(p *big.Rat, n int) *big.Rat { return times(p, big.NewRat(1, int64(n))) }

// messageDecision returns the decision on a message. The first row of variables encodes its delay,
// with loss as the largest value, and the second row the rounds until its duplicate.
func (c *encoding) messageDecision() *decision {
	late, copies := c.spec.Delay, c.spec.CopyDelay()
	d := &decision{rows: [2]int{late, copies}}
	if !c.spec.NoLoss {
		d.rows[0]++
	}
	c.addNoOp(d, crashed, isDown)
	for _, s := range []status{healthy, restarted} {
		if !c.spec.NoLoss {
			c.addOutcome(d, s, s, [2]int{late + 1, 0}, 1, func(r Rates) *big.Rat { return r.Loss })
		}
		for l := late; l >= 0; l-- {
			for n := copies; n >= 0; n-- {
				faults := min(l, 1) + min(n, 1)
				c.addOutcome(d, s, s, [2]int{l, n}, faults, func(r Rates) *big.Rat {
					p := times(among(r.Late, l, late), among(r.Copy, n, copies))
					if !c.spec.NoLoss {
						p.Mul(p, not(r.Loss))
					}
					return p
				})
			}
		}
	}
	return d
}

// among returns the probability of case i, if cases 1 to n share the probability p equally and
// case 0 has the rest.
func among(p *big.Rat, i, n int) *big.Rat {
	switch {
	case n == 0:
		return one
	case i == 0:
		return not(p)
	}
	return part(p, n)
}

// failureDecisions returns the decisions on whether a healthy node fails in a round. The key is
// whether an outage is possible as well as a permanent crash.
func (c *encoding) failureDecisions() map[bool]*decision {
	permanent, ends := &decision{rows: [2]int{1, 0}}, &decision{rows: [2]int{1, 1}}
	for _, d := range []*decision{permanent, ends} {
		c.addNoOp(d, crashed, isDown, restarted)
	}
	spared := func(r Rates) *big.Rat { return not(r.Crash) }
	c.addOutcome(permanent, healthy, crashed, [2]int{1, 0}, 1, func(r Rates) *big.Rat { return r.Crash })
	c.addOutcome(permanent, healthy, healthy, [2]int{}, 0, spared)
	c.addOutcome(ends, healthy, crashed, [2]int{1, 0}, 1, func(r Rates) *big.Rat { return times(r.Crash, not(r.Restart)) })
	c.addOutcome(ends, healthy, isDown, [2]int{0, 1}, 1, func(r Rates) *big.Rat { return times(r.Crash, r.Restart) })
	c.addOutcome(ends, healthy, healthy, [2]int{}, 0, spared)
	return map[bool]*decision{false: permanent, true: ends}
}

// restartDecision returns the decision on whether a node that is down restarts now, given the
// number of later rounds in which it could. If there are none, it must restart.
func (c *encoding) restartDecision(later int) *decision {
	d := &decision{rows: [2]int{min(later, 1), 0}}
	c.addNoOp(d, healthy, crashed, restarted)
	c.addOutcome(d, isDown, restarted, [2]int{min(later, 1), 0}, 0, func(Rates) *big.Rat { return part(one, later+1) })
	if later > 0 {
		c.addOutcome(d, isDown, isDown, [2]int{}, 0, func(Rates) *big.Rat { return not(part(one, later+1)) })
	}
	return d
}

// recoveryDecision returns the step, without variables, after which a node that has restarted can
// fail again.
func (c *encoding) recoveryDecision() *decision {
	d := &decision{}
	c.addNoOp(d, healthy, crashed, isDown)
	c.addOutcome(d, restarted, healthy, [2]int{}, 0, func(Rates) *big.Rat { return one })
	return d
}

// inputDecision returns the decision on whether an input occurs now, given the number of its
// remaining times, including this one, and its maximum number of occurrences. The status counts
// the occurrences so far; it is reset after the last time, so that states merge.
func (c *encoding) inputDecision(left, most, faults int) *decision {
	d := &decision{rows: [2]int{1, 0}}
	for used := range most + 1 {
		same, more := status(used), status(used+1)
		if left == 1 {
			same, more = healthy, healthy
		}
		// All allowed sets of occurrence times are equally likely.
		absent := new(big.Rat).SetFrac(failure.Subsets(left-1, most-used), failure.Subsets(left, most-used))
		if used < most {
			c.addOutcome(d, status(used), more, [2]int{1, 0}, faults, func(Rates) *big.Rat { return not(absent) })
		}
		c.addOutcome(d, status(used), same, [2]int{}, 0, func(Rates) *big.Rat { return absent })
	}
	return d
}

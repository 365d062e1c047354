package bdd

import (
	"context"
	"math/big"

	"molly/failure"
)

// Rates holds the probabilities of faults, each from 0 to 1. A fault that the failure model
// disallows never happens, whatever its rate. A random scenario can still exceed the limits on
// crashes, restarts or faults, and is then inadmissible.
//
//   - Loss: a message is lost, independently of others, even if its sender has crashed.
//   - Late: a message that is not lost is delayed, by a uniformly chosen number of rounds.
//   - Copy: a message that is not lost is duplicated, after a uniformly chosen number of rounds.
//   - Crash: a node that can fail, because it has not yet or can do so again, crashes in a given round.
//   - Restart: a crashed node restarts, at a uniformly chosen later time up to EFF.
//
// For an optional input, all allowed sets of occurrence times are equally likely.
type Rates struct {
	Loss, Crash, Late, Copy, Restart *big.Rat // nil means 0
}

func (r Rates) withDefaults() Rates {
	for _, p := range []**big.Rat{&r.Loss, &r.Crash, &r.Late, &r.Copy, &r.Restart} {
		if *p == nil {
			*p = new(big.Rat)
		}
	}
	return r
}

// precision is the mantissa size of probabilities, in bits. Only non-negative numbers are added
// and multiplied, so nothing cancels: with s states and n variables, the relative error is below
// (s+2)·n·2^-128, far less than is printed.
const precision = 128

// Probability returns the probability that a random scenario makes the function true and is
// admissible, that is, within the limits on crashes, restarts and faults.
//
// The error is the context's or a *TooLargeError.
func (c *Compiled) Probability(ctx context.Context, r Rates) (*big.Float, error) {
	w := c.encoding.probabilityModel(r)
	f, err := pass(ctx, c, c.encoding.steps, probability{c.encoding.noCrashFactor(r)}, w.weights())
	if err != nil {
		return nil, err
	}
	var sum probability
	for _, p := range f.weight {
		sum = sum.plus(p)
	}
	return sum.total(), nil
}

// Admissible returns the probability that a random scenario over the nodes is admissible.
func Admissible(spec failure.Spec, nodes []string, r Rates) *big.Float {
	ch := newEncoding(spec, nodes)
	w := ch.probabilityModel(r)
	anything := &Compiled{encoding: ch, diagram: newDiagram(context.Background(), Options{}), root: yes, options: Options{MaxNodes: DefaultMaxNodes}}
	// Nodes are independent except for the limits on faults, so each node is weighed separately
	// and the results are convolved.
	type ended struct{ crashes, outages int }
	ways := map[ended]probability{{}: {ch.noCrashFactor(r)}}
	for i := range nodes {
		var own []step
		for _, s := range ch.steps {
			if s.entity == i {
				own = append(own, s)
			}
		}
		f, err := pass(context.Background(), anything, own, probability{float(one)}, w.weights())
		if err != nil {
			panic("bdd: one node has too many states: " + err.Error())
		}
		next := map[ended]probability{}
		for k := 0; k <= spec.Crashes; k++ { // a fixed order makes floating-point rounding deterministic
			for back := 0; back <= spec.Restarts; back++ {
				before, reached := ways[ended{k, back}]
				if !reached {
					continue
				}
				for j, st := range f.states {
					crashes, outages := f.vectors.failures(f.vectors.list[st.vector])
					e := ended{k + crashes, back + outages}
					if e.crashes+e.outages <= spec.Crashes && e.outages <= spec.Restarts {
						next[e] = next[e].plus(w.product(before, f.weight[j]))
					}
				}
			}
		}
		ways = next
	}
	var sum probability
	for k := 0; k <= spec.Crashes; k++ {
		for back := 0; back <= spec.Restarts; back++ {
			sum = sum.plus(ways[ended{k, back}])
		}
	}
	return sum.total()
}

// noCrashFactor returns the probability that no node crashes if the failure model allows no
// crashes, because the encoding then has no steps to account for it. Otherwise it returns 1.
func (c *encoding) noCrashFactor(r Rates) *big.Float {
	p := float(one)
	if c.spec.Crashes > 0 {
		return p
	}
	alive := float(not(r.withDefaults().Crash))
	for _, n := range c.names {
		for t := 1; t <= c.spec.LastCrash() && c.spec.Crashable.Has(n); t++ {
			p.Mul(p, alive)
		}
	}
	return p
}

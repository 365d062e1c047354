package bdd

import (
	"context"
	"math/big"
	"slices"
)

// ByFaults counts the admissible scenarios in normal form that make the function true. Entry k
// counts those with k faults, from 0 to the most that are admissible. Inputs do not count as
// faults, but scenarios that differ only in their inputs are distinct.
//
// The error is the context's or a *TooLargeError.
func (c *Compiled) ByFaults(ctx context.Context) ([]*big.Int, error) {
	// Deferred messages distinguish more states, which pays only if they replace most steps.
	steps := c.deferUntested()
	if 2*len(steps) > len(c.encoding.steps) {
		steps = c.encoding.steps
	}
	return c.byFaults(ctx, steps)
}

func (c *Compiled) byFaults(ctx context.Context, steps []step) ([]*big.Int, error) {
	// Kronecker substitution: a polynomial with coefficients below 2^width is stored as one
	// integer, its value at 2^width.
	unlimited := c.encoding.spec
	unlimited.MaxFaults = 0
	all, err := unlimited.CountScenarios(ctx, c.encoding.names)
	if err != nil {
		return nil, err
	}
	width := uint(min(all.BitLen(), mostPaths(steps).BitLen()) + 1)
	of, err := c.encoding.spec.ScenariosByFaults(ctx, c.encoding.names)
	if err != nil {
		return nil, err
	}
	// This mask drops the coefficients for more faults than are admissible.
	within := new(big.Int).Lsh(one.Num(), width*uint(len(of)))
	within.Sub(within, one.Num())
	final, err := pass(ctx, c, steps, big.NewInt(1), weights[*big.Int]{
		times: func(v *big.Int, f *outcome, inPlace bool) *big.Int {
			switch {
			case f.faults > 0:
				shifted := new(big.Int).Lsh(v, width*uint(f.faults))
				if shifted.BitLen() > within.BitLen() {
					shifted.And(shifted, within)
				}
				return shifted
			case inPlace:
				return v
			}
			return new(big.Int).Set(v)
		},
		add:   func(sum, v *big.Int) *big.Int { return sum.Add(sum, v) },
		bytes: func(v *big.Int) int { return bytesPerState + v.BitLen()/8 },
	})
	if err != nil {
		return nil, err
	}
	sums := map[int]*big.Int{} // by the number of deferred messages
	for i, st := range final.states {
		if sums[st.deferred] == nil {
			sums[st.deferred] = new(big.Int)
		}
		sums[st.deferred].Add(sums[st.deferred], final.weight[i])
	}
	partial := map[int][]*big.Int{}
	for deferred, sum := range sums {
		partial[deferred] = coefficients(sum, width, (sum.BitLen()-1)/int(width)+1)
	}
	list, err := c.encoding.spec.WithMessages(ctx, partial)
	if err != nil {
		return nil, err
	}
	for len(list) < len(of) {
		list = append(list, new(big.Int))
	}
	return list[:len(of)], nil
}

// coefficients splits an integer into n digits of a given number of bits, the lowest first.
func coefficients(v *big.Int, width uint, n int) []*big.Int {
	if n <= 1 {
		return []*big.Int{v}
	}
	bits := width * uint(n/2)
	high := new(big.Int).Rsh(v, bits)
	low := new(big.Int).Sub(v, new(big.Int).Lsh(high, bits))
	return append(coefficients(low, width, n/2), coefficients(high, width, n-n/2)...)
}

// mostPaths bounds the number of ways to choose an outcome in each step.
func mostPaths(steps []step) *big.Int {
	product := big.NewInt(1)
	for _, s := range steps {
		most := 1
		for _, outcomes := range s.outcomes {
			most = max(most, len(outcomes))
		}
		product.Mul(product, big.NewInt(int64(most)))
	}
	return product
}

// deferUntested returns the steps of a pass that only counts how many of the messages that the diagram
// never tests can be sent. Their faults have a closed form, and among many nodes they would make up
// nearly all steps and nearly all digits of each weight.
func (c *Compiled) deferUntested() []step {
	tested := make([]bool, c.encoding.levels)
	for _, n := range c.diagram.nodes[1:] {
		tested[n.level] = true
	}
	var steps []step
	open := map[int]*decision{} // by node: the step that defers its messages since its status last could change
	for _, s := range c.encoding.steps {
		switch {
		case s.decision != c.encoding.message:
			delete(open, s.entity)
			steps = append(steps, s)
		case slices.Contains(tested[s.first:s.first+s.levels()], true):
			steps = append(steps, s)
		default:
			if open[s.entity] == nil {
				open[s.entity] = noDecision()
				steps = append(steps, step{open[s.entity], s.first, s.entity})
			}
			open[s.entity].outcomes[healthy][0].deferred++
			open[s.entity].outcomes[restarted][0].deferred++
		}
	}
	return steps
}

// noDecision returns a decision that keeps the status of a node. Its outcomes have no probability.
func noDecision() *decision {
	d := &decision{}
	for s := range statuses {
		d.outcomes[s] = []*outcome{{after: s}}
	}
	return d
}

package bdd

import (
	"context"
	"math/big"
)

// ByFaults counts the admissible scenarios in normal form that make the function true. Entry k
// counts those with k faults, from 0 to the most that are admissible. Inputs do not count as
// faults, but scenarios that differ only in their inputs are distinct.
//
// The error is the context's or a *TooLargeError.
func (c *Compiled) ByFaults(ctx context.Context) ([]*big.Int, error) {
	// Kronecker substitution: a polynomial with coefficients below 2^width is stored as one
	// integer, its value at 2^width.
	unlimited := c.encoding.spec
	unlimited.MaxFaults = 0
	all, err := unlimited.CountScenarios(ctx, c.encoding.names)
	if err != nil {
		return nil, err
	}
	width := uint(all.BitLen() + 1)
	of, err := c.encoding.spec.ScenariosByFaults(ctx, c.encoding.names)
	if err != nil {
		return nil, err
	}
	list := make([]*big.Int, len(of))
	// This mask drops the coefficients for more faults than are admissible.
	within := new(big.Int).Lsh(one.Num(), width*uint(len(list)))
	within.Sub(within, one.Num())
	polynomial, err := weigh(ctx, c, big.NewInt(1), new(big.Int), weights[*big.Int]{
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
	mask := new(big.Int).Lsh(one.Num(), width)
	mask.Sub(mask, one.Num())
	for k := range list {
		list[k] = new(big.Int).And(polynomial, mask)
		polynomial.Rsh(polynomial, width)
	}
	return list, nil
}

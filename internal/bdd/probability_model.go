package bdd

import "math/big"

// A probability is split by the number of faults: entry k covers the scenarios with k faults.
// Without a fault limit there is only entry 0. A nil entry is 0.
type probability []*big.Float

// probabilityModel gives each outcome of a decision its probability under some fault rates.
type probabilityModel struct {
	of        []*big.Float // the probability of each outcome, by outcome number
	maxFaults int          // 0 means unlimited
}

func (c *encoding) probabilityModel(r Rates) probabilityModel {
	w := probabilityModel{maxFaults: c.spec.MaxFaults}
	r = r.withDefaults()
	for _, f := range c.outcomes {
		w.of = append(w.of, float(f.probability(r)))
	}
	return w
}

func float(r *big.Rat) *big.Float { return new(big.Float).SetPrec(precision).SetRat(r) }

func (w probabilityModel) weights() weights[probability] {
	return weights[probability]{
		times: func(p probability, f *outcome, inPlace bool) probability {
			factor := w.of[f.number]
			shift := 0
			if w.maxFaults > 0 {
				shift = f.faults
			}
			if inPlace && shift == 0 {
				for _, q := range p {
					if q != nil {
						q.Mul(q, factor)
					}
				}
				return p
			}
			product := make(probability, w.size(len(p)+shift))
			for k, q := range p {
				if q != nil && k+shift < len(product) {
					product[k+shift] = new(big.Float).SetPrec(precision).Mul(q, factor)
				}
			}
			return product
		},
		add:   probability.plus,
		bytes: func(p probability) int { return bytesPerState + len(p)*precision/8 },
	}
}

// size limits the length n of a probability, dropping entries beyond the fault limit.
func (w probabilityModel) size(n int) int {
	if w.maxFaults == 0 {
		return n
	}
	return min(n, w.maxFaults+1)
}

// product returns the joint probability of two independent events, whose fault counts add up.
func (w probabilityModel) product(p, q probability) probability {
	product := make(probability, w.size(len(p)+len(q)-1))
	for i, a := range p {
		for j, b := range q {
			if a == nil || b == nil || i+j >= len(product) {
				continue
			}
			term := new(big.Float).SetPrec(precision).Mul(a, b)
			if product[i+j] != nil {
				term.Add(term, product[i+j])
			}
			product[i+j] = term
		}
	}
	return product
}

// plus returns p + q. It may modify p.
func (p probability) plus(q probability) probability {
	for len(p) < len(q) {
		p = append(p, nil)
	}
	for k, b := range q {
		switch {
		case b == nil:
		case p[k] == nil:
			p[k] = new(big.Float).SetPrec(precision).Set(b)
		default:
			p[k].Add(p[k], b)
		}
	}
	return p
}

// total sums the probability over all fault counts.
func (p probability) total() *big.Float {
	sum := float(new(big.Rat))
	for _, q := range p {
		if q != nil {
			sum.Add(sum, q)
		}
	}
	return sum
}

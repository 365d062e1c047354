package failure

import (
	"context"
	"math/big"
)

// Scenarios returns the exact number of admissible scenarios in normal form over
// the given nodes.
func (s Spec) Scenarios(nodes []string) *big.Int {
	total, _ := s.CountScenarios(context.Background(), nodes)
	return total
}

// CountScenarios is [Spec.Scenarios] with cancellation. The error is the context's.
func (s Spec) CountScenarios(ctx context.Context, nodes []string) (*big.Int, error) {
	if s.Classic() {
		total := s.classic(ctx, len(nodes))
		return total, context.Cause(ctx)
	}
	c := &counting{ctx: ctx, totalOnly: s.MaxFaults == 0, limit: s.MaxFaults}
	total := new(big.Int)
	for _, n := range c.scenarios(s, nodes) {
		total.Add(total, n)
	}
	return total, context.Cause(ctx)
}

// classic counts, in closed form, the scenarios of a model with only omissions and crashes.
func (s Spec) classic(ctx context.Context, nodes int) *big.Int {
	others := nodes - 1
	alive := others * s.lossTimes() // a node that stays up has 2^alive sets of omissions
	crashed := powers(others, s.lossTimes(), s.EOT)
	total := new(big.Int)
	for k := 0; k <= min(s.Crashes, nodes) && ctx.Err() == nil; k++ {
		term := new(big.Int).Binomial(int64(nodes), int64(k))
		term.Mul(term, power(crashed, k))
		total.Add(total, term.Lsh(term, uint(alive*(nodes-k))))
	}
	return total
}

// Combinations returns the LDFI paper's count of the fault space (its Figures 12 and 13). Unlike
// [Spec.Scenarios], it counts losses in EFF rounds instead of EFF-1, and exactly Crashes crashes,
// each of which may be after EOT.
func (s Spec) Combinations(nodes int) *big.Int {
	others := nodes - 1
	total := new(big.Int).Binomial(int64(nodes), int64(s.Crashes))
	total.Mul(total, power(powers(others, s.EFF, s.EOT+1), s.Crashes))
	return total.Lsh(total, uint(others*s.EFF*(nodes-s.Crashes)))
}

// powers sums 2^(step·min(t, limit)) for t = 0 … times-1. If step is positive, each term with t <
// limit is a distinct bit, so the time is linear in the size of the result.
func powers(step, limit, times int) *big.Int {
	if step <= 0 {
		return big.NewInt(int64(times))
	}
	apart := min(limit, times)
	bits := make([]byte, step*apart/8+1)
	for t := range apart {
		i := step * t
		bits[len(bits)-1-i/8] |= 1 << (i % 8)
	}
	sum := new(big.Int).SetBytes(bits)
	rest := big.NewInt(int64(times - apart))
	return sum.Add(sum, rest.Lsh(rest, uint(step*limit)))
}

func power(base *big.Int, exponent int) *big.Int {
	return new(big.Int).Exp(base, big.NewInt(int64(exponent)), nil)
}

// ScenariosByFaults returns the number of admissible scenarios in normal form with 0, 1, 2, …
// faults. They sum to [Spec.Scenarios]. This can take long; the error is the context's.
func (s Spec) ScenariosByFaults(ctx context.Context, nodes []string) ([]*big.Int, error) {
	c := &counting{ctx: ctx, limit: s.MaxFaults}
	total := c.scenarios(s, nodes)
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	return total, nil
}

// scenarios counts the admissible scenarios. For each node it counts the ways to stay up, crash or
// have an outage, each with the link faults of its messages. It then combines the nodes.
func (c *counting) scenarios(s Spec, nodes []string) polynomial {
	type failed struct{ crashes, outages int }
	ways := map[failed]polynomial{{}: {big.NewInt(1)}}
	byLinks := map[int][3]polynomial{} // caches ofNode by the number of faulty links
	for _, n := range nodes {
		if c.ctx.Err() != nil {
			return nil
		}
		links := 0
		for _, to := range nodes {
			if n != to && s.Lossy.Has(n, to) {
				links++
			}
		}
		w, known := byLinks[links]
		if !known {
			w = c.ofNode(s, links)
			byLinks[links] = w
		}
		next := map[failed]polynomial{}
		for f, p := range ways {
			for i, g := range []failed{f, {f.crashes + 1, f.outages}, {f.crashes, f.outages + 1}} {
				if g == f || s.Crashable.Has(n) && g.crashes+g.outages <= s.Crashes && g.outages <= s.Restarts {
					next[g] = c.plus(next[g], c.times(p, w[i]))
				}
			}
		}
		ways = next
	}
	var total polynomial
	for _, p := range ways {
		total = c.plus(total, p)
	}
	for _, g := range s.Groups() {
		ways := polynomial{Subsets(len(g.Faults), g.Max)}
		if g.Faults[0].Kind.IsFault() {
			ways = nil
			for k := range g.Max + 1 {
				ways = append(ways, new(big.Int).Binomial(int64(len(g.Faults)), int64(k)))
			}
			c.fit(&ways)
		}
		total = c.times(total, ways)
	}
	return total
}

// ofNode counts the sets of faults of one node and its outgoing links, in three cases: it stays
// up, it crashes, or it has an outage.
func (c *counting) ofNode(s Spec, links int) (ways [3]polynomial) {
	latenesses, copies := s.perMessage()
	inTime := s.Delay // the delays that can be combined with a duplicate
	message := polynomial{big.NewInt(1), big.NewInt(int64(latenesses + copies)), big.NewInt(int64(inTime * copies))}
	c.fit(&message)
	round := polynomial{big.NewInt(1)} // counts the fault sets of the node's messages in one round
	for range links {
		round = c.times(round, message)
	}
	sent := []polynomial{{big.NewInt(1)}} // sent[k] counts the fault sets of its messages in k rounds
	for range s.lossTimes() {
		sent = append(sent, c.times(sent[len(sent)-1], round))
	}
	fault := polynomial{new(big.Int), big.NewInt(1)}
	c.fit(&fault)
	ways[0] = sent[s.lossTimes()]
	if s.Crashes == 0 {
		return ways
	}
	for t := 1; t <= s.LastCrash() && c.ctx.Err() == nil; t++ {
		ways[1] = c.plus(ways[1], sent[min(s.lossTimes(), t-1)])
	}
	ways[1] = c.times(ways[1], fault)
	if s.Restarts == 0 {
		return ways
	}
	for length := 1; length < s.EFF && c.ctx.Err() == nil; length++ {
		begins := min(s.LastCrash(), s.EFF-length)
		ways[2] = c.plus(ways[2], c.times(sent[s.lossTimes()-length], polynomial{big.NewInt(int64(begins))}))
	}
	ways[2] = c.times(ways[2], fault)
	return ways
}

// A polynomial counts sets by their size: the coefficient of x^k is the number of those
// with k members.
type polynomial []*big.Int

// counting computes with polynomials. Its results are meaningless once its context is canceled.
type counting struct {
	ctx       context.Context
	totalOnly bool // each polynomial is represented by its value at 1
	limit     int  // the largest size that is counted; 0 means unlimited
}

// fit replaces a polynomial by the sum of its coefficients if only the total is needed, and drops
// the coefficients beyond the size limit.
func (c *counting) fit(p *polynomial) {
	if c.totalOnly {
		sum := new(big.Int)
		for _, n := range *p {
			sum.Add(sum, n)
		}
		*p = polynomial{sum}
	}
	if c.limit > 0 && len(*p) > c.limit+1 {
		*p = (*p)[:c.limit+1]
	}
	for n := len(*p); n > 1 && (*p)[n-1].Sign() == 0; n-- {
		*p = (*p)[:n-1]
	}
}

func (c *counting) plus(p, q polynomial) polynomial {
	sum := make(polynomial, max(len(p), len(q)))
	for k := range sum {
		sum[k] = new(big.Int)
		if k < len(p) {
			sum[k].Add(sum[k], p[k])
		}
		if k < len(q) {
			sum[k].Add(sum[k], q[k])
		}
	}
	return sum
}

func (c *counting) times(p, q polynomial) polynomial {
	if len(p) == 0 || len(q) == 0 || c.ctx.Err() != nil {
		return nil
	}
	size := len(p) + len(q) - 1
	if c.limit > 0 {
		size = min(size, c.limit+1)
	}
	product := make(polynomial, size)
	for k := range product {
		product[k] = new(big.Int)
	}
	for i, a := range p {
		if a.Sign() == 0 {
			continue
		}
		for j, b := range q {
			if c.ctx.Err() != nil {
				return product
			}
			if i+j < size {
				product[i+j].Add(product[i+j], new(big.Int).Mul(a, b))
			}
		}
	}
	return product
}

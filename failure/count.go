package failure

import (
	"context"
	"maps"
	"math"
	"math/big"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/base/within"
)

// Scenarios returns the exact number of admissible scenarios in normal form over
// the given nodes.
func (s Spec) Scenarios(nodes []string) *big.Int {
	total, _ := s.CountScenarios(context.Background(), nodes)
	return total
}

// CountScenarios is [Spec.Scenarios] with cancellation. The error is the context's.
func (s Spec) CountScenarios(ctx context.Context, nodes []string) (*big.Int, error) {
	c := &counting{ctx: ctx, totalOnly: s.MaxFaults == 0, limit: s.MaxFaults}
	if s.Classic() {
		total := c.classic(s, len(nodes))
		return total, context.Cause(ctx)
	}
	total := new(big.Int)
	for _, n := range c.scenarios(s, nodes) {
		total.Add(total, n)
	}
	return total, context.Cause(ctx)
}

// classic counts, in closed form, the scenarios of a model with only omissions and crashes.
func (c *counting) classic(s Spec, nodes int) *big.Int {
	others := nodes - 1
	alive := others * s.lossTimes() // a node that stays up has 2^alive sets of omissions
	crashed := powers(others, s.lossTimes(), s.EOT)
	total, ofCrashed := new(big.Int), big.NewInt(1)
	for k := 0; k <= min(s.Crashes, nodes) && c.ctx.Err() == nil; k++ {
		if k > 0 {
			ofCrashed = c.multiply(ofCrashed, crashed)
		}
		term := c.multiply(new(big.Int).Binomial(int64(nodes), int64(k)), ofCrashed)
		total.Add(total, term.Lsh(term, uint(alive*(nodes-k))))
		c.charge(words(total))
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

// scenarios counts the admissible scenarios. For each node it counts the ways to have some
// outages and perhaps a crash, each with the link faults of its messages. It then combines the nodes.
func (c *counting) scenarios(s Spec, nodes []string) polynomial {
	// Most nodes stay up in any scenario. Their factor is by far the largest, so it comes last.
	ways, messages := byFailures{{}: one()}, int64(0)
	for _, g := range c.groups(s, nodes) {
		mayFail := 0
		if g.crashable {
			mayFail = min(g.size, s.Crashes)
		}
		messages += int64(g.size-mayFail) * int64(g.links) * int64(s.lossTimes())
		if mayFail == 0 {
			continue
		}
		own := c.ofNode(s, g.links)
		healthy := own[failed{}]
		delete(own, failed{})
		// By the binomial theorem, in Horner's form: k of the nodes fail, and mayFail-k more stay up.
		sum, ofFailed := byFailures{{}: one()}, byFailures{{}: one()}
		for k := 1; k <= mayFail && c.ctx.Err() == nil; k++ {
			sum = c.combine(s, sum, byFailures{{}: healthy})
			ofFailed = c.combine(s, ofFailed, own)
			choices := polynomial{new(big.Int).Binomial(int64(g.size), int64(k))}
			for f, p := range ofFailed {
				sum[f] = c.plus(sum[f], c.times(choices, p))
			}
		}
		ways = c.combine(s, ways, sum)
	}
	var total polynomial
	for _, p := range ways {
		total = c.plus(total, p)
	}
	for _, list := range s.Inputs.Until(s.EOT) {
		total = c.times(total, polynomial{Subsets(len(list), s.Inputs.Most(list[0]))})
	}
	return c.times(c.times(total, c.declared(s)), c.power(c.ofMessage(s), messages))
}

// WithMessages extends counts of partial scenarios by the faults of further messages. partial[n][k]
// is the number of partial scenarios that have k faults and leave n messages undecided. Entry k of
// the result counts the scenarios with k faults; it may lack trailing zeros. The error is the context's.
func (s Spec) WithMessages(ctx context.Context, partial map[int][]*big.Int) ([]*big.Int, error) {
	c := &counting{ctx: ctx, limit: s.MaxFaults}
	// Horner's form multiplies by the largest power only once.
	var total polynomial
	undecided := slices.Sorted(maps.Keys(partial))
	for i, n := range slices.Backward(undecided) {
		fewer := 0
		if i > 0 {
			fewer = undecided[i-1]
		}
		total = c.times(c.plus(total, partial[n]), c.power(c.ofMessage(s), int64(n-fewer)))
	}
	return total, context.Cause(ctx)
}

// ofMessage counts the sets of faults of one message.
func (c *counting) ofMessage(s Spec) polynomial {
	latenesses, copies := s.perMessage()
	inTime := s.Delay // the delays that can be combined with a duplicate
	message := polynomial{big.NewInt(1), big.NewInt(int64(latenesses + copies)), big.NewInt(int64(inTime * copies))}
	c.fit(&message)
	return message
}

// A nodeGroup has nodes with the same number of sets of faults.
type nodeGroup struct {
	links     int // the faulty links from each node
	crashable bool
	size      int
}

// groups partitions the nodes.
func (c *counting) groups(s Spec, nodes []string) (list []nodeGroup) {
	isLossy := s.Lossy.matcher()
	for _, from := range nodes {
		if c.ctx.Err() != nil {
			return nil
		}
		own := nodeGroup{crashable: s.Crashable.Has(from)}
		for _, to := range nodes {
			if from != to && isLossy(from, to) {
				own.links++
			}
		}
		i := slices.IndexFunc(list, func(g nodeGroup) bool {
			return g.links == own.links && g.crashable == own.crashable
		})
		if i < 0 {
			i, list = len(list), append(list, own)
		}
		list[i].size++
	}
	return list
}

// byFailures counts sets of faults by their crashes and outages.
type byFailures map[failed]polynomial

// combine counts the admissible unions of the faults of two disjoint sets of nodes.
func (c *counting) combine(s Spec, some, others byFailures) byFailures {
	both := byFailures{}
	for f, p := range some {
		for g, q := range others {
			if sum := (failed{f.crashes + g.crashes, f.outages + g.outages}); sum.within(s) {
				both[sum] = c.plus(both[sum], c.times(p, q))
			}
		}
	}
	return both
}

// declared counts the admissible sets of declared faults. Unlike [Spec.Groups], it does not list the
// faults, of which an asynchronous network can have millions.
func (c *counting) declared(s Spec) polynomial {
	type budget struct {
		kind Kind
		name string
	}
	sizes, limits := map[budget]int{}, map[budget]int{}
	for _, in := range s.Inputs.List() {
		if !in.Fault.Kind.IsDeclared() || c.ctx.Err() != nil {
			continue
		}
		if n := len(s.admissibleTimes(in)); n > 0 {
			b := budget{in.Fault.Kind, in.Budget}
			sizes[b] += n
			limits[b] = in.Repeats + 1
		}
	}
	total, independent := polynomial{big.NewInt(1)}, 0
	for b, n := range sizes {
		if limits[b] < n {
			total = c.times(total, c.subsets(n, limits[b]))
		} else {
			independent += n
		}
	}
	return c.times(total, c.subsets(independent, independent))
}

// subsets counts the sets of at most limit of n faults.
func (c *counting) subsets(n, limit int) polynomial {
	if c.totalOnly && limit == n {
		return polynomial{new(big.Int).Lsh(big.NewInt(1), uint(n))}
	}
	if c.limit > 0 {
		limit = min(limit, c.limit)
	}
	ways := polynomial{big.NewInt(1)}
	for k := 0; k < limit && c.ctx.Err() == nil; k++ {
		next := new(big.Int).Mul(ways[k], big.NewInt(int64(n-k)))
		ways = append(ways, next.Quo(next, big.NewInt(int64(k+1))))
	}
	c.fit(&ways)
	return ways
}

// failed counts permanent crashes and outages.
type failed struct{ crashes, outages int }

func (f failed) within(s Spec) bool {
	return f.crashes+f.outages <= s.Crashes && f.outages <= s.Restarts
}

// ofNode counts the sets of faults of one node and its outgoing links, by the node's failures.
func (c *counting) ofNode(s Spec, links int) byFailures {
	round := c.power(c.ofMessage(s), int64(links)) // counts the fault sets of the node's messages in one round
	fault := polynomial{new(big.Int), big.NewInt(1)}
	c.fit(&fault)
	ways := byFailures{}
	// up[k] and down[k] count the histories with k outages that leave the node up or down.
	up, down := make([]polynomial, s.Restarts+2), make([]polynomial, s.Restarts+2)
	up[0] = polynomial{big.NewInt(1)}
	for t := 1; t <= max(s.LastCrash(), s.EFF) && c.ctx.Err() == nil; t++ {
		for k := s.Restarts; k >= 0; k-- {
			if t <= s.LastCrash() && k < s.Crashes && (k == 0 || s.RepeatsFailures()) {
				fails := c.times(up[k], fault)
				ways[failed{1, k}] = c.plus(ways[failed{1, k}], fails)
				if t < s.EFF {
					down[k+1] = c.plus(down[k+1], fails)
				}
			}
			if t <= s.EFF {
				up[k] = c.plus(up[k], down[k])
			}
			if t < s.EFF {
				up[k] = c.times(up[k], round)
			}
		}
	}
	for k, p := range up[:s.Restarts+1] {
		ways[failed{0, k}] = p
	}
	return ways
}

// A polynomial counts sets by their size: the coefficient of x^k is the number of those
// with k members.
type polynomial []*big.Int

func one() polynomial { return polynomial{big.NewInt(1)} }

// counting computes with polynomials. Its results are meaningless once its context is canceled.
type counting struct {
	ctx       context.Context
	totalOnly bool // each polynomial is represented by its value at 1
	limit     int  // the largest size that is counted; 0 means unlimited

	uncharged meter.Work
	scratch   big.Int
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
		c.charge(words(sum[k]))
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
				c.addProduct(product[i+j], a, b)
			}
		}
	}
	return product
}

// power raises a polynomial to a power. Unless the polynomial is constant, it must count one empty set.
func (c *counting) power(p polynomial, exponent int64) polynomial {
	if exponent == 0 {
		return one()
	}
	if len(p) > 1 {
		return c.seriesPower(p, exponent)
	}
	half := c.power(p, exponent/2)
	square := c.times(half, half)
	if exponent%2 == 0 {
		return square
	}
	return c.times(square, p)
}

// seriesPower uses J. C. P. Miller's recurrence (Knuth, TAOCP 4.7), which needs len(p) products for
// each coefficient. Squaring would need as many as the result has coefficients.
func (c *counting) seriesPower(p polynomial, exponent int64) polynomial {
	degree := int64(len(p)-1) * exponent
	if c.limit > 0 {
		degree = min(degree, int64(c.limit))
	}
	q := one()
	for k := 1; int64(k) <= degree && c.ctx.Err() == nil; k++ {
		sum := new(big.Int)
		for j := 1; j <= min(k, len(p)-1); j++ {
			factor := big.NewInt((exponent+1)*int64(j) - int64(k))
			c.addProduct(sum, factor.Mul(factor, p[j]), q[k-j])
		}
		q = append(q, sum.Quo(sum, big.NewInt(int64(k))))
	}
	return q
}

// shortFactor is the number of words up to which a factor makes a product a few passes over the other.
const shortFactor = 64

// addProduct adds the product of two numbers to a sum.
func (c *counting) addProduct(sum, a, b *big.Int) {
	if min(words(a), words(b)) > shortFactor {
		sum.Add(sum, c.multiply(a, b))
		return
	}
	c.charge(words(a) * words(b))
	sum.Add(sum, c.scratch.Mul(a, b))
}

// slowProduct is the number of operations on words above which a product takes noticeable time.
const slowProduct = 1 << 24

// multiply returns the product of two numbers, which may have millions of digits.
func (c *counting) multiply(a, b *big.Int) *big.Int {
	// If messages can only be lost, most of the bits are trailing zeros.
	aZeros, bZeros := a.TrailingZeroBits(), b.TrailingZeroBits()
	a, b = new(big.Int).Rsh(a, aZeros), new(big.Int).Rsh(b, bZeros)
	shorter, longer := min(words(a), words(b)), max(words(a), words(b))
	operations := longer * int64(math.Sqrt(float64(shorter))) * 16 // roughly, with Karatsuba's method
	c.charge(operations + int64(aZeros+bZeros)/64)
	if c.ctx.Err() != nil {
		return new(big.Int)
	}
	compute := func() *big.Int {
		product := new(big.Int).Mul(a, b)
		return product.Lsh(product, aZeros+bZeros)
	}
	if operations < slowProduct {
		return compute()
	}
	product, err := within.Context(c.ctx, compute)
	if err != nil {
		return new(big.Int)
	}
	return product
}

// words returns the size of a number in words of 64 bits, on every platform.
func words(n *big.Int) int64 { return int64(n.BitLen())/64 + 1 }

// operationsPerWork converts operations on words to work.
const operationsPerWork = 32

// charge reports some operations on words. It waits until they fill a turn, so that counting an
// ordinary failure model does not affect the turns of the searches.
func (c *counting) charge(operations int64) {
	c.uncharged += 1 + operations/operationsPerWork
	if c.uncharged >= meter.Quantum {
		meter.Charge(c.ctx, c.uncharged)
		c.uncharged = 0
	}
}

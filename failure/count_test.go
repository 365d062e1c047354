package failure

import (
	"math/big"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestPowerAgreesWithRepeatedProducts(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 1))
		c := &counting{ctx: t.Context(), limit: r.IntN(2) * r.IntN(20)}
		p := one()
		for range r.IntN(5) {
			p = append(p, big.NewInt(r.Int64N(4)))
		}
		c.fit(&p)
		exponent, want := r.Int64N(30), one()
		for range exponent {
			want = c.times(want, p)
		}
		if got := c.power(p, exponent); !slices.EqualFunc(got, want, func(a, b *big.Int) bool { return a.Cmp(b) == 0 }) {
			t.Fatalf("%v to the power of %d, up to %d: got %v, want %v", p, exponent, c.limit, got, want)
		}
	}
}

package datalog_test

import (
	"math"
	"math/big"
	"testing"

	"molly/dedalus/datalog"
)

func TestOverflows(t *testing.T) {
	edges := []int64{math.MinInt64, math.MinInt64 + 1, -1 << 32, -2, -1, 0, 1, 2, 1 << 31, 1 << 32, math.MaxInt64}
	exact := map[datalog.Operator]func(z, x, y *big.Int) *big.Int{
		datalog.Add: (*big.Int).Add, datalog.Sub: (*big.Int).Sub, datalog.Mul: (*big.Int).Mul,
		datalog.Div: (*big.Int).Quo, datalog.Rem: (*big.Int).Rem,
	}
	for op, apply := range exact {
		for _, x := range edges {
			for _, y := range edges {
				want := y != 0 && !apply(new(big.Int), big.NewInt(x), big.NewInt(y)).IsInt64()
				if op.Overflows(x, y) != want {
					t.Errorf("%d %c %d: want overflow %t", x, op, y, want)
				}
			}
		}
	}
}

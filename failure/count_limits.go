package failure

import (
	"context"
	"math/big"

	"molly/internal/base/meter"
	"molly/internal/base/within"
)

// briefCount is the work for a count that nothing can interrupt. Only a number with hundreds of
// thousands of digits needs more.
const briefCount = meter.Second / 16

// CountBriefly returns the number of admissible scenarios, or nil if it is too large to compute quickly.
func (s Spec) CountBriefly(nodes []string) *big.Int {
	ctx, cancel := meter.WithLimit(context.Background(), briefCount)
	defer cancel()
	n, err := s.CountScenarios(ctx, nodes)
	if err != nil {
		return nil
	}
	return n
}

// CountUpTo returns the number of admissible scenarios, unless it exceeds a limit of a few billion or less.
func (s Spec) CountUpTo(nodes []string, limit int64) (n int64, fits bool) {
	count := s.CountBriefly(nodes)
	if count == nil || !count.IsInt64() || count.Int64() > limit {
		return 0, false
	}
	return count.Int64(), true
}

// CountForVerdict returns the number of admissible scenarios for a verdict. A partial verdict has it too,
// so the end of the context leaves it nil only if it is too large to compute quickly.
func (s Spec) CountForVerdict(ctx context.Context, nodes []string) *big.Int {
	if n := s.CountBriefly(nodes); n != nil {
		return n
	}
	n, err := s.CountScenarios(ctx, nodes)
	if err != nil {
		return nil
	}
	return n
}

// briefPowerBits is the size of a power that takes a few milliseconds.
const briefPowerBits = 1 << 19

// CombinationsForVerdict is like [Spec.CountForVerdict] for [Spec.Combinations].
func (s Spec) CombinationsForVerdict(ctx context.Context, nodes int) *big.Int {
	compute := func() *big.Int { return s.Combinations(nodes) }
	powerBits := int64(nodes) * int64(s.EFF) * int64(s.Crashes)
	if s.Crashes <= 1 || powerBits <= briefPowerBits {
		return compute()
	}
	if ctx.Err() != nil {
		return nil
	}
	n, _ := within.Context(ctx, compute) // nil if the context ends first
	return n
}

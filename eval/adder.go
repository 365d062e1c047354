package eval

import (
	"math/big"

	"molly/eval/circuit"
)

// In the symbolic state of a [Transition], all values of a variable can hold at once. A sum over a few
// variables then seems to have hundreds of values, and its unary form is far larger than the rest of
// the round.
const (
	maxUnarySums = 128 // values
	adderBits    = 20
)

// binarySums returns the possible sums of a transition, with conditions that decode the result of an
// adder. It returns nil if the sums are few, or if their range exceeds the adder or the limit on facts.
func (m *machine) binarySums(steps []sum) (sums []sum) {
	if !m.transition {
		return nil
	}
	least := new(big.Int)
	offsets := big.NewInt(1) // bit i is set if least+i is a possible sum
	var columns [adderBits + 1][]circuit.Lit
	for _, step := range steps {
		if step.lit == circuit.True {
			least.Add(least, step.value)
			continue
		}
		weight, lit := new(big.Int).Abs(step.value), step.lit
		if step.value.Sign() < 0 { // −w·x = −w + w·¬x
			least.Add(least, step.value)
			lit = lit.Not()
		}
		room := min(1<<adderBits, m.options.MaxFacts) - offsets.BitLen()
		if !weight.IsInt64() || weight.Int64() > int64(room) {
			return nil
		}
		offsets.Or(offsets, new(big.Int).Lsh(offsets, uint(weight.Int64())))
		m.tick(len(offsets.Bits()))
		for bit := range adderBits {
			if weight.Bit(bit) == 1 {
				columns[bit] = append(columns[bit], lit)
			}
		}
	}
	var possible []int
	for offset := range offsets.BitLen() {
		if offsets.Bit(offset) == 1 {
			possible = append(possible, offset)
		}
	}
	if len(possible) <= maxUnarySums {
		return nil
	}
	digits := addColumns(m.circuit, columns[:])
	for _, offset := range possible {
		equal := circuit.True
		for bit := adderBits - 1; bit >= 0; bit-- { // adjacent values share the gates of their high bits
			digit := digits[bit]
			if offset>>bit&1 == 0 {
				digit = digit.Not()
			}
			equal = m.circuit.And(equal, digit)
		}
		sums = append(sums, sum{new(big.Int).Add(least, big.NewInt(int64(offset))), equal})
	}
	return sums
}

// addColumns returns the binary digits of a sum, given the bits of each weight 1, 2, 4, …. The last
// column only receives carries, and has no digit.
func addColumns(c *circuit.Circuit, columns [][]circuit.Lit) (digits []circuit.Lit) {
	differ := func(a, b circuit.Lit) circuit.Lit { return c.And(c.Or(a, b), c.And(a, b).Not()) }
	for i := range len(columns) - 1 {
		bits := columns[i]
		if len(bits)%2 == 0 {
			bits = append(bits, circuit.False)
		}
		for len(bits) > 1 { // a full adder replaces three bits by one and a carry
			half := differ(bits[0], bits[1])
			columns[i+1] = append(columns[i+1], c.Or(c.And(bits[0], bits[1]), c.And(half, bits[2])))
			bits = append(bits[3:], differ(half, bits[2]))
		}
		digits = append(digits, bits[0])
	}
	return digits
}

// Package numeral formats counts, large non-negative integers and ranges for human readers.
package numeral

import (
	"context"
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"

	"molly/internal/base/within"
)

// Count formats a number with its noun: 1 error, 2 errors.
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// CountBig is Count for an integer of any size, which it writes as [Grouped] does.
func CountBig(n *big.Int, noun string) string {
	if n.IsInt64() && n.Int64() == 1 {
		return "1 " + noun
	}
	return Grouped(n) + " " + noun + "s"
}

// slowBits is the size above which converting an integer to decimal is slow.
const slowBits = 1 << 17

// IsSlow reports whether an integer is so large that it takes noticeable time to compute its
// digits.
func IsSlow(n *big.Int) bool { return n.BitLen() > slowBits }

// Exactly returns all digits of an integer. If the context ends before a slow conversion finishes,
// it falls back to [Grouped].
func Exactly(ctx context.Context, n *big.Int) string {
	if !IsSlow(n) {
		return n.String()
	}
	if ctx.Err() != nil { // a conversion in the background would slow the rest of the output
		return Grouped(n)
	}
	text, err := within.Context(ctx, n.String)
	if err != nil {
		return Grouped(n)
	}
	return text
}

// isLong reports whether a number has more than 24 digits.
func isLong(n *big.Int) bool {
	return n.BitLen() > 100 || len(n.String()) > 24
}

// Grouped formats an integer with thousands separators. Above 24 digits it returns an
// approximation, such as "about 1.38e41".
func Grouped(n *big.Int) string {
	if isLong(n) {
		return "about " + Short(n)
	}
	return humanize.BigComma(n)
}

// Short is Grouped without the word "about", for table cells.
func Short(n *big.Int) string {
	switch {
	case IsSlow(n):
		return byLogarithm(n)
	case isLong(n):
		return strings.Replace(fmt.Sprintf("%.2e", new(big.Float).SetInt(n)), "e+", "e", 1)
	}
	return humanize.BigComma(n)
}

// byLogarithm approximates an integer without computing its digits.
func byLogarithm(n *big.Int) string {
	var mantissa big.Float
	exponent := new(big.Float).SetPrec(53).SetInt(n).MantExp(&mantissa)
	m, _ := mantissa.Float64()
	whole, fraction := math.Modf(float64(exponent)*math.Log10(2) + math.Log10(m))
	text := fmt.Sprintf("%.2f", math.Pow(10, fraction))
	if text == "10.00" {
		text, whole = "1.00", whole+1
	}
	return fmt.Sprintf("%se%.0f", text, whole)
}

// Ranges formats sorted integers, with consecutive ones as a range: 1, 3…7.
func Ranges(list []int) string {
	var parts []string
	for i := 0; i < len(list); {
		j := i
		for j+1 < len(list) && list[j+1] == list[j]+1 {
			j++
		}
		if i == j {
			parts = append(parts, strconv.Itoa(list[i]))
		} else {
			parts = append(parts, fmt.Sprintf("%d…%d", list[i], list[j]))
		}
		i = j + 1
	}
	return strings.Join(parts, ", ")
}

// Package decimal formats coordinates for the text-based diagram formats.
package decimal

import (
	"strconv"
	"strings"
)

// Format rounds to two decimal places, and omits trailing zeros and the sign of zero.
func Format(x float64) string {
	text := strings.TrimRight(strings.TrimRight(strconv.FormatFloat(x, 'f', 2, 64), "0"), ".")
	if text == "-0" {
		return "0"
	}
	return text
}

// Package jsontype explains why two JSON values that look alike are not equal.
package jsontype

import (
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
)

// Mismatch returns a sentence if got has the same text as one of the expected values but another
// type, as "7" and 7 do, or the same number in another spelling. Otherwise, or if got is among the
// expected values, it returns "". All values must be compact JSON.
func Mismatch[V ~string](got V, expected ...V) (explanation string) {
	for _, want := range expected {
		if want == got {
			return ""
		}
		if explanation == "" {
			explanation = compare(string(got), string(want))
		}
	}
	return explanation
}

func compare(got, want string) string {
	switch gotType, wantType := typeOf(got), typeOf(want); {
	case gotType != wantType && unquote(got) == unquote(want):
		return fmt.Sprintf("the types differ: %s is %s, but %s is %s", got, gotType, want, wantType)
	case gotType == number && wantType == number && sameNumber(got, want):
		return fmt.Sprintf("the spellings differ: %s and %s are different values", got, want)
	}
	return ""
}

const number = "a number"

func typeOf(value string) string {
	switch {
	case strings.HasPrefix(value, `"`):
		return "a string"
	case strings.HasPrefix(value, "["):
		return "a list"
	case strings.HasPrefix(value, "{"):
		return "an object"
	case value == "true", value == "false":
		return "a Boolean"
	case value == "null", value == "":
		return "no value"
	}
	return number
}

// unquote returns the text of a string, without the line end of a text protocol, or else the value.
func unquote(value string) string {
	var text string
	if !strings.HasPrefix(value, `"`) || json.Unmarshal([]byte(value), &text) != nil {
		return value
	}
	return strings.TrimSpace(text)
}

func sameNumber(a, b string) bool {
	const precision = 256 // bits; integers beyond float64 must stay distinct
	x, _, errX := big.ParseFloat(a, 10, precision, big.ToNearestEven)
	y, _, errY := big.ParseFloat(b, 10, precision, big.ToNearestEven)
	return errX == nil && errY == nil && x.Cmp(y) == 0
}

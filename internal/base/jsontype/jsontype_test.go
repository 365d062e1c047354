package jsontype_test

import (
	"testing"

	"molly/internal/base/jsontype"
)

func TestMismatch(t *testing.T) {
	for _, c := range []struct {
		got      string
		expected []string
		want     string
	}{
		{`"7"`, []string{`6`, `7`}, `the types differ: "7" is a string, but 7 is a number`},
		{`7`, []string{`"7"`}, `the types differ: 7 is a number, but "7" is a string`},
		{`"7\r\n"`, []string{`7`}, `the types differ: "7\r\n" is a string, but 7 is a number`},
		{`"[1]"`, []string{`[1]`}, `the types differ: "[1]" is a string, but [1] is a list`},
		{`"null"`, []string{`null`}, `the types differ: "null" is a string, but null is no value`},
		{`7.00001e+06`, []string{`7000010`}, `the spellings differ: 7.00001e+06 and 7000010 are different values`},
		{`"7"`, []string{`7`, `"7"`}, ""},
		{`"8"`, []string{`7`}, ""},
		{`9007199254740993`, []string{`9007199254740992`}, ""},
		{`1e999999999999`, []string{`1`}, ""},
		{`7`, nil, ""},
	} {
		if got := jsontype.Mismatch(c.got, c.expected...); got != c.want {
			t.Errorf("%s for %s: got %q, want %q", c.got, c.expected, got, c.want)
		}
	}
}

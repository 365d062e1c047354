package scene

import (
	"strings"
	"testing"
)

func TestWrapWords(t *testing.T) {
	face := NewTypeface(Mono)
	for _, c := range []struct {
		text       string
		characters float64
		want       string
	}{
		{"cannot send saw(r, k1) now", 16, "cannot send|saw(r, k1) now"},
		{"saw(first, second)", 12, "saw(first,|second)"},
		{"long_identifier x", 6, "long_identifier|x"},
		{"log(long_identifier)", 17, "log(|long_identifier)"},
		{"a b c d e", 1, "a|b|c…"},
		{strings.Repeat("x", 50) + " y", 30, strings.Repeat("x", 30) + "|" + strings.Repeat("x", 20) + " y"},
	} {
		width := (c.characters + 0.1) * face.Width("x", 10, false)
		if got := strings.Join(face.WrapWords(c.text, 10, width, 3), "|"); got != c.want {
			t.Errorf("%q in %v characters: %q, want %q", c.text, c.characters, got, c.want)
		}
	}
}

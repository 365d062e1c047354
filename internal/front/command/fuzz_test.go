package command

import (
	"strings"
	"testing"
)

func TestSlug(t *testing.T) {
	for text, want := range map[string]string{
		"election safety":             "election-safety",
		`no post("termination", "a")`: "no-post-termination-a",
		"panic: #/# ":                 "panic",
		"///":                         "",
		strings.Repeat("ab ", 40):     strings.TrimRight(strings.Repeat("ab-", 17)[:slugSize], "-"),
		"Ünïcode":                     "n-code",
	} {
		if got := slug(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

package lsp

import (
	"strings"
	"testing"

	"molly/verify"
)

func TestTitleIsNoPassWithoutCheckedInvariant(t *testing.T) {
	for want, v := range map[string]*verify.Verdict{
		"inconclusive: a typo": {Kind: verify.Certified, Unchecked: "a typo"},
		verify.NoInvariant:     {Kind: verify.Certified, OnlyClaims: true},
	} {
		if got := titleOf(v); !strings.Contains(got, want) || strings.Contains(got, "✓") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

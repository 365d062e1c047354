package lsp

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/verify"
)

func TestTitleIsNoPassWithoutCheckedInvariant(t *testing.T) {
	for want, v := range map[string]*verify.Verdict{
		"a typo":           {Kind: verify.Certified, Doubts: verify.Doubts{{Diagnostic: dedalus.Warned("unread", "a typo")}}},
		"no proof":         {Kind: verify.Certified, Unproved: true},
		verify.NoInvariant: {Kind: verify.Certified, OnlyClaims: true},
	} {
		if got := titleOf(nil, v); !strings.Contains(got, want) || strings.Contains(got, "✓") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

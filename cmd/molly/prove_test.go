package main

import (
	"strings"
	"testing"

	"molly/internal/front/proving"
	"molly/verify/prove"
)

func TestProofProgress(t *testing.T) {
	p := prove.Progress{Phase: "guessing lemmas", Latches: 9, Lemmas: 4}
	if line, note := proving.DescribeProgress(p), provedSoFar(p); line != "guessing lemmas: 4 lemmas" || note != "" {
		t.Errorf("got %q and %q", line, note)
	}
	p.Safe = true
	if note := provedSoFar(p); !strings.Contains(note, "never invariants are proved") {
		t.Errorf("got %q", note)
	}
}

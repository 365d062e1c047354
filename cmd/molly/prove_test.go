package main

import (
	"strings"
	"testing"

	"molly/internal/front/proving"
	"molly/verify/prove"
)

func TestProofProgress(t *testing.T) {
	p := prove.Progress{Phase: "guessing lemmas", Latches: 9, Lemmas: 4}
	if line, note := proving.DescribeProgress(p), provedSoFar(p, nil); line != "guessing lemmas: 4 lemmas" || note != "" {
		t.Errorf("got %q and %q", line, note)
	}
	p.Safe = true
	if note := provedSoFar(p, nil); !strings.Contains(note, "never invariants are proved") {
		t.Errorf("got %q", note)
	}
	for _, p := range []prove.Progress{{Safe: true}, {Proved: true}} {
		if note := provedSoFar(p, prove.Caps{"term": 2}); !strings.HasPrefix(note, "note: under the cap term=2, ") {
			t.Errorf("got %q, want a note that names the cap", note)
		}
	}
}

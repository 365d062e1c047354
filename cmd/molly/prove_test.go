package main

import (
	"strings"
	"testing"

	"molly/internal/front/proving"
	"molly/verify"
	"molly/verify/prove"
)

func TestProofProgress(t *testing.T) {
	p := prove.Progress{Phase: "guessing lemmas", Latches: 9, Lemmas: 4}
	if line, note := proving.DescribeProgress(p), provedSoFar(nil); line != "guessing lemmas: 4 lemmas" || note != "" {
		t.Errorf("got %q and %q", line, note)
	}
	if note := provedSoFar(&prove.Result{Verdict: prove.Unknown}); !strings.Contains(note, "never invariants are proved") {
		t.Errorf("got %q", note)
	}
	for _, verdict := range []prove.Verdict{prove.Unknown, prove.Proved} {
		r := &prove.Result{Verdict: verdict, Options: prove.Options{Caps: prove.Caps{"term": 2}}}
		if note := provedSoFar(r); !strings.HasPrefix(note, "note: under the cap term=2, ") {
			t.Errorf("got %q, want a note that names the cap", note)
		}
		r.Doubts = verify.Pending()
		if note := provedSoFar(r); note != "" {
			t.Errorf("a proof with a doubt has the note %q", note)
		}
	}
}

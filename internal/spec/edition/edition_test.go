package edition_test

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/edition"
	"molly/protocols"
)

// A stored result must not apply to a copy whose rules were edited.
func TestOnlyTheBundledClausesHaveAFirstEdition(t *testing.T) {
	text, _ := protocols.Text("consensus/multi-paxos")
	for edit, want := range map[string]bool{"> K; // a majority": true, "> 0;": false} {
		p, problems := dedalus.ParseString("multi-paxos.ded", strings.Replace(text, "> K;", edit, 1))
		if p == nil {
			t.Fatal(problems)
		}
		if got := edition.First(t.Context(), p) != nil; got != want || edition.Named(p) {
			t.Errorf("with %q: first edition %t, named %t", edit, got, edition.Named(p))
		}
	}
}

package dedalus_test

import (
	"strings"
	"testing"

	source "molly/dedalus"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/node"
)

// A part is not a separate message, but explanations find it inside its header.
func TestExplainParts(t *testing.T) {
	p, found := source.ParseString("parts.ded", `part entry(M, _) of batch(M);
		log("a", 1)@1;
		batch("b")@async :- log("a", _);
		entry("b", X)@async :- log("a", X);
		persistent entry;`)
	if p == nil {
		t.Fatal(found)
	}
	for want, sc := range map[string]failure.Scenario{
		"from a to b, sent at 1, arrived":     nil,
		"from a to b, sent at 1, was dropped": {failure.Omit("a", "b", 1)},
	} {
		s, err := dedalus.System("parts", p.Datalog(), []string{"a", "b"}, dedalus.Options{Until: 2})
		if err != nil {
			t.Fatal(err)
		}
		w, err := node.Begin(s)
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		if err := dedalus.Lockstep(w, p.Datalog(), failure.Spec{EOT: 2, EFF: 2}, sc); err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		if err := dedalus.Explain(w, `entry("b", 1)@2`, &text); err != nil || !strings.Contains(text.String(), want) {
			t.Errorf("under %v the explanation is %s (%v), want %q", sc, &text, err, want)
		}
	}
}

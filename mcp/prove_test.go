package mcp

import (
	"strings"
	"testing"
	"testing/synctest"

	"molly/internal/dev/workclock"
)

// counting has a counter that grows forever, and an invariant that fails once it exceeds Limit.
const counting = `// molly: nodes=a,b
const Limit = 3;
persistent level(N, K) key(N) default 0;
raise("a")@1..;
level(N, K + 1)@next :- level(N, K), raise(N);
never("too high") :- level(_, K), K > Limit;
never("b counts") :- level("b", K), K > 0;`

func TestProve(t *testing.T) {
	type m = map[string]any
	s := session(t, bounded, nil)
	for _, c := range []struct {
		arguments m
		verdict   string
		text      string
	}{
		{m{"program": patientPing}, "proved", "proved: "},
		{m{"program": patientPing, "spec": m{"eot": 4}}, "proved", "eot and eff have no effect"},
		{m{"program": ping}, "counterexample", "messages from a to b at time 1 are lost"},
		{m{"program": counting}, "counterexample", "too high"},
		{m{"program": counting, "caps": []string{"level=2"}, "define": []string{"Limit=1"}}, "counterexample", "-D Limit=1"},
		{m{"program": counting, "caps": []string{"level=2"}, "invariants": []string{"b counts"}}, "proved", "b counts"},
	} {
		text, document, wrong := call(t, s, "prove", c.arguments)
		if wrong || !strings.Contains(text, c.text) || !strings.Contains(string(document), `"verdict":"`+c.verdict) {
			t.Errorf("prove %v: want the verdict %s and %q, got\n%s", c.arguments, c.verdict, c.text, text)
			continue
		}
		valid(t, "prove", document)
	}
}

func TestProveReturnsUnknownAtItsTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := sessionUnder(workclock.Context(t), t, bounded, nil)
		text, document, wrong := call(t, s, "prove", map[string]any{"program": hard, "timeout": 0.2})
		if wrong || !strings.Contains(text, "inconclusive: ") || !strings.Contains(string(document), `"reason":"timed out"`) {
			t.Errorf("prove with a timeout: got error %t, want the verdict unknown, timed out:\n%s", wrong, text)
		}
	})
}

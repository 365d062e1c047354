package failure_test

import (
	"testing"

	"molly/failure"
)

func TestDescribe(t *testing.T) {
	s := failure.NewScenario(failure.CrashAt("b", 2), failure.Omit("a", "b", 1))
	for want, got := range map[string]string{
		"messages from a to b at time 1 are lost":                 s.Describe()[0],
		"b crashes at time 2: its messages are lost from then on": s.Describe()[1],
		"no losses, no crashes":                                   failure.Spec{EOT: 3, EFF: 1}.Describe(),
		"any losses at time 1, at most 1 crash":                   failure.Spec{EOT: 3, EFF: 2, Crashes: 1}.Describe(),
		"any losses at times 1 to 3, at most 2 crashes":           failure.Spec{EOT: 5, EFF: 4, Crashes: 2}.Describe(),
		`a`: failure.QuoteNode("a"), `"a,b"`: failure.QuoteNode("a,b"), `""`: failure.QuoteNode(""), `"a "`: failure.QuoteNode("a "), "a b": failure.QuoteNode("a b"),
	} {
		if got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

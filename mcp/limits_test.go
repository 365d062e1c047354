package mcp

import (
	"strings"
	"testing"
	"time"
)

func TestSurvivesOversizedFailureModels(t *testing.T) {
	s := session(t, Options{Time: time.Minute}, nil)
	for want, spec := range map[string]map[string]int{
		"the limit is 10000": {"delay": 100_000},
		"timed out":          {"eot": 1000, "eff": 1000, "crashes": 1, "restarts": 1},
	} {
		arguments := map[string]any{"files": []string{"delivery/retry"}, "spec": spec}
		if want == "timed out" {
			arguments["timeout"] = 0.1
		}
		text, _, _ := call(t, s, "verify", arguments)
		// On a fast machine, a random run finds the real counterexample before the timeout.
		answered := want == "timed out" && strings.Contains(text, "counterexample: delivery/retry")
		if !strings.Contains(text, want) && !answered {
			t.Errorf("%v: got %.300s", spec, text)
		}
	}
	if text, _, _ := call(t, s, "verify", map[string]any{"files": []string{"delivery/ack"}}); !strings.HasPrefix(text, "certified") {
		t.Errorf("the next call got %s", text)
	}
}

func TestSurvivesMalformedMessages(t *testing.T) {
	bad := []string{"hello", "{", "[]", "42", `{"id":1}`, strings.Repeat("x", maxMessage+1)}
	in := strings.Join(bad, "\n") + "\n\n" + `{"jsonrpc":"2.0","id":7,"method":"ping"}`
	var out strings.Builder
	err := Serve(t.Context(), strings.NewReader(in), &out, Options{})
	if got := out.String(); err != nil || strings.Count(got, `"error"`) != len(bad) || !strings.Contains(got, `"id":7,"result"`) {
		t.Errorf("got %v and\n%s", err, got)
	}
}

func TestTheDefaultTimeLimitIncludesTheWait(t *testing.T) {
	w := worker{options: Options{Time: 50 * time.Second}}
	for waited, want := range map[time.Duration]time.Duration{0: 50, 20: 30, 52: 5} {
		if got := w.remainingTime(waited * time.Second); got != want*time.Second {
			t.Errorf("remainingTime(%d s) = %v, want %d s", waited, got, want)
		}
	}
	if got := new(worker).remainingTime(time.Second); got != 0 {
		t.Errorf("remainingTime(1 s) without a limit = %v, want 0", got)
	}
}

package search

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"molly/internal/code/live"
)

func TestWrongResultHasStackTrace(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "wrong")
		e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
			for node := 1; node < c.Nodes; node++ {
				fmt.Fprintf(c.LogWriter(node, nil), "Traceback (most recent call last):\n  File \"node.py\"\n"+
					"KeyError: 'n%d'\n%s", node, strings.Repeat("received a message\n", 100))
			}
			return openGoroutines(ctx, c)
		}
		text := must(e.Minimize(t.Context(), firstFailure(t, e, c, o))).Violation.Text
		if !strings.HasSuffix(text, "KeyError: 'n1'") || strings.Count(text, "standard error of") != 1 {
			t.Errorf("got %q, want the trace of n1 once", text)
		}
	})
}

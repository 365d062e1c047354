package search

import (
	"bytes"
	"context"
	"testing"
	"time"

	"molly/internal/code/live"
)

// withholding is a backend in which n1 gets the messages of its peers only after each of its reads,
// and from a time on.
type withholding struct {
	live.Backend
	until time.Duration
	held  [][]byte
}

func (w *withholding) Send(node int, line []byte) error {
	if node != 1 || w.Now() >= w.until {
		return w.Backend.Send(node, line)
	}
	if must(live.ParseEnvelope(line)).Src[0] == 'n' {
		w.held = append(w.held, line)
		return nil
	}
	err := w.Backend.Send(node, line)
	if bytes.Contains(line, []byte(`"type":"read"`)) {
		for _, message := range w.held {
			_ = w.Backend.Send(node, message) // it fails only if the read has
		}
		w.held = nil
	}
	return err
}

func TestFinalReadsDoNotRepairANode(t *testing.T) {
	for name, test := range map[string]struct {
		quiet bool
		until time.Duration
		want  string
	}{
		"live, only reads repair":      {false, time.Hour, "lost-value"},
		"live, time repairs too":       {false, 6 * time.Second, "pass"},
		"maelstrom, only reads repair": {true, time.Hour, "lost-value"},
		"maelstrom, time repairs too":  {true, 6 * time.Second, "pass"},
	} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup("g-set", "correct")
			c.Quiet, o.Runs = test.quiet, 3
			e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
				return &withholding{Backend: must(openGoroutines(ctx, c)), until: test.until}, nil
			}
			if got := outcome(t, e, c, o); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

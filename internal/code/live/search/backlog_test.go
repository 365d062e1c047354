package search

import (
	"context"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
)

// lagging is a backend in which n1 gets no messages from its peers until a time. Meanwhile it reads
// its input at a fixed rate.
type lagging struct {
	live.Backend
	until          time.Duration
	bytesPerSecond int64
}

func (l lagging) Send(node int, line []byte) error {
	fromPeer := must(live.ParseEnvelope(line)).Src[0] == 'n'
	if node == 1 && fromPeer && l.Now() < l.until {
		return nil
	}
	return l.Backend.Send(node, line)
}

func (l lagging) Consumed(int) int64 { return l.bytesPerSecond * int64(1+l.Now()/time.Second) }

func TestBacklogIsNotALostValue(t *testing.T) {
	for name, test := range map[string]struct {
		lagging
		want string
	}{
		"catches up":      {lagging{until: 25 * time.Second, bytesPerSecond: 1}, ""},
		"stays behind":    {lagging{until: time.Hour, bytesPerSecond: 1}, "with --rate 5 "},
		"stopped reading": {lagging{until: 25 * time.Second}, "lost-value"},
		"has no backlog":  {lagging{until: 25 * time.Second, bytesPerSecond: 1 << 30}, "lost-value"},
	} {
		bubble(t, name, func(t *testing.T) {
			_, c, o := setup("g-set", "correct")
			open := func(ctx context.Context, c live.Config) (live.Backend, error) {
				test.Backend = must(openGoroutines(ctx, c))
				return test.lagging, nil
			}
			tr := must(live.Run(t.Context(), open, c, o.Plan.Inputs(c), nil))
			got := tr.Gap
			if tr.Violation != nil {
				got = tr.Violation.Kind
			}
			if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if tr.Stats.Duration > 4*c.Settle {
				t.Errorf("the run took %v", tr.Stats.Duration)
			}
		})
	}
}

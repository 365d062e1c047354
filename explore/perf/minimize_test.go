package perf

import (
	"slices"
	"testing"
	"time"

	"molly/node"
	"molly/node/actor"
	"molly/node/trace"
)

type (
	Revoke struct{}
	Ack    struct{}
	Poll   struct{}
)

// lease has a server that waits for two acknowledgements or a timeout. The cache "late" ignores a
// revocation until it has loaded, and "poller" keeps the server busy meanwhile.
type lease struct {
	Acks, Polls  int
	Loaded, Done bool
}

func (l *lease) Start(c *actor.Context) {
	l.Done, l.Loaded = c.Name() != "server", c.Name() != "late"
	switch c.Name() {
	case "server":
		c.SetAfter("write", 20*ms)
	case "late":
		c.Reset("load", 5*ms, 20*ms)
	case "poller":
		c.Send("server", Poll{})
	}
}

func (l *lease) Timer(c *actor.Context, name string) {
	switch name {
	case "write":
		c.Send("late", Revoke{})
		c.Send("cache", Revoke{})
		c.SetAfter("expire", 500*ms)
	case "load":
		l.Loaded = true
	case "expire":
		l.Done = true
	}
}

func (l *lease) Message(c *actor.Context, from string, m any) {
	switch m.(type) {
	case Poll:
		l.Polls++
		c.Send(from, Poll{})
	case Revoke:
		if l.Loaded {
			c.Send(from, Ack{})
		}
	case Ack:
		l.Acks++
		l.Done = l.Acks == 2
	}
}

func TestMinimizeRemovesUnrelatedActivity(t *testing.T) {
	for _, order := range []node.Order{node.Any, node.FIFO} {
		s := actor.System(actor.Config{
			Name: "lease", Nodes: []string{"server", "late", "cache", "poller"},
			Messages: []any{Revoke{}, Ack{}, Poll{}}, New: func(string) actor.Actor { return &lease{} },
		})
		s.Order, s.Goal = order, actor.Goal("written", func(l *lease) bool { return l.Done })
		r := analyze(t, s, Options{Model: light, Effort: 20_000})
		if r.Race == nil || r.Minimal == nil || len(r.Slow.Trace.Records) < 300 {
			t.Fatalf("%v: verdict %s, race %v", order, r.Verdict, r.Race)
		}
		var events []string
		for _, e := range r.Minimal.Trace.Records {
			events = append(events, e.String())
		}
		slices.Sort(events)
		// The other acknowledgement stays: without it, the run would be slow even without the race.
		want := []string{
			"cache: Revoke from server", "cache: start", "late: Revoke from server", "late: start",
			"late: timer load", "server: Ack from cache", "server: start", "server: timer expire",
			"server: timer write",
		}
		if !slices.Equal(events, want) || !r.Minimal.Complete || r.Minimal.Time < 500*time.Millisecond {
			t.Errorf("%v: minimized to %q, %+v", order, events, r.Minimal.Time)
		}
		for _, recorded := range []*trace.Trace{r.Minimal.Trace, r.Race.Trace} {
			if _, err := trace.Replay(s, recorded); err != nil {
				t.Errorf("%v: %s: %v", order, recorded.About, err)
			}
		}
	}
}

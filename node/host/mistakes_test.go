package host_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"molly/internal/dev/tier"
	"molly/node"
	"molly/node/actor"
	"molly/node/host"
)

type (
	Want  struct{}
	Grant struct{ Until time.Duration }
)

// idle supplies the handlers that an actor does not need.
type idle struct{}

func (idle) Start(*actor.Context)                {}
func (idle) Timer(*actor.Context, string)        {}
func (idle) Message(*actor.Context, string, any) {}

// lessor grants a lease when the last one has expired by its clock.
type lessor struct {
	idle
	Until time.Duration `molly:"stable"`
}

func (s *lessor) Message(c *actor.Context, from string, _ any) {
	if c.Now() >= s.Until {
		s.Until = c.Now() + time.Second
		c.Send(from, Grant{s.Until})
	}
}

// tenant never gives up its lease. A careful tenant uses it only while it is valid by its clock.
type tenant struct {
	Holds bool
	Used  *time.Duration // the end of the lease, if it was valid on arrival

	retry   time.Duration
	careful bool
}

func (x *tenant) Start(c *actor.Context) { c.SetAfter("want", x.retry) }

func (x *tenant) Timer(c *actor.Context, _ string) {
	c.Send("s", Want{})
	x.Start(c)
}

func (x *tenant) Message(c *actor.Context, _ string, m any) {
	x.Holds, x.Used = true, nil
	if until := m.(Grant).Until; x.careful && c.Now() < until {
		x.Used = &until
	}
}

// exclusive reports a tenant that uses a lease while a later one is already granted.
type exclusive struct{}

func (exclusive) Check(w *node.World, e *node.Event) *node.Violation {
	if e.Kind != node.Deliver || e.Node == 0 {
		return nil
	}
	if used := actor.Of[*tenant](w, e.Node).Used; used != nil && *used < actor.Of[*lessor](w, 0).Until {
		return &node.Violation{Fingerprint: "stale lease", Text: "stale lease"}
	}
	return nil
}

// alarm checks that its timer does not fire early by its own clock.
type alarm struct {
	idle
	Early bool
	due   time.Duration
}

func (a *alarm) Start(c *actor.Context) {
	a.due = c.Now() + time.Second
	c.SetAfter("ring", time.Second)
}

func (a *alarm) Timer(c *actor.Context, _ string) {
	a.Early = c.Now() < a.due
	a.Start(c)
}

type wrongRestart struct {
	idle
	Bad bool
}

func (p *wrongRestart) Restart(*actor.Context) error { p.Bad = true; return nil }

type misnamed struct{ idle }

func (*misnamed) Start(c *actor.Context) {
	c.SetAfter("t", time.Second)
	c.SetAfter("t", time.Minute)
}
func (*misnamed) OnRestart(*actor.Context) {}

type byValue struct{ N int }

func (p byValue) Start(c *actor.Context)              { c.Set("t") }
func (p byValue) Timer(c *actor.Context, _ string)    { p.N++; c.Note("%d", p.N) }
func (p byValue) Message(*actor.Context, string, any) {}

// voter votes once, but remembers that only in memory.
type voter struct {
	idle
	voted map[string]bool
	Votes int `molly:"stable"`
}

func (p *voter) Start(c *actor.Context)   { clear(p.voted); c.Set("vote") }
func (p *voter) Restart(c *actor.Context) { c.Set("vote") }
func (p *voter) Timer(c *actor.Context, _ string) {
	if !p.voted[c.Name()] {
		p.voted[c.Name()] = true
		p.Votes++
	}
}

func mistaken(mode string) host.Target {
	return host.Target{Name: "m", System: func() (*node.System, error) {
		shared := &voter{voted: map[string]bool{}}
		c := actor.Config{Name: "m", Nodes: []string{"s", "a", "b"}, Messages: []any{Want{}, Grant{}}}
		if mode == "careful" {
			c.Oracle = func() node.Oracle { return exclusive{} }
		}
		c.New = func(name string) actor.Actor {
			if name == "s" {
				return &lessor{}
			}
			return map[string]actor.Actor{
				"lease": &tenant{retry: 100 * time.Millisecond}, "paused": &tenant{},
				"careful": &tenant{retry: 100 * time.Millisecond, careful: true}, "alarm": &alarm{},
				"restart": &wrongRestart{}, "misnamed": &misnamed{}, "value": &byValue{},
				"shared": shared, "shared-map": &voter{voted: shared.voted},
			}[mode]
		}
		return actor.System(c), nil
	}}
}

func expectRun(t *testing.T, mode string, code int, want string, args ...string) {
	t.Helper()
	var out strings.Builder
	got := host.Run(t.Context(), mistaken(mode), args, strings.NewReader(""), &out, &out)
	if got != code || !strings.Contains(out.String(), want) {
		t.Errorf("%s %q: want exit code %d and %q, got %d and:\n%s", mode, args, code, want, got, &out)
	}
}

func TestActorMistakes(t *testing.T) {
	for _, c := range []struct {
		mode, never string
		code        int
		want        string
	}{
		{"restart", "a.Bad", 2, "its signature must be Restart(*actor.Context)"},
		{"value", "a.N > 0", 2, "byValue has value receivers"},
		{"shared", "a.Votes > 1", 2, "returns the same *host_test.voter twice"},
		{"shared-map", "a.Votes > 1", 2, "must not share maps"},
		{"misnamed", "s.Until > 0", 0, "did you mean Restart?"},
		{"misnamed", "s.Until > 0", 0, `timer "t" is set twice`},
	} {
		expectRun(t, c.mode, c.code, c.want, "fuzz", "--never", c.never, "--runs", "20", "--jobs", "1")
		expectRun(t, c.mode, c.code, c.want,
			"explore", "--never", c.never, "--fires", "2", "--do", "crash a", "--do", "restart a")
	}
}

func TestClocksAndSkew(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	const both = "--never=a.Holds and b.Holds"
	expectRun(t, "lease", 3, "the nodes read the clock", "explore", both, "--fires=2")
	expectRun(t, "lease", 3, "add --clock", "fuzz", both, "--runs=5", "--clock=false")
	expectRun(t, "lease", 1, "holds", "fuzz", both, "--pause=0")
	expectRun(t, "paused", 0, "no violation", "fuzz", both, "--pause=0", "--runs=20")
	expectRun(t, "paused", 1, "holds", "fuzz", both, "--runs=20")
	expectRun(t, "careful", 0, "no violation", "fuzz", "--runs=50")
	expectRun(t, "careful", 1, "stale lease", "fuzz", "--clock-skew=300ms")
	// A timer is never early, whatever the skew, and a stopped clock causes no false alarm.
	expectRun(t, "alarm", 0, "no violation", "fuzz", "--never=any.Early", "--runs=20", "--clock-skew=5s")
	expectRun(t, "alarm", 3, "the nodes read the clock", "explore", "--never=any.Early")

	dir := t.TempDir()
	expectRun(t, "lease", 1, "holds", "fuzz", both, "--save", dir)
	traces, _ := filepath.Glob(filepath.Join(dir, "*.trace"))
	short := filepath.Join(dir, "short")
	expectRun(t, "lease", 0, "9 events", "minimize", traces[0], "-o", short)
	expectRun(t, "lease", 1, "as recorded", "replay", short)
	if text, _ := os.ReadFile(short); !strings.Contains(string(text), `"at_ns":`) {
		t.Errorf("the trace has no times:\n%s", text)
	}
}

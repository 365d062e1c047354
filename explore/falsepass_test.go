package explore_test

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"molly/explore"
	"molly/explore/fuzz"
	"molly/explore/reduce"
	"molly/node"
	"molly/node/actor"
	"molly/node/predicate"
	"molly/node/script"
	"molly/node/session"
)

type (
	Note   struct{ N uint64 }
	Secret struct{ hidden int }
	Ring   struct{ Next *Ring }
	Disk   struct {
		Term  int `molly:"stable" json:",omitempty"`
		Cache int
	}
)

// slip is an actor that makes a given mistake when the timer of node a fires.
type slip struct {
	Got    uint64
	F      float64
	Ring   *Ring
	Status string `json:"status"`
	Disk
	Typo      int `molly:"stabel"`
	voted     int `molly:"stable"`
	Restarted bool

	mistake func(*slip, *actor.Context)
}

func (s *slip) Start(c *actor.Context) {
	if c.Name() == "a" {
		c.Set("t")
	}
}
func (s *slip) Restart(*actor.Context)           { s.Restarted = true }
func (s *slip) Timer(c *actor.Context, _ string) { s.mistake(s, c) }
func (s *slip) Message(_ *actor.Context, _ string, m any) {
	if note, ok := m.(Note); ok {
		s.Got = note.N
	}
}

func slipSystem(t *testing.T, mistake func(*slip, *actor.Context), never ...string) *node.System {
	s := actor.System(actor.Config{
		Nodes: []string{"a", "b"}, Messages: []any{Note{}, Secret{}},
		New: func(string) actor.Actor { return &slip{mistake: mistake} },
	})
	if err := predicate.NeverAll(s, never); err != nil {
		t.Fatal(err)
	}
	return s
}

// verdicts returns the outcomes of explore and fuzz as text. Node a may crash and restart.
func verdicts(ctx context.Context, s *node.System) (list [2]string) {
	faults := []node.Action{{Kind: node.Crash}, {Kind: node.Restart}}
	switch r, err := explore.Explore(ctx, &explore.Space{System: s, Externals: faults}, explore.Options{}); {
	case err != nil:
		list[0] = err.Error()
	case r.Certified():
		list[0] = fmt.Sprint("PASS ", r.Coverage.Warnings)
	case len(r.Violations) > 0:
		list[0] = "violated: " + r.Violations[0].Violation.Text
	default:
		list[0] = fmt.Sprint(r.Coverage.Gaps())
	}
	switch r, err := (&fuzz.Campaign{System: s, Plan: fuzz.Default(), Runs: 100}).Run(ctx); {
	case err != nil:
		list[1] = err.Error()
	case r.Passed():
		list[1] = fmt.Sprint("PASS ", r.Coverage.Warnings)
	case len(r.Violations) > 0:
		list[1] = "violated: " + r.Violations[0].Text
	default:
		list[1] = fmt.Sprint(r.Inconclusive())
	}
	return list
}

func expectVerdicts(t *testing.T, got [2]string, want string) {
	t.Helper()
	for i, name := range []string{"explore", "fuzz"} {
		if !strings.Contains(got[i], want) {
			t.Errorf("%s: got %s\nwant %s", name, got[i], want)
		}
	}
}

func TestConditionMistakes(t *testing.T) {
	step := func(s *slip, c *actor.Context) {
		s.Status, s.Term, s.Cache = "recovering", 7, 7
		c.Send("b", Note{math.MaxUint64})
	}
	for never, want := range map[string]string{
		`b.Got == 1`:                           "PASS",
		`a.Ring != b.Ring`:                     "is never evaluated",
		`a.Ring > 3`:                           "is never evaluated",
		`a.Ring != null`:                       "PASS",
		`not b.Got >= 0`:                       "b is new, so comparisons",
		`b.got > 0`:                            `did you mean "Got"?`,
		`b.Got == 1 and a.Trem > 0`:            `did you mean "Term"?`,
		`a.Got != b.Gto`:                       `did you mean "Got"?`,
		`b.Got == "1"`:                         "compares a number with a string",
		`b.Got`:                                "not a boolean",
		`b.Restarted > false`:                  "only numbers and strings are ordered",
		`some post(_)`:                         `unknown relation "post"`,
		`b.Got == 18446744073709551614`:        "PASS",
		`b.Got == 18446744073709551615`:        "violated",
		`a.Got != "b".Got`:                     "violated",
		`any.Got > all.Got`:                    "violated",
		`any.Term == any.Term`:                 "PASS",
		`a.status == "recovering"`:             "violated",
		`a.status == "down" and a.Got > 0`:     "ambiguous",
		`a.@status == "down" and a.Cache == 7`: "PASS",
		`a.@status == "down" and a.Term == 7`:  "violated",
		`a.@status == "down" and a.Term == 0`:  "PASS",
		`a.Restarted and a.Term == 7`:          "violated",
		`a.Restarted and a.Cache == 7`:         "PASS",
	} {
		t.Run(never, func(t *testing.T) {
			expectVerdicts(t, verdicts(t.Context(), slipSystem(t, step, never)), want)
		})
	}
}

func TestHandlerMistakes(t *testing.T) {
	for want, mistake := range map[string]func(*slip, *actor.Context){
		"unsupported value: +Inf":             func(s *slip, _ *actor.Context) { s.F = math.Inf(1) },
		"encountered a cycle":                 func(s *slip, _ *actor.Context) { s.Ring = &Ring{}; s.Ring.Next = s.Ring },
		"slip.Typo has the tag":               func(s *slip, _ *actor.Context) { s.Typo++ },
		"slip.voted is stable but":            func(s *slip, _ *actor.Context) { s.voted++ },
		"Secret.hidden is unexported":         func(_ *slip, c *actor.Context) { c.Send("b", Secret{hidden: 1}) },
		"no read operation":                   func(_ *slip, c *actor.Context) { c.Invoke(1, "read", "x", nil) },
		`unknown function "get"`:              func(_ *slip, c *actor.Context) { c.Invoke(1, "get", "x", nil) },
		"(a: timer t) changed the state of a": func(s *slip, _ *actor.Context) { s.F = rand.Float64() },
		"(a: timer t) changed the messages sent": func(_ *slip, c *actor.Context) {
			c.Send("b", Note{rand.Uint64()})
		},
	} {
		t.Run(want, func(t *testing.T) {
			expectVerdicts(t, verdicts(t.Context(), slipSystem(t, mistake, "a.Got > 0")), want)
		})
	}
}

func TestBlockedHandler(t *testing.T) {
	s := slipSystem(t, func(*slip, *actor.Context) { <-t.Context().Done() })
	s.StepLimit = 500 * time.Millisecond
	got := verdicts(t.Context(), s)
	expectVerdicts(t, got, "(a: timer t) did not return")
	expectVerdicts(t, got, "(*slip).Timer")
}

func parse(t *testing.T, s *node.System, text string) *predicate.Predicate {
	p, err := predicate.Parse(text, s.Nodes)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestSometimes(t *testing.T) {
	for condition, want := range map[string]string{"b.Got == 1": "PASS", "b.Got == 2": "no execution reached"} {
		s := slipSystem(t, func(_ *slip, c *actor.Context) { c.Send("b", Note{1}) })
		predicate.Sometimes(s, parse(t, s, condition))
		expectVerdicts(t, verdicts(t.Context(), s), want)
	}
}

// minimized fuzzes a system and returns the minimized failure, or "".
func minimized(t *testing.T, s *node.System, plan fuzz.Plan) string {
	r, err := (&fuzz.Campaign{System: s, Plan: plan, Runs: 200, Until: 1}).Run(t.Context())
	if err != nil || !r.Deterministic() {
		t.Fatalf("%+v, %v", r, err)
	}
	if r.Passed() {
		return ""
	}
	short, err := reduce.Reduce(t.Context(), s, r.Violations[0].Trace, reduce.Options{Runs: 50})
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(short.Trace.Records)
}

// Minimization keeps the fault: it must not make the schedule unfair instead.
func TestEventually(t *testing.T) {
	for retry, want := range map[bool]string{
		false: "[a: start a: timer t drop Note from a to b stabilize: heal all faults and run a fair schedule]",
		true:  "",
	} {
		s := slipSystem(t, func(_ *slip, c *actor.Context) {
			c.Send("b", Note{1})
			if retry {
				c.Set("t")
			}
		})
		predicate.Eventually(s, parse(t, s, "b.Got == 1"))
		if got := minimized(t, s, fuzz.Plan{Events: 10, Timer: 1, Drop: 1, Cut: 1}); got != want {
			t.Errorf("retry %v: got %s, want %s", retry, got, want)
		}
	}
}

func TestSeededRandomnessSurvivesMinimization(t *testing.T) {
	draw := func(_ *slip, c *actor.Context) { c.Send("b", Note{c.Rand().Uint64N(20)}) }
	got := minimized(t, slipSystem(t, draw, "b.Got == 13"), fuzz.Default())
	if want := "[a: start b: start a: timer t b: Note from a]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// order rejects executions in which one node receives a message before the other does.
type order struct{ first, seen int }

func (o *order) Check(_ *node.World, e *node.Event) *node.Violation {
	if e.Kind == node.Deliver {
		o.seen++
		if o.seen == 2 && e.Node != o.first {
			return &node.Violation{}
		}
	}
	return nil
}

func TestUntilViolationSeesOrder(t *testing.T) {
	for first := range 2 {
		s := slipSystem(t, func(_ *slip, c *actor.Context) { c.Send("a", Note{}); c.Send("b", Note{}) })
		s.AddOracle(func() node.Oracle { return &order{first: first} })
		x, err := session.New(s)
		if err != nil {
			t.Fatal(err)
		}
		runner := script.Runner{Session: x, Out: new(strings.Builder)}
		if err := runner.Do(t.Context(), "until violation"); err != nil {
			t.Error(err)
		}
	}
}

// A restart in the fair suffix must have the same ID, and so the same random numbers, in a replay.
func TestSuffixReplays(t *testing.T) {
	s := slipSystem(t, func(*slip, *actor.Context) {})
	predicate.Eventually(s, parse(t, s, "a.Restarted"))
	actions := append(s.Setup, node.Action{Kind: node.Crash}, node.Action{Kind: node.Restart},
		node.Action{Kind: node.Crash}, node.Action{Kind: node.Stabilize})
	var restarts [2]node.ID
	for pass := range restarts {
		w := node.NewWorld(s)
		for i, a := range actions {
			e, err := w.Do(a)
			if err != nil {
				t.Fatal(err)
			}
			actions[i] = e.Action
			if e.Kind == node.Stabilize {
				restarts[pass] = e.Suffix[0].ID
			}
		}
	}
	if restarts[0] != restarts[1] {
		t.Errorf("the IDs differ: %v", restarts)
	}
}

package search

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
)

// The ways in which an intercepted node treats a request. Any other text is the body of its reply.
const (
	serves  = ""
	ignores = "ignores"
	refuses = `"type":"error","code":11`
)

// An interceptor decides how correct nodes treat the requests of clients.
type interceptor struct {
	*goroutines
	treat    func(in *interceptor, node int, f string) string
	runnable bool

	faulty    bool                  // some node has been paused
	restarted map[int]time.Duration // by node
	requests  map[string]int        // by node and function
}

func (in interceptor) open(ctx context.Context, c live.Config) (live.Backend, error) {
	in.goroutines = must(openGoroutines(ctx, c)).(*goroutines)
	in.restarted, in.requests = map[int]time.Duration{}, map[string]int{}
	return &in, nil
}

func (in *interceptor) Runnable(int) bool { return in.runnable }

func (in *interceptor) Start(node int) error {
	if in.stop[node] != nil {
		in.restarted[node] = in.Now()
	}
	return in.goroutines.Start(node)
}

func (in *interceptor) Pause(node int, paused bool) error {
	in.faulty = true
	return in.goroutines.Pause(node, paused)
}

func (in *interceptor) Send(node int, line []byte) error {
	e := must(live.ParseEnvelope(line))
	head := live.ParseHead(e.Body)
	if e.Src[0] != 'c' || head.Type == "init" {
		return in.goroutines.Send(node, line)
	}
	in.requests[fmt.Sprint(node, head.Type)]++
	switch reply := in.treat(in, node, head.Type); reply {
	case serves:
		return in.goroutines.Send(node, line)
	case ignores:
	default:
		body := fmt.Appendf(nil, `{%s,"in_reply_to":%s}`, reply, head.ID)
		in.outputs <- live.Output{Node: node, Data: live.Envelope{Src: e.Dest, Dest: e.Src, Body: body}.Line()}
	}
	return nil
}

func when(condition bool, treatment string) string {
	if condition {
		return treatment
	}
	return serves
}

func diesOfAFault(treatment string) interceptor {
	return interceptor{treat: func(in *interceptor, _ int, _ string) string { return when(in.faulty, treatment) }}
}

// Real and virtual time must give the same verdicts, except if load may be the reason.
func TestProgress(t *testing.T) {
	const undecided = "inconclusive"
	type treatment = func(in *interceptor, node int, f string) string
	for name, test := range map[string]struct {
		treat treatment
		want  string
	}{
		"all nodes refuse after a fault": {diesOfAFault(refuses).treat, live.NoProgress},
		"all nodes are silent":           {diesOfAFault(ignores).treat, live.NoProgress},
		"no update succeeds": {func(in *interceptor, _ int, f string) string {
			return when(in.faulty && f != "read", refuses)
		}, live.NoProgress},
		"one node refuses": {func(in *interceptor, node int, _ string) string {
			return when(in.faulty && node == 1, refuses)
		}, live.NoProgress},
		"one node answers only reads": {func(in *interceptor, node int, f string) string {
			return when(in.faulty && node == 1 && f == "cas", ignores)
		}, live.NoProgress},
		"all nodes refuse, also without faults": {func(in *interceptor, _ int, _ string) string {
			return when(in.Now() > time.Second, refuses)
		}, undecided},
		"silent standby": {func(_ *interceptor, node int, _ string) string { return when(node > 0, ignores) }, undecided},
		"silent read replica": {func(_ *interceptor, node int, f string) string {
			return when(node > 0 && f != "read", ignores)
		}, undecided},
		"followers": {func(_ *interceptor, node int, _ string) string { return when(node > 0, refuses) }, "pass"},
	} {
		for _, simulate := range []bool{false, true} {
			bubble(t, fmt.Sprint(name, "/simulate=", simulate), func(t *testing.T) {
				e, c, o := setup("lin-kv", "correct", live.Pause)
				e.Open, c.Simulate, o.Runs = interceptor{treat: test.treat}.open, simulate, 1
				if got := outcome(t, e, c, o); got != test.want {
					t.Errorf("got %s, want %s", got, test.want)
				}
			})
		}
	}
}

func TestOverloadIsNoDeadCluster(t *testing.T) {
	busy := diesOfAFault(refuses)
	busy.runnable = true
	slow := interceptor{treat: func(in *interceptor, _ int, _ string) string {
		return when(in.faulty && in.Now() < 17*time.Second, refuses)
	}}
	for name, nodes := range map[string]interceptor{"runnable": busy, "recovers after the settle time": slow} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup("lin-kv", "correct", live.Pause)
			e.Open, o.Runs = nodes.open, 1
			if got := outcome(t, e, c, o); got != "inconclusive" {
				t.Error(got)
			}
		})
	}
}

func TestDeadClusterIsMinimized(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		e, c, o := setup("lin-kv", "correct", live.Pause)
		e.Open = diesOfAFault(refuses).open
		f := must(e.Minimize(t.Context(), firstFailure(t, e, c, o)))
		if f.Minimality != OneMinimal || len(f.Inputs) != 1 || f.Inputs[0].Fault != live.Pause {
			t.Errorf("%s: %q", f.Minimality, liveview.Inputs(f.Trace))
		}
		checkViews(t, f.Trace)
		saved := must(live.Decode(must(f.Encode())))
		if m := must(e.Retest(t.Context(), saved)); m.Same == nil {
			t.Errorf("the saved outage is not reproduced: %+v", m)
		}
	})
}

func TestNodeThatStopsAnsweringUpdates(t *testing.T) {
	bubble(t, "counter", func(t *testing.T) {
		e, c, o := setup("g-counter", "log:")
		e.Open = interceptor{treat: func(in *interceptor, node int, f string) string {
			return when(node == 1 && f == "add" && in.requests["1add"] > 3, ignores)
		}}.open
		if v := firstFailure(t, e, c, o).Violation; v.Kind != live.NoProgress || len(v.Witnesses) != 2 {
			t.Errorf("%+v", v)
		}
	})
}

// The run is not the last of a campaign, which would read again in any case.
func TestRestartedNodeIsReadOnceItServes(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		_, c, o := setup("lin-kv", "correct")
		nodes := interceptor{treat: func(in *interceptor, node int, f string) string {
			at, restarted := in.restarted[node]
			if restarted && in.Now() < at+3*time.Second {
				return refuses
			}
			return when(restarted && f == "read", `"type":"error","code":20`)
		}}
		kill := live.Input{ID: 1000, Fault: live.Kill, Node: 1, Until: 2 * time.Second}
		tr := must(live.Run(t.Context(), nodes.open, c, slices.Insert(o.Plan.Inputs(c), 0, kill), nil))
		if tr.Violation == nil || tr.Violation.Kind != "nonlinearizable" {
			t.Errorf("violation %v, gap %q", tr.Violation, tr.Gap)
		}
	})
}

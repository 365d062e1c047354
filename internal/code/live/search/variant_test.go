package search

import (
	"bytes"
	"context"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
)

// elections is a deterministic backend for lin-kv in which only the leader serves. A new leader
// misses the last write for a while. The time and every earlier request affect who wins.
type elections struct {
	now      time.Duration
	outputs  []live.Output
	up       []bool
	leader   int
	elected  time.Duration
	requests uint64
	fixed    bool
	values   map[string]json.RawMessage // by key
	stale    map[string]json.RawMessage // the value before the last write, by its key
}

// Work implements live.WorkMeter. Idle nodes send heartbeats, and the start costs a second of those.
func (b *elections) Work() uint64 { return uint64(time.Second + b.now) }

func (b *elections) Start(node int) error { b.up[node] = true; return nil }

func (b *elections) Kill(node int) {
	b.up[node] = false
	random := rand.New(rand.NewPCG(b.requests, uint64(b.now)))
	for !b.up[b.leader] {
		b.leader, b.elected = random.IntN(len(b.up)), b.now
	}
}

func (b *elections) Send(node int, line []byte) error {
	request := must(live.ParseEnvelope(line))
	var body struct {
		Type       string
		ID         int `json:"msg_id"`
		Key, Value json.RawMessage
	}
	if err := json.Unmarshal(request.Body, &body); err != nil {
		return err
	}
	b.requests++
	key, reply := string(body.Key), map[string]any{"type": body.Type + "_ok", "in_reply_to": body.ID}
	old, missed := b.stale[key]
	catchingUp := b.elected > 0 && b.now < b.elected+time.Second && !b.fixed
	switch {
	case body.Type == "init":
	case node != b.leader:
		reply["type"], reply["code"] = "error", 11
	case body.Type == "write":
		b.stale = map[string]json.RawMessage{key: b.values[key]}
		b.values[key] = body.Value
	case missed && catchingUp:
		reply["value"] = old
	default:
		reply["value"] = b.values[key]
	}
	answer := live.Envelope{Src: request.Dest, Dest: request.Src, Body: must(json.Marshal(reply))}
	b.outputs = append(b.outputs, live.Output{Node: node, Kind: live.Stdout, Data: answer.Line()})
	return nil
}

func (b *elections) Next(deadline time.Duration) (out live.Output, ok bool) {
	if len(b.outputs) == 0 {
		b.now = deadline
		return out, false
	}
	out, b.outputs = b.outputs[0], b.outputs[1:]
	return out, true
}

func (b *elections) Now() time.Duration    { return b.now }
func (b *elections) Pause(int, bool) error { return nil }
func (b *elections) Stderr(int) string     { return "" }
func (b *elections) Close()                {}

func openElections(_ context.Context, c live.Config) (live.Backend, error) {
	fixed := slices.Contains(c.Command, "fixed")
	return &elections{up: make([]bool, c.Nodes), fixed: fixed, values: map[string]json.RawMessage{}}, nil
}

func electionFailure(t *testing.T, seed uint64) (*Engine, *live.Trace) {
	c := live.Defaults()
	c.Command, c.Workload, c.NoCAS = []string{"elections.wasm"}, "lin-kv", true
	c.Nodes, c.Clients, c.Seed, c.Settle = 3, 3, seed, time.Second
	plan := live.Plan{TimeLimit: 20 * time.Second, Rate: 5, Faults: []string{live.Kill}, Interval: 2 * time.Second,
		NoCAS: true}
	e := &Engine{Open: openElections, Replays: 1}
	return e, firstFailure(t, e, c, Options{Plan: plan, Runs: 100})
}

// Delta debugging alone leaves 33, 53 and 24 inputs of these failures, after over 100 runs each.
func TestMinimizeFailureThatDependsOnElections(t *testing.T) {
	for _, seed := range []uint64{105, 1400, 1500} {
		e, found := electionFailure(t, seed)
		f := must(e.Minimize(t.Context(), found))
		if f.Minimality != Minimal || f.Runs > 50 {
			t.Errorf("Minimize with seed %d: %d inputs (%s) in %d runs, want a minimal result in at most 50",
				seed, len(f.Inputs), f.Minimality, f.Runs)
		}
		text := must(f.Encode())
		if again := must(e.Minimize(t.Context(), found)); !bytes.Equal(must(again.Encode()), text) {
			t.Errorf("Minimize with seed %d: %q and then %q, want equal traces",
				seed, liveview.Inputs(f.Trace), liveview.Inputs(again.Trace))
		}
		if m := must(e.Measure(t.Context(), must(live.Decode(text)))); m.Same == nil {
			t.Errorf("Measure of %q: no violation, want the recorded one", liveview.Inputs(f.Trace))
		}
	}
}

func TestVariantsStayWithinTheirCredit(t *testing.T) {
	e, found := electionFailure(t, 105)
	found.Config.Command = []string{"elections.wasm", "fixed"}
	r, run := e.newReducer(t.Context(), Unminimized(found), found), found.Stats.Work
	const turns = 10
	for range turns {
		r.tryVariants(run)
	}
	if r.work < (turns-1)*run || r.work > (turns+1)*run {
		t.Errorf("tryVariants(%d), %d times: work %d, want the sum, give or take one run", run, turns, r.work)
	}
}

// A variant must be a valid list of inputs, because it may be saved.
func TestVariantsAreValid(t *testing.T) {
	c := live.Defaults()
	c.Cluster, c.Simulate, c.Workload = "cluster.yaml", true, "lin-kv"
	plan := live.Plan{
		TimeLimit: 10 * time.Second, Rate: 3, Faults: live.SimulatedFaults, Interval: time.Second, Overlap: true,
	}
	for c.Seed = range 30 {
		random := rand.New(rand.NewPCG(c.Seed, 0))
		tr := &live.Trace{Config: c, Inputs: plan.Inputs(c), Violation: &live.Violation{Kind: "node-exit"}}
		for _, in := range tr.Inputs {
			e := live.Event{Kind: live.Begin, At: in.At, Input: in.ID}
			if isOperation(in) {
				e.Kind, e.Text = live.Invoke, in.Op.String()
			} else if in.Aim != nil {
				e.At = min(in.AimDeadline(), in.At+time.Duration(random.Int64N(int64(time.Second))))
			}
			tr.Events = append(tr.Events, e)
		}
		for range 20 {
			variant := &live.Trace{Config: c, Inputs: drawVariant(tr, random)}
			if _, err := live.Decode(must(variant.Encode())); err != nil {
				t.Fatalf("drawVariant with seed %d: %q, want valid inputs: %v", c.Seed, liveview.Inputs(variant), err)
			}
		}
		if !reflect.DeepEqual(tr.Inputs, plan.Inputs(c)) {
			t.Fatalf("drawVariant with seed %d has changed the inputs of its trace", c.Seed)
		}
	}
}

func TestReaim(t *testing.T) {
	planned := live.Input{Fault: live.Kill, At: 10, Until: 50, Aim: &live.Aim{Class: "sync"}}
	for _, c := range []struct {
		name          string
		began, latest time.Duration
		kept          bool
		wantAt        time.Duration
		wantAimed     bool
	}{
		{"its operation is kept", 20, 18, true, 18, true},
		{"its operation is removed", 20, 18, false, 20, false},
		{"it struck background work", 20, 5, false, 10, true},
		{"it struck nothing", 30, 18, true, 30, false},
	} {
		actual := planned
		actual.At = c.began
		got := reaim(actual, planned, c.latest, c.kept, rand.New(rand.NewPCG(0, 0)))
		if aimed := got.Aim != nil; got.At != c.wantAt || aimed != c.wantAimed {
			t.Errorf("reaim if %s: at %d, aimed %v; want at %d, aimed %v", c.name, got.At, aimed, c.wantAt, c.wantAimed)
		}
	}
}

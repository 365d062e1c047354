package perf

import (
	"bytes"
	"context"
	"errors"
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"molly/node"
	"molly/node/actor"
	"molly/node/sample/bamboo"
	"molly/node/sample/pingpong"
	"molly/node/sample/randtree"
	"molly/node/trace"
)

var light = Model{Handlers: map[string]Distribution{"*": {time.Microsecond, 10 * time.Microsecond}}}

func analyze(t *testing.T, s *node.System, o Options) *Result {
	t.Helper()
	r, err := Analyze(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRandTree(t *testing.T) {
	s := randtree.System(randtree.Options{Race: true})
	for seed := range uint64(10) {
		r := analyze(t, s, Options{Seed: seed, Model: light})
		if r.Race == nil {
			t.Errorf("seed %d: %s, race %v", seed, r.Verdict, r.Race)
			continue
		}
		events := r.Slow.Trace.Records
		first, second := events[r.Race.First], events[r.Race.Second]
		if first.Type != "Join" || second.String() != "B: Accepted from A" {
			t.Errorf("seed %d: race between %v and %v", seed, first, second)
		}
		if r.Verdict == Stuck {
			continue // the race also hit a peer that knows no fitter one, which never recovers
		}
		if w := r.Slow.Path[0]; w.Activity != "B waited for timer recover" || w.Time != 10*time.Second {
			t.Errorf("seed %d: longest wait %v", seed, w)
		}
		if !slices.ContainsFunc(r.Correlations, func(c Correlation) bool {
			return c.Event == "message Accepted, sending Remove" && c.R > 0.9
		}) {
			t.Errorf("seed %d: the compound event does not correlate", seed)
		}
		d := r.Divergence
		if d.Runs > 2*DefaultContinuations*bits.Len(uint(len(events))) || r.Good.Time > time.Second ||
			!reflect.DeepEqual(events[:d.Event], r.Good.Trace.Records[:d.Event]) {
			t.Errorf("seed %d: divergence %+v, good run of %v", seed, d, r.Good.Time)
		}
		if m := r.Minimal; m.Time <= r.Bound || len(m.Delays) > 4 || len(m.Trace.Records) > len(events) {
			t.Errorf("seed %d: minimized to %+v", seed, m)
		}
	}
}

// Bamboo has periodic timers and draws random numbers, which a continuation reseeds.
func TestRepeatable(t *testing.T) {
	s := bamboo.System(bamboo.Options{StaleNeighbor: true})
	o := Options{Model: light, Effort: 10_000}
	s.Jobs = 1
	r := analyze(t, s, o)
	s.Jobs = 4
	if !reflect.DeepEqual(r, analyze(t, s, o)) {
		t.Error("the result depends on the number of jobs")
	}
	if !slices.ContainsFunc(r.Correlations, func(c Correlation) bool { return c.Event == "timer exchange" && c.Periodic }) {
		t.Error("the periodic timer is not discounted")
	}
	if c := r.Correlations[0]; c.R > 0.9 {
		t.Errorf("%s includes messages of the periodic exchange", c.Event)
	}
	for _, recorded := range []*trace.Trace{r.Slow.Trace, r.Good.Trace, r.Minimal.Trace} {
		var file bytes.Buffer
		if err := recorded.Write(&file); err != nil {
			t.Fatal(err)
		}
		read, err := trace.Read(&file)
		if err != nil {
			t.Fatal(err)
		}
		if w, err := trace.Replay(s, read); err != nil || !reflect.DeepEqual(trace.Of(w, read.Header), recorded) {
			t.Errorf("%s does not replay exactly: %v", recorded.About, err)
		}
	}
}

func TestTraining(t *testing.T) {
	logging := sends(0, 0, "b")
	logging["b Token"] = func(*actor.Context) { time.Sleep(2 * ms) }
	o := Options{Until: "b.Steps == 2", Runs: 10, Deadline: time.Minute}
	trained := analyze(t, logging.system(), o)
	if d := trained.Model.Handlers["message Token"]; d[0] < 2*ms {
		t.Errorf("a handler that sleeps for 2 ms has the distribution %v", d)
	}
	o.Model = trained.Model
	if quiet := analyze(t, sends(0, 0, "b").system(), o); !slices.Equal(quiet.Times, trained.Times) {
		t.Error("with a fixed model, real handler times changed the result")
	}
}

func TestVerdicts(t *testing.T) {
	const received = "b.Steps == 2"
	hop := sends(0, 0, "b").system()
	heavyTail := Model{Handlers: light.Handlers, Links: []Link{{Jitter: Distribution{5 * ms}, Shape: new(1.5)}}}
	for name, c := range map[string]struct {
		system  *node.System
		options Options
		want    Verdict
		reason  string
	}{
		"jitter":       {hop, Options{Until: received, Model: heavyTail}, Passed, ""},
		"paper's rule": {hop, Options{Until: received, Model: heavyTail, IQR: true}, Slow, ""},
		"deadline":     {hop, Options{Until: received, Deadline: ms}, Slow, ""},
		"loss":         {hop, Options{Until: received, Model: Model{Links: []Link{{Loss: new(0.2)}}}}, Stuck, ""},
		"unreachable":  {hop, Options{Until: "b.Steps == 3"}, Undecided, "quiescent"},
		"misspelt":     {hop, Options{Until: received + " or b.Stps == 1"}, Undecided, "Stps"},
		"vacuous":      {handlers{}.system(), Options{Until: "b.Steps == 1"}, Undecided, "as soon as"},
		"staggered":    {randtree.System(randtree.Options{}), Options{Until: `all.State != ""`}, Undecided, "as soon as"},
		"horizon":      {ring(2), Options{Horizon: time.Second}, Undecided, "horizon"},
		"event limit":  {ring(2), Options{Events: 50}, Undecided, "50 events"},
		"unused timer": {
			pingpong.System(), Options{Model: Model{Timers: map[string]Distribution{"agian": {ms}}}},
			Undecided, "never set",
		},
		"unused handler": {
			pingpong.System(), Options{Model: Model{Handlers: map[string]Distribution{"message Pnig": {ms}}}},
			Undecided, "matches no event",
		},
		"panic": {sends(0, 0, "nobody").system(), Options{Until: received}, Violated, ""},
	} {
		c.options.Train = -1
		r := analyze(t, c.system, c.options)
		if r.PerNode != (c.options.Until == "") {
			t.Errorf("%s: PerNode is %t", name, r.PerNode)
		}
		if r.Verdict != c.want || !strings.Contains(r.Reason, c.reason) {
			t.Errorf("%s: got %s %q, want %s %q", name, r.Verdict, r.Reason, c.want, c.reason)
		}
	}
}

func TestNondeterminism(t *testing.T) {
	var starts atomic.Int32
	s := handlers{"a start": func(c *actor.Context) { c.Send(c.Nodes()[starts.Add(1)%3], Token{}) }}.system()
	_, err := Analyze(t.Context(), s, Options{Until: "any.Steps == 2"})
	if !errors.As(err, new(*trace.NondeterminismError)) {
		t.Errorf("got %v", err)
	}
}

func TestCancellationInEveryPhase(t *testing.T) {
	for phase, want := range map[string]Verdict{
		"training": Undecided, "search": Undecided,
		"recording": Slow, "divergence": Slow, "race": Slow, "minimization": Slow,
	} {
		ctx, cancel := context.WithCancel(t.Context())
		o := Options{Progress: func(current string, _ int) {
			if current == phase {
				cancel()
			}
		}}
		if phase != "training" {
			o.Model = light
		}
		s := randtree.System(randtree.Options{Race: true})
		s.Jobs, s.StepLimit = 1, -1
		if r, err := Analyze(ctx, s, o); !errors.Is(err, context.Canceled) || r.Verdict != want {
			t.Errorf("%s: %s, %v", phase, r.Verdict, err)
		}
		cancel()
	}
}

// Pairing by seed cancels the jitter, so 20 hops that are 1 ms longer give exactly 20 ms.
func TestComparison(t *testing.T) {
	s := pingpong.System()
	o := Options{Model: light, Baseline: analyze(t, s, Options{Seed: 7, Runs: 30, Model: light}).Baseline()}
	if r := analyze(t, s, o); !r.Passed() || r.Comparison[0].High != 0 {
		t.Errorf("unchanged: %s, %v", r.Verdict, r.Comparison)
	}
	o.Model.Links = []Link{{Latency: Distribution{2 * ms}}}
	r := analyze(t, s, o)
	if c := r.Comparison[0]; r.Verdict != Regressed || c.Low.Round(ms/100) != 20*ms || c.High.Round(ms/100) != 20*ms {
		t.Errorf("slower: %s, %v", r.Verdict, c)
	}
	o.Tolerance = 1
	if !analyze(t, s, o).Passed() {
		t.Error("the tolerance is ignored")
	}
}

func TestDistantEventsDoNotRace(t *testing.T) {
	for after, want := range map[time.Duration]int{20 * ms: 1, 20 * time.Second: 0} {
		h := sends(0, 0, "b")
		h["b start"] = func(c *actor.Context) { c.SetAfter("t", after) }
		a := prepare(t, h.system(), Options{Until: "b.Steps == 3", Model: light})
		d := diagnosis{analysis: a, slow: a.recorded(plan{seed: 1}), cutoff: time.Minute}
		if got := d.overtakers(3); len(got) != want {
			t.Errorf("timer of %v: overtakers %v, want %d", after, got, want)
		}
	}
}

func TestLongStartDelaysHideNothing(t *testing.T) {
	s := handlers{"a start": func(c *actor.Context) {
		if c.Rand().IntN(10) == 0 {
			c.SetAfter("t", 2*time.Second)
		} else {
			c.SetAfter("t", ms)
		}
	}}.system()
	s.Stagger = []time.Duration{time.Minute}
	if r := analyze(t, s, Options{Until: "a.Steps == 2", Model: light}); r.Verdict != Slow || r.Good == nil {
		t.Errorf("%s with a bound of %v", r.Verdict, r.Bound)
	}
}

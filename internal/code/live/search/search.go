// Package search looks for failing runs of live programs, and minimizes them.
package search

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/workload"
)

// Engine runs one system under test.
type Engine struct {
	Open live.Opener
	Jobs int // concurrent replays
	// Parallel is the number of concurrent runs of Random, which needs a deterministic backend and
	// an Observe without taps. It does not change the result.
	Parallel int
	Replays  int  // for each mode, to measure a reproduction rate
	Peek     bool // run PEEK before each ordered candidate
	// Modes restricts the replay modes. By default all that apply are tried.
	Modes    []live.Mode
	Progress func(string) // may be nil
	Stale    string       // why the programs are out of date, which makes a pass inconclusive
	// Reduced, if set, gets what Minimize would return after an error, each time that improves.
	Reduced func(*Failure)
	// Observe, if set, may tap each run of a search. The function that it returns gets the trace, or
	// nil after an error, before anything is replayed.
	Observe func(*live.Config) func(*live.Trace)
	// FreeIdleMemory, if set, releases the memory that a live.MemoryUser keeps between runs.
	FreeIdleMemory func()

	running sync.RWMutex // each run holds it for reading, except one that must run alone
}

// Options bound a search.
type Options struct {
	Plan      live.Plan
	Runs      int
	KeepGoing bool // after a failure or an inconclusive run
	Crash     bool // Lineage may crash one node
	// FaultsRequested reports that the user has chosen Plan.Faults, and AllFaults that the choice was "all".
	FaultsRequested, AllFaults bool `json:",omitempty"`
	// RunsForFaults is the result of Plan.RunsForFaults if a pass needs every kind of fault. It is 0
	// for default faults, within a shard, and in the shards of earlier releases.
	RunsForFaults int `json:",omitempty"`
	// Maelstrom makes it a warning if no injected fault had an effect, because Maelstrom passes such a test.
	Maelstrom bool `json:",omitempty"`
	// Packets reports that network faults apply to the packets of simulated servers, not to messages.
	Packets bool `json:"-"`
	// Partial marks a shard that does not have the last run of its campaign.
	Partial bool `json:"-"`
}

// Result is the outcome of a search. It is valid, but partial, after an error.
type Result struct {
	Runs     int
	Stats    live.Stats
	Failures []*live.Trace
	Gap      string // why the absence of failures is not a pass
	RunGap   string // Gap, if a single run of a random search caused it
	Notes    []string
	// Inconclusive has the runs that neither failed nor passed. The first one sets Gap.
	Inconclusive []InconclusiveRun
	// Exhausted reports that Lineage ran out of hypotheses, which is not a proof.
	Exhausted bool

	slowest *live.Trace // the passing run that has repeated its final reads the longest, or nil
	serving *int        // the result of countServing, once a run has needed it
}

// InconclusiveRun is a run that neither failed nor passed.
type InconclusiveRun struct {
	Seed   uint64
	Reason string // the first line of the trace's Gap
}

// Add counts a run.
func (r *Result) Add(t *live.Trace) {
	r.Runs++
	r.Stats.Add(t.Stats)
	switch {
	case t.Violation != nil:
		r.Failures = append(r.Failures, t)
	case t.Gap != "":
		reason, _, _ := strings.Cut(t.Gap, "\n")
		r.Inconclusive = append(r.Inconclusive, InconclusiveRun{t.Config.Seed, reason})
		r.Gap = cmp.Or(r.Gap, fmt.Sprintf("%s\nFound with seed %d.", t.Gap, t.Config.Seed))
	case unexercised(t.Stats) != "":
		reason, _, _ := strings.Cut(unexercised(t.Stats), "\n")
		r.Stats.Unexercised = append(r.Stats.Unexercised, fmt.Sprintf("seed %d: %s", t.Config.Seed, reason))
	}
}

func (e *Engine) say(format string, args ...any) {
	if e.Progress != nil {
		e.Progress(fmt.Sprintf(format, args...))
	}
}

// Random runs random inputs with consecutive seeds.
func (e *Engine) Random(ctx context.Context, c live.Config, o Options) (*Result, error) {
	r := &Result{}
	err := e.random(ctx, c, o, r)
	r.RunGap = r.Gap
	r.finish(o)
	return r, err
}

// finish qualifies the result of a random search after its last run.
func (r *Result) finish(o Options) {
	r.checkCoverage()
	r.checkFaults(o)
	if len(r.Inconclusive) > 0 && r.Runs < o.Runs && !o.KeepGoing {
		r.Notes = append(r.Notes, fmt.Sprintf("note: the campaign stopped after %d of %d runs; "+
			"--keep-going continues after an inconclusive run", r.Runs, o.Runs))
	}
}

// ResultOf returns the result of a search that consists of one run.
func ResultOf(t *live.Trace) *Result {
	r := &Result{}
	r.Add(t)
	r.checkCoverage()
	return r
}

// Merge appends the result of Random for the following seeds, and reports whether a single search
// with the options would have ended.
func (r *Result) Merge(next *Result, o Options) (ended bool) {
	r.Runs += next.Runs
	r.Stats.Add(next.Stats)
	r.Failures = append(r.Failures, next.Failures...)
	r.Inconclusive = append(r.Inconclusive, next.Inconclusive...)
	r.Gap = cmp.Or(r.Gap, next.RunGap)
	// Such a shard had stale programs, or its release ended every search at an inconclusive run.
	abandoned := next.RunGap != "" && len(next.Inconclusive) == 0
	ended = r.Runs == o.Runs || r.decided(o) || abandoned
	if ended {
		r.finish(o)
	}
	return ended
}

func (e *Engine) random(ctx context.Context, c live.Config, o Options, r *Result) error {
	if c.Simulate && c.Nodes > 1 && len(o.Plan.Faults) > 0 {
		c.Serving = e.countServing(ctx, c)
	}
	firstSeed := c.Seed - uint64(r.Runs)
	config := func(run int) live.Config {
		c := c
		c.Seed, c.Linger = firstSeed+uint64(run), run == o.Runs-1 && !o.Partial
		return c
	}
	var wait sync.WaitGroup
	defer wait.Wait()
	ahead, cancel := context.WithCancel(ctx)
	defer cancel()
	var started []func() (*live.Trace, error) // of the next runs, in order
	for r.Runs < o.Runs && !r.decided(o) {
		for e.Parallel > 1 && len(started) < e.Parallel && r.Runs+len(started) < o.Runs {
			c := config(r.Runs + len(started))
			run := sync.OnceValues(func() (*live.Trace, error) {
				return e.execute(ahead, c, o.Plan.Inputs(c), nil)
			})
			wait.Go(func() { _, _ = run() })
			started = append(started, run)
		}
		c := config(r.Runs)
		inputs := o.Plan.Inputs(c)
		run := e.runner(ctx, inputs)
		if len(started) > 0 {
			result := started[0]
			run, started = func(live.Config) (*live.Trace, error) { return result() }, started[1:]
		}
		if _, err := e.try(ctx, c, o, inputs, run, r); err != nil {
			return err
		}
	}
	return nil
}

// countServing returns how many nodes answer the read of one key without faults. As many must answer
// after faults. They need not be the same nodes, because followers may refuse all clients.
func (e *Engine) countServing(ctx context.Context, c live.Config) int {
	if workload.Find(c.Workload).Converges || (c.Workload == workload.Custom && c.Idle > 0) {
		return 0 // all nodes must answer anyway, or there is no client
	}
	e.say("run without faults")
	c.Seed, c.Idle = 0, time.Millisecond // the same in every shard
	// Count one round of reads, after the cluster has settled. Over several rounds, successive
	// leaders would add up.
	c.Serving, c.Linger, c.Settle = 0, true, max(c.Settle, c.Patience)
	t, err := e.execute(ctx, c, nil, nil)
	if err != nil {
		return 0 // the first run of the search reports it
	}
	return t.Stats.Serving
}

// requireServing repeats a passing run in which fewer nodes have served than do without faults, and
// waits for as many. In real time, the count takes all of Settle, so a search only makes it on demand.
func (e *Engine) requireServing(ctx context.Context, t *live.Trace, r *Result) (*live.Trace, error) {
	c := t.Config
	someRefuse := 0 < t.Stats.Serving && t.Stats.Serving < c.Nodes
	if t.Violation != nil || t.Gap != "" || t.Stats.Faults == 0 || !someRefuse || c.Simulate {
		return t, nil
	}
	if r.serving == nil {
		r.serving = new(e.countServing(ctx, c))
	}
	c.Serving = *r.serving
	if t.Stats.Serving >= c.Serving {
		return t, nil
	}
	replay, err := e.replay(ctx, c, t.Inputs, t.Script(t.Inputs))
	if slow := slowStart(err, c); slow != nil {
		return unstarted(c, t.Inputs, slow), nil
	}
	return replay, err
}

type runner func(live.Config) (*live.Trace, error)

func (e *Engine) runner(ctx context.Context, inputs []live.Input) runner {
	return func(c live.Config) (*live.Trace, error) { return e.execute(ctx, c, inputs, nil) }
}

func (r *Result) decided(o Options) bool {
	return !o.KeepGoing && (r.Gap != "" || len(r.Failures) > 0)
}

// try adds a run to the result.
func (e *Engine) try(
	ctx context.Context, c live.Config, o Options, inputs []live.Input, run runner, r *Result,
) (*live.Trace, error) {
	e.say("run %d: %d inputs", r.Runs+1, len(inputs))
	observed := func(*live.Trace) {}
	if e.Observe != nil {
		observed = e.Observe(&c)
	}
	t, err := run(c)
	if slow := slowStart(err, c); slow != nil {
		t, err = e.restart(ctx, c, inputs, slow, r.Runs > 0, o.KeepGoing)
	}
	if err == nil {
		t, err = e.requireServing(ctx, t, r)
	}
	// Overlapping faults may keep a cluster down for a whole run. The campaign still needs a success.
	if err == nil && t.Violation == nil && t.Stats.OK == 0 && c.Idle == 0 && !c.Simulate && !overlap(t.Inputs) {
		t.Gap = cmp.Or(t.Gap, strings.TrimSpace("no operation succeeded\n"+t.Stats.LastError))
	}
	if err == nil {
		t, err = e.checkWithoutRereading(ctx, t, c.Linger, r)
	}
	if err == nil && t.Stall != nil {
		t, _ = e.ConfirmStall(ctx, t) // after an error, the run is still inconclusive
	}
	observed(t)
	if err != nil {
		return nil, err
	}
	r.Add(t)
	return t, nil
}

// checkCoverage rejects a pass in which some function never worked. A cas may always mismatch before
// the final one, and a follower may refuse all clients, so those cause only warnings.
func (r *Result) checkCoverage() {
	if r.Gap != "" || len(r.Failures) > 0 {
		return
	}
	r.Gap = cmp.Or(unexercised(r.Stats), r.mostlyUnexercised(), strings.Join(r.Stats.Coverage.Gaps(), "\n"))
	if c := r.Stats.Coverage; r.Stats.Unchecked && (c == nil || !c.Checked) {
		r.Gap = cmp.Or(r.Gap, "nothing was checked: add a workload, a checker, a --never condition or an "+
			"Always assertion")
	}
	if c := r.Stats.Coverage; c != nil {
		for _, warning := range c.AllWarnings() {
			r.Notes = append(r.Notes, "warning: "+warning)
		}
	}
	if ok, invoked := r.Stats.Succeeded[history.CAS]; !ok && r.Stats.LacksCAS {
		r.Notes = append(r.Notes, "warning: cas is not supported, so only reads and writes were checked; "+
			"--no-cas omits it")
	} else if invoked && !ok {
		r.Notes = append(r.Notes, "warning: no cas succeeded except the final one")
	}
	if invoked := r.Stats.OK + r.Stats.Failed + r.Stats.Unknown; r.Stats.Skipped > invoked {
		r.Notes = append(r.Notes, fmt.Sprintf("warning: the clients could not keep up, and skipped %d of %d "+
			"operations: set a lower --rate", r.Stats.Skipped, r.Stats.Skipped+invoked))
	}
	if r.Stats.Warning != "" {
		r.Notes = append(r.Notes, "warning: "+r.Stats.Warning)
	}
	for _, node := range slices.Sorted(maps.Keys(r.Stats.Served)) {
		if !r.Stats.Served[node] {
			r.Notes = append(r.Notes, "warning: no operation succeeded at "+node)
		}
	}
}

// mostlyUnexercised describes the runs that would be inconclusive by themselves, if they are the
// majority. Faults may keep a correct system down for a whole run, but a pass must not rest on a few runs.
func (r *Result) mostlyUnexercised() string {
	const listed = 5
	runs := r.Stats.Unexercised
	if 2*len(runs) <= r.Runs {
		return ""
	}
	return fmt.Sprintf("in %d of %d runs, some type of operation never succeeded: raise --time-limit, "+
		"set a lower --rate, or choose fewer faults\n  %s",
		len(runs), r.Runs, strings.Join(runs[:min(len(runs), listed)], "\n  "))
}

// unexercised describes a function other than cas that was invoked but never succeeded, or is "".
func unexercised(s live.Stats) string {
	for _, f := range slices.Sorted(maps.Keys(s.Succeeded)) {
		if !s.Succeeded[f] && f != history.CAS {
			return strings.TrimSpace("no " + f + " operation succeeded\n" + s.LastError)
		}
	}
	return ""
}

// Signature is equal for failures with the same violation and the same sequence of inputs, up to
// times, values, the sides of partitions and the names of nodes.
func Signature(t *live.Trace) string {
	parts, renamed := []string{t.Violation.Kind, t.Violation.Property}, map[int]int{}
	if exit := t.Violation.Exit; exit != nil {
		parts = append(parts, exit.Status, exit.Message, exit.Position)
	}
	for _, in := range t.Inputs {
		part := in.Fault
		if in.Op != nil {
			part = in.Op.F
		}
		if in.Op != nil || len(in.Targets(t.Config)) == 1 {
			renamed[in.Node] = cmp.Or(renamed[in.Node], len(renamed)+1)
			part += fmt.Sprint("@", renamed[in.Node])
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, " ")
}

package fuzz

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"

	"molly/node"
	"molly/node/trace"
)

// Campaign executes numbered random runs of a system. A run depends only on the system, the plan,
// the seed and its number, so the result does not depend on parallelism.
type Campaign struct {
	System *node.System
	Plan   Plan // must bound the events
	Seed   uint64
	Runs   int // 0 means no limit
	Until  int // stop after this many distinct violations; 0 means no limit
	// MinEvents extends a campaign of short runs past Runs, until it has executed this many events
	// or 20 times as many runs.
	MinEvents int
	// Stop, when closed, prevents new runs from starting; runs in progress finish. It may be nil.
	Stop <-chan struct{}
	All  bool // keep the trace of each violation, not only the shortest of each fingerprint
	// Header supplies the trace header fields that the world and the run do not.
	Header trace.Header
	// Tell, if not nil, receives the result so far after each run.
	Tell func(Result)
	// Keep, if not nil, receives each violation whose trace is kept, in run order. Without All, a
	// violation supersedes an earlier one with the same fingerprint. An error ends the campaign.
	Keep func(Violation) error
	// Required names the faults that some run must inject for the campaign to pass, by their keys in
	// a plan file: drop, duplicate, crash, lose, cut, partition or pause.
	Required []string
}

// Random returns the random number generator of a run.
func Random(seed uint64, run int) *rand.Rand { return rand.New(rand.NewPCG(seed, uint64(run))) }

// Run executes the campaign. The result covers a prefix of the runs. It fails if the context ends,
// the plan does not fit the system, an execution cannot start, or Keep fails.
func (c *Campaign) Run(ctx context.Context) (*Result, error) { return c.runFrom(ctx, 0, nil) }

func (c *Campaign) runFrom(ctx context.Context, first int, shard *Shard) (*Result, error) {
	return node.Watch(ctx, c.System, func(ctx context.Context, s *node.System) (*Result, error) {
		watched := *c
		watched.System = s
		if c.Plan.Clock {
			watched.System = timedSetup(s)
		}
		return watched.runAll(ctx, first, shard)
	})
}

func (c *Campaign) runAll(ctx context.Context, first int, shard *Shard) (*Result, error) {
	if c.Plan.Events == 0 {
		return nil, &fieldError{"events", "must be positive: set the maximum number of events per run"}
	}
	plan, err := c.Plan.compile(c.System)
	if err != nil {
		return nil, err
	}
	own, cancel := context.WithCancel(ctx)
	l := &campaignRun{Campaign: c, plan: plan, result: newResult(), stop: cancel, outcomes: make(chan outcome)}
	l.first, l.shard = first, shard
	begin := first
	if c.Plan.Guide > 0 {
		begin, l.jobs = first-first%c.Plan.Guide, make(chan job, guideLag)
		for i := range guideLag {
			l.jobs <- job{run: begin + i}
		}
	}
	var workers sync.WaitGroup
	for range l.worlds() {
		workers.Go(func() { l.work(own) })
	}
	go func() { workers.Wait(); close(l.outcomes) }()
	waiting := map[int]outcome{}
	for o := range l.outcomes {
		waiting[o.run] = o
		for next, ok := waiting[begin]; ok && !l.ended; next, ok = waiting[begin] {
			delete(waiting, begin)
			l.learn(next)
			if begin >= first {
				l.merge(next)
			}
			begin++
		}
	}
	cancel()
	// An interrupt must not lose the only violation because its run overtook an unfinished one.
	for _, run := range slices.Sorted(maps.Keys(waiting)) {
		if v := waiting[run].violation; v != nil && !l.ended && len(l.result.Violations) == 0 {
			v = l.result.addViolation(v, false)
			if l.Keep != nil {
				l.err = l.Keep(*v)
			}
		}
	}
	c.checkCoverage(l.result)
	switch {
	case l.ended, l.err != nil:
		return l.result, l.err
	case ctx.Err() != nil:
		l.result.Ended = Interrupted
		return l.result, context.Cause(ctx)
	default:
		l.result.Ended = Stopped
	}
	return l.result, nil
}

// checkCoverage adds the checks that apply to the campaign as a whole.
func (c *Campaign) checkCoverage(r *Result) {
	steps := r.Did[node.Deliver] + r.Did[node.Fire] + r.Did[node.Command] + r.Did[node.Stabilize]
	r.Coverage.Require("steps", steps > 0, func() string {
		return "no run delivered a message, fired a timer or sent a command: give timers or commands a weight in the plan"
	})
	for name := range c.Plan.Timers {
		r.Coverage.RequireTimer(name)
	}
}

// campaignRun is the state of a running campaign.
type campaignRun struct {
	*Campaign
	plan     *compiled
	first    int          // the number of the first run
	shard    *Shard       // records the runs, or is nil
	next     atomic.Int64 // the next run to start
	jobs     chan job     // replaces next in a guided campaign
	corpus   corpus
	outcomes chan outcome
	stop     func() // cancels the runs in progress

	mu     sync.Mutex // guards result.Violations during the runs
	result *Result    // of the runs merged so far
	ended  bool       // no more runs are merged
	err    error
}

// worlds returns the number of concurrent executions.
func (l *campaignRun) worlds() int {
	n := l.System.Parallelism()
	if l.Runs > 0 {
		n = min(n, l.Runs)
	}
	return n
}

// work executes runs until the campaign ends.
func (l *campaignRun) work(ctx context.Context) {
	for {
		j := job{run: l.first + int(l.next.Add(1)-1)}
		if l.jobs != nil {
			select {
			case j = <-l.jobs:
			case <-l.Stop:
			case <-ctx.Done():
			}
		}
		if (l.Runs > 0 && j.run-l.first >= l.maxRuns()) || l.stopped() || ctx.Err() != nil {
			return
		}
		o := l.run(ctx, j)
		if o.ended || ctx.Err() != nil { // cancellation also stops node processes
			return
		}
		l.outcomes <- o
	}
}

// stopped reports whether Stop is closed.
func (l *campaignRun) stopped() bool {
	select {
	case <-l.Stop:
		return true
	default:
		return false
	}
}

// merge adds the outcome of the next run to the result.
func (l *campaignRun) merge(o outcome) {
	if o.err != nil {
		l.end(o.err)
		return
	}
	l.mu.Lock()
	kept := l.result.add(o, l.All)
	l.mu.Unlock()
	if l.shard != nil {
		if err := l.shard.add(o, kept != nil); err != nil {
			l.end(err)
			return
		}
	}
	if kept != nil && l.Keep != nil {
		if err := l.Keep(*kept); err != nil {
			l.end(err)
			return
		}
	}
	if l.Tell != nil {
		l.Tell(*l.result)
	}
	l.result.Ended = l.ending(l.result)
	if l.result.Ended != "" {
		l.end(nil)
	}
}

// ending returns why the campaign ends after the runs of r, or "" if it continues.
func (c *Campaign) ending(r *Result) Ending {
	switch {
	case c.Until > 0 && len(r.Violations) >= c.Until:
		return Enough
	case c.Runs > 0 && r.Runs >= c.Runs && (r.Events >= c.MinEvents || r.Runs == c.maxRuns()):
		return AllRuns
	}
	return ""
}

func (c *Campaign) maxRuns() int {
	if c.MinEvents > 0 {
		return 20 * c.Runs
	}
	return c.Runs
}

// DefaultMinEvents returns the Campaign.MinEvents for a plan if the user sets no bound. A plan
// that ends idle runs spends the events that it saves on more runs.
func DefaultMinEvents(s *node.System, p Plan) int {
	switch {
	case p.Idle == 0:
		return 0
	case s.Remote:
		return 100_000
	}
	return 1_000_000
}

func (l *campaignRun) end(err error) {
	l.ended, l.err = true, err
	l.stop()
}

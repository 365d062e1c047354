package reduce

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"molly/internal/base/ddmin"
	"molly/node"
	"molly/node/trace"
)

// reduction is the state of a running minimization.
type reduction struct {
	ctx       context.Context
	system    *node.System
	options   Options
	attempt   *attempt
	best      []step          // the smallest execution so far
	events    []*node.Event   // of best
	candidate []step          // scratch space for the next test
	failed    map[uint64]bool // hashes of the step lists that did not reproduce the violation
	result    Result
	stage     Stage // the current stage
	round     int   // the number of successful random searches
	begun     time.Time
	pauses    bool // the smallest execution needs pauses or clock skew

	defaultRuns bool // the caller did not set Options.Runs

	latest *atomic.Pointer[checkpoint] // outlives a reduction that hangs

	original *trace.Trace
	reported *checkpoint // the last one that Options.Reduced has received
}

// Reduce minimizes a trace that ends in a violation. If the context ends after the initial replay,
// it returns the smallest execution so far, marked Interrupted, and no error. It fails if
// trace.Replay fails or the trace has no violation. After a later error, such as a handler that
// hangs, it also returns the smallest execution so far, if it has made progress.
func Reduce(ctx context.Context, s *node.System, t *trace.Trace, o Options) (*Result, error) {
	var latest atomic.Pointer[checkpoint]
	r, err := node.Watch(ctx, s, func(ctx context.Context, s *node.System) (*Result, error) {
		return minimize(ctx, s, t, o, &latest)
	})
	if c := latest.Load(); err != nil && c != nil {
		r = c.interrupted(t)
	}
	return r, err
}

func minimize(
	ctx context.Context, s *node.System, t *trace.Trace, o Options, latest *atomic.Pointer[checkpoint],
) (*Result, error) {
	w, err := trace.Replay(s, t)
	if w != nil {
		w.Close() // its processes are needed for the attempts
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return nil, ctx.Err() // node processes may have exited
	case err != nil:
		return nil, err
	}
	v := w.Violation()
	if doubt := w.Undecided(); v == nil && doubt != nil {
		return nil, errors.New("only a confirmed violation can be minimized, but the trace is undecided: " + doubt.Summary())
	}
	if v == nil {
		return nil, errors.New("the trace has no violation to minimize")
	}
	events := w.Events()
	for i, e := range events {
		if e.Violation != nil {
			events = events[:i+1] // later events are irrelevant
			break
		}
	}
	r := &reduction{ctx: ctx, system: s, options: o.withDefaults(s.Remote, len(events[len(events)-1].Suffix)), failed: map[uint64]bool{}, best: stepsOf(events), events: events}
	r.latest, r.original, r.defaultRuns = latest, t, o.Runs == 0
	fingerprint := v.Fingerprint
	if o.Any {
		fingerprint = ""
	}
	r.attempt = r.newAttempt(fingerprint)
	defer r.attempt.world.Close()
	r.record("initial", len(t.Records), countExternal(t))
	r.result.Pace = []Pace{{0, len(t.Records)}}
	if r.options.NoDiverge {
		if err := r.learn(); err != nil {
			return nil, err
		}
	}
	r.run(v)
	if err := r.finish(t); err != nil {
		return nil, err
	}
	return &r.result, nil
}

func countExternal(t *trace.Trace) (n int) {
	for i := range t.Records {
		if t.Records[i].Do.External() {
			n++
		}
	}
	return n
}

func (r *reduction) newAttempt(fingerprint string) *attempt {
	a := &attempt{world: node.NewWorld(r.system), fingerprint: fingerprint}
	a.matcher.Levels = r.options.Levels
	return a
}

// learn replays the execution to record digests of the nodes' states.
func (r *reduction) learn() error {
	w := node.NewWorld(r.system)
	defer w.Close()
	w.Digests = true
	for i := range r.best {
		if _, err := w.Do(r.best[i].Action); err != nil {
			return fmt.Errorf("cannot replay the execution: event %d: %w", i, err)
		}
	}
	r.attempt.learn(w.Events(), len(r.system.Nodes))
	return nil
}

// longExecution is the length from which random search runs before single messages are removed.
// Executions stay this long when, say, the nodes' terms depend on each other; removing events one
// by one then costs much and achieves little.
const longExecution = 60

// run runs the stages.
func (r *reduction) run(v *node.Violation) {
	r.do(Provenance, "provenance", func() { r.provenance(v) })
	if r.options.Schedules > 1 {
		r.withoutBacktracking()
	}
	for r.removeCoarsely(); len(r.best) >= longExecution && r.enabled(Again) && r.searchNearby(r.options.Runs/10); r.removeCoarsely() {
		r.round++
	}
	for {
		r.alternate()
		r.simplifyTime()
		r.checkMinimality()
		found := r.enabled(Again) && r.searchNearby(r.runs())
		if !found {
			found = r.enabled(Smallest) && r.smallest()
		}
		if !found {
			return
		}
		r.round++
	}
}

// runs returns the budget of a random search near a 1-minimal execution.
func (r *reduction) runs() int {
	if !r.defaultRuns || len(r.best) <= fullSearchLength {
		return r.options.Runs
	}
	return max(minRuns, r.options.Runs*fullSearchLength/len(r.best))
}

// do runs a stage if it is enabled.
func (r *reduction) do(s Stages, name string, do func()) {
	if !r.enabled(s) {
		return
	}
	r.begin(name)
	do()
	if r.result.Executions > r.stage.Executions {
		r.end()
	}
}

// removeCoarsely removes external events and causal chains.
func (r *reduction) removeCoarsely() {
	r.do(Externals, "externals", r.externals)
	r.do(Internals, "chains", func() { r.narrow(r.chains()) })
}

// alternate repeats the removal stages until none makes progress.
func (r *reduction) alternate() {
	for before := (size{}); before != sizeOf(r.best); {
		before = sizeOf(r.best)
		r.do(Externals, "externals", r.externals)
		r.do(Internals, "internals", r.internals)
		r.do(Contents, "contents", r.contents)
	}
}

func (r *reduction) enabled(s Stages) bool { return r.options.Stages&s != 0 && !r.stopped() }

// stopped reports whether the reduction must end.
func (r *reduction) stopped() bool {
	return r.ctx.Err() != nil || (r.options.Executions > 0 && r.result.Executions >= r.options.Executions)
}

// begin starts a stage.
func (r *reduction) begin(name string) {
	r.stage = Stage{Name: name, Round: r.round, Executions: r.result.Executions}
	r.begun = time.Now()
	numbered(r.best)
	r.reportProgress()
}

// progress reports progress.
func (r *reduction) reportProgress() {
	if progress := r.options.Progress; progress != nil {
		progress(Progress{r.stage.Name, r.result.Executions, len(r.best), externals(r.best)})
	}
}

// end records the current stage.
func (r *reduction) end() {
	s := r.stage
	s.Events, s.Externals = len(r.best), externals(r.best)
	s.Executions = r.result.Executions - s.Executions
	s.Elapsed = time.Since(r.begun)
	r.result.Stages = append(r.result.Stages, s)
	r.reportReduced()
}

func (r *reduction) record(name string, events, externals int) {
	r.result.Stages = append(r.result.Stages, Stage{Name: name, Events: events, Externals: externals})
}

// countExecution counts an execution.
func (r *reduction) countExecution() {
	r.result.Executions++
	r.reportProgress()
}

// try executes some steps and reports whether they reproduce the violation. If so, the executed
// steps become the best execution.
func (r *reduction) try(steps []step) bool {
	name := uint64(len(steps))
	for i := range steps {
		name = node.Combine(name, steps[i].content)
	}
	if r.failed[name] || r.stopped() {
		return false
	}
	if r.options.Schedules > 1 {
		if r.backtrack(steps) {
			return true
		}
	} else {
		r.countExecution()
		r.attempt.begin()
		if done := r.attempt.follow(steps, nil); r.attempt.fails() {
			r.adopt(r.executed(done, steps))
			return true
		}
	}
	r.failed[name] = true
	return false
}

// executed returns the steps that the world actually executed, with their stage indexes.
func (r *reduction) executed(done []int, steps []step) []step {
	list := stepsOf(r.attempt.world.Events())
	for i, at := range done {
		list[i].stageIndex = steps[at].stageIndex
	}
	return list
}

// adopt makes the world's execution the best one.
func (r *reduction) adopt(list []step) {
	r.best, r.events = list, r.attempt.world.Events()
	r.result.Left, r.result.Minimal = nil, false
	if last := r.result.Pace[len(r.result.Pace)-1]; len(list) < last.Events {
		r.result.Pace = append(r.result.Pace, Pace{r.result.Executions, len(list)})
	}
	r.latest.Store(r.checkpoint())
}

// without returns the best execution minus the steps whose stage index is marked. The result is
// valid until the next call.
func (r *reduction) without(dropped []bool) []step {
	r.candidate = r.candidate[:0]
	for i := range r.best {
		if !dropped[r.best[i].stageIndex] {
			r.candidate = append(r.candidate, r.best[i])
		}
	}
	return r.candidate
}

// narrow removes as many groups of steps as it can, by delta debugging.
func (r *reduction) narrow(groups [][]int) {
	dropped := make([]bool, len(r.best))
	test := func(kept []int) bool {
		for k, group := range groups {
			_, keep := slices.BinarySearch(kept, k)
			for _, stageIndex := range group {
				dropped[stageIndex] = !keep
			}
		}
		return r.try(r.without(dropped))
	}
	if len(groups) == 0 || test(nil) {
		return
	}
	ddmin.Search{Fails: test, Stopped: r.stopped}.Narrow(len(groups))
}

// sweep removes selected steps one at a time, last first, until none can be removed.
func (r *reduction) sweep(selected func(*step) bool) {
	for changed := true; changed && !r.stopped(); {
		changed = false
		for i := len(r.best) - 1; i >= 0 && !r.stopped(); i-- {
			if i >= len(r.best) || !selected(&r.best[i]) {
				continue
			}
			r.candidate = append(append(r.candidate[:0], r.best[:i]...), r.best[i+1:]...)
			if r.try(r.candidate) {
				changed = true
			}
		}
	}
}

package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/node"
	"molly/node/trace"
)

// Options say how far an exploration goes.
type Options struct {
	// Events is how many events an execution has at most after the prefix; 0 means no bound. Only States and Fewest have
	// one: what is left out because of it is not the same for all orders of a class's steps, as source sets need.
	Events int
	// Executions ends the exploration after so many; 0 means no bound.
	Executions int
	// States stops a search with cached states after that many; 0 means DefaultStates.
	States int
	// All goes on after a violation, for others.
	All bool
	// Progress hears of each execution that has ended.
	Progress func(Count)

	fingerprint string // of the violation that is looked for, or ""
	budget      int    // how many events may be executed; 0 means no bound
	shortest    bool   // the search is that of Fewest
}

// Found is an execution in which something is violated.
type Found struct {
	Actions   []node.Action // all of them, the prefix included
	Violation *node.Violation
	Trace     *trace.Trace
}

// Method is how an exploration is done.
type Method string

// The methods.
const (
	ByStates  Method = "states"
	ByClasses Method = "classes"
)

// Result says what an exploration has found.
type Result struct {
	Count
	Method Method
	// Violations are the violations by their fingerprints, in the order in which they were found: of each the first of those
	// with the fewest events.
	Violations []Found
	// Complete says that all executions within the bounds were done.
	Complete bool
	// Cut says that some of them could go on beyond Options.Events.
	Cut bool
	// Coverage is what the executions exercised.
	Coverage *node.Coverage
	// Shortest reports that no execution with fewer events than the first violation has one.
	Shortest bool
	// Identity explains why cached states are distinguished by their history, or is "".
	Identity string
	// Uncached explains why states could not be cached, or is "".
	Uncached string

	readClock bool
}

// Certified reports whether the search was complete, evaluated its properties and found no
// violation.
func (r *Result) Certified() bool {
	return r.Complete && len(r.Violations) == 0 && len(r.Coverage.Gaps()) == 0
}

// search is one exploration.
type search struct {
	*walk
	ctx      context.Context
	options  Options
	result   *Result
	every    func(*search) // sees each state, or is nil
	liveness bool
}

// endless is how many events an execution may have after the prefix where there is no bound: a longer one will not end.
const endless = 5000

var errEndless = fmt.Errorf(
	"an execution exceeds %d events: bound the timer firings or the number of events", endless)

// errEnough ends a search that has done what it was asked for.
var errEnough = errors.New("enough")

// start makes a search, runs it and says how it ended.
func start(ctx context.Context, s *Space, o Options, run func(*search) error) (*Result, error) {
	return node.Watch(ctx, s.System, func(ctx context.Context, system *node.System) (*Result, error) {
		watched := *s
		watched.System = system
		return runSearch(ctx, &watched, o, run)
	})
}

func runSearch(ctx context.Context, s *Space, o Options, run func(*search) error) (*Result, error) {
	w, err := newWalk(s)
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	defer func() { w.world.Close() }() // a cached search replaces the world
	x := &search{walk: w, ctx: ctx, options: o, result: &Result{Coverage: w.coverage}}
	if !o.shortest {
		x.recheckBudget = recheckEvents
	}
	x.liveness = w.world.HasLiveness()
	err = x.begin()
	if err == nil {
		err = run(x)
	}
	x.collect()
	if err == nil {
		err = x.recheck(ctx)
		x.requireBounds()
	} else if errors.Is(err, errEnough) && len(x.result.Violations) > 0 {
		err = cmp.Or(trace.CheckDeterminism(ctx, x.world, 0), err) // the trace must replay
	}
	x.result.Count, x.result.readClock = x.count, x.readClock
	x.result.Complete = err == nil
	if errors.Is(err, errEnough) {
		err = nil
	} else if err != nil {
		err = cmp.Or(context.Cause(ctx), err) // cancellation also stops node processes
	}
	return x.result, err
}

// begin looks for violations in the prefix.
func (x *search) begin() error {
	for _, e := range x.world.Events() {
		if err := x.judge(e); err != nil {
			return err
		}
	}
	return nil
}

// take takes a step and looks whether something is violated.
func (x *search) take(s step) error {
	if x.options.budget > 0 && x.count.Events >= x.options.budget {
		return errEnough
	}
	if x.options.Events == 0 && len(x.path) >= endless {
		return errEndless
	}
	events, err := x.do(x.ctx, s)
	if err != nil {
		return err
	}
	for _, e := range events {
		if err := x.judge(e); err != nil {
			return err
		}
	}
	return nil
}

func (x *search) judge(e *node.Event) error {
	v := e.Violation
	if v == nil || x.options.fingerprint != "" && v.Fingerprint != x.options.fingerprint {
		return nil
	}
	f := Found{Violation: v}
	for _, done := range x.world.Events()[:e.Index+1] {
		f.Actions = append(f.Actions, done.Action)
	}
	list := x.result.Violations
	i := slices.IndexFunc(list, func(g Found) bool { return g.Violation.Fingerprint == v.Fingerprint })
	if i >= 0 && len(f.Actions) >= len(list[i].Actions) {
		return nil
	}
	switch f.Trace = x.record(e); {
	case !x.confirmInTime(&f):
		return nil
	case i < 0:
		x.result.Violations = append(list, f)
	default:
		list[i] = f
	}
	if !x.options.All {
		return errEnough
	}
	return nil
}

// confirmInTime reports whether a violation also occurs if timers move the clock. With a stopped
// clock, a lease can expire by one node's timer and still be valid by another node's clock.
func (x *search) confirmInTime(f *Found) bool {
	lasts := func(e *node.Event) bool {
		return slices.ContainsFunc(e.Timers, func(t node.Timer) bool { return t.After+t.Jitter > 0 })
	}
	w := x.world
	if w.Timed() || !w.ReadClock() && !w.HasProcesses() || w.System.Worlds == 1 ||
		!slices.ContainsFunc(w.Events(), lasts) {
		return true
	}
	timed := node.NewWorld(w.System)
	defer timed.Close()
	for _, a := range f.Actions {
		a.Timed = a.Kind == node.Start
		if _, err := timed.Do(a); err != nil || timed.Violation() != nil && !x.options.All {
			break
		}
	}
	last := timed.Events()[len(timed.Events())-1].Violation
	if last == nil || last.Fingerprint != f.Violation.Fingerprint {
		x.readClock = x.readClock || x.ctx.Err() == nil
		return x.ctx.Err() != nil // cancellation stops processes, and must not lose the violation
	}
	f.Trace = trace.Of(timed, trace.Header{})
	f.Actions, _ = f.Trace.Actions() // it names only the system's nodes
	return true
}

// record returns the trace of the current execution up to an event.
func (x *search) record(last *node.Event) *trace.Trace {
	t := trace.Of(x.world, trace.Header{})
	t.Records = t.Records[:last.Index+1]
	return t
}

// ended counts an execution that has come to its end.
func (x *search) ended() error {
	x.count.Executions++
	if x.options.Progress != nil {
		x.options.Progress(x.count)
	}
	if x.options.Executions > 0 && x.count.Executions >= x.options.Executions {
		return errEnough
	}
	return nil
}

package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

// run is the state of the event loop.
type run struct {
	Config
	ctx      context.Context
	backend  Backend
	workload *workload.Workload
	strict   *workload.Workload // the same, but it accepts no finding
	accepted *check.Acceptance
	trace    *Trace
	err      error

	timers   Timers
	started  bool
	origin   time.Duration // the backend's time when the nodes were initialized
	recorded int           // bytes of internal events

	initialized bool // some node has completed the current step of the initialization

	names     []string
	index     map[string]int
	status    []status
	stores    *Stores
	faults    []*Input // active
	ambushes  []*ambush
	recovered time.Duration  // when the latest fault ended
	delayed   time.Duration  // when the last message that a fault has delayed arrives
	failures  []failureCount // by node
	inFlight  int            // bytes
	lines     int            // read from standard output
	patterns  []*regexp.Regexp
	replay    *replayer // nil in a wall-clock run
	schedule  *schedule // nil in a wall-clock run
	intake    []intake  // by node
	written   []int64   // by node: the bytes of input since its start
	backlog   backlogClock

	stackTraces stackTraces // by node

	clients     []*client // the workload's clients, then one for each node
	clientNamed map[string]*client
	outstanding int // requests
	history     history.History
	invocations map[int]int         // by Operation.Call: the index of its event
	finalErrors map[string]string   // by node: the latest error reply to a final read
	delivered   int                 // lines, which numbers them
	received    []history.Operation // the completed operations whose results the clients know
}

type status int

const (
	down status = iota
	starting
	up
)

// NodeError reports a program that cannot be tested, for example because it breaks the protocol.
type NodeError struct {
	Text      string
	SlowStart bool   // a node has missed Config.InitTimeout
	Started   bool   // before the slow start, some node of the run had started
	Hint      string // for a program that has never started
}

func (e *NodeError) Error() string {
	if e.Hint == "" {
		return e.Text
	}
	return e.Text + "\nhint: " + e.Hint
}

// Run executes inputs and checks the history. If script is nil, inputs occur at their planned
// times. The configuration must be valid.
func Run(ctx context.Context, open Opener, c Config, inputs []Input, script Script) (*Trace, error) {
	r, err := start(ctx, open, c, inputs)
	if err != nil {
		return nil, err
	}
	defer r.backend.Close()
	if script != nil {
		r.follow(script, len(script))
	} else {
		r.followClock()
	}
	r.sleepUntil(r.Idle)
	r.drainClients()
	r.judge()
	r.noteDisruptions()
	if network, ok := r.backend.(Network); ok && network.Bypassed() && !r.stopped() {
		r.trace.Gap = "no server connected to another through a proxy, so partitions have no effect: " +
			"make the servers advertise their .Proxy ports"
	}
	if r.err != nil && ctx.Err() != nil {
		r.salvage()
	}
	if simulator, ok := r.backend.(Simulator); ok {
		simulator.Finish()
	}
	r.addStackTraces()
	r.trace.Accepted = c.CountAccepted(r.accepted.Counts)
	r.trace.Stats.addAccepted(r.trace.Accepted)
	r.trace.Stats.Unchecked = r.workload.Unchecked
	r.trace.Stats.Duration = r.now()
	r.trace.Stats.OutOfMemory = r.outOfMemory()
	if meter, ok := r.backend.(WorkMeter); ok {
		r.trace.Stats.Work = meter.Work()
	}
	if v := r.trace.Violation; v != nil {
		// Replays need not wait otherwise. A simulated program may fail by itself while Molly waits.
		r.trace.Config.Linger = v.Late || (c.Simulate && c.Linger && v.Witnesses == nil)
	}
	if r.err != nil {
		return nil, r.err
	}
	return r.trace, nil
}

// start opens a backend and initializes the nodes.
func start(ctx context.Context, open Opener, c Config, inputs []Input) (*run, error) {
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	logged := make(stackTraces, c.Nodes)
	backend, err := open(ctx, logged.collecting(c))
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	r := &run{
		Config: c, ctx: ctx, backend: backend, workload: workload.Find(c.Workload),
		trace: &Trace{Config: c, Inputs: inputs, Stats: Stats{Succeeded: map[string]bool{}}},
		names: c.Names(), index: map[string]int{}, status: make([]status, c.Nodes),
		stores: NewStores(c.Seed), clientNamed: map[string]*client{}, invocations: map[int]int{},
		failures: make([]failureCount, c.Nodes), finalErrors: map[string]string{},
		intake: make([]intake, c.Nodes), written: make([]int64, c.Nodes), stackTraces: logged,
	}
	r.trace.Config.Tap = Tap{}
	r.stores.staleByType = c.Quiet || !c.Exact() // stored deterministic runs must not change
	r.trace.Stats.Applied, r.trace.Stats.SingleNode = map[string]bool{}, c.Nodes == 1
	if customizer, ok := backend.(Customizer); ok {
		r.workload, err = customizer.Customize(r.workload)
	}
	if simulator, ok := backend.(Simulator); ok && err == nil {
		err = simulator.Boot(r.trace, r.record)
	}
	if err != nil && err != ErrStopped {
		backend.Close()
		return nil, err
	}
	r.strict = r.workload
	r.accept()
	for _, pattern := range c.LogEvents {
		r.patterns = append(r.patterns, regexp.MustCompile(pattern))
	}
	for i := range c.Clients + c.Nodes {
		cl := &client{name: clientName(i)}
		r.clients, r.clientNamed[cl.name] = append(r.clients, cl), cl
	}
	for n, name := range r.names {
		r.index[name] = n
		r.boot(n, func() {})
	}
	r.loop(r.idle)
	r.initialized = false // the program may lack a handler for topology
	for n := range r.names {
		r.configure(n)
	}
	r.loop(r.idle)
	r.started, r.initialized, r.origin = true, true, backend.Now()
	r.record(Event{Kind: Ready})
	if c.OnReady != nil {
		c.OnReady()
	}
	return r, nil
}

func (r *run) idle() bool { return r.outstanding == 0 }

func (r *run) stopped() bool { return r.err != nil || r.trace.Violation != nil || r.trace.Gap != "" }

func (r *run) now() time.Duration {
	if !r.started {
		return 0
	}
	return r.backend.Now() - r.origin
}

// loop handles timers and output until done holds or the run stops. A timer must guarantee that.
func (r *run) loop(done func() bool) {
	for !r.stopped() && !done() {
		if r.ctx.Err() != nil {
			break
		}
		if next := r.timers.Next(); next <= r.backend.Now() {
			r.timers.Fire()
		} else if out, ok := r.backend.Next(next); ok {
			r.handle(out)
		}
	}
	r.err = cmp.Or(context.Cause(r.ctx), r.err)
}

// await is loop with a deadline on the run's clock. It reports whether done holds.
func (r *run) await(deadline time.Duration, done func() bool) bool {
	if !done() {
		expired := false
		r.timers.At(r.origin+deadline, func() { expired = true })
		r.loop(func() bool { return expired || done() })
	}
	return done()
}

func (r *run) after(d time.Duration, fire func()) { r.timers.At(r.backend.Now()+d, fire) }

func (r *run) sleepUntil(t time.Duration) { r.await(t, func() bool { return false }) }

func (r *run) followClock() {
	var last time.Duration
	for i := range r.trace.Inputs {
		in := &r.trace.Inputs[i]
		begin := r.inject
		if in.Aim != nil {
			begin = r.aim
		}
		r.timers.At(r.origin+in.At, func() { begin(in) })
		if in.Fault != "" && in.Fault != Crash {
			r.timers.At(r.origin+in.Until, func() { r.endFault(in) })
		}
		last = max(last, in.At, in.Until)
	}
	// A long run would hide a gross bug until its end, and make each of its replays as long.
	const early = 1000
	if r.await(last, func() bool { return len(r.history.Operations()) > early }) {
		r.checkPrefix(early, func(h workload.History) (*check.Anomaly, error) {
			return subject{r}.Compute(r.workload.Check, h)
		})
	}
	r.sleepUntil(last)
}

func (r *run) inject(in *Input) {
	if in.Op == nil {
		r.beginFault(in)
		return
	}
	c := r.clients[in.Client]
	c.queue = append(c.queue, in)
	r.dispatch(c)
}

func (r *run) handle(out Output) {
	switch out.Kind {
	case Stdout:
		r.receive(out.Node, out.Data)
	case Stderr:
		matches := func(p *regexp.Regexp) bool { return p.Match(out.Data) }
		if i := slices.IndexFunc(r.patterns, matches); i >= 0 {
			r.record(Event{Kind: Log, Node: r.names[out.Node], Text: string(r.patterns[i].Find(out.Data))})
		}
	case Broken:
		if r.outOfMemory() { // a limit of Molly, not a mistake of the program
			r.trace.Gap = r.blame(out.Node, "%s", out.Data)
			return
		}
		r.fail(out.Node, "%s", out.Data)
	case Exited:
		if !r.started {
			r.fail(out.Node, "exited during initialization (%s)", out.Data)
			return
		}
		r.exited(out.Node, string(out.Data), "")
	case DiskAccess:
		r.beforeDisk(out.Node, string(out.Data))
	case Restarting:
		r.restarting(out.Node, string(out.Data))
	}
}

func (r *run) outOfMemory() bool {
	user, ok := r.backend.(MemoryUser)
	return ok && user.OutOfMemory()
}

// blame describes a problem of a node, followed by its log.
func (r *run) blame(node int, format string, args ...any) string {
	text := r.names[node] + " " + fmt.Sprintf(format, args...)
	if log := r.backend.Stderr(node); log != "" {
		text += "\nstandard error of " + r.names[node] + ":" + log
	}
	return text
}

// blameAndKill is blame for a problem that ends the run. The log arrives on its own pipe, so it is
// only complete once the node is dead.
func (r *run) blameAndKill(node int, format string, args ...any) string {
	if r.status[node] != down {
		r.backend.Kill(node)
		r.status[node] = down
	}
	return r.blame(node, format, args...)
}

func (r *run) fail(node int, format string, args ...any) {
	if !r.stopped() {
		r.err = &NodeError{Text: r.blameAndKill(node, format, args...)}
	}
}

func (r *run) failSlowStart(node int, hint, format string, args ...any) {
	if !r.stopped() {
		text := r.blameAndKill(node, format, args...)
		r.err = &NodeError{Text: text, SlowStart: true, Started: r.initialized, Hint: hint}
	}
}

func (r *run) write(node int, line []byte) {
	line = WithID(line, r.delivered)
	r.delivered++
	r.written[node] += int64(len(line) + len("\n"))
	tap(r.Tap.Received, line)
	if err := r.backend.Send(node, line); errors.Is(err, ErrBacklog) {
		r.trace.Gap = r.blameAndKill(node, "%v", err)
	} else if errors.As(err, new(LimitError)) {
		r.trace.Gap = err.Error()
	} else if err != nil {
		r.fail(node, "%v", err)
	}
}

func tap(observe func([]byte), line []byte) {
	if observe != nil {
		observe(line)
	}
}

// maxRecorded bounds the memory of a trace's messages and log lines.
const maxRecorded = 32 << 20

// record appends an event and returns its index, or -1 if the trace is full.
func (r *run) record(e Event) int {
	r.replay.observe(e)
	if e.Kind == Send || e.Kind == Log || e.Kind == Print || e.Kind == State {
		const overhead = 256 // this event and its delivery
		r.recorded += overhead + len(e.Body) + len(e.Text)
		if r.recorded > maxRecorded {
			r.trace.Truncated = true
			return -1
		}
	}
	if e.Ref < 0 {
		return -1
	}
	e.At = r.now()
	if r.schedule != nil {
		r.trace.scheduled = append(r.trace.scheduled, r.schedule.at(e.At))
	}
	r.trace.Events = append(r.trace.Events, e)
	return len(r.trace.Events) - 1
}

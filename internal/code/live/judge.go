package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

// judge decides a run whose inputs and faults have ended.
func (r *run) judge() {
	if r.OpenFlow() {
		r.awaitReaction()
	}
	if r.Simulate && r.recovered > 0 { // a server that is still starting would miss the final reads
		r.sleepUntil(r.recovered + 250*time.Millisecond)
	}
	if r.stopped() {
		return
	}
	if a := r.unavailable(); a != nil {
		r.report(a, false)
		return
	}
	// A delay has not ended until its messages have arrived.
	settle := r.Settle + max(0, r.delayed-r.now())
	audit := workload.Audit{
		Workload: r.workload, Subject: subject{r}, Models: r.Models(), Settle: settle,
		Quiet: r.Quiet, Patience: r.Patience, Linger: r.Linger || (r.Exact() && !r.Simulate),
		Serving: r.Serving, Unsupported: r.unsupported, Maelstrom: r.Maelstrom,
	}
	if r.Serving == 0 { // otherwise it is known how many nodes to wait for
		audit.Recovering = r.recovering()
	}
	if r.Processes() { // in a cluster, the reader is only the client
		r.watchBacklog()
		audit.Backlog = func() time.Duration { return r.backlog.total }
	}
	var v workload.Verdict
	if r.Idle > 0 { // the final reads need something to check
		subject{r}.BeginRound()
		v.Stalled = audit.Probe(func(string) bool { return true })
	}
	if v.Stalled.F == "" {
		v = audit.RunAccepting(r.accepted)
	}
	r.trace.Stats.Serving, r.trace.Stats.Rereading = v.Serving, v.Rereading
	switch stats := &r.trace.Stats; {
	case r.stopped():
	case v.Anomaly != nil:
		if r.Revision > 0 && !r.accepted.Has(check.StaleRead) { // then the kind is the diagnosis
			r.diagnose(audit, v.Anomaly)
		}
		if r.Quiet && r.workload.Eventual() && v.Anomaly.Transient {
			v.Anomaly.Text += "\nthe nodes had all of --settle to converge without reads, and were then read once"
		}
		r.report(v.Anomaly, v.Late)
	case errors.Is(v.Undecided, workload.ErrOverloaded):
		r.trace.Gap = v.Undecided.Error() + "\nhint: " + r.adviseOnLoad()
	case v.Undecided != nil:
		r.trace.Gap = v.Undecided.Error()
	case v.Silent != "" || v.Stalled.F != "":
		r.stalled(v, "")
	default:
		if answer := r.finalErrors[v.Refusing]; answer != "" {
			who := "it"
			if len(v.NotServing) > 1 {
				who = v.Refusing
			}
			v.Warning += ": " + who + " " + answer
		}
		if v.Warning != "" {
			v.Warning += fmt.Sprintf(" (seed %d)", r.Seed)
		}
		stats.Warning, stats.Stable = v.Warning, r.stableLatencies()
		r.updateEveryNode(audit, v)
	}
}

// recovering returns the nodes whose refusal of a final read may be due to a fault: those that have
// been restarted, or have served before.
func (r *run) recovering() (names []string) {
	if r.trace.Stats.Faults == 0 {
		return nil
	}
	for n, name := range r.names {
		restarts := func(in Input) bool { return in.Restarts() && slices.Contains(in.Targets(r.Config), n) }
		if r.trace.Stats.Served[name] || slices.ContainsFunc(r.trace.Inputs, restarts) {
			names = append(names, name)
		}
	}
	return names
}

// updateEveryNode ends a passing run. It looks for a node that answers reads but no updates.
func (r *run) updateEveryNode(audit workload.Audit, v workload.Verdict) {
	if r.crashed() { // an update may rightly wait for that node
		return
	}
	stats, before := &r.trace.Stats, r.trace.Stats
	update, silent := audit.Unanswered()
	// These updates would inflate the messages per operation of a large cluster, and may rightly fail.
	stats.Messages, stats.ServiceMessages, stats.LastError = before.Messages, before.ServiceMessages, before.LastError
	if silent != nil && !r.stopped() {
		v.Silent, v.NotServing = silent[0], silent
		r.stalled(v, update.F+update.OnKey())
	}
}

// diagnose adds its diagnosis to an anomaly. No later problem replaces the anomaly.
func (r *run) diagnose(audit workload.Audit, a *check.Anomaly) {
	if diagnosis := audit.Diagnose(a); diagnosis != "" {
		a.Text += "\n" + diagnosis
	}
	r.err, r.trace.Gap = nil, ""
}

// unsupported reports whether the system lacks a function, so that its failure is no sign of a stall.
func (r *run) unsupported(f string) bool {
	stats := r.trace.Stats
	return f == history.CAS && (r.NoCAS || (stats.LacksCAS && !stats.Succeeded[history.CAS]))
}

// salvage looks for a violation in the history of a run that was cut short. The command must end
// promptly, so it checks growing prefixes for a moment.
func (r *run) salvage() {
	const patience = 200 * time.Millisecond
	total, began := len(r.history.Operations()), time.Now()
	for n := 0; r.trace.Violation == nil && n < total && time.Since(began) < patience; {
		n = min(2*n+64, total)
		r.checkPrefix(n, r.workload.Check)
	}
	if r.trace.Violation != nil {
		r.err = nil
	}
}

// checkPrefix reports an anomaly among the first n operations, as they were when the next began.
func (r *run) checkPrefix(n int, checker workload.Checker) {
	all := r.history.Operations()
	ops := slices.Clone(all[:n])
	for i := range ops {
		if n < len(all) && ops[i].Return > all[n].Call {
			ops[i].Outcome = history.Unknown
		}
	}
	a, _ := checker(workload.History{Ops: ops, Models: r.Models()})
	if a != nil && r.trace.Violation == nil {
		r.report(a, false)
	}
}

// unavailable returns an anomaly if too few operations succeeded. It prefers one of the workload.
func (r *run) unavailable() *check.Anomaly {
	ops, ok := r.history.Operations(), r.trace.Stats.OK
	total := len(ops)
	if total == 0 || float64(ok)/float64(total) >= r.Availability {
		return nil
	}
	if a, _ := r.workload.Check(workload.History{Ops: ops, Models: r.Models()}); a != nil {
		return a
	}
	a := &check.Anomaly{Kind: "unavailable", Text: strings.TrimSpace(fmt.Sprintf(
		"%d of %d operations succeeded, but the required availability is %.4g%%\n%s",
		ok, total, 100*r.Availability, r.trace.Stats.LastError))}
	for _, op := range ops {
		if op.Outcome != history.OK {
			a.Ops = append(a.Ops, op)
		}
	}
	return a
}

// awaitReaction gives a controller time to install its flows. Unlike a read, a check of the flow
// tables would pass if it came too early.
func (r *run) awaitReaction() {
	const quiet, rounds = 200 * time.Millisecond, 10
	for range rounds {
		before, idle := r.lines, r.inFlight == 0
		r.sleepUntil(r.now() + quiet)
		if idle && r.lines == before {
			return
		}
	}
}

func (r *run) report(a *check.Anomaly, late bool) {
	r.trace.Violation = r.trace.violationOf(a, r.invocations)
	r.trace.Violation.Late = late
}

// violationOf converts an anomaly. invocations has the Invoke events, by Operation.Call.
func (t *Trace) violationOf(a *check.Anomaly, invocations map[int]int) *Violation {
	if a.Cause != nil { // it needs fewer operations, and is easier to reproduce
		v := t.violationOf(a.Cause, invocations)
		v.Symptom = a.Kind
		return v
	}
	v := &Violation{Kind: a.Kind, Text: a.Text, Nodes: a.Nodes, Key: a.Key, Transient: a.Transient}
	v.Lost = a.Lost
	for _, op := range a.Ops {
		event := invocations[op.Call]
		v.Witnesses = append(v.Witnesses, event)
		if id := t.Events[event].Input; id != 0 {
			v.Inputs = append(v.Inputs, id)
		}
	}
	return v
}

// subject implements workload.Subject.
type subject struct{ run *run }

func (s subject) Operations() []history.Operation { return s.run.history.Operations() }
func (s subject) Now() time.Duration              { return s.run.now() }
func (s subject) Stopped() bool                   { return s.run.stopped() }

func (s subject) Running() (names []string) {
	for n, status := range s.run.status {
		if status != down {
			names = append(names, s.run.names[n])
		}
	}
	return names
}

func (s subject) BeginRound() {
	s.run.record(Event{Kind: Final})
	s.run.resetIntake()
	s.run.stores.BeStale(s.run.workload.Converges)
}

func (s subject) SleepUntil(t time.Duration) {
	s.run.stores.BeStale(false)
	s.run.sleepUntil(t)
}

// Compute does not wait for the checker once the context has ended.
func (s subject) Compute(f workload.Checker, h workload.History) (*check.Anomaly, error) {
	r := s.run
	if r.Exact() {
		return f(h)
	}
	var anomaly *check.Anomaly
	var undecided error
	done := make(chan struct{})
	go func() { defer close(done); anomaly, undecided = f(h) }()
	for {
		select {
		case <-done:
			return anomaly, undecided
		case <-r.ctx.Done():
			r.err = context.Cause(r.ctx)
			r.accept() // the abandoned checker still counts its findings
			return nil, r.err
		case <-time.After(time.Microsecond): // f finishes first if a test has replaced the clock
			if r.stopped() {
				time.Sleep(time.Millisecond)
			}
			r.sleepUntil(r.now() + time.Millisecond)
		}
	}
}

func (s subject) Invoke(requests []workload.Request) []workload.Response {
	responses := make([]workload.Response, len(requests))
	for i, q := range requests {
		n := s.run.index[q.Node]
		s.run.invoke(s.run.admin(n), &Input{Node: n, Op: &q.Op}, func(op history.Operation, answered bool) {
			responses[i] = workload.Response{Operation: op, Answered: answered}
		})
	}
	s.run.loop(s.run.idle)
	return responses
}

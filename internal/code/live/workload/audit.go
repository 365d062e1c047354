package workload

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
)

// Subject is a system under test whose faults have ended.
type Subject interface {
	// Running returns the names of the nodes that are up.
	Running() []string
	// BeginRound announces a round of final reads.
	BeginRound()
	// Invoke runs operations concurrently, at most one at each node, and adds them to Operations.
	Invoke([]Request) []Response
	Operations() []history.Operation
	Now() time.Duration
	SleepUntil(time.Duration)
	// Compute calls a checker, which may take long. Nodes that run in real time keep communicating.
	Compute(Checker, History) (*check.Anomaly, error)
	// Stopped reports that the run has ended for another reason, which voids the Verdict.
	Stopped() bool
}

// Request is an operation for a node.
type Request struct {
	Node string
	Op   Op
}

// Response is the result of a Request.
type Response struct {
	history.Operation
	Answered bool
}

// Audit decides a run. It reads every written key at every node, checks the history, and then
// requires each kind of update to succeed once more, also on each key that may be locked. The updates
// come last because a write often repairs an earlier loss.
type Audit struct {
	Workload *Workload
	Subject
	Models []string // see History
	// Settle is the time that the nodes get to converge.
	Settle time.Duration
	// Patience is the time that they get to complete an operation, if it is longer than Settle.
	Patience time.Duration
	// Linger reads again after Settle even if the first reads pass, because a late retry or an
	// expiry can still corrupt the state.
	Linger bool
	// Quiet waits for Settle before the first read, because a read may itself repair a node. If the
	// workload converges, a wrong result is then final.
	Quiet bool
	// Serving is the number of nodes that must complete a final read. The others may refuse.
	Serving int
	// Recovering names the nodes whose refusals may end. They are read again for all of Settle before
	// they count as followers.
	Recovering []string
	// Maelstrom makes a lost commit a warning, because Maelstrom's checker accepts it.
	Maelstrom bool
	// Unsupported, if set, reports the optional functions that the system is known to lack.
	Unsupported func(f string) bool
	// Backlog, if set, returns for how long nodes have been working through unread input since the
	// audit began. That time does not count toward Settle, up to a limit.
	Backlog func() time.Duration
}

// ErrOverloaded reports that a missing value may still be in the unread input of a node.
var ErrOverloaded = errors.New("the nodes are overloaded")

// Verdict is the result of an Audit. At most one of the first four fields is set.
type Verdict struct {
	Anomaly   *check.Anomaly
	Undecided error
	Silent    string // a node without a usable answer to a final read
	Stalled   Stall  // an operation that succeeded at no node

	Late     bool // earlier final reads had passed, or had only lagged
	Warning  string
	Refusing string // the last of the nodes that Warning is about, if they refused every final read
	Serving  int    // the nodes that have completed a final read
	// NotServing names the other nodes.
	NotServing []string
	// Rereading is for how long the reads were repeated because the nodes had not converged.
	Rereading time.Duration
}

func (v Verdict) passed() bool {
	return v.Anomaly == nil && v.Undecided == nil && v.Silent == "" && v.Stalled.F == ""
}

// Run returns the verdict.
func (a Audit) Run() Verdict { return a.run(a.Operations()) }

// run audits the keys and functions of some operations.
func (a Audit) run(ops []history.Operation) Verdict {
	deadline := a.Now() + a.Settle
	if a.Workload.Final.F == "" { // a custom workload without a final read
		a.SleepUntil(deadline)
		var v Verdict
		v.Anomaly, v.Undecided = a.Compute(a.Workload.Check, History{Ops: ops})
		return v
	}
	reads := a.Workload.finalReads(ops)
	if a.Quiet {
		a.wait(deadline)
		if !a.Workload.Eventual() { // a consumer polls until it has caught up
			deadline = a.Now() + a.Settle
		}
	}
	v := a.read(reads, deadline, a.giveUp())
	rereading := v.Rereading
	if v.passed() && a.Linger && !a.Quiet {
		// Reads in between are cheap here, and end the wait if they show an impossible value.
		for step := a.Settle / 5; a.Workload.Converges && step > 0 && a.Now()+step < deadline && !a.Stopped(); {
			a.SleepUntil(a.Now() + step)
			if v = a.read(reads, deadline, 0); v.Anomaly != nil {
				return Verdict{Anomaly: v.Anomaly, Late: true}
			}
		}
		a.SleepUntil(deadline)
		v = a.read(reads, deadline, a.giveUp())
		v.Late = true
		v.Rereading = max(v.Rereading, rereading)
	}
	if v.passed() {
		v.Stalled = a.Probe(invokedIn(ops))
	}
	return v
}

// wait sleeps until a deadline, which the nodes' backlog postpones.
func (a Audit) wait(deadline time.Duration) {
	for !a.Stopped() {
		_, granted := a.backlog()
		if a.Now() >= deadline+granted {
			return
		}
		a.SleepUntil(deadline + granted)
	}
}

func (a Audit) lacks(f string) bool { return a.Unsupported != nil && a.Unsupported(f) }

func (a Audit) giveUp() time.Duration { return a.Now() + max(a.Settle, a.Patience) }

// backlog returns the time that the nodes have lost to unread input, and how much of it they get back.
func (a Audit) backlog() (lost, granted time.Duration) {
	if a.Backlog != nil {
		lost = a.Backlog()
	}
	// With a very short Settle, one stall of the machine would exceed the limit.
	return lost, min(lost, 2*max(a.Settle, time.Second))
}

// A finalRead reads one part of the state.
type finalRead struct {
	op Op
	// resume, if set, returns the read of the rest after a partial result.
	resume func(history.Operation) (rest Op, more bool)
}

func (w *Workload) finalReads(ops []history.Operation) (reads []finalRead) {
	if w.readAll != nil {
		reads = w.readAll(ops)
	}
	if len(reads) == 0 {
		return []finalRead{{op: w.Final}}
	}
	return reads
}

// A reading is the progress of a finalRead at a node.
type reading struct {
	finalRead
	results []history.Operation
	ok      bool // the latest attempt succeeded
	done    bool
}

// retry calls attempt at growing intervals until it returns true. A silent network proves nothing,
// because a node may be waiting to retransmit. One attempt begins at the deadline.
func (a Audit) retry(deadline time.Duration, attempt func() bool) {
	for pause := 50 * time.Millisecond; !a.Stopped() && !attempt(); pause = min(2*pause, 2*time.Second) {
		next := a.Now() + pause
		if a.Now() < deadline {
			next = min(next, deadline)
		}
		a.SleepUntil(next)
	}
}

// read repeats the final reads until the history passes. A transient anomaly counts from the time
// converged on, once two rounds agree on it. Missing results count from the time deadline on, which
// each new result postpones, because reading many keys takes time.
func (a Audit) read(reads []finalRead, converged, deadline time.Duration) (v Verdict) {
	nodes := a.Running()
	if len(nodes) == 0 {
		return Verdict{Stalled: Stall{F: reads[0].op.F}}
	}
	readings := make([][]reading, len(nodes))
	answered := map[string]bool{}
	for n := range nodes {
		for _, r := range reads {
			readings[n] = append(readings[n], reading{finalRead: r})
		}
	}
	previous := "" // the transient anomaly of the previous round
	largest := 0   // the largest output of a round with such an anomaly
	mostDone := 0
	first, lagged := a.Now(), false
	a.retry(deadline, func() bool {
		began := a.Now()
		silent := a.round(nodes, readings, answered)
		if a.Stopped() {
			return true
		}
		if done := countDone(readings); done > mostDone && !a.Workload.Converges {
			mostDone = done
			deadline = max(deadline, a.giveUp())
		}
		v = Verdict{}
		lost, granted := a.backlog()
		settled := began >= converged+granted || (a.Quiet && a.Workload.Eventual())
		last := began >= deadline+granted
		h := a.finalHistory(&v, nodes, readings, silent)
		for _, node := range slices.Backward(silent) {
			// In the end, other nodes may stand in for one that is slow but not stuck.
			if !last || a.Workload.Converges || !answered[node] {
				v.Silent, v.Stalled = node, Stall{}
			}
		}
		anomaly, undecided := a.checkHistory(&v, h, began >= converged || a.Quiet)
		if a.Workload.Converges || anomaly != nil {
			restart(readings)
		}
		if anomaly == nil {
			previous = ""
			if lagged && a.Workload.Eventual() {
				v.Rereading = began - first
			}
			if undecided != nil {
				v = Verdict{Undecided: undecided}
			}
			recovering := func(node string) bool { return slices.Contains(a.Recovering, node) }
			awaited := began < converged && slices.ContainsFunc(v.NotServing, recovering)
			return undecided != nil || (v.passed() && !awaited) || last
		}
		// A backlog inside a node shows only in reads that still change.
		size := outputSize(h.Final)
		repeated := previous != ""
		growing := repeated && a.Workload.Set && size > largest
		changing := growing || (repeated && anomaly.Text != previous)
		catchingUp := changing && began < converged+2*a.Settle
		switch {
		case anomaly.Transient && (!settled || catchingUp):
			previous, lagged = anomaly.Text, true
			largest = max(largest, size)
			return last && !settled
		case anomaly.Transient && began < converged+lost:
			v = Verdict{Undecided: fmt.Errorf("%w: they spent %.1fs on unread input after the last "+
				"operation, and have not converged\n%s", ErrOverloaded, lost.Seconds(), anomaly.Text)}
		case anomaly.Transient && growing:
			v = Verdict{Undecided: fmt.Errorf("the nodes are still converging after %v: raise --settle, "+
				"or use a less loaded machine\n%s", 3*a.Settle, anomaly.Text)}
		default:
			v = Verdict{Anomaly: anomaly, Late: !anomaly.Transient && repeated}
		}
		return true
	})
	return v
}

// finalHistory returns the history with a round's final reads, and notes the missing ones in v.
func (a Audit) finalHistory(v *Verdict, nodes []string, readings [][]reading, silent []string) History {
	h := History{Ops: a.Operations(), Final: v.collect(nodes, readings), Nodes: len(nodes), Models: a.Models}
	for _, node := range v.NotServing {
		if !slices.Contains(silent, node) {
			h.Refusing++
		}
	}
	if v.passed() && v.Serving < a.Serving {
		v.Silent = v.Refusing
	}
	return h
}

// checkHistory runs the workload's checker. A legal anomaly is not returned: it becomes a warning in
// v once the nodes have had time to settle.
func (a Audit) checkHistory(v *Verdict, h History, settled bool) (anomaly *check.Anomaly, undecided error) {
	anomaly, undecided = a.Compute(a.Workload.Check, h)
	if anomaly != nil && anomaly.Kind == check.LostCommit && a.Maelstrom {
		anomaly.Legal = true
		anomaly.Text += "; Maelstrom accepts this, but molly live does not"
	}
	if anomaly != nil && anomaly.Legal {
		if settled {
			v.Warning, v.Refusing = anomaly.Text, ""
		}
		anomaly = nil
	}
	return anomaly, undecided
}

func outputSize(reads []history.Operation) (size int) {
	for _, read := range reads {
		size += len(read.Output)
	}
	return size
}

// restart discards the results of the readings, except of those that resume after a partial result.
func restart(readings [][]reading) {
	for _, atNode := range readings {
		for i, r := range atNode {
			if r.resume == nil {
				atNode[i] = reading{finalRead: r.finalRead}
			}
		}
	}
}

func countDone(readings [][]reading) (done int) {
	for _, r := range slices.Concat(readings...) {
		if r.done {
			done++
		}
	}
	return done
}

// collect returns the results of the readings, and notes the missing ones.
func (v *Verdict) collect(nodes []string, readings [][]reading) (results []history.Operation) {
	succeeded := func(r reading) bool { return r.ok }
	for n, node := range nodes {
		if slices.ContainsFunc(readings[n], succeeded) {
			v.Serving++
		} else {
			v.NotServing = append(v.NotServing, node)
			v.Warning = strings.Join(v.NotServing, ", ") + " refused every final " + readings[n][0].op.F
			v.Refusing = node
		}
		for i, r := range readings[n] {
			if r.ok {
				results = append(results, r.results...)
			} else if !slices.ContainsFunc(readings, func(rs []reading) bool { return rs[i].ok }) {
				v.Stalled.F = r.op.F // a follower may refuse all clients, but some node must not
			}
		}
	}
	return results
}

// round attempts each unfinished reading, and returns the nodes that gave no usable answer to one.
func (a Audit) round(nodes []string, readings [][]reading, answered map[string]bool) (silent []string) {
	a.BeginRound()
	todo := slices.Clone(readings)
	for !a.Stopped() {
		var requests []Request
		var asked []int
		for n, name := range nodes {
			for len(todo[n]) > 0 && todo[n][0].done {
				todo[n] = todo[n][1:]
			}
			if len(todo[n]) > 0 {
				requests, asked = append(requests, Request{name, todo[n][0].op}), append(asked, n)
			}
		}
		if requests == nil {
			break
		}
		for i, response := range a.Invoke(requests) {
			n := asked[i]
			response.Client, answered[nodes[n]] = nodes[n], answered[nodes[n]] || response.Answered
			switch advanced := todo[n][0].record(response.Operation); {
			case response.Outcome != history.OK && (a.Workload.Converges || !response.Answered):
				for j := range todo[n] { // their partial results are out of date
					todo[n][j].ok = todo[n][j].done
				}
				todo[n], silent = nil, append(silent, nodes[n])
			case !advanced:
				todo[n] = todo[n][1:]
			}
		}
	}
	return silent
}

// record adds a result, and reports whether the reading should continue at once.
func (r *reading) record(result history.Operation) (advanced bool) {
	r.ok = result.Outcome == history.OK
	if !r.ok {
		return false
	}
	r.results, r.done = append(r.results, result), true
	if r.resume != nil {
		rest, more := r.resume(result)
		advanced, r.op, r.done = more && !slices.Equal(rest.Value, r.op.Value), rest, !more
	}
	return advanced
}

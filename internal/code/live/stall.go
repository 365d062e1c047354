package live

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/code/live/workload"
)

// NoProgress is the violation of a system that does not recover from its faults, or of a node that
// stops answering while others answer.
const NoProgress = "no-progress"

const (
	// MinSilence is the least time for which a stalled node must not reply, however short the timeouts are.
	MinSilence = 3 * time.Second
	// threadSamples is how often Molly looks at the threads of a silent node.
	threadSamples = 10
)

// A Stall is a lack of progress that load does not explain. It is a violation if it recurs, and if a
// control run passes, which shows that the system can do what Molly has waited for.
type Stall struct {
	Violation *Violation
	Control   Config
	Inputs    []Input // of the control run
}

// stalled ends a run whose final operations have not completed. v has a Silent node or a Stalled
// function. If the nodes have answered the reads, update names the one that v.NotServing ignore.
func (r *run) stalled(v workload.Verdict, update string) {
	stall := r.findStall(v, update)
	switch {
	case r.stopped():
	case stall == nil:
		r.trace.Gap = r.describeStall(v, update, false)
	case r.Stalls:
		r.trace.Violation = stall.Violation
	default:
		r.trace.Gap, r.trace.Stall = stall.Violation.Text, stall
	}
}

// findStall returns nil if load could explain the lack of progress, or if no control run would differ.
func (r *run) findStall(v workload.Verdict, update string) *Stall {
	// Of a server in a cluster or in the simulator, Molly does not see the input.
	local := v.Silent != "" && (v.Serving > 0 || len(r.finalErrors) > 0) && !r.Simulate && r.Cluster == ""
	afterFaults := r.trace.Stats.Faults > 0 && !r.crashed()
	if r.OpenFlow() || (!local && !afterFaults) {
		return nil
	}
	runnable := make([]int, r.Nodes)
	if !r.Simulate { // in virtual time, a slow machine cannot be the reason
		runnable = r.sampleThreads()
	}
	stall := &Stall{Violation: &Violation{Kind: NoProgress, Late: v.Late}, Control: r.trace.Config}
	found, control := stall.Violation, &stall.Control
	switch node, problem := r.stuckNode(v, update, runnable); {
	case r.stopped():
		return nil
	case local && node >= 0:
		// A standby is silent from the start. The control run has only the final reads, and the final
		// updates if those are in question.
		control.Linger, control.Quiet, control.Idle, control.Serving = false, false, 0, 0
		if update != "" {
			control.Idle = time.Millisecond
		}
		found.Text = r.blameAndKill(node, "%s, while other nodes answered: it %s", r.describeWait(update), problem)
		found.Witnesses = r.trace.unanswered(r.names[node])
	case afterFaults && (r.Simulate || !r.overloaded(runnable)):
		stall.Inputs = slices.DeleteFunc(slices.Clone(r.trace.Inputs), func(in Input) bool { return in.Op == nil })
		found.Text, found.Witnesses = r.describeStall(v, update, true), r.trace.lastFailures(v.Silent)
	default:
		return nil
	}
	for _, witness := range found.Witnesses {
		if id := r.trace.Events[witness].Input; id != 0 {
			found.Inputs = append(found.Inputs, id)
		}
	}
	return stall
}

// crashed reports whether a node stays down.
func (r *run) crashed() bool {
	return slices.ContainsFunc(r.faults, func(f *Input) bool { return f.Fault == Crash })
}

// stuckNode returns a silent node that is not overloaded, with its state as a predicate, or -1. An
// overloaded node is runnable, works through its input, or replies late.
func (r *run) stuckNode(v workload.Verdict, update string, runnable []int) (stuck int, problem string) {
	stuck = -1
	for _, name := range slices.Backward(v.NotServing) {
		node := r.index[name]
		in, consumed := r.intake[node], r.consumed(node)
		answers := r.finalErrors[name] != "" || in.replied
		switch {
		case (answers && update == "") || in.late || 2*runnable[node] > threadSamples:
		case consumed == in.consumed:
			stuck, problem = node, "is stuck or has stopped reading its input"
		case consumed == r.written[node] && stuck < 0: // it may only wait for a node of the previous case
			stuck, problem = node, "reads its input, but is idle and does not reply"
		}
	}
	return stuck, problem
}

// overloaded reports whether any node shows signs of load. The others may be waiting for that node.
func (r *run) overloaded(runnable []int) bool {
	return 2*slices.Max(runnable) > threadSamples || r.backlog.total > r.Settle/2 ||
		slices.ContainsFunc(r.intake, func(in intake) bool { return in.late })
}

// describeWait describes the final operation that a node has not completed, as a predicate.
func (r *run) describeWait(update string) string {
	return fmt.Sprintf("completed no final %s within %v after the faults ended",
		cmp.Or(update, r.workload.Final.F), max(r.Settle, r.Patience))
}

// describeStall kills the silent node, to get its log. idle reports that load has been excluded.
func (r *run) describeStall(v workload.Verdict, update string, idle bool) string {
	stats := r.trace.Stats
	switch {
	case update != "":
		return r.blameAndKill(r.index[v.Silent], "%s: it answers reads, but not this update", r.describeWait(update))
	case v.Silent != "":
		problem := cmp.Or(r.finalErrors[v.Silent], r.explainSilence(r.index[v.Silent], idle))
		if v.Serving < r.Serving || (v.Serving == 0 && r.Nodes > 1) {
			problem += r.describeOutage(v)
		}
		return r.blameAndKill(r.index[v.Silent], "%s: it %s", r.describeWait(""), problem)
	case stats.OK == 0 && !idle:
		return strings.TrimSpace("no operation succeeded\n" + stats.LastError)
	}
	text := strings.TrimSpace(fmt.Sprintf("no %s operation%s succeeded at any node within %v after "+
		"the faults ended\n%s", v.Stalled.F, v.Stalled.OnKey(), max(r.Settle, r.Patience), stats.LastError))
	if v.Stalled == (workload.Stall{F: history.CAS}) && !stats.Succeeded[history.CAS] {
		text += "\nhint: if the server has no compare-and-set, use --no-cas with molly live or simulate"
	}
	return text
}

// describeOutage lists the other nodes that do not serve, because v.Silent may be a follower that
// also refuses clients without faults.
func (r *run) describeOutage(v workload.Verdict) (text string) {
	for _, node := range v.NotServing {
		if node != v.Silent {
			text += "\n" + node + " " + cmp.Or(r.finalErrors[node], "did not answer")
		}
	}
	if r.Serving > 0 {
		text += fmt.Sprintf("\nthe nodes that serve requests are down from %d to %d", r.Serving, v.Serving)
	}
	return text
}

// sampleThreads counts, by node, the samples in which it is runnable.
func (r *run) sampleThreads() []int {
	runnable := make([]int, r.Nodes)
	interval := max(20*time.Millisecond, (MinSilence-r.RequestTimeout)/threadSamples)
	meter, metered := r.backend.(ThreadMeter)
	for range threadSamples {
		r.sleepUntil(r.now() + interval)
		for node, status := range r.status {
			if metered && status != down && meter.Runnable(node) {
				runnable[node]++
			}
		}
	}
	return runnable
}

// unanswered returns the Invoke events of the first and the last operation at a node since its last
// answer to an operation of that type. The first is the likeliest to have stalled it.
func (t *Trace) unanswered(node string) []int {
	function := func(invocation int) string {
		f, _, _ := strings.Cut(t.Events[invocation].Text, " ")
		return f
	}
	var since []int
	for i, e := range t.Events {
		switch {
		case e.Node != node:
		case e.Kind == Invoke:
			since = append(since, i)
		case e.Kind == Complete && (e.Text != string(history.Unknown) || e.ReplyLost):
			since = slices.DeleteFunc(since, func(invocation int) bool {
				return invocation == e.Ref || (invocation < e.Ref && function(invocation) == function(e.Ref))
			})
		}
	}
	if len(since) < 2 {
		return since
	}
	first, last := since[0], since[len(since)-1]
	if t.Events[first].Input == 0 { // one final operation is enough
		return []int{last}
	}
	return []int{first, last}
}

// lastFailures returns the Invoke event of the last final operation that did not succeed, at a node or,
// if node is "", at each node.
func (t *Trace) lastFailures(node string) []int {
	last := map[string]int{}
	for _, e := range t.Events {
		if e.Kind == Complete && e.Input == 0 && e.Text != string(history.OK) && (node == "" || e.Node == node) {
			last[e.Node] = e.Ref
		}
	}
	return slices.Sorted(maps.Values(last))
}

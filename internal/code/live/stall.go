package live

import (
	"slices"
	"time"

	"molly/history"
	"molly/internal/code/live/workload"
)

const (
	// minSilence is the least time for which a stalled node must not reply, however short the timeouts are.
	minSilence = 3 * time.Second
	// threadSamples is how often Molly looks at the threads of a silent node.
	threadSamples = 10
)

// findStall returns the violation of a node that has stopped answering while another one answers, or
// nil if load could explain the silence. An overloaded node is runnable, works through its input, or
// replies late. Of a server in a cluster, Molly sees none of that.
func (r *run) findStall(v workload.Verdict) *Violation {
	othersAnswer := v.Serving > 0 || len(r.finalErrors) > 0
	if v.Silent == "" || !othersAnswer || r.Simulate || r.Cluster != "" || r.OpenFlow() || r.stopped() {
		return nil
	}
	runnable := r.sampleThreads()
	stalled, problem := -1, ""
	for _, name := range slices.Backward(v.NotServing) {
		node := r.index[name]
		consumed := r.consumed(node)
		switch {
		case r.finalErrors[name] != "" || r.intake[node].replied || 2*runnable[node] > threadSamples:
		case consumed == r.intake[node].consumed:
			stalled, problem = node, "is stuck or has stopped reading its input"
		case consumed == r.written[node] && stalled < 0: // it may only wait for a node of the previous case
			stalled, problem = node, "reads its input, but is idle and does not reply"
		}
	}
	if stalled < 0 || r.stopped() {
		return nil
	}
	stall := &Violation{Kind: NoProgress, Late: v.Late}
	stall.Text = r.blameAndKill(stalled, "completed no final %s within %v after the faults ended, while other "+
		"nodes answered: it %s", r.workload.Final.F, max(r.Settle, r.Patience), problem)
	stall.Witnesses = r.trace.unanswered(r.names[stalled])
	for _, witness := range stall.Witnesses {
		if id := r.trace.Events[witness].Input; id != 0 {
			stall.Inputs = append(stall.Inputs, id)
		}
	}
	return stall
}

// sampleThreads counts, by node, the samples in which it is runnable.
func (r *run) sampleThreads() []int {
	runnable := make([]int, r.Nodes)
	interval := max(20*time.Millisecond, (minSilence-r.RequestTimeout)/threadSamples)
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
// answer. The first is the likeliest to have stalled it.
func (t *Trace) unanswered(node string) []int {
	var since []int
	for i, e := range t.Events {
		switch {
		case e.Node != node:
		case e.Kind == Invoke:
			since = append(since, i)
		case e.Kind == Complete && (e.Text != string(history.Unknown) || e.ReplyLost):
			since = slices.DeleteFunc(since, func(invocation int) bool { return invocation <= e.Ref })
		}
	}
	if len(since) < 2 {
		return since
	}
	first, last := since[0], since[len(since)-1]
	if t.Events[first].Input == 0 { // one final read is enough
		return []int{last}
	}
	return []int{first, last}
}

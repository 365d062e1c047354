package live

import (
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/live/check"
	"molly/internal/live/workload"
)

// judge repeats the final reads until the history passes or Settle has elapsed. A silent network
// proves nothing, because a node may be waiting to retry.
func (r *run) judge() {
	if r.OpenFlow() {
		r.awaitReaction()
	}
	deadline := r.now() + r.Settle
	level := r.Isolation()
	for pause := 50 * time.Millisecond; !r.stopped(); pause = min(2*pause, 2*time.Second) {
		last := r.now() >= deadline
		final, silent := r.finalReads()
		if r.stopped() {
			return
		}
		ops := r.history.Operations()
		anomaly, undecided := r.workload.Check(workload.History{Ops: ops, Final: final, Level: level})
		succeeded := slices.ContainsFunc(ops, func(op history.Operation) bool {
			return op.Outcome == history.OK
		})
		switch {
		case anomaly != nil && (last || !anomaly.Transient):
			r.report(anomaly)
		case undecided != nil:
			r.trace.Gap = undecided.Error()
		case anomaly == nil && silent < 0 && succeeded:
			return
		case !last:
			r.sleepUntil(min(r.now()+pause, deadline))
		case silent >= 0:
			r.trace.Gap = r.blameAndKill(silent, "completed no final %s within %v after the faults ended: "+
				"it is stuck, returns errors or has stopped reading its input", r.workload.Final.F, r.Settle)
		default:
			r.trace.Gap = strings.TrimSpace("no operation succeeded\n" + r.trace.Stats.LastError)
		}
	}
}

// awaitReaction gives a controller time to install its flows. Unlike a read, a check of the flow
// tables would pass if it came too early.
func (r *run) awaitReaction() {
	const quiet, rounds = 200 * time.Millisecond, 10
	for range rounds {
		before, idle := r.lines, r.inFlight == 0
		if r.sleepUntil(r.now() + quiet); idle && r.lines == before {
			return
		}
	}
}

// finalReads returns the successful reads, and a node without a usable answer or -1.
func (r *run) finalReads() (reads []history.Operation, silent int) {
	silent = -1
	r.record(Event{Kind: Final})
	for n, status := range r.status {
		if status == down {
			continue
		}
		in := &Input{Node: n, Op: &r.workload.Final}
		r.invoke(r.admin(n), in, func(op history.Operation, answered bool) {
			if op.Outcome == history.OK {
				reads = append(reads, op)
			} else if silent < 0 && (r.workload.Converges || !answered) {
				silent = n
			}
		})
	}
	r.loop(r.idle)
	slices.SortFunc(reads, func(a, b history.Operation) int { return a.Call - b.Call })
	return reads, silent
}

func (r *run) report(a *check.Anomaly) {
	v := &Violation{Kind: a.Kind, Text: a.Text, Nodes: a.Nodes, Transient: a.Transient}
	for _, op := range a.Ops {
		if id := r.inputOf[op.Call]; id != 0 {
			v.Inputs = append(v.Inputs, id)
		}
	}
	r.trace.Violation = v
}

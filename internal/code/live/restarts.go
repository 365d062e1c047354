package live

import (
	"strings"
	"time"
)

// NodeExit is the violation of a node that exits by itself.
const NodeExit = "node-exit"

// crashLoop is the number of failures without a fault that no restart policy excuses.
const crashLoop = 5

// A failureCount counts the failures of a node since the end of the latest fault.
type failureCount struct {
	since time.Duration
	count int
}

// exited reports the exit of a node as a violation.
func (r *run) exited(node int, status, remark string) {
	exit := ParseExit(status, r.backend.Stderr(node))
	r.trace.Violation = &Violation{
		Kind: NodeExit, Text: r.blame(node, "exited (%s)%s", status, remark), Exit: &exit,
		Exited: r.names[node],
	}
}

// restarting counts an exit that the restart policy excuses, and detects a crash loop.
func (r *run) restarting(node int, reason string) {
	stats := &r.trace.Stats
	if stats.Restarts == nil {
		stats.Restarts, stats.RestartSeeds = map[string]int{}, map[string]uint64{}
	}
	stats.Restarts[reason]++
	stats.RestartSeeds[reason] = r.Seed
	status, _, _ := strings.Cut(reason, ": ")
	if !r.started || len(r.faults) > 0 || status == Success {
		return
	}
	failures := &r.failures[node]
	if failures.since != r.recovered {
		*failures = failureCount{since: r.recovered}
	}
	failures.count++
	if failures.count == crashLoop {
		r.exited(node, status, " in a crash loop: it keeps failing although no fault is active")
	}
}

package tolerance

import (
	"slices"

	"molly/datalog"
	"molly/failure"
)

// includes reports whether a proof of p without recovery time under the row wide is also one under
// the row narrow. Every reuse of a proof depends on it.
func includes(p *datalog.Program, wide, narrow *Row) bool {
	// An asynchronous network delivers no old message in the last round, in which pre and post are
	// checked. A link that delays or duplicates does.
	lateAtEnd := narrow.Spec.Delay > wide.Spec.Delay || narrow.Spec.Twice && !wide.Spec.Twice
	if lateAtEnd && (p.HasInvariant() || p.JudgesPersistence()) {
		return false
	}
	// Without an order of links, a queue merges some messages that it would otherwise handle twice.
	if p.Queues != nil && narrow.Spec.FIFO != wide.Spec.FIFO {
		return false
	}
	return slices.Equal(wide.Nodes, narrow.Nodes) && admitsRuns(wide.Spec, narrow.Spec)
}

// admitsRuns reports whether every run of narrow begins some run of wide, if EOT and EFF are free.
// A setting that it does not know must be equal in both.
func admitsRuns(wide, narrow failure.Spec) bool {
	// One delay on a FIFO link also holds up later rounds, which otherwise takes several faults.
	holdsUp := narrow.FIFO && narrow.Delay > 0 && !wide.FIFO
	if wide.MaxFaults > 0 && (narrow.MaxFaults == 0 || holdsUp) {
		return false
	}
	union := narrow
	union.EOT, union.EFF = wide.EOT, wide.EFF
	union.Crashes, union.Restarts = max(narrow.Crashes, wide.Crashes), max(narrow.Restarts, wide.Restarts)
	union.Pauses, union.Skew = max(narrow.Pauses, wide.Pauses), max(narrow.Skew, wide.Skew)
	union.NoLoss, union.FIFO = narrow.NoLoss && wide.NoLoss, narrow.FIFO && wide.FIFO
	union.Delay, union.Twice = max(narrow.Delay, wide.Delay), narrow.Twice || wide.Twice
	union.MaxFaults = max(narrow.MaxFaults, wide.MaxFaults)
	if wide.MaxFaults == 0 {
		union.MaxFaults = 0
	}
	union.Async = narrow.Async || wide.Async
	if coversLinks(wide) {
		union.NoLoss, union.Delay, union.Twice = wide.NoLoss, wide.Delay, wide.Twice
	}
	return union == wide
}

// coversLinks reports whether the faults of single messages can stand for all faults of links. They
// cannot under a limit on faults, because one fault of a link affects all messages of a round.
func coversLinks(spec failure.Spec) bool { return spec.Async && !spec.Reliable && spec.MaxFaults == 0 }

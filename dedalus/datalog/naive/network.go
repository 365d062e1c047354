package naive

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// network applies a scenario to messages and nodes. It deliberately does not use the semantics in
// package failure, which the optimized engine relies on.
type network struct {
	nodes    []string
	fifo     bool
	scenario failure.Scenario
}

func (n *network) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(n.nodes, v.Text())
}

// down reports whether a location is a node that is down at a time.
func (n *network) down(location datalog.Value, time int) bool {
	for _, f := range n.scenario {
		if f.Kind == failure.Outage && datalog.String(f.Node) == location && f.Time <= time && time < f.Until {
			return true
		}
	}
	return false
}

// boots reports whether a node boots at a time: at time 1, or when it restarts.
func (n *network) boots(node string, time int) bool {
	for _, f := range n.scenario {
		if f.Kind == failure.Outage && f.Node == node && f.Until == time {
			return true
		}
	}
	return time == 1 && !n.down(datalog.String(node), time)
}

// chosen reports whether an input, numbered from 1, occurs at a time.
func (n *network) chosen(in datalog.Input, number, time int) bool {
	if in.Fault != (failure.Fault{}) {
		return slices.Contains(n.scenario, in.Fault.At(time))
	}
	for _, f := range n.scenario {
		if f.Kind == failure.Input && f.D == number && f.Time == time {
			return true
		}
	}
	return false
}

// arrivals returns a message's zero, one or two arrival times, in order, excluding those at which
// the receiver is down. They may be after EOT.
func (n *network) arrivals(from, to datalog.Value, sent int) (times []int) {
	if !n.isNode(from) || !n.isNode(to) {
		return nil
	}
	x, y := from.Text(), to.Text()
	// A message to the sender itself is never lost in transit, even after a crash.
	if x != y && n.lost(x, y, sent) {
		return nil
	}
	first := n.unorderedArrival(x, y, sent)
	// On a FIFO link, a message waits for every earlier round that is not lost. Faults belong to
	// the link, so this holds even if that round had no message.
	if n.fifo && x != y {
		for before := 1; before < sent; before++ {
			if !n.lost(x, y, before) {
				first = max(first, n.unorderedArrival(x, y, before))
			}
		}
	}
	// The gap before a duplicate counts from the actual arrival of the original.
	times = []int{first}
	for _, f := range n.scenario {
		if f.Kind == failure.Twice && f.Node == x && f.To == y && f.Time == sent {
			times = append(times, first+f.D)
		}
	}
	return slices.DeleteFunc(times, func(t int) bool { return n.down(to, t) })
}

// lost reports whether a message is lost in transit.
func (n *network) lost(from, to string, sent int) bool {
	for _, f := range n.scenario {
		omitted := f.Kind == failure.Omission && f.Node == from && f.To == to && f.Time == sent
		crashed := f.Kind == failure.Crash && f.Node == from && f.Time <= sent
		if omitted || crashed {
			return true
		}
	}
	return false
}

// unorderedArrival returns the arrival time of a message that is not lost, ignoring FIFO order. Delays do not
// apply while the sender is down.
func (n *network) unorderedArrival(from, to string, sent int) int {
	for _, f := range n.scenario {
		if f.Kind == failure.Late && f.Node == from && f.To == to && f.Time == sent && !n.down(datalog.String(from), sent) {
			return sent + 1 + f.D
		}
	}
	return sent + 1
}

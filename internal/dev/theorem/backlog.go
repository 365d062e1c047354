package theorem

import "molly/dedalus/datalog"

// The patience of a program counts the steps of its protocol, and a step usually takes one round. But on a
// reliable network a queue keeps every copy of a message. If copies arrive faster than the node handles them,
// each step waits behind a longer backlog than the one before, and no number of rounds suffices for all runs.

// afterSteps returns the time by which every message can have caused some steps, or a time after EOT.
func (r *run) afterSteps(from, steps int) int {
	if !r.Spec.Reliable {
		return from + steps
	}
	if r.backlog == nil {
		r.backlog = r.countBacklog()
	}
	time := from
	for ; steps > 0 && time <= r.EOT(); steps-- {
		time += 1 + r.backlog[time]
	}
	return time
}

// countBacklog returns the number of messages that are left in all queues at each time. It includes those
// that an outage has discarded, which can only leave a wait unchecked.
func (r *run) countBacklog() []int {
	p, backlog := r.Program(), make([]int, r.EOT()+1)
	queued := map[datalog.RelID]bool{}
	for _, m := range r.Messages() {
		if relation := p.Delivered(m.Relation); p.QueueOf(relation) != nil {
			queued[relation] = true
			for _, time := range m.Arrivals {
				backlog[time]++
			}
		}
	}
	for time := 1; time <= r.EOT(); time++ {
		backlog[time] += backlog[time-1]
		for relation := range queued {
			backlog[time] -= len(r.At(relation, time))
		}
		backlog[time] = max(backlog[time], 0)
	}
	return backlog
}

package certify

import "molly/failure"

// outages defines the literals for when each node is down and when it restarts.
func (e *Plain) outages() {
	n := e.network
	for _, node := range n.nodes {
		for t := 1; n.mayBeDown(node, t); t++ {
			n.down[at{node, t}] = e.some(n.outages(node, func(from, until int) bool { return from <= t && t < until })...)
		}
		for t := 2; n.mayRestart(node, t); t++ {
			n.restarts[at{node, t}] = e.some(n.outages(node, func(_, until int) bool { return until == t })...)
		}
	}
}

// outages lists the literals of a node's outages whose interval satisfies is.
func (n *network) outages(node string, is func(from, until int) bool) (list []int) {
	for from := 1; from <= n.spec.LastCrash(); from++ {
		for until := from + 1; until <= n.spec.EFF; until++ {
			if is(from, until) {
				list = append(list, n.fault[failure.OutageOf(node, from, until)])
			}
		}
	}
	return list
}

// arrivals defines the arrival times of messages that may be delayed or duplicated.
func (e *Plain) arrivals() {
	for _, l := range e.network.links() {
		backlog := e.backlog(l)
		for sent := 1; sent < e.network.spec.EOT && !e.ended(); sent++ {
			if e.network.arrivalVaries(l, sent) {
				e.arrivalsOf(l, sent, backlog)
			}
		}
	}
}

// backlog defines, for a FIFO link, each send time t and each d, the literal "a message sent at or
// before t is not lost and arrives at least d rounds after t+1".
func (e *Plain) backlog(l link) map[delay]int {
	n := e.network
	backlog := map[delay]int{}
	for sent := 1; sent < n.spec.EFF && n.spec.FIFO; sent++ {
		// A delay of one round holds up nothing, because the next message is not due earlier.
		for d := 2; d <= n.spec.Delay; d++ {
			disjuncts := []int{e.both(append([]int{n.late[delay{l, sent, d}]}, n.sends(l, sent)...)...)}
			// The same arrival time is one more round of delay for the previous round's message.
			if before := backlog[delay{l, sent - 1, d + 1}]; before != 0 {
				disjuncts = append(disjuncts, before)
			}
			backlog[delay{l, sent, d}] = e.some(disjuncts...)
		}
	}
	return backlog
}

// sends lists the literals for a message to be sent and not lost: no omission, crash or outage.
func (n *network) sends(l link, sent int) []int {
	needs := n.delivers(l, sent)
	if down := n.down[at{l.from, sent}]; down != 0 {
		needs = append(needs, -down)
	}
	return needs
}

// delivers lists the literals for a message not to be lost in transit.
func (n *network) delivers(l link, sent int) (needs []int) {
	if o := n.fault[failure.Omit(l.from, l.to, sent)]; o != 0 {
		needs = append(needs, -o)
	}
	if c := n.crashed[at{l.from, min(sent, n.spec.LastCrash())}]; c != 0 {
		needs = append(needs, -c)
	}
	return needs
}

// arrivalsOf defines a message's arrival times. On a FIFO link, earlier messages can delay it.
func (e *Plain) arrivalsOf(l link, sent int, backlog map[delay]int) {
	n := e.network
	maxDelay := n.maxDelay(l, sent)
	late := make([]int, maxDelay+2) // by d: delayed by at least d rounds; unset for 0
	for d := 1; d <= maxDelay; d++ {
		late[d] = n.late[delay{l, sent, d}]
		if n.spec.FIFO {
			// before is the last earlier round whose message can have a delay fault. This message
			// arrives no sooner than any that was sent by then.
			before := min(sent, n.spec.EFF) - 1
			if h := backlog[delay{l, before, d + sent - before}]; late[d] == 0 {
				late[d] = h
			} else if h != 0 {
				late[d] = e.some(late[d], h)
			}
		}
	}
	// The delay is exactly d if it is at least d and not at least d+1. late also holds for a lost
	// message, which delivers excludes.
	var first []int // by delay: the original arrives then
	for d := 0; d <= maxDelay; d++ {
		needs := n.delivers(l, sent)
		if d > 0 {
			needs = append(needs, late[d])
		}
		if d < maxDelay {
			needs = append(needs, -late[d+1])
		}
		first = append(first, e.both(needs...))
	}
	// An arrival is the original, or a duplicate that follows it by c rounds.
	for _, t := range n.arrivals(l, sent) {
		rounds := t - sent - 1
		var disjuncts []int
		if rounds <= maxDelay {
			disjuncts = append(disjuncts, first[rounds])
		}
		for c := 1; c <= min(rounds, n.maxDuplicateGap(l, sent)); c++ {
			if rounds-c <= maxDelay {
				disjuncts = append(disjuncts, e.both(first[rounds-c], n.fault[failure.TwiceBy(l.from, l.to, sent, c)]))
			}
		}
		n.arrived[arrival{l, sent, t}] = e.some(disjuncts...)
	}
}

// literals returns the conjunction that encodes a fault condition.
func (e *Plain) literals(of need) []int {
	n := e.network
	switch of.kind {
	case arriving:
		l := link{of.node, of.to}
		if arrived := n.arrived[arrival{l, of.time, of.at}]; arrived != 0 {
			return []int{arrived}
		}
		return n.delivers(l, of.time) // it has only one arrival time
	case up:
		return []int{-n.down[at{of.node, of.time}]}
	case written:
		return []int{e.some(-n.down[at{of.node, of.time}], -n.down[at{of.node, of.time - 1}])}
	case restarts:
		return []int{n.restarts[at{of.node, of.time}]}
	case isDown:
		return []int{n.down[at{of.node, of.time}]}
	}
	return []int{n.fault[of.fact]} // chosen
}

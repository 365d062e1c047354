package certify

import "molly/failure"

// admissible encodes the failure model's limits: at most one delay and one duplicate per message,
// no overlapping failures of a node, and the bounds on inputs, crashes, restarts and faults.
func (e *Plain) admissible() {
	n := e.network
	var faults []int // the literals that count toward MaxFaults
	for sent := 1; sent < n.spec.EFF; sent++ {
		for _, l := range n.links() {
			faults = append(faults, e.message(l, sent)...)
		}
	}
	e.inputs()
	faults = append(faults, e.declared()...)
	if n.spec.Crashes > 0 {
		var ever, restarts []int
		for _, node := range n.nodes {
			if !n.crashable[node] {
				continue
			}
			if n.spec.RepeatsFailures() {
				fails, restarted := e.repeatedFailures(node)
				ever = append(ever, fails...)
				restarts = append(restarts, restarted...)
			} else {
				fails, restarted := e.nodeFailure(node)
				ever = append(ever, fails)
				restarts = append(restarts, restarted)
			}
		}
		// An outage counts as a crash, and also as a restart.
		e.atMost(n.spec.Crashes, ever)
		if n.spec.Restarts > 0 {
			e.atMost(n.spec.Restarts, restarts)
		}
		faults = append(faults, ever...)
	}
	if limit := n.spec.MaxFaults; limit > 0 && limit < len(faults) {
		e.atMost(limit, faults)
	}
}

// message allows a message at most one delay and one duplicate, and neither if it is lost. It
// returns the literals for "delayed or lost" and "duplicated", if these are possible.
func (e *Plain) message(l link, sent int) (faults []int) {
	n := e.network
	lost := n.fault[failure.Omit(l.from, l.to, sent)]
	// The chain starts at the loss and goes from the longest delay down, so each partial OR means
	// "lost, or delayed by at least d rounds".
	late := lost
	for d := n.spec.Delay; d > 0; d-- {
		late = e.chain(late, n.fault[failure.LateBy(l.from, l.to, sent, d)])
		n.late[delay{l, sent, d}] = late
	}
	if late != 0 {
		faults = append(faults, late)
	}
	twice := 0
	for d := n.maxDuplicateGap(l, sent); d > 0; d-- {
		twice = e.chain(twice, n.fault[failure.TwiceBy(l.from, l.to, sent, d)])
	}
	if twice != 0 {
		faults = append(faults, twice)
		if lost != 0 {
			e.clause(-twice, -lost)
		}
	}
	return faults
}

// chain extends an at-most-one constraint. before is the OR of the earlier literals, or 0 if there
// are none. It returns the OR that includes literal.
func (e *Plain) chain(before, literal int) int {
	if before == 0 {
		return e.some(literal)
	}
	e.clause(-before, -literal)
	return e.some(before, literal)
}

// inputs limits the occurrences of each input.
func (e *Plain) inputs() {
	for _, group := range e.network.spec.Inputs.Until(e.network.spec.EOT) {
		limit := e.network.spec.Inputs.Most(group[0])
		var occurs []int
		occurred := 0 // the OR of occurs, if the limit is 1
		for _, f := range group {
			occurs = append(occurs, e.network.fault[f])
			if limit == 1 {
				occurred = e.chain(occurred, e.network.fault[f])
			}
		}
		if 1 < limit && limit < len(occurs) {
			e.atMost(limit, occurs)
		}
	}
}

// declared limits the declared faults that share a budget, and returns all their variables.
func (e *Plain) declared() (faults []int) {
	inputs := e.network.spec.Inputs
	budgets := map[string][]int{}
	for _, f := range e.Faults {
		if f.Kind.IsDeclared() {
			budget := inputs.List()[inputs.Index(f)].Budget
			budgets[budget] = append(budgets[budget], e.network.fault[f])
			faults = append(faults, e.network.fault[f])
		}
	}
	for _, c := range inputs.List() {
		if occurs := budgets[c.Budget]; c.Repeats+1 < len(occurs) {
			e.atMost(c.Repeats+1, occurs)
		}
		delete(budgets, c.Budget) // encode a shared budget only once
	}
	return faults
}

// nodeFailure allows a node at most one crash or outage. It returns the literals for "it fails" and "it
// restarts".
func (e *Plain) nodeFailure(node string) (ever, restarted int) {
	n := e.network
	last := n.spec.LastCrash()
	for k := 1; k <= last; k++ {
		ever = e.chain(ever, n.fault[failure.CrashAt(node, k)])
		n.crashed[at{node, k}] = ever
	}
	var outages []int
	for from := 1; from <= last && n.spec.Restarts > 0; from++ {
		for until := from + 1; until <= n.spec.EFF; until++ {
			l := n.fault[failure.OutageOf(node, from, until)]
			ever = e.chain(ever, l)
			outages = append(outages, l)
		}
	}
	if n.spec.Restarts > 0 {
		restarted = e.some(outages...)
	}
	return ever, restarted
}

// repeatedFailures lets a node fail only if it has restarted from all earlier failures in an earlier
// round. It returns, for each round, the literals for "a failure begins" and "an outage begins".
func (e *Plain) repeatedFailures(node string) (fails, restarted []int) {
	n := e.network
	crashed := e.some() // false: no crash precedes round 1
	for t := 1; t <= n.spec.LastCrash(); t++ {
		crash := n.fault[failure.CrashAt(node, t)]
		outages := n.outages(node, func(from, _ int) bool { return from == t })
		begins := e.some(crash)
		for _, l := range outages {
			begins = e.chain(begins, l)
		}
		unfinished := n.outages(node, func(from, until int) bool { return from < t && t <= until })
		e.clause(-begins, -e.some(append(unfinished, crashed)...))
		crashed = e.some(crashed, crash)
		n.crashed[at{node, t}] = crashed
		fails = append(fails, begins)
		restarted = append(restarted, e.some(outages...))
	}
	return fails, restarted
}

// atMost requires that at most the given number of literals hold. It is a sequential counter: only
// the last clause is a constraint, and the others define new variables.
func (e *Plain) atMost(limit int, literals []int) {
	count := []int{e.both()} // count[k]: k or more of those so far hold
	for range limit + 1 {
		count = append(count, e.some())
	}
	for _, l := range literals {
		next := count[:1:1]
		for k := 1; k < len(count); k++ {
			next = append(next, e.some(count[k], e.both(count[k-1], l)))
		}
		count = next
	}
	e.clause(-count[limit+1])
}

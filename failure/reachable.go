package failure

import "slices"

// DescribeOn is like [Spec.Describe], but lowers each limit to what a scenario on the given nodes can
// reach. For example, one node cannot crash twice without a restart.
func (s Spec) DescribeOn(nodes []string) string {
	var crashes, outages, pauses []Fault
	for _, n := range nodes {
		crashes = append(crashes, CrashAt(n, s.LastCrash()))
	}
	for time := 1; time < s.EFF && s.Restarts+s.Pauses > 0; time++ {
		for _, n := range nodes {
			outages = append(outages, OutageOf(n, time, time+1))
			pauses = append(pauses, PauseOf(n, time, time+1))
		}
	}
	reached := s
	reached.Crashes = s.most(s.Crashes, slices.Concat(crashes, outages), nodes)
	reached.Restarts = s.most(s.Restarts, outages, nodes)
	pauses = slices.DeleteFunc(pauses, func(f Fault) bool { return !s.Pausable.Has(f.Node) })
	if s.Pauses != Unlimited || len(pauses) == 0 {
		reached.Pauses = s.withinTotal(min(s.Pauses, len(pauses)))
	}
	// If the limit excludes any scenario, it excludes one with a single fault too many. Without
	// a limit, the count could have millions of digits.
	if wider := s; s.MaxFaults > 0 && !s.HasUnlistedFaults() {
		wider.MaxFaults++
		if wider.Scenarios(nodes).Cmp(s.Scenarios(nodes)) == 0 {
			reached.MaxFaults = 0 // the limit excludes nothing
		}
	}
	return reached.Describe()
}

// most returns how many of the candidates, up to a limit, fit in one scenario. It takes them in
// order, which is optimal if the last possible crashes precede the shortest outages by time.
func (s Spec) most(limit int, candidates []Fault, nodes []string) int {
	var taken Scenario
	for _, f := range candidates {
		if len(taken) == limit {
			break
		}
		if larger := append(taken, f); larger.Admissible(s, nodes) == nil {
			taken = larger
		}
	}
	return len(taken)
}

// withinTotal lowers a number of faults to the limit on all faults.
func (s Spec) withinTotal(n int) int {
	if s.MaxFaults > 0 {
		return min(n, s.MaxFaults)
	}
	return n
}

// mayLoseWrites reports whether a lost write and the outage that causes it are admissible together.
func (s Spec) mayLoseWrites() bool {
	if s.Restarts == 0 || s.withinTotal(2) < 2 {
		return false
	}
	lastOutage := min(s.LastCrash(), s.EFF-1)
	if s.allowsUnlisted(LostWrite) {
		return lastOutage > 1
	}
	beforeOutage := func(f Fault) bool { return f.Time < lastOutage && s.Crashable.Has(f.Location()) }
	return slices.ContainsFunc(s.declaredGroups(LostWrite), func(g Group) bool {
		return slices.ContainsFunc(g.Faults, beforeOutage)
	})
}

package failure

import (
	"iter"
	"slices"
)

// Each yields every admissible scenario in normal form exactly once, starting with the failure-free
// one. Later faults vary fastest, so consecutive scenarios share as many initial rounds as
// possible.
func (s Spec) Each(nodes []string) iter.Seq[Scenario] {
	return func(yield func(Scenario) bool) {
		s.eachWithCrashes(nodes, make([]Fault, 0, s.Crashes), yield)
	}
}

// eachWithCrashes yields the scenarios that extend the given crashes and outages with other
// faults, and with later failures of the last failed node or of the nodes that follow it in the list.
func (s Spec) eachWithCrashes(nodes []string, crashes []Fault, yield func(Scenario) bool) bool {
	e := &enumeration{spec: s, slots: s.slots(nodes, NewScenario(crashes...)), yield: yield}
	if !e.each(0, crashes) {
		return false
	}
	if len(crashes) == s.Crashes {
		return true
	}
	start, outages := 0, 0
	var last Fault
	for _, last = range crashes {
		start = slices.Index(nodes, last.Node) + 1
		if last.Kind == Outage {
			outages++
		}
	}
	if last.Kind == Outage && s.RepeatsFailures() {
		start--
	}
	for _, n := range nodes[start:] {
		if !s.Crashable.Has(n) {
			continue
		}
		for t := s.LastCrash(); t >= 1 && (n != last.Node || t > last.Until); t-- {
			if !s.eachWithCrashes(nodes, append(crashes, CrashAt(n, t)), yield) {
				return false
			}
			for u := t + 1; u <= s.EFF && outages < s.Restarts; u++ {
				if !s.eachWithCrashes(nodes, append(crashes, OutageOf(n, t, u)), yield) {
					return false
				}
			}
		}
	}
	return true
}

// A slot lists mutually exclusive alternatives, each a set of faults. A scenario takes at most one.
type slot [][]Fault

// slots lists the remaining decisions once crashes and outages are fixed, by time.
func (s Spec) slots(nodes []string, crashes Scenario) []slot {
	var list []slot
	for _, m := range s.messages(nodes, crashes) {
		list = append(list, s.ofMessage(m))
	}
	for _, g := range s.Groups() {
		var sl slot
		for _, f := range g.Faults {
			sl = append(sl, []Fault{f})
		}
		if g.Max == 1 {
			list = append(list, sl)
		} else {
			list = slices.AppendSeq(list, slices.Chunk(sl, 1)) // one slot per occurrence; enumeration.each enforces the limit on their number
		}
	}
	slices.SortStableFunc(list, func(a, b slot) int { return a[0][0].Time - b[0][0].Time })
	return list
}

// ofMessage lists the possible faults of a message, which is identified by its omission.
func (s Spec) ofMessage(m Fault) slot {
	var outcomes slot // the alternatives to normal delivery
	for late := 0; late <= s.Delay; late++ {
		var outcome []Fault
		if late > 0 {
			outcome = append(outcome, LateBy(m.Node, m.To, m.Time, late))
			outcomes = append(outcomes, outcome)
		}
		for d := 1; d <= s.CopyDelay(); d++ {
			outcomes = append(outcomes, append(slices.Clone(outcome), TwiceBy(m.Node, m.To, m.Time, d)))
		}
	}
	if !s.NoLoss {
		outcomes = append(outcomes, []Fault{m})
	}
	return outcomes
}

// messages lists the messages that can have link faults, given the crashes and outages. Each is
// identified by its omission, and the list is sorted.
func (s Spec) messages(nodes []string, crashes Scenario) []Fault {
	if latenesses, copies := s.perMessage(); latenesses+copies == 0 {
		return nil
	}
	var list []Fault
	for t := 1; t <= s.lossTimes(); t++ {
		for _, from := range nodes {
			if _, down := crashes.OutageAt(from, t); down {
				continue
			}
			for _, to := range nodes {
				if from != to && s.Lossy.Has(from, to) && crashes.Delivers(from, to, t) {
					list = append(list, Omit(from, to, t))
				}
			}
		}
	}
	slices.SortFunc(list, Fault.Compare)
	return list
}

// enumeration yields the scenarios for fixed crashes and outages.
type enumeration struct {
	spec  Spec
	slots []slot
	yield func(Scenario) bool
}

// each yields the scenarios that extend the faults with alternatives from slots[from:].
func (e *enumeration) each(from int, faults []Fault) bool {
	if n := len(faults); n > 0 && e.spec.Inputs.exceeded(faults, faults[n-1]) {
		return true
	}
	if limit := e.spec.MaxFaults; limit > 0 && Scenario(faults).Size() > limit {
		return true
	}
	if from == len(e.slots) {
		sc := slices.Clone(faults)
		slices.SortFunc(sc, Fault.Compare)
		return e.yield(sc)
	}
	if !e.each(from+1, faults) {
		return false
	}
	for _, outcome := range e.slots[from] {
		if !e.each(from+1, append(faults[:len(faults):len(faults)], outcome...)) {
			return false
		}
	}
	return true
}

// Faults lists every admissible fault and input occurrence on the given nodes, sorted.
func (s Spec) Faults(nodes []string) []Fault {
	var list []Fault
	for _, sl := range s.slots(nodes, nil) {
		for _, outcome := range sl {
			if len(outcome) == 1 { // an alternative with several faults only combines single ones
				list = append(list, outcome[0])
			}
		}
	}
	list = append(list, s.NodeFaults(nodes)...)
	slices.SortFunc(list, Fault.Compare)
	return list
}

// NodeFaults lists the admissible crashes and outages, sorted. Unlike [Spec.Faults], it is linear in the nodes.
func (s Spec) NodeFaults(nodes []string) (list []Fault) {
	for t := 1; t <= s.LastCrash() && s.Crashes > 0; t++ {
		for _, n := range nodes {
			if !s.Crashable.Has(n) {
				continue
			}
			list = append(list, CrashAt(n, t))
			for u := t + 1; u <= s.EFF && s.Restarts > 0; u++ {
				list = append(list, OutageOf(n, t, u))
			}
		}
	}
	slices.SortFunc(list, Fault.Compare)
	return list
}

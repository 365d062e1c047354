package failure

import (
	"cmp"
	"slices"
)

// Scenario is a set of faults and input occurrences. The nil Scenario is failure-free.
//
// A Scenario from [NewScenario] is sorted by [Fault.Compare], has no repetitions, and is in normal
// form: a node that is down or has crashed has no link faults as a sender, a lost message is
// neither delayed nor duplicated, and a message has at most one delay and one duplicate.
type Scenario []Fault

// NewScenario returns a scenario in normal form. Of several delays or duplicates of a message it
// keeps the latest. It keeps overlapping crashes and outages of one node, which
// [Scenario.Admissible] rejects.
func NewScenario(faults ...Fault) Scenario {
	s := Scenario(slices.Clone(faults))
	slices.SortFunc(s, Fault.Compare)
	s = slices.Compact(s)
	var nodeFaults []Fault // crashes and outages
	for _, f := range s {
		if f.Kind.OfNode() {
			nodeFaults = append(nodeFaults, f)
		}
	}
	silent := func(f Fault) bool {
		for _, e := range nodeFaults {
			if e.Node == f.Node && e.Time <= f.Time && (e.Kind == Crash || f.Time < e.Until) {
				return true
			}
		}
		return false
	}
	kept := make(Scenario, 0, len(s))
	for i, f := range s {
		if f.Kind.OfLink() {
			if silent(f) || (f.Kind != Omission && s.lostAt(f)) {
				continue
			}
			// Faults that differ only in D are adjacent, with the largest last.
			if i+1 < len(s) && f.Kind != Omission && s[i+1].sameMessage(f) && s[i+1].Kind == f.Kind {
				continue
			}
		}
		kept = append(kept, f)
	}
	if len(kept) == 0 {
		return nil
	}
	return slices.Clip(kept)
}

// lostAt reports whether the scenario omits the message that f affects.
func (s Scenario) lostAt(f Fault) bool { return s.Has(Omit(f.Node, f.To, f.Time)) }

// sameMessage reports whether two faults affect the same link in the same round.
func (f Fault) sameMessage(g Fault) bool {
	return f.Time == g.Time && f.Node == g.Node && f.To == g.To && f.Kind.OfLink() && g.Kind.OfLink()
}

// Of returns the faults of the given kinds, in order.
func (s Scenario) Of(kinds ...Kind) []Fault {
	var out []Fault
	for _, f := range s {
		if slices.Contains(kinds, f.Kind) {
			out = append(out, f)
		}
	}
	return out
}

// Omissions returns the scenario's omissions in order.
func (s Scenario) Omissions() []Fault { return s.Of(Omission) }

// Crashes returns the scenario's crashes in order.
func (s Scenario) Crashes() []Fault { return s.Of(Crash) }

// Inputs returns the input occurrences, ordered by position in [Inputs.List], then by time.
func (s Scenario) Inputs() []Fault {
	chosen := s.Of(Input)
	slices.SortFunc(chosen, byClause)
	return chosen
}

func byClause(f, g Fault) int { return cmp.Or(cmp.Compare(f.D, g.D), cmp.Compare(f.Time, g.Time)) }

// Size returns the number of faults. Inputs do not count.
func (s Scenario) Size() int {
	n := 0
	for _, f := range s {
		if f.Kind.IsFault() {
			n++
		}
	}
	return n
}

// Has reports whether f is one of the scenario's faults.
func (s Scenario) Has(f Fault) bool {
	_, ok := slices.BinarySearchFunc(s, f, Fault.Compare)
	return ok
}

// CrashTime returns the time at which node crashes, if it does.
func (s Scenario) CrashTime(node string) (time int, crashes bool) {
	for _, f := range s {
		if f.Kind == Crash && f.Node == node {
			return f.Time, true
		}
	}
	return 0, false
}

// AtMost reports whether s ≤ t in the severity order:
//
//   - a delay in s is at least as long in t, or the message is lost in t;
//   - a duplicate in s is in t, at least as long after the original;
//   - a crash in s occurs in t at the same time or earlier;
//   - an outage in s lies within an outage in t, or follows a crash of that node in t;
//   - different crashes and outages in s lie within different ones in t;
//   - a pause in s lies within a pause in t, and both or neither hold back messages;
//   - every other fault and input in s is also in t.
func (s Scenario) AtMost(t Scenario) bool {
	if slices.ContainsFunc(s, func(f Fault) bool { return !t.covers(f) }) {
		return false
	}
	// Two short outages interrupt a recovery, which one long outage does not.
	return !slices.ContainsFunc(s.RepeatedFailures(), t.covers)
}

// RepeatedFailures returns, for each two failures of one node, the single crash or outage that lasts
// from the start of the first to the end of the second.
func (s Scenario) RepeatedFailures() (spans []Fault) {
	for i, first := range s {
		if first.Kind != Outage {
			continue
		}
		for _, second := range s[i+1:] {
			if second.Kind.OfNode() && second.Node == first.Node {
				second.Time = first.Time
				spans = append(spans, second)
			}
		}
	}
	return spans
}

// covers reports whether {f} ≤ s.
func (s Scenario) covers(f Fault) bool {
	if f.Kind == Pause {
		return slices.ContainsFunc(s, f.within)
	}
	if !f.Kind.OfNode() {
		return s.Holds(f)
	}
	return slices.ContainsFunc(s, func(g Fault) bool {
		return f.within(g) || (g.Kind == Crash && g.Node == f.Node && g.Time <= f.Time)
	})
}

// within reports whether f and g are faults of the same kind and node, and g lasts at least for
// the rounds of f.
func (f Fault) within(g Fault) bool {
	return f.Kind == g.Kind && f.Unsent == g.Unsent && f.Node == g.Node && g.Time <= f.Time && f.Until <= g.Until
}

// Compare orders scenarios by preference as counterexamples:
//
//  1. fewest faults;
//  2. fewest inputs, then the smallest list of inputs by clause and time;
//  3. most delays, because an omission is an infinite delay;
//  4. the smallest total of delays and of gaps before duplicates;
//  5. the largest sum of the start times of crashes and outages;
//  6. most outages, because a crash is an infinite outage;
//  7. the fewest rounds that nodes are down or paused;
//  8. the smallest sorted list of faults.
//
// A scenario that is smaller by [Scenario.AtMost] comes first.
func (s Scenario) Compare(t Scenario) int {
	return cmp.Or(s.CompareSize(t), slices.CompareFunc(s, t, Fault.Compare))
}

// CompareSize is [Scenario.Compare] without the last criterion.
func (s Scenario) CompareSize(t Scenario) int {
	a, b := s.Measure(), t.Measure()
	return cmp.Or(
		cmp.Compare(a.Faults, b.Faults),
		cmp.Compare(a.Inputs, b.Inputs),
		s.compareInputs(t, a.Inputs),
		cmp.Compare(b.Late, a.Late),
		cmp.Compare(a.Rounds, b.Rounds),
		cmp.Compare(b.Begins, a.Begins),
		cmp.Compare(b.Outages, a.Outages),
		cmp.Compare(a.Down, b.Down),
	)
}

func (s Scenario) compareInputs(t Scenario, inputs int) int {
	if inputs == 0 {
		return 0
	}
	return slices.CompareFunc(s.Inputs(), t.Inputs(), byClause)
}

// Measure holds the numbers that [Scenario.Compare] compares before the lists of faults. Scenarios
// with equal measures are incomparable by [Scenario.AtMost].
type Measure struct {
	Faults, Inputs int
	Late           int // number of delays
	Rounds         int // total of the delays and of the gaps before duplicates
	Begins         int // sum of the start times of crashes and outages
	Outages        int
	Down           int // total number of rounds that nodes are down or paused
}

// Measure returns the measure of the scenario.
func (s Scenario) Measure() Measure {
	var m Measure
	for i, f := range s {
		m.Faults++
		switch f.Kind {
		case Late:
			m.Late++
			m.Rounds += f.D
		case Twice:
			m.Rounds += f.D
		case Crash:
			m.Begins += f.Time
		case Outage:
			m.Begins += f.Time
			m.Outages++
			m.Down += f.Until - f.Time
		case Input:
			m.Faults--
			m.Inputs++
		case Pause:
			for t := f.Time; t < f.Until; t++ {
				// Count a round once, even if pauses overlap.
				if !s[:i].covers(f.Round(t)) {
					m.Down++
				}
			}
		case Omission, Declared, Clock, LostWrite, Offset, Lose, Arrive, Hold:
		}
	}
	return m
}

// CrashTimes returns the sum of the start times of crashes and outages.
func (s Scenario) CrashTimes() int { return s.Measure().Begins }

// Rename returns the scenario with its nodes renamed, in normal form.
func (s Scenario) Rename(name func(string) string) Scenario {
	renamed := make([]Fault, len(s))
	for i, f := range s {
		renamed[i] = f.Rename(name)
	}
	return NewScenario(renamed...)
}

// String returns the faults in braces, such as {O(a,b,1), C(c,2)}.
func (s Scenario) String() string {
	return "{" + Names(s) + "}"
}

// Minimal returns the scenarios that are minimal by [Scenario.AtMost], sorted by
// [Scenario.Compare]. It sorts list in place.
func Minimal(list []Scenario) []Scenario {
	slices.SortFunc(list, Scenario.Compare)
	var minimal []Scenario
	for _, s := range list {
		if !slices.ContainsFunc(minimal, func(m Scenario) bool { return m.AtMost(s) }) {
			minimal = append(minimal, s)
		}
	}
	return minimal
}

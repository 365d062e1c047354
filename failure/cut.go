package failure

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/internal/base/numeral"
)

// Cut groups the omissions of a network partition: at each of its times, all messages between its
// sides are lost.
type Cut struct {
	// Sides are disjoint sets of nodes, each sorted. Messages from the first side to the second
	// are lost; if Mutual is set, so are all messages between different sides.
	Sides  [][]string
	Mutual bool
	Times  []int // send times, sorted
}

// minCutSize is the minimum number of omissions in a cut; fewer are shorter to list one by one.
const minCutSize = 3

// Cuts groups the omissions of a scenario into disjoint cuts, largest first, and returns the
// remaining omissions in order. The result is deterministic, but need not have the fewest cuts.
func (s Scenario) Cuts() (cuts []Cut, rest []Fault) {
	list := s.Omissions()
	if table := newLossTable(list); table == nil {
		cuts = linkCuts(list)
	} else {
		for c := table.largest(); c != nil; c = table.largest() {
			cuts = append(cuts, table.named(c))
			for _, f := range cuts[len(cuts)-1].Omissions() {
				table.set(f, false)
			}
		}
	}
	grouped := map[Fault]bool{}
	for _, c := range cuts {
		for _, f := range c.Omissions() {
			grouped[f] = true
		}
	}
	for _, f := range list {
		if !grouped[f] {
			rest = append(rest, f)
		}
	}
	return cuts, rest
}

// Omissions lists the omissions of the cut, in order.
func (c Cut) Omissions() []Fault {
	var list []Fault
	for i, side := range c.Sides {
		for j, other := range c.Sides {
			if i == j || (i > j && !c.Mutual) {
				continue
			}
			for _, from := range side {
				for _, to := range other {
					for _, t := range c.Times {
						list = append(list, Omit(from, to, t))
					}
				}
			}
		}
	}
	slices.SortFunc(list, Fault.Compare)
	return list
}

// Describe returns the cut in prose. The times are send times.
func (c Cut) Describe() string {
	first, last := c.Times[0], c.Times[len(c.Times)-1]
	when := "at " + numeral.Ranges(c.Times)
	if last > first && last-first == len(c.Times)-1 {
		when = fmt.Sprintf("from %d to %d", first, last)
	}
	losses := fmt.Sprintf("%d losses", len(c.Omissions()))
	switch a, b := c.Sides[0], c.Sides[1]; {
	case c.Mutual:
		return fmt.Sprintf("%s, %s are partitioned from each other: %s", when, numeral.And(c.names()), losses)
	case len(a) == 1 && len(b) == 1:
		return fmt.Sprintf("%s → %s lost at %s: %s", quoted(a[0]), quoted(b[0]), numeral.Ranges(c.Times), losses)
	case len(b) == 1:
		return fmt.Sprintf("%s receives nothing that %s send %s: %s", quoted(b[0]), numeral.And(quotedAll(a)), when, losses)
	case len(a) == 1:
		return fmt.Sprintf("%s receive nothing that %s sends %s: %s", numeral.And(quotedAll(b)), quoted(a[0]), when, losses)
	default:
		return fmt.Sprintf("%s receive nothing that %s send %s: %s", numeral.And(quotedAll(b)), numeral.And(quotedAll(a)), when, losses)
	}
}

// names returns the sides as text, in braces if any side has several nodes.
func (c Cut) names() []string {
	single := !slices.ContainsFunc(c.Sides, func(side []string) bool { return len(side) > 1 })
	var list []string
	for _, side := range c.Sides {
		name := strings.Join(quotedAll(side), ",")
		if !single {
			name = "{" + name + "}"
		}
		list = append(list, name)
	}
	return list
}

func quotedAll(nodes []string) []string {
	list := make([]string, len(nodes))
	for i, n := range nodes {
		list[i] = quoted(n)
	}
	return list
}

// Summary is [Scenario.Describe] with one line for each cut, for consecutive losses on a link, and for
// each loss that an arrival turns into a delay. Lines are ordered by their first fault.
func (s Scenario) Summary() []string {
	type line struct {
		first Fault
		words string
	}
	cuts, rest := s.Cuts()
	var lines []line
	for _, c := range cuts {
		lines = append(lines, line{c.Omissions()[0], c.Describe()})
	}
	delays := s.delays()
	delayed := slices.Collect(maps.Values(delays))
	for _, f := range s {
		if arrives, late := delays[f]; late {
			lines = append(lines, line{f, describeHeldUp(f, arrives)})
		} else if f.Kind == Lose {
			rest = append(rest, f)
		} else if f.Kind != Omission && !slices.Contains(delayed, f) {
			lines = append(lines, line{f, s.DescribeFault(f)})
		}
	}
	for _, streak := range streaks(rest) {
		lines = append(lines, line{streak[0], describeStreak(streak)})
	}
	slices.SortStableFunc(lines, func(a, b line) int { return a.first.Compare(b.first) })
	list := make([]string, len(lines))
	for i, l := range lines {
		list[i] = l.words
	}
	return list
}
